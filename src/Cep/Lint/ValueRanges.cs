using System.Numerics;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Lint;

/// <summary>The integers or addresses from one to another, inclusive.</summary>
internal readonly record struct ValueRange(BigInteger First, BigInteger Last);

/// <summary>Computes which values tests leave to a number or an address of the schema.</summary>
internal static class ValueRanges
{
    public static bool AppliesTo(ConditionField field) => field.Kind is FieldKind.Number or FieldKind.Address;

    public static ValueRange Of(ConditionField field) => field.Name switch
    {
        "source.port" or "destination.port" or "log.source.port" => new(0, ushort.MaxValue),
        "log.syslog.severity.code" => new(0, 7),
        "log.syslog.facility.code" => new(0, 23),
        "massif.parser.confidence_percent" => new(0, 100),
        "http.response.status_code" => new(0, 999),
        "network.bytes" or "process.pid" or "massif.count" => new(0, uint.MaxValue),
        _ => field.Kind == FieldKind.Address ? new(0, UInt128.MaxValue) : new(long.MinValue, long.MaxValue),
    };

    /// <summary>Returns the values that pass all tests of one field. Tests of their text are ignored.</summary>
    public static IEnumerable<ValueRange> Passing(params IReadOnlyList<NormalTest> tests)
    {
        var all = Of(tests[0].Field);
        return Without(all, tests.Where(test => test.IsComparison || test.Operator == NormalTest.Equality)
            .SelectMany(test => test.IsNegated ? Named(test) : Without(all, Named(test))));
    }

    private static IEnumerable<ValueRange> Named(NormalTest test) => test.Values.Select(value =>
    {
        if (test.Field.Kind == FieldKind.Address) return AddressesOf(test.Operator, value);
        if (test.IsComparison && test.Limit is { } limit) return new(limit.Least, limit.Most);
        var number = TokenValues.Exact(value).Floor();
        return new ValueRange(number, number);
    });

    private static ValueRange AddressesOf(string op, Token value)
    {
        var (first, last) = TokenValues.Network(value);
        return op switch
        {
            "<" => new(0, (BigInteger)first.Value - 1),
            "<=" => new(0, first.Value),
            ">" => new((BigInteger)last.Value + 1, UInt128.MaxValue),
            ">=" => new(last.Value, UInt128.MaxValue),
            _ => new(first.Value, last.Value),
        };
    }

    private static IEnumerable<ValueRange> Without(ValueRange all, IEnumerable<ValueRange> removed)
    {
        var next = all.First;
        foreach (var (first, last) in removed.Where(one => one.First <= BigInteger.Min(one.Last, all.Last)).OrderBy(one => one.First))
        {
            if (first > next) yield return new(next, first - 1);
            next = BigInteger.Max(next, last + 1);
        }

        if (next <= all.Last) yield return new(next, all.Last);
    }
}
