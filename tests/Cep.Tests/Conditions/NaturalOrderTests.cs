using System.Globalization;
using System.Text;
using Massif.Cep.Lint;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Tests;

/// <summary>Limits with units, times, addresses and levels in filters and rules, and negative amounts.</summary>
public sealed class NaturalOrderTests
{
    [Theory]
    [InlineData("labels.v > 1s", "1.5s", "950ms")]
    [InlineData("labels.v > \"1s\"", "2m3s", "870µs")]
    [InlineData("labels.v:>=90m", "1h30m", "1h 29m 59.9s")]
    [InlineData("labels.v < 1ms", "999us", "1000000ns")]
    [InlineData("labels.v < 0s", "-1m30s", "3 minutes")]
    [InlineData("labels.v > 500ms", "1", "0.5")]
    [InlineData("labels.v > 1", "2", "2s")]
    [InlineData("labels.v > 1s", "1d", "1d2d")]
    [InlineData("labels.v > 1s", "2s", "2 GB")]
    [InlineData("labels.v > 1MB", "8.3 MiB", "900 KiB")]
    [InlineData("labels.v > 1MB", "1000001", "1000 kB")]
    [InlineData("labels.v >= \"1 GiB\"", "1.2GB", "1GB")]
    [InlineData("labels.v:[1s TO 1m}", """["2h","59s"]""", """["1m","1ms"]""")]
    [InlineData("labels.v < 10", "08", "010")]
    [InlineData("labels.v > \"2027-03-01T08:30:00Z\"", "2027-03-01T04:00:00-05:00", "2027-03-01T10:00:00+02:00")]
    [InlineData("labels.v >= 2027-03-01", "2027-03-01 00:00:00,001", "2027-03-01 00:59 +0100")]
    [InlineData("labels.v > 2027-02-01", "2027-02-28", "2027-02-29")]
    [InlineData("labels.v > 2027-02-01", "2027-02-02T00:00Z", "1900000000")]
    [InlineData("labels.v > 10.0.0.9", "10.0.0.10", "9.0.0.1")]
    [InlineData("labels.level >= warn", "FATAL", "info", "level")]
    [InlineData("labels.level < error", "trace", "custom", "level")]
    public void A_label_is_compared_by_value(string where, string match, string other, string label = "v")
    {
        Assert.True(Matches(where, draft => AddLabel(draft, label, match)));
        Assert.False(Matches(where, draft => AddLabel(draft, label, other)));
    }

    [Theory]
    [InlineData("log.level >= error", "0123")]
    [InlineData("log.level:>WARN", "0123")]
    [InlineData("level < notice", "67")]
    [InlineData("log.level:[warning TO crit]", "234")]
    [InlineData("log.syslog.severity.name <= debug", "7")]
    public void Levels_are_compared_by_severity(string where, string codes) =>
        Assert.Equal(codes, string.Concat(Enumerable.Range(0, 8).Where(code => Matches(where, draft => draft.Severity = (byte)code))));

    [Theory]
    [InlineData("event.code > 4000", "4624", "7")]
    [InlineData("event.code:[100 TO 5000]", "1102", "10000")]
    [InlineData("event.code > 4000 and source.ip > 192.0.2.0", "4624", "x")]
    [InlineData("event.code == 7 or source.ip >= 192.0.2.10", "7", "8")]
    public void Codes_and_addresses_of_the_schema_have_an_order(string where, string match, string other)
    {
        Assert.True(Matches(where, draft => draft.SetText(EventField.Code, Encoding.UTF8.GetBytes(match))));
        Assert.False(Matches(where, draft => draft.SetText(EventField.Code, Encoding.UTF8.GetBytes(other))));
    }

    [Theory]
    [InlineData("labels.v > error", "column 12: 'error' is not a number, duration, size, time or address")]
    [InlineData("log.level > high", "column 13: 'high' is not a level; they are debug, informational,")]
    [InlineData("source.ip > 5", "column 13: '5' is not an IP address")]
    [InlineData("event.outcome > failure", "column 15: '>' works only with values that have an order")]
    [InlineData("labels.v:[2m TO 5s]", "column 11: the range is empty")]
    public void A_limit_without_an_order_is_an_error(string where, string expected)
    {
        Assert.False(EventFilter.TryParse(where, out _, out var error));
        Assert.StartsWith(expected, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("labels.v > 1s")]
    [InlineData("log.level >= error")]
    [InlineData("event.code > 4000")]
    public void Earlier_levels_refuse_these_limits(string where) => Assert.False(EventFilter.TryParse(where, out _, out _, Dialect.Typed));

    [Fact]
    public void A_limit_with_a_unit_costs_more_fuel()
    {
        Assert.True(StepsOf("labels.v > 1s") > StepsOf("labels.v > 1"));
        Assert.True(StepsOf("labels.v:[1s TO 2s]") > StepsOf("labels.v > 1s"));
        Assert.Equal(StepsOf("labels.v > 1"), StepsOf("labels.v:[1 TO 2]"));

        static long StepsOf(string where) =>
            EventFilter.TryParse(where, out var filter, out var error) ? filter.StepsPerByte : throw new FormatException(error);
    }

    [Fact]
    public void Conditions_on_alarms_have_the_same_order()
    {
        var rule = TestBatches.Rule(1) with { Key = ["labels.v"] };
        var alarms = Run(new(RuleSet.Of(rule)), "950ms", "2m");
        Assert.True(AlarmFields.TryParse("labels.v > 1s", out var holds, out var error), error);
        Assert.Same(alarms[1], Assert.Single(alarms, holds));
    }

    [Theory]
    [InlineData("labels.v > 1s and labels.v < 1m", false)]
    [InlineData("labels.v < 10ms", true)]
    [InlineData("labels.v > 2027-01-01 or labels.v > 1s", false)]
    [InlineData("log.level >= error and log.level == critical", false)]
    [InlineData("log.level >= error and log.level < warning", true)]
    [InlineData("source.ip > 10.0.0.1 and source.ip < 10.0.0.3", false)]
    [InlineData("source.ip > 10.0.0.1 and source.ip < 10.0.0.2", true)]
    [InlineData("network.bytes > 1MB and network.bytes < 1MiB", false)]
    [InlineData("event.code == 4624 and event.code > 500", false)]
    [InlineData("event.code == 4624 and event.code > 5000", true)]
    [InlineData("_all like \"*a*\" and _all contains b and not _all like \"*c*\" and _all has 10.0.0.1", false)]
    [InlineData("user.name == \"\" and source.port == \"\" and log.level != \"\" and labels.w in (\"\", a)", false)]
    public void The_lint_understands_the_limits(string where, bool isWarned)
    {
        var rule = TestBatches.Rule() with { Where = where, Average = "labels.v" };
        Assert.True(RuleSet.TryCreate([rule], out _, out _));
        Assert.Equal(isWarned, RuleLint.Check(rule, (_, value) => value.Length == 0 ? "no such value" : null).Any());
    }

    [Fact]
    public void Negative_values_lower_a_sum_and_survive_a_restore()
    {
        var engine = new CorrelationEngine(Summing(10));
        Assert.Empty(Run(engine, "-7", "-0.25", "9", "8.2"));
        engine.Restore(TestBatches.SnapshotOf(engine));
        Assert.Equal(10, Assert.Single(Run(engine, "0.05")).Count);
        Assert.Empty(Run(engine, "-100.5"));
        engine.Restore(TestBatches.SnapshotOf(engine));
        Assert.Equal(20, Assert.Single(Run(engine, "110.5")).Count);
    }

    [Fact]
    public void A_full_window_of_negative_values_stays_exact()
    {
        var engine = new CorrelationEngine(Summing(1), new() { OccurrencesPerKey = 16 });
        Assert.Empty(Run(engine, [.. Enumerable.Repeat("-0.07", 100), "7.99"]));
        Assert.Single(Run(engine, "0.01"));
    }

    [Theory]
    [InlineData("-18.5", "-22 -20.25 -13.5", "-18.25")]
    [InlineData("0", "-3 1 1.99", "0.01")]
    public void An_average_can_have_any_threshold(string threshold, string below, string last)
    {
        var rule = TestBatches.Rule() with { Average = "labels.v", Threshold = decimal.Parse(threshold, CultureInfo.InvariantCulture) };
        var engine = new CorrelationEngine(RuleSet.Of(rule));
        Assert.Empty(Run(engine, below.Split(' ')));
        Assert.Equal(4, Assert.Single(Run(engine, last)).Count);
    }

    [Fact]
    public void A_percentile_orders_negative_values()
    {
        var rule = TestBatches.Rule() with { Percentile = "labels.v", PercentileOf = 50, Threshold = -0.5m };
        Assert.Equal(5, Assert.Single(Run(new(RuleSet.Of(rule)), "-0.51", "-3", "-0.5", "-0.49", "2")).Count);
        Assert.False(RuleSet.TryCreate([rule], out _, out _, dialect: Dialect.Typed));
        Assert.False(RuleSet.TryCreate([TestBatches.Rule(0) with { Sum = "labels.v" }], out _, out _));
    }

    [Fact]
    public void Level_3_counts_a_negative_value_as_zero_and_its_state_opens_at_level_4()
    {
        var before = new CorrelationEngine(Summing(10).At(Dialect.Typed));
        var withZeros = new CorrelationEngine(Summing(10).At(Dialect.Typed));
        Assert.Empty(Run(before, "9.5", "-5", "-0.5"));
        Assert.Empty(Run(withZeros, "9.5", "0", "0"));
        Assert.Equal(TestBatches.SnapshotOf(withZeros), TestBatches.SnapshotOf(before));

        var after = new CorrelationEngine(Summing(10));
        after.Restore(TestBatches.SnapshotOf(before));
        Assert.Empty(Run(after, "-1", "1.4"));
        Assert.Single(Run(after, "0.1"));
    }

    [Fact]
    public void Only_negative_values_beyond_the_range_are_unusable()
    {
        var found = new BatchMatches();
        new EventMatcher(Summing(10), []).Find(BatchOf("-2", "-0.5", "n/a", "-1e-30", "-1e30", "-281474976710657"), found);
        Assert.Equal(4, found.UnusableValues);
    }

    private static RuleSet Summing(decimal threshold) => RuleSet.Of(TestBatches.Rule() with { Sum = "labels.v", Threshold = threshold });

    /// <summary>Returns whether a search finds an event, after checking that a rule and its outline agree.</summary>
    private static bool Matches(string where, Action<EventDraft> change)
    {
        Assert.True(UserSearch.TryRead(where, out var condition, out var error), error);
        Assert.True(EventFilter.TryParseSearch(condition, out var filter, out error), error);
        var payload = BatchOf([change]);
        Assert.True(BatchReader.TryOpen(payload, out var batch, out _));
        var holds = filter.Holds(batch[0]);

        var rules = RuleSet.Of(TestBatches.Rule(1) with { Where = where });
        Assert.Equal(holds, Run(new(rules), payload).Count == 1);
        return holds;
    }

    private static void AddLabel(EventDraft draft, string label, string value)
    {
        var name = Encoding.UTF8.GetBytes(label);
        if (value[0] != '0' && long.TryParse(value, CultureInfo.InvariantCulture, out var number)) draft.AddAttribute(name, number);
        else draft.AddAttribute(name, Encoding.UTF8.GetBytes(value));
    }

    private static byte[] BatchOf(params string[] values) =>
        BatchOf(values.Select<string, Action<EventDraft>>(value => draft => AddLabel(draft, "v", value)));

    private static byte[] BatchOf(IEnumerable<Action<EventDraft>> changes)
    {
        var builder = new BatchBuilder();
        foreach (var change in changes)
        {
            var draft = TestBatches.Draft(new(1));
            change(draft);
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

    private static Raised Run(CorrelationEngine engine, params string[] values) => Run(engine, BatchOf(values));

    private static Raised Run(CorrelationEngine engine, byte[] batch)
    {
        var alarms = new Raised();
        engine.OnBatch(TestBatches.Edge, engine.LastSeqOf(TestBatches.Edge) + 1, batch, alarms);
        return alarms;
    }

    private sealed class Raised : List<Alarm>, ICorrelationOutput
    {
        public void OnAlarm(Alarm alarm) => Add(alarm);
    }
}
