using System.Runtime.CompilerServices;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Definitions;

/// <summary>
/// The form of a message: text, and places for values in angle brackets, as in <c>Accepted &lt;labels.method&gt; for &lt;user.name&gt;</c>.
/// It describes the whole message.
/// </summary>
/// <remarks>
/// A value ends where the next text begins, at the first place where the rest fits too; with <c>last</c> at the last one. With
/// <c>without TEXT</c> it never contains this text; with <c>escaped</c> it contains the next text only behind a backslash. Spaces around a
/// value are not part of it, and <c>-</c> means that there is none, as does the text behind <c>unless</c>. The search for the places has a
/// <see cref="LimitFor"/>, so no message takes long.
/// </remarks>
public sealed class TextPattern
{
    /// <summary>Most parts of a pattern.</summary>
    internal const int PartsMax = 64;

    /// <summary>What one pattern may look at in any case, in bytes: enough for hundreds of tries.</summary>
    internal const int LimitMin = 256 * TryBytes;

    private const int TryBytes = 128; // A try takes as long as the search through so many bytes.
    private const int CutBytesMin = 900; // Many programs and relays cut a line at 1,024 bytes, which include its header.
    private const int NameBytesMax = 256; // Some cut at 480.
    private const string Pairs = "pairs";

    private readonly Part[] _parts;
    private readonly int _pairs; // The part with the pairs; -1 without.

    private TextPattern(Part[] parts) => (_parts, _pairs) = (parts, Array.FindIndex(parts, part => part.IsPairs));

    /// <summary>Gets whether a part of the message goes to the reader of pairs.</summary>
    public bool HasPairs => _pairs >= 0;

    /// <summary>Gets the names of the fields that can get a value.</summary>
    public IEnumerable<string> Fields => _parts.SelectMany(part => part.Targets).SelectMany(target => target.Fields);

    /// <summary>Gets the text with which every such message begins; empty if it begins with a value.</summary>
    internal ReadOnlySpan<byte> Start => _parts[0].Text;

    /// <summary>Gets what every such message contains after its <see cref="Start"/>.</summary>
    internal RequiredText Required => field ??= RequiredText.Of(_parts.Skip(1).Select(part => part.Text));

    /// <summary>Gets whether the first value is a timestamp.</summary>
    internal bool BeginsWithTime => Start.Length <= 1 && Array.Find(_parts, part => part.IsValue)?.Targets is [TimeTarget, ..];

    /// <summary>Gets the <see cref="Punctuation"/> that every such message has.</summary>
    internal ushort Marks => Punctuation.Of([.. _parts.SelectMany(part => part.Text)]);

    /// <summary>Gets whether the reader of pairs gets the message from its beginning.</summary>
    internal bool BeginsWithPairs => _pairs == 0;

    /// <summary>Reads a pattern. Null if there is a mistake.</summary>
    public static TextPattern? Parse(string text, IReadOnlyDictionary<string, ValueTable> tables, out string? error)
    {
        var parts = new List<Part>();
        var literal = new StringBuilder();
        error = null;
        for (var i = 0; i < text.Length; i++)
        {
            if (text[i] != '<' || text.AsSpan(i).StartsWith("<<"))
            {
                if (text[i] == '<') i++;
                literal.Append(text[i]);
                continue;
            }

            var end = text.IndexOf('>', i);
            if (end < 0) error = $"column {i + 1}: unclosed '<'; write '<<' for a literal '<'";
            else if (literal.Length == 0 && parts.Count > 0) error = $"column {i + 1}: two values must be separated by literal text";
            if (error is not null) return null;
            if (literal.Length > 0) parts.Add(new(Encoding.UTF8.GetBytes(literal.ToString())));
            literal.Clear();
            if (ValueOf(text[(i + 1)..end], tables, out error) is not { } value)
            {
                error = $"column {i + 1}: {error}";
                return null;
            }

            parts.Add(value);
            i = end;
        }

        if (literal.Length > 0) parts.Add(new(Encoding.UTF8.GetBytes(literal.ToString())));
        if (parts.Count is 0 or > PartsMax) error = $"a pattern must have 1 to {PartsMax} parts";
        return error is null ? new([.. parts]) : null;
    }

    /// <summary>
    /// Returns how many bytes all patterns of a parser together may look at in a message, some of them again and again. Real messages need
    /// a small part of it. The whole takes less than 1 ms for a message of 1 KB, and some more for one of 64 KB.
    /// A parser that reaches it can use it once more, to find out whether the limit was the reason that nothing fits.
    /// </summary>
    /// <param name="length">The length of the message in bytes.</param>
    internal static int LimitFor(int length) => (256 * 1024) + (128 * length);

    /// <summary>Returns whether a message has this form, and where its values are.</summary>
    /// <param name="message">The message.</param>
    /// <param name="found">Gets the places of the values.</param>
    /// <param name="left">How many bytes it may look at; goes down by those it has looked at.</param>
    internal bool Matches(ReadOnlySpan<byte> message, Span<(int From, int To)> found, ref int left) =>
        message.StartsWith(Start) && Matches(message, _parts[0].IsValue ? 0 : 1, Start.Length, found, ref left);

    /// <summary>Returns whether a message has all texts of this form in their order. It reads the message once.</summary>
    internal bool HasTexts(ReadOnlySpan<byte> message)
    {
        foreach (var part in _parts)
        {
            var at = message.IndexOf(part.Text);
            if (at < 0) return false;
            message = message[(at + part.Text.Length)..];
        }

        return true;
    }

    /// <summary>Sets the fields of the values, except an address that can be a client's own text in a line that was cut.</summary>
    internal void Set(
        ReadOnlySpan<byte> message, ReadOnlySpan<(int From, int To)> found, scoped in ReceiveContext context, EventDraft draft,
        bool mayBeCut = false)
    {
        var isDoubtful = false;
        for (var i = 0; i < _parts.Length; i++)
        {
            var part = _parts[i];
            if (part.Targets.Length == 0) continue;
            // The whole length counts, because a name can have its padding behind the false address.
            isDoubtful |= (part.IsLast || part.IsName) && message.Length >= CutBytesMin;
            isDoubtful |= part.IsName && found[i].To - found[i].From > NameBytesMax;
            var value = Trim(message[found[i].From..found[i].To]);
            if (IsMissing(value) || value.SequenceEqual(part.Unless)) continue;
            if (isDoubtful && (part.Targets is [ClientTarget] || (mayBeCut && part.Targets[0].Fields.Contains("source.ip"))))
                draft.AddAttribute("ambiguous"u8, "true"u8);
            else
                foreach (var target in part.Targets) target.Set(value, context, draft);
        }
    }

    /// <summary>Returns the part for the reader of pairs; empty if there is none.</summary>
    internal ReadOnlySpan<byte> PairsOf(ReadOnlySpan<byte> message, ReadOnlySpan<(int From, int To)> found) =>
        _pairs < 0 ? [] : message[found[_pairs].From..found[_pairs].To];

    /// <summary>Returns whether a value is missing: many programs write a hyphen then.</summary>
    internal static bool IsMissing(ReadOnlySpan<byte> value) => value.IsEmpty || (value.Length == 1 && value[0] == '-');

    private static Part? ValueOf(string text, IReadOnlyDictionary<string, ValueTable> tables, out string? error)
    {
        error = null;
        text = text.Trim();
        if (text == Pairs) return new([]) { IsPairs = true, IsValue = true };
        var words = text.Split(" without ", StringSplitOptions.TrimEntries);
        var halves = words[0].Split(" unless ", 2, StringSplitOptions.TrimEntries);
        text = halves[0];
        var unless = halves.Length > 1 ? Encoding.UTF8.GetBytes(halves[1]) : [];
        var without = Array.ConvertAll(words[1..], Encoding.UTF8.GetBytes);
        var isLast = text.EndsWith(" last", StringComparison.Ordinal);
        var isWord = text.EndsWith(" word", StringComparison.Ordinal);
        var isEscaped = text.EndsWith(" escaped", StringComparison.Ordinal);
        if (isLast || isWord || isEscaped) text = text[..text.LastIndexOf(' ')];
        var targets = new List<FieldTarget>();
        foreach (var name in text.Split(',', StringSplitOptions.TrimEntries))
        {
            if (FieldTarget.Parse(name, tables, out error) is not { } target) return null;
            targets.Add(target);
        }

        return new([])
        {
            Targets = [.. targets],
            Checked = [.. targets.Where(target => target is not (NoTarget or TextTarget or LabelTarget or UriTarget or RequestTarget))],
            LengthMax = targets.Min(target => target.LengthMax),
            IsValue = true,
            IsLast = isLast,
            IsName = !isWord && !isEscaped && targets[0].Fields.Contains("user.name"),
            IsWord = isWord,
            IsEscaped = isEscaped,
            Without = without,
            Unless = unless,
        };
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ReadOnlySpan<byte> Trim(ReadOnlySpan<byte> value) =>
        value.IsEmpty || (value[0] > ' ' && value[^1] > ' ') ? value : TrimBlanks(value);

    private static ReadOnlySpan<byte> TrimBlanks(ReadOnlySpan<byte> value)
    {
        value = value[AfterBlanks(value, 0)..];
        return value[..(value.LastIndexOfAnyExcept((byte)' ', (byte)'\t') + 1)];
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int AfterBlanks(ReadOnlySpan<byte> text, int at) =>
        at == text.Length || text[at] > ' ' ? at
        : text[at..].IndexOfAnyExcept((byte)' ', (byte)'\t') is >= 0 and var count ? at + count : text.Length;

    /// <summary>Returns the last place where a value of one word can end: before the next word.</summary>
    private static int EndOfWord(ReadOnlySpan<byte> message, int place)
    {
        var space = NearbySearch.EndAt(message, AfterBlanks(message, place), (byte)' ', (byte)' ', (byte)' ');
        return space == message.Length ? space : AfterBlanks(message, space + 1);
    }

    /// <summary>Returns the first place of a text that is not behind a backslash; the end of the message if there is none.</summary>
    private static int PlaceOfUnescaped(ReadOnlySpan<byte> message, int place, ReadOnlySpan<byte> text)
    {
        while (place < message.Length && !message[place..].StartsWith(text))
        {
            place = Math.Min(message.Length, place + (message[place] == '\\' ? 2 : 1));
            if (place < message.Length && message[place] != '\\' && message[place] != text[0])
                place = NearbySearch.EndAt(message, place, (byte)'\\', text[0], text[0]);
        }

        return place;
    }

    /// <summary>Matches the parts from a value on. Values and literal texts alternate.</summary>
    private bool Matches(ReadOnlySpan<byte> message, int at, int place, Span<(int From, int To)> found, ref int left)
    {
        if (at == _parts.Length)
        {
            var end = AfterBlanks(message, place);
            left -= end - place;
            return end == message.Length;
        }

        var part = _parts[at];
        if (at == _parts.Length - 1)
        {
            found[at] = (place, message.Length);
            var value = message[place..];
            return part.Longest(value, ref left) == value.Length && part.Accepts(value, ref left)
                && !(part.IsWord && Trim(value).Contains((byte)' '));
        }

        ReadOnlySpan<byte> next = _parts[at + 1].Text;
        var (from, to) = (place, message.Length);
        if (part.IsWord)
        {
            to = Math.Min(to, EndOfWord(message, place) + next.Length);
            left -= to - place;
        }
        else if (part.IsEscaped)
        {
            from = PlaceOfUnescaped(message, place, next);
            to = Math.Min(to, from + next.Length);
            left -= to - place;
        }

        if (part.Without.Length > 0) to = Math.Min(to, place + part.Longest(message[place..to], ref left) + next.Length);
        while (left > 0 && from <= to)
        {
            var end = part.IsLast ? LastIndexOf(message, from, to, next) : NearbySearch.IndexOf(message, from, to, next);
            left -= TryBytes + (end < 0 ? to - from : part.IsLast ? to - end : end - from);
            if (end < 0) return false;
            found[at] = (place, end);
            if (part.Accepts(message[place..end], ref left) && Matches(message, at + 2, end + next.Length, found, ref left)) return true;
            if (part.IsLast) to = end + next.Length - 1;
            else if (end - place > part.LengthMax && Trim(message[place..end]).Length > part.LengthMax) return false;
            else from = end + 1;
        }

        return false;
    }

    private static int LastIndexOf(ReadOnlySpan<byte> message, int from, int to, ReadOnlySpan<byte> text) =>
        message[from..to].LastIndexOf(text) is >= 0 and var at ? from + at : -1;

    /// <summary>A text, or the place of a value.</summary>
    private sealed class Part(byte[] text)
    {
        public byte[] Text { get; } = text;

        public FieldTarget[] Targets { get; init; } = [];

        /// <summary>Gets the targets that can reject a value.</summary>
        public FieldTarget[] Checked { get; init; } = [];

        public int LengthMax { get; init; } = int.MaxValue;

        public bool IsValue { get; init; }

        public bool IsPairs { get; init; }

        public bool IsLast { get; init; }

        public bool IsName { get; init; }

        public bool IsWord { get; init; }

        public bool IsEscaped { get; init; }

        public byte[][] Without { get; init; } = [];

        public byte[] Unless { get; init; } = [];

        /// <summary>Returns the length of the longest beginning of a text that has none of <see cref="Without"/>.</summary>
        public int Longest(ReadOnlySpan<byte> text, ref int left)
        {
            foreach (var other in Without)
            {
                if (text.IndexOf(other) is >= 0 and var at) text = text[..(at + other.Length - 1)];
                left -= text.Length;
            }

            return text.Length;
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public bool Accepts(ReadOnlySpan<byte> value, ref int left)
        {
            var whole = value.Length;
            value = Trim(value);
            left -= IsWord ? whole : whole - Math.Max(0, value.Length - FieldTarget.CheckedBytesMax);
            if (IsMissing(value)) return !IsWord || !value.IsEmpty;
            foreach (var target in Checked)
                if (!target.Accepts(value)) return false;
            return true;
        }
    }
}
