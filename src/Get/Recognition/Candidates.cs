using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Recognition;

/// <summary>A parser with its name and version, which are stored in its events.</summary>
internal readonly record struct NamedParser(IMessageParser Parser, EventWord? Name, byte Version);

/// <summary>
/// The parsers for the messages of one program, in order. The first byte and the punctuation of a message rule out most of them at once,
/// so a message that none knows costs about the same however many there are.
/// </summary>
internal sealed class Candidates
{
    private readonly NamedParser[] _all;
    private readonly NamedParser[] _own;
    private readonly SharedFilters _filters;
    private readonly Selection?[] _byFirst = new Selection?[256]; // Filled on demand. Threads that race compute equal values.

    /// <summary>Creates the list.</summary>
    /// <param name="all">The parsers in order.</param>
    /// <param name="own">Those of them that name the program.</param>
    /// <param name="filters">The filters of all programs, most of which are equal.</param>
    public Candidates(NamedParser[] all, NamedParser[] own, SharedFilters filters)
    {
        (_all, _own, _filters) = (all, own, filters);
        ReadsOwnTime = Array.Exists(own, one => one.Parser.ReadsOwnTime);
    }

    /// <summary>Gets whether any parser names the program.</summary>
    public bool IsOfProgram => _own.Length > 0;

    /// <summary>Gets only the parsers that name the program.</summary>
    public Candidates Own => field ??= new(_own, _own, _filters);

    /// <summary>Gets whether such a parser has patterns for the program's own timestamp.</summary>
    public bool ReadsOwnTime { get; }

    /// <summary>Returns whether the same parsers name both programs.</summary>
    public bool HasSameParsersAs(Candidates other) => _own.AsSpan().SequenceEqual(other._own);

    /// <summary>Enumerates the parsers that may know a message, which must not be empty.</summary>
    public Enumerator For(ReadOnlySpan<byte> message) => new(_byFirst[message[0]] ??= new(_all, _own, message[0], _filters), message);

    /// <summary>The parsers for one first byte. Each set of punctuation that a parser needs has one of 64 bits.</summary>
    internal sealed class Selection
    {
        private readonly PunctuationFilter _filter;
        private readonly SharedFilters _filters;
        private KeywordFilter? _keywords; // Few selections need one.

        public Selection(NamedParser[] all, NamedParser[] own, byte first, SharedFilters filters)
        {
            Parsers = Array.FindAll(all, one => one.Parser.MayBegin(first));
            Bits = new ulong[Parsers.Length];
            // Dozens of parsers for JSON can precede one that reads the program's log among others.
            Unfiltered = Array.FindLastIndex(Parsers, one => own.Contains(one) && (first != '{' || one.Parser.Applications.Count > 0)) + 1;
            var sets = new List<ushort>();
            for (var i = Unfiltered; i < Parsers.Length; i++)
            {
                var needs = Parsers[i].Parser.PunctuationFor(first).ToHashSet();
                foreach (var set in needs.Where(set => !needs.Any(other => other != set && (other & set) == other)))
                {
                    if (!sets.Contains(set)) sets.Add(set);
                    Bits[i] |= 1UL << sets.IndexOf(set);
                }
            }

            (_filter, _filters) = (filters.For(sets), filters);
        }

        public NamedParser[] Parsers { get; }

        public ulong[] Bits { get; }

        /// <summary>Gets how many parsers are tried before the punctuation is computed. Those of the program usually match.</summary>
        public int Unfiltered { get; }

        public ulong BitsOf(ReadOnlySpan<byte> message) => _filter.BitsOf(message);

        /// <summary>Returns a bit for each parser from <see cref="Unfiltered"/> on whose keywords the message may have.</summary>
        public ParserBits KeywordBitsOf(ReadOnlySpan<byte> message) =>
            (_keywords ??= _filters.For(Parsers[Unfiltered..])).BitsOf(message);
    }

    /// <summary>Walks through a selection.</summary>
    internal ref struct Enumerator(Selection selection, ReadOnlySpan<byte> message)
    {
        private readonly ReadOnlySpan<byte> _message = message;
        private int _next;

        // A few searches for keywords are cheaper than the filter, except in JSON, where every quote may begin one.
        private int _triesBeforeKeywords = message[0] == '{' ? 0 : 3;
        private ulong _bits;
        private ParserBits _keywords;

        public bool MoveNext(out NamedParser parser)
        {
            while (_next < selection.Parsers.Length)
            {
                var at = _next++;
                if (at == selection.Unfiltered && (_bits = selection.BitsOf(_message)) == 0) break;
                if (at >= selection.Unfiltered)
                {
                    if ((selection.Bits[at] & _bits) == 0) continue;
                    if (_triesBeforeKeywords-- == 0) _keywords = selection.KeywordBitsOf(_message);
                    var ruledOut = _triesBeforeKeywords < 0 ? _keywords.MissingFrom(at - selection.Unfiltered) : 0;
                    _next = at + Math.Max(1, ruledOut);
                    if (ruledOut > 0) continue;
                }

                parser = selection.Parsers[at];
                return true;
            }

            parser = default;
            return false;
        }
    }
}
