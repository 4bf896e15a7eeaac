using System.Numerics;
using Massif.Cep;
using Massif.Events;

namespace Massif.Admin;

/// <summary>The kinds of events that a condition accepts, with one bit for each.</summary>
/// <param name="Possible">Those that it does not rule out.</param>
/// <param name="Named">Those of them that pass one of its tests.</param>
internal sealed record KindMatch(BigInteger Possible, BigInteger Named)
{
    /// <summary>Gets whether it can also match an event that fails all tests of the kind.</summary>
    public bool NamesNoSource => !Possible.IsEven;
}

/// <summary>Tests a condition against many kinds of events at once.</summary>
internal sealed class KindIndex
{
    private readonly Dictionary<EventKind, BigInteger> _bits; // Bit 0 is for the event that fails all tests.
    private readonly Dictionary<string, KindMatch> _matches = [];
    private readonly Dictionary<int, List<(byte[] Event, BigInteger Kinds)>> _values = [];
    private readonly Lazy<List<byte[]>> _programs;
    private readonly BigInteger _all;

    /// <summary>Creates an index.</summary>
    /// <param name="kinds">The kinds.</param>
    /// <param name="programs">The values of <c>process.name</c> in recent events.</param>
    public KindIndex(IEnumerable<EventKind> kinds, IEnumerable<string> programs)
    {
        _bits = kinds.Distinct().Index().ToDictionary(one => one.Item, one => BigInteger.One << (one.Index + 1));
        _all = (BigInteger.One << (_bits.Count + 1)) - 1;
        _programs = new(() => [.. programs.Select(name => EventWith(KindCondition.Program, name))]);
    }

    /// <summary>Returns the bits of kinds that are in the index.</summary>
    public BigInteger BitsOf(IEnumerable<EventKind> kinds) => kinds.Aggregate(BigInteger.Zero, (bits, kind) => bits | _bits[kind]);

    /// <summary>Returns the kinds that a condition accepts. Equal conditions get the same object.</summary>
    public KindMatch Match(KindCondition condition)
    {
        if (_matches.TryGetValue(condition.Text, out var known)) return known;
        return _matches[condition.Text] = condition.Test is { } test ? MatchTest(test)
            : condition.Field is { } field ? AllBut(kind => kind.Lacks(field))
            : MatchParts(condition);
    }

    private static byte[] EventWith(string field, string value) =>
        ExampleTest.BatchOf(new ExampleLine("-", new Dictionary<string, string> { [field] = value }));

    private static bool Passes(ConditionPart test, byte[] batch) =>
        BatchReader.TryOpen(batch, out var events, out _) && test.Holds(events[0]);

    private BigInteger BitsWhere(Func<EventKind, bool> isWanted) => BitsOf(_bits.Keys.Where(isWanted));

    private KindMatch AllBut(Func<EventKind, bool> isRuledOut) => new(_all & ~BitsWhere(isRuledOut), 0);

    private KindMatch MatchParts(KindCondition condition)
    {
        var possible = condition.IsAlternative ? BigInteger.Zero : _all;
        var named = BigInteger.Zero;
        foreach (var part in condition.Parts.Select(Match))
        {
            possible = condition.IsAlternative ? possible | part.Possible : possible & part.Possible;
            named |= part.Named;
        }

        return new(possible, named & possible);
    }

    private KindMatch MatchTest(ConditionPart test)
    {
        var field = Array.IndexOf(EventKind.Fields, test.Fields[0]);
        if (field < 0) return MatchProgram(test);
        var named = BigInteger.Zero;
        var unknown = _all - 1;
        foreach (var (batch, kinds) in ValuesOf(field))
        {
            unknown &= ~kinds;
            if (batch.Length > 0 && Passes(test, batch)) named |= kinds;
        }

        // A pattern such as "windows.*" does not claim that each of those logs can have the rule's events.
        var isPattern = field == 0 && (test.Text.Contains('*') || test.Text.Contains(" starts_with ", StringComparison.Ordinal));
        if (isPattern) named &= BitsWhere(kind => kind.Action is not null);
        return new(named | unknown, named);
    }

    // The programs are not known for each kind, so they decide only about lines without a parser and conditions without a dataset.
    private KindMatch MatchProgram(ConditionPart test) => _programs.Value.Exists(batch => Passes(test, batch))
        ? new(_all - 1, BitsWhere(kind => kind.Action is not null))
        : new(BitsWhere(kind => kind.Dataset != Datasets.Generic.Text && (kind.Action is null || kind.Code is not null)), 0);

    private List<(byte[] Event, BigInteger Kinds)> ValuesOf(int field)
    {
        if (_values.TryGetValue(field, out var known)) return known;
        return _values[field] =
        [
            .. from kind in _bits.Keys
               group kind by kind.ValueAt(field) into same
               where same.Key is not null
               select (same.Key.Length == 0 ? [] : EventWith(EventKind.Fields[field], same.Key), BitsOf(same)),
        ];
    }
}
