using static Massif.Archive.Tests.OracleKind;

namespace Massif.Archive.Tests;

/// <summary>Random expressions and aggregates over the current columns, with the meaning that the manual gives them.</summary>
internal sealed class OracleExpressions(Random random, List<OracleTerm> columns)
{
    private static readonly (string Text, string First, string Last)[] Networks =
    [
        ("10.0.0.0/8", "10.0.0.0", "10.255.255.255"), ("10.0.0.8/31", "10.0.0.8", "10.0.0.9"), ("192.0.2.0/25", "192.0.2.0", "192.0.2.127"),
        ("2001:db8::/124", "2001:db8::0", "2001:db8::f"),
    ];

    public OracleTerm? Column(Func<OracleTerm, bool> suits) =>
        columns.Where(one => one.Tolerance == 0 && suits(one)).ToArray() is [_, ..] found ? random.Pick(found) : null;

    public (string Text, long Micros) Span() =>
        random.Pick(("1s", 1_000_000L), ("5m", 300_000_000L), ("1h", 3_600_000_000L), ("1d", 86_400_000_000L));

    public OracleTerm Bin(OracleTerm value)
    {
        var (span, size) = (Span(), random.Pick("10", "0.5", "250"));
        return value.Kind == Time
            ? new($"bin({value.Text}, {span.Text})", $"iso(down(micros({value.Sql}), {span.Micros}))", Time)
            : Computed($"bin({value.Text}, {size})", $"down(num({value.Sql}), {size})");
    }

    public OracleTerm Any()
    {
        var (a, b, word, time) = (Numeric(1), Numeric(0), Textual(1), Moment());
        return random.Next(16) switch
        {
            0 => Rounded($"{a.Text} / {b.Text}", $"num({a.Sql}) / nullif(num({b.Sql}), 0)"),
            1 => Rounded($"sqrt({a.Text})", $"sqrt(if(num({a.Sql}) < 0, NULL, num({a.Sql})))"),
            2 => new($"strftime({time.Text}, \"%a %F %H\")", $"strftime({time.Sql}::TIMESTAMP, '%a %Y-%m-%d %H')", Opaque),
            3 => new($"\"n\" . tostring({a.Text})", $"('n' || {a.Sql})", Opaque),
            4 => new($"split(\"p\" . {word.Text} . \"q\", \",\")", $"string_split('p' || {word.Sql} || 'q', ',')", Word) { IsArray = true },
            5 => Bin(time),
            6 => time,
            7 when Condition(1) is var test => new($"({test.Text})", $"({test.Sql})::VARCHAR", OracleKind.Boolean),
            < 12 => Numeric(2),
            _ => Textual(2),
        };
    }

    /// <summary>Returns a test whose SQL is a boolean that is never null.</summary>
    public OracleTerm Condition(int depth, bool isFilter = false)
    {
        if (depth == 0 || random.Next(3) == 0) return isFilter || random.Next(2) == 0 ? FieldTest() : ComputedTest();
        var (a, b, c) = (Condition(depth - 1, isFilter), Condition(depth - 1, isFilter), Condition(0, isFilter));
        return random.Pick(
            Test($"not ({a.Text})", $"NOT {a.Sql}"),
            Test($"({a.Text} or {b.Text})", $"{a.Sql} OR {b.Sql}"),
            Test($"({a.Text} and not ({b.Text}))", $"{a.Sql} AND NOT {b.Sql}"),
            Test($"({a.Text} or {b.Text} and {c.Text})", $"{a.Sql} OR {b.Sql} AND {c.Sql}"));
    }

    public OracleTerm Aggregate()
    {
        var (any, number) = (Column(one => !one.IsArray), Column(one => one is { Kind: Number or Mixed, IsArray: false }));
        if (any is null) return Computed("count()", "count(*)");
        if (number is null || random.Next(5) == 0) number = Numeric(1);
        var (extreme, percent) = (random.Pick("min", "max"), random.Pick("0", "1", "25", "90", "99", "99.9", "100"));
        var (present, time) = ($"FILTER ({any.Sql} IS NOT NULL)", Column(one => one.Text == "@timestamp"));
        return random.Next(17) switch
        {
            0 => Computed($"count({any.Text})", $"count({any.Sql})"),
            1 when Condition(1) is var test => Computed($"count({test.Text})", $"count(*) FILTER ({test.Sql})"),
            2 or 3 => Computed($"sum({number.Text})", $"sum(num({number.Sql}))"),
            4 => Rounded($"avg({number.Text})", $"avg(num({number.Sql}))"),

            // Small integers, because floating point loses the differences of large numbers.
            5 => Rounded($"stdev({number.Text} % 100)", $"stddev_samp(num({number.Sql}) % 100 * 1000000) / 1e6") with { Tolerance = 1e-9 },
            6 => AsWritten(extreme == "min" ? "ASC" : "DESC"),
            7 when any.Kind is Time or Word or Address =>
                new($"{extreme}({any.Text})", $"{(extreme == "min" ? "first" : "last")}({any.Sql} ORDER BY {any.Ascending}) {present}",
                    any.Kind),
            8 => Percentile(random.Pick($"p{percent}({number.Text})", $"percentile({number.Text}, {percent})"), percent),
            9 => Percentile($"median({number.Text})", "50"),
            10 => Computed($"dc({any.Text})", $"count(DISTINCT {any.Sql})"),
            11 => Values(any, $"list({any.Sql})"),
            12 when time is not null => ByTime("earliest", "ASC"),
            13 when time is not null => ByTime("latest", "DESC"),
            14 or 15 when Column(one => one.IsArray) is { } array => AggregateOfItems(array, $"flatten(list({array.Sql}))"),
            _ => Computed("count()", "count(*)"),
        };

        OracleTerm AsWritten(string way) => new($"{extreme}({number.Text})",
            $"first({number.Sql} ORDER BY num({number.Sql}) {way}, {number.Sql} {way}) FILTER ({number.Sql} IS NOT NULL)", number.Kind);
        OracleTerm ByTime(string name, string way) =>
            new($"{name}({any.Text})", $"first({any.Sql} ORDER BY {time!.Order(way)}, {any.Order(way)}, {any.Sql} {way}) {present}",
                any.Kind);
        OracleTerm Percentile(string text, string rank) =>
            Computed(text, $"quantile_disc(num({number.Sql}), {rank} * 0.01)") with { Tolerance = 0.01 };
    }

    private static OracleTerm Computed(string text, string sql) => new(text, $"spell({sql})", Number);

    private static OracleTerm Rounded(string text, string sql) =>
        new(text, $"({sql})::VARCHAR", Number) { Tolerance = OracleTerm.Rounding };

    private static OracleTerm Test(string text, string sql) => new(text, $"coalesce({sql}, false)", OracleKind.Boolean);

    private static OracleTerm Literal(string text) => new($"\"{text}\"", OracleTerm.Quote(text), Word);

    private static OracleTerm Values(OracleTerm of, string items)
    {
        var key = of.Kind switch { Number or Mixed => "num(v)", Address => "ip(v)", _ => "0" };
        var sql = $"filled([p.v FOR p IN list_sort([{{'k': {key}, 'v': v}} FOR v IN list_distinct({items})])])";
        return new($"values({of.Text})", sql, of.Kind) { IsArray = true };
    }

    private OracleTerm AggregateOfItems(OracleTerm array, string items) => random.Next(6) switch
    {
        < 3 when array.Kind == Number && random.Pick("sum", "min", "max") is var name =>
            Computed($"{name}({array.Text})", $"list_{name}([num(v) FOR v IN {items}])"),
        3 => Computed($"count({array.Text})", $"coalesce(len({items}), 0)"),
        4 => Computed($"dc({array.Text})", $"coalesce(list_unique({items}), 0)"),
        _ => Values(array, items),
    };

    private OracleTerm? Operand(OracleKind kind, bool isArray = false)
    {
        var column = Column(one => one.Kind == kind && one.IsArray == isArray);
        var isShort = column is not null && column.Text.StartsWith("labels.", StringComparison.Ordinal) && random.Next(3) == 0;
        return isShort ? column! with { Text = column.Text["labels.".Length..] } : column;
    }

    private string Constant() => random.Pick("0", "1", "2", "10", "-3", "1.1", "0.5", "-0.25", "899.5");

    // Results keep to the six decimal places of num().
    private OracleTerm Numeric(int depth)
    {
        var constant = Constant();
        if (depth == 0) return (random.Next(6) > 0 ? Operand(Number) : null) ?? Computed(constant, $"({constant})");
        var (a, b) = (Numeric(depth - 1), Numeric(0));
        var (x, y, index) = ($"num({a.Sql})", $"num({b.Sql})", random.Next(3));
        return random.Next(17) switch
        {
            0 => Computed($"({a.Text} + {b.Text} * 3)", $"{x} + {y} * 3"),
            1 => Computed($"({a.Text} - {b.Text} - {constant})", $"{x} - {y} - {constant}"),
            2 => Computed($"round({b.Text} % 7 * {a.Text}, 5)", $"round({y} % 7 * {x}, 5)"),
            3 => Computed($"round({a.Text} % 1000 / 8, 5)", $"round({x} % 1000 * 0.125, 5)"),
            4 => Computed($"({a.Text} % {b.Text})", $"{x} % nullif({y}, 0)"),
            5 or 6 when random.Pick("abs", "floor", "ceil", "round") is var name => Computed($"{name}({a.Text})", $"{name}({x})"),
            7 => Computed($"round({a.Text}, {index})", $"round({x}, {index})"),
            8 => Bin(a),
            9 when Operand(Mixed) is { } mixed =>
                Computed(random.Pick($"tonumber({mixed.Text})", $"({mixed.Text} + 0)"), $"num({mixed.Sql})"),
            10 when Textual(depth - 1) is var word => Computed($"len({word.Text})", $"length({word.Sql})"),
            11 when Column(one => one.IsArray) is { } array => Computed($"mvcount({array.Text})", $"len({array.Sql})"),
            12 when Operand(Number, true) is { } array => new($"mvindex({array.Text}, {index})", $"{array.Sql}[{index + 1}]", Number),
            13 when (Moment(), Moment()) is var (end, start) =>
                Computed($"({end.Text} - {start.Text})", $"(micros({end.Sql}) - micros({start.Sql})) * 0.000001"),
            _ => Choice(a, b, Numeric(0)),
        };
    }

    private OracleTerm Textual(int depth)
    {
        if (depth == 0) return (random.Next(6) > 0 ? Operand(Word) : null) ?? Literal(random.Pick(OracleEvents.Words));
        var (a, b, start, length) = (Textual(depth - 1), Textual(0), random.Next(1, 3), random.Next(1, 4));
        return random.Next(13) switch
        {
            0 or 1 when random.Pick("lower", "upper") is var name => new($"{name}({a.Text})", $"{name}({a.Sql})", Word),
            2 => new($"({a.Text} . {b.Text})", $"({a.Sql} || {b.Sql})", Word),
            3 => new($"trim(concat(\"  \", {a.Text}, \" \"))", $"trim({a.Sql})", Word),
            4 => new($"substr({a.Text}, {start}, {length})", $"substr({a.Sql}, {start}, {length})", Word),
            5 => new($"replace({a.Text}, \"([a-e])[m-v]?\", \"<\\1>\")", $"regexp_replace({a.Sql}, '([a-e])[m-v]?', '<\\1>', 'g')", Word),
            6 => new($"urldecode({a.Text} . \"%2F%C3%A9\")", $"url_decode({a.Sql} || '%2F%C3%A9')", Word),
            7 when Operand(Word, true) is { } array => new($"mvjoin({array.Text}, \";\")", $"array_to_string({array.Sql}, ';')", Word),
            8 when Operand(Word, true) is { } array => new($"mvindex({array.Text}, {start - 1})", $"{array.Sql}[{start}]", Word),
            9 when Operand(Base64) is { } coded => new($"base64decode({coded.Text})", $"try(decode(from_base64({coded.Sql})))", Word),
            _ => Choice(a, b, Textual(0)),
        };
    }

    private OracleTerm Moment()
    {
        var (time, span) = (Operand(Time), Span());
        if (time is null || random.Next(5) == 0)
            time = new(random.Pick("now()", "totime(\"2026-11-20T13:30:00+01:00\")"), $"iso({TestArchive.Received / 1_000})", Time);
        return random.Pick(time, new($"({time.Text} - {span.Text})", $"iso(micros({time.Sql}) - {span.Micros})", Time));
    }

    private OracleTerm Choice(OracleTerm a, OracleTerm b, OracleTerm c)
    {
        var (p, q) = (FieldTest(), FieldTest());
        return random.Pick<OracleTerm>(
            new($"coalesce({a.Text}, {b.Text})", $"coalesce({a.Sql}, {b.Sql})", a.Kind),
            new($"if({p.Text}, {a.Text}, {b.Text})", $"if({p.Sql}, {a.Sql}, {b.Sql})", a.Kind),
            new($"case({p.Text}, {a.Text}, {q.Text}, {b.Text}, {c.Text})", $"if({p.Sql}, {a.Sql}, if({q.Sql}, {b.Sql}, {c.Sql}))", a.Kind));
    }

    // These are valid in a filter too, and must mean the same there.
    private OracleTerm FieldTest()
    {
        if (Column(one => one.Kind is not (Time or Opaque or Base64)) is not { } column) return Test("1 < 2", "true");
        var v = column.IsArray ? "item" : column.Sql;
        var (equals, order) = (random.Pick(" == ", ":", " != "), random.Pick("<", "<=", ">", ">="));
        var (word, part) = (Literal(random.Pick(OracleEvents.Words)), Literal(random.Pick("a", "d", "in", "É", "語", "😀")));
        var (number, truth, address) = (Constant(), random.Pick("true", "false"), random.Pick(OracleEvents.Addresses));
        var (network, search) = (random.Pick(Networks), random.Pick("contains", "starts_with", "ends_with"));
        var (text, sql) = (column.Kind == Mixed ? random.Pick(Number, Word) : column.Kind) switch
        {
            Number => random.Pick(
                ($" {order} {number}", $"num({v}) {order} {number}"),
                ($" {order} 9007199254740992.01", $"num({v}) {order} 9007199254740992.01"),
                (equals + number, $"num({v}) = {number}"),
                ($" in (2, {number})", $"num({v}) IN (2, {number})")),
            Word => random.Pick(
                (equals + word.Text, $"{v} = {word.Sql}"),
                ($" in (\"web\", \"dev\", {word.Text})", $"{v} IN ('web', 'dev', {word.Sql})"),
                ($" {search} {part.Text}", $"{search}({v}, {part.Sql})"),
                (" like \"?D*\"", $"{v} ILIKE '_D%'"),
                (" matches \"^[a-d].*[bn]$\"", $"regexp_matches({v}, '^[a-d].*[bn]$')")),
            Address => random.Pick(
                (equals + address, $"{v} = '{address}'"),
                (equals + network.Text, $"ip({v}) BETWEEN ip('{network.First}') AND ip('{network.Last}')")),
            _ => (equals + truth, $"lower({v}) = '{truth}'"),
        };
        var test = Test(column.Text + text, column.IsArray ? $"list_bool_or([{sql} FOR item IN {column.Sql}])" : sql);
        return text.StartsWith(" != ", StringComparison.Ordinal) ? Test(test.Text, $"NOT {test.Sql}") : test;
    }

    private OracleTerm ComputedTest()
    {
        var (a, b, word, any) = (Numeric(random.Next(2)), Numeric(1), Textual(1), Column(_ => true) ?? Numeric(0));
        var (order, network) = (random.Pick("<", "<=", ">", ">=", "=", "=="), random.Pick(Networks));
        return random.Next(12) switch
        {
            0 => Test($"isnull({any.Text})", $"{any.Sql} IS NULL"),
            1 => Test($"isnotnull({any.Text})", $"{any.Sql} IS NOT NULL"),
            2 when Operand(Mixed) is { } mixed => Test($"isnum({mixed.Text})", $"num({mixed.Sql}) IS NOT NULL"),
            3 => Test($"match({word.Text}, \"(?i)a[dp]|本\")", $"regexp_matches({word.Sql}, '(?i)a[dp]|本')"),
            4 => Test($"like({word.Text}, \"%d_%\")", $"{word.Sql} ILIKE '%d_%'"),
            5 when Operand(Address) is { } address => Test(
                $"cidrmatch({address.Text}, \"{network.Text}\")",
                $"ip({address.Sql}) BETWEEN ip('{network.First}') AND ip('{network.Last}')"),
            6 when (Moment(), Moment()) is var (p, q) => Test($"{p.Text} {order} {q.Text}", $"{p.Sql} {order} {q.Sql}"),
            7 when Textual(1) is var other => Test($"{word.Text} {order} {other.Text}", $"{word.Sql} {order} {other.Sql}"),
            8 => Test($"{a.Text} != {b.Text}", $"coalesce(num({a.Sql}) != num({b.Sql}), true)"),
            9 when Column(one => one is { Kind: Number, IsArray: false }) is { } other =>
                Test($"{a.Text} {order} {other.Text}", $"num({a.Sql}) {order} num({other.Sql})"),
            _ => Test($"{a.Text} {order} {b.Text}", $"num({a.Sql}) {order} num({b.Sql})"),
        };
    }
}
