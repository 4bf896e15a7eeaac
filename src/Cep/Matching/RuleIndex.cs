using System.Collections.Immutable;
using System.Numerics;
using System.Runtime.InteropServices;
using System.Text;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The rules that events with one header can match, as bits.</summary>
/// <param name="Always">Those that must be tested for each event.</param>
/// <param name="Sometimes">Those that need a text of <see cref="RuleIndex"/> in the event.</param>
/// <param name="Fields">The fields in which their texts are looked for, as places in the index.</param>
/// <param name="Words">The places in both arrays that have any bits. The rules of a source are mostly neighbors, so these are few.</param>
internal sealed record HeaderRules(ulong[] Always, ulong[] Sometimes, int[] Fields, int[] Words);

/// <summary>Finds the few rules that an event can match, out of thousands.</summary>
/// <remarks>
/// First by the header, which many events have in common: its rules are remembered. Then by the texts of all conditions, which are looked
/// for at the same time. It leaves out only rules that cannot match, but how many it leaves decides each one's share of the
/// <see cref="RuleBudget"/>. So changing what it leaves out requires a new feature level.
/// </remarks>
internal sealed class RuleIndex
{
    private const int HeadersMax = 4_096;
    private const int Bits = 64;

    // Each is looked up in every event, without fuel. SigmaHQ has some hundred. Rules with further fields are always tested.
    private const int FieldsMax = 1_024;

    // With more fields, it is cheaper to note once which labels an event has than to look for each.
    private const int MaxUnfilteredFields = 8;

    private readonly ImmutableArray<Rule> _rules;
    private readonly Predicate<Rule> _skips;
    private readonly bool _isTyped;
    private readonly ulong[] _withText;
    private readonly ImmutableArray<FieldTexts> _fields;
    private readonly Dictionary<byte[], HeaderRules?> _headers = new(new KeyComparer());
    private readonly Dictionary<byte[], HeaderRules?>.AlternateLookup<ReadOnlySpan<byte>> _knownHeaders;
    private readonly ulong[] _found;
    private readonly List<int> _candidates = [];
    private ulong[]? _evaluated; // The rules that are not skipped; null until a header needs them.

    public RuleIndex(ImmutableArray<Rule> rules, bool isTyped, Predicate<Rule> skips)
    {
        (_rules, _isTyped, _skips) = (rules, isTyped, skips);
        _knownHeaders = _headers.GetAlternateLookup<ReadOnlySpan<byte>>();
        _withText = new ulong[(rules.Length / Bits) + 1];
        _found = new ulong[_withText.Length];
        var fields = new OrderedDictionary<ConditionField, List<(byte[] Text, int Rule)>>();
        for (var rule = 0; rule < rules.Length; rule++)
        {
            if (rules[rule].Where.Needles is not { } found) continue;
            if (isTyped && !Fits(found, fields)) continue;
            Add(_withText, rule);
            foreach (var needle in found.All)
            {
                if (!fields.TryGetValue(needle.Field, out var texts)) fields.Add(needle.Field, texts = []);
                texts.Add((needle.Text, rule));
            }
        }

        // Level 1 has needles that exclude real matches. Testing more rules there, as these limits do, would change its alarms.
        _fields = [.. fields.Select(same => new FieldTexts(same.Key, same.Value, _withText.Length, mayGiveUp: isTyped))];
    }

    /// <summary>Creates an index that skips other rules, and finds exactly what the first one does for the rest.</summary>
    public RuleIndex(RuleIndex all, Predicate<Rule> skips)
    {
        _rules = all._rules;
        _isTyped = all._isTyped;
        _withText = all._withText;
        _fields = all._fields;
        _skips = skips;
        _knownHeaders = _headers.GetAlternateLookup<ReadOnlySpan<byte>>();
        _found = new ulong[_withText.Length];
    }

    /// <summary>Forgets the rules of all headers, which depend on whether there are indicator lists.</summary>
    public void Reset()
    {
        _headers.Clear();
        _evaluated = null;
    }

    /// <summary>Returns the rules for a header; null if there are none.</summary>
    public HeaderRules? Of(in EventView header)
    {
        Span<byte> key = stackalloc byte[header.HeaderBytes.Length];
        header.CopyHeaderWithoutSizes(key);
        if (_knownHeaders.TryGetValue(key, out var known)) return known;
        if (_headers.Count == HeadersMax) _headers.Clear(); // Edges choose the headers.
        known = Find(header);
        _headers.Add(key.ToArray(), known);
        return known;
    }

    /// <summary>Returns the rules that may match an event, in their order; valid until the next call.</summary>
    public ReadOnlySpan<int> Of(in EventView view, HeaderRules header)
    {
        foreach (var word in header.Words) _found[word] = 0;
        var labels = header.Fields.Length > MaxUnfilteredFields ? LabelBitsOf(view) : ulong.MaxValue;
        foreach (var field in header.Fields)
            if ((_fields[field].LabelBit & ~labels) == 0) _fields[field].Find(view, _found, _isTyped);
        _candidates.Clear();
        foreach (var word in header.Words)
        {
            for (var bits = (_found[word] & header.Sometimes[word]) | header.Always[word]; bits != 0; bits &= bits - 1)
                _candidates.Add((word * Bits) + BitOperations.TrailingZeroCount(bits));
        }

        return CollectionsMarshal.AsSpan(_candidates);
    }

    /// <summary>Returns some of the rules as bits.</summary>
    private static ulong[] BitsOf(ImmutableArray<Rule> rules, Predicate<Rule> isWanted)
    {
        var bits = new ulong[(rules.Length / Bits) + 1];
        for (var rule = 0; rule < rules.Length; rule++)
            if (isWanted(rules[rule])) Add(bits, rule);
        return bits;
    }

    /// <summary>Returns the first rule from a number on; -1 if there is none.</summary>
    private static int Next(ReadOnlySpan<ulong> rules, int from)
    {
        for (var word = from / Bits; word < rules.Length; word++)
        {
            var left = word == from / Bits ? rules[word] & (ulong.MaxValue << (from % Bits)) : rules[word];
            if (left != 0) return (word * Bits) + BitOperations.TrailingZeroCount(left);
        }

        return -1;
    }

    private HeaderRules? Find(in EventView header)
    {
        var (always, sometimes) = (new ulong[_withText.Length], new ulong[_withText.Length]);
        var any = false;
        _evaluated ??= BitsOf(_rules, rule => !_skips(rule));
        for (var rule = Next(_evaluated, 0); rule >= 0; rule = Next(_evaluated, rule + 1))
        {
            if (!_rules[rule].WhereOfHeader.Holds(header)) continue;
            any = true;
            Add((_withText[rule / Bits] >> (rule % Bits) & 1) != 0 ? sometimes : always, rule);
        }

        if (!any) return null;
        var fields = Enumerable.Range(0, _fields.Length).Where(field => _fields[field].HasAny(sometimes));
        var words = Enumerable.Range(0, always.Length).Where(word => (always[word] | sometimes[word]) != 0);
        return new(always, sometimes, [.. fields], [.. words]);
    }

    private static ulong LabelBitsOf(in EventView view)
    {
        var bits = 0UL;
        for (var labels = view.Attributes; labels.MoveNext();) bits |= BitOfLabel(labels.Name);
        return bits;
    }

    private static ulong BitOfLabel(ReadOnlySpan<byte> name) =>
        name.IsEmpty ? 0 : 1UL << ((name[0] + (7 * name[^1]) + (11 * name[name.Length / 2]) + (5 * name.Length)) % Bits);

    private static bool Fits(Needles needles, OrderedDictionary<ConditionField, List<(byte[] Text, int Rule)>> fields) =>
        fields.Count + needles.All.Length <= FieldsMax
        || fields.Count + needles.All.Select(needle => needle.Field).Distinct().Count(field => !fields.ContainsKey(field)) <= FieldsMax;

    private static void Add(ulong[] rules, int rule) => rules[rule / Bits] |= 1UL << (rule % Bits);

    /// <summary>The texts that rules look for in one field.</summary>
    private sealed class FieldTexts
    {
        private readonly ConditionField _field;
        private readonly byte[] _label;
        private readonly ulong[] _rules;
        private readonly bool _mayGiveUp;
        private List<(byte[] Text, int Rule)> _needles; // Until the index is built.
        private NeedleIndex? _index; // Built at the first event with the field: a domain has few of the sources that rules know.
        private int[][] _rulesOf = []; // By text.

        public FieldTexts(ConditionField field, List<(byte[] Text, int Rule)> needles, int words, bool mayGiveUp)
        {
            (_field, _label, _rules) = (field, Encoding.UTF8.GetBytes(field.Label), new ulong[words]);
            LabelBit = field.Sources is null ? BitOfLabel(_label) : 0;
            _needles = needles;
            _mayGiveUp = mayGiveUp;
            foreach (var (_, rule) in needles) Add(_rules, rule);
        }

        /// <summary>Gets the bit that an event with this field has in <see cref="LabelBitsOf"/>; 0 unless it is one label.</summary>
        public ulong LabelBit { get; }

        public bool HasAny(ulong[] rules)
        {
            for (var i = 0; i < rules.Length; i++)
                if ((rules[i] & _rules[i]) != 0) return true;
            return false;
        }

        public void Find(in EventView view, ulong[] found, bool isTyped)
        {
            Span<byte> buffer = stackalloc byte[Math.Max(FieldText.BytesMax, EventValues.BufferBytes)];
            if (_field.IsAllValues)
            {
                for (var values = new EventValues(view, buffer); values.MoveNext();) FindIn(values.Current, found, isHidden: false);
            }
            else if (FieldText.TryRead(view, _field, _label, buffer, out var text))
            {
                FindIn(text, found, isHidden: isTyped && _field.IsLabel && AnyItem.HidesNeedles(text));
            }
        }

        private void FindIn(ReadOnlySpan<byte> text, ulong[] found, bool isHidden)
        {
            _index ??= BuildIndex();
            if (!isHidden && _index.Any(text, (_rulesOf, found), AddRules, out _) is not null) return;
            for (var i = 0; i < found.Length; i++) found[i] |= _rules[i];
        }

        private NeedleIndex BuildIndex()
        {
            var texts = new OrderedDictionary<byte[], List<int>>(new KeyComparer());
            foreach (var (text, rule) in _needles)
            {
                if (!texts.TryGetValue(text, out var rules)) texts.Add(text, rules = []);
                if (rules.Count == 0 || rules[^1] != rule) rules.Add(rule);
            }

            _needles = [];
            _rulesOf = [.. texts.Values.Select(rules => rules.ToArray())];
            return new([.. texts.Keys]) { MayGiveUp = _mayGiveUp };
        }

        private static bool AddRules((int[][] RulesOf, ulong[] Found) state, int number, ReadOnlySpan<byte> text)
        {
            foreach (var rule in state.RulesOf[number]) Add(state.Found, rule);
            return false;
        }
    }
}
