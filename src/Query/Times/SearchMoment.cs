using Massif.Events;

namespace Massif.Query;

/// <summary>When and in which zone a search is made. That decides what times such as <c>now/d</c> and <c>2026-12-01</c> mean.</summary>
/// <param name="Now">The current time in nanoseconds since 1970 UTC; null if it is unknown, so that relative times are errors.</param>
/// <param name="Zone">The zone.</param>
public sealed record SearchMoment(long? Now, ZoneOffsets Zone)
{
    /// <summary>Gets whether a date stands for its midnight, as it does in expressions, rather than for the whole day.</summary>
    internal bool DatesAreInstants { get; init; }

    /// <summary>Returns the moment at a time in a zone of this machine, or in UTC.</summary>
    public static SearchMoment At(DateTimeOffset now, TimeZoneInfo? zone = null) =>
        new((now - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick, ZoneOffsets.Of(zone));

    /// <summary>Returns whether a name is that of a field of the schema that holds a time.</summary>
    internal static bool IsTimeField(string name) => FieldNames.TryParse(name, out var field) && FieldNames.KindOf(field) == FieldKind.Time;

    /// <summary>Returns a condition with absolute times. What is no time stays, for binding to report.</summary>
    internal Node Resolve(Node condition) => condition.WithTests(test => IsTimeField(test.Field) ? ResolveTest(test) : test);

    /// <summary>Returns a comparison with absolute times, whatever its subject is.</summary>
    internal Node ResolveTest(TestNode test)
    {
        var op = test.Operator.Text;
        if (op is not ("==" or "!=" or "in" or "<" or "<=" or ">" or ">=") || !test.Literals.Any(NeedsMoment)) return test;
        var any = Node.AnyOf([.. test.Values.Select(value => Compare(test, op is "!=" or "in" ? "==" : op, value))]);
        return op == "!=" ? new NotNode(any) : any;
    }

    private bool NeedsMoment(Token literal) =>
        TimeLiteral.ParseAbsolute(literal.Text) is null && TimeLiteral.Parse(literal.Text, Now, this.Zone) is not null;

    // As in Elasticsearch, a bound includes or excludes the whole of a period.
    private Node Compare(TestNode test, string op, Node value)
    {
        if (value is not ValueNode { Value: var literal } || TimeLiteral.Parse(literal.Text, Now, this.Zone) is not { } time)
            return With(op, value);
        var isInstant = DatesAreInstants && char.IsAsciiDigit(literal.Text[0]);
        if (isInstant || time.End is not { } end) return At(op, time.Start);
        return op switch
        {
            "==" => Node.AllOf(At(">=", time.Start), At("<", end)),
            "<=" => At("<", end),
            ">" => At(">=", end),
            _ => At(op, time.Start),
        };

        Node At(string symbol, long instant) => With(symbol, new ValueNode(new(TokenKind.Quoted, TextOf(instant), literal.Column)));

        Node With(string symbol, Node limit) => new TestNode(test.Subject, new(TokenKind.Symbol, symbol, test.Operator.Column), [limit]);
    }

    private static string TextOf(long time) => Rfc3339.ToString(time)[..^1].TrimEnd('0').TrimEnd('.') + "Z";
}
