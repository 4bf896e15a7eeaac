using System.Buffers;
using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Query;
using Massif.Query.Intel;

namespace Massif.Cep.Tests;

public sealed class TypedFieldTests
{
    [Theory]
    [InlineData("labels.v > 899", "899.001", "899.0")]
    [InlineData("labels.v:>899", "9e2", "high")]
    [InlineData("labels.v <= -0.5", "-1", "0")]
    [InlineData("labels.v >= 1e+30", "1e400", "9223372036854775807")]
    [InlineData("labels.v > 9007199254740992.5", "9007199254740993", "9007199254740992.5")]
    [InlineData("labels.v:{1 TO 2}", "1.5", "2.0")]
    [InlineData("labels.v:[400 TO 499]", "[200,404]", "[200,500]")]
    [InlineData("labels.v >= 400 and labels.v <= 499", "[200,500]", "[200]")]
    [InlineData("labels.v == 1500", "1500.0", "15000")]
    [InlineData("labels.v == 1500", "01500", "0150")]
    [InlineData("labels.v == \"1500\"", "1500", "01500")]
    [InlineData("labels.v in (1500, abc)", "1.5e3", "1500.5")]
    [InlineData("labels.v:1500.0", "1500", "150")]
    [InlineData("labels.v:1500", "[1,15e2]", "[15000]")]
    [InlineData("labels.v:\"1500\"", "1500", "1500.0")]
    [InlineData("labels.v == 007", "007", "7")]
    [InlineData("labels.v == 0", "0.00", "0e12")]
    [InlineData("labels.v == 1e5", "1e5", "100000")]
    [InlineData("labels.v == 12.50", "12.5", "12.05")]
    [InlineData("labels.v:\"1.10\"", "1.10", "1.1")]
    [InlineData("labels.v:\"10.0.0.0/8\"", "10.1.2.3", "11.0.0.1")]
    [InlineData("labels.app_version == 1.1", "1.1", "1.10", "app_version")]
    [InlineData("labels.v:true", "True", "false")]
    [InlineData("labels.v == 203.0.113.0/24", "203.0.113.5", "203.0.114.5")]
    [InlineData("labels.v == 203.0.113.0/24", "203.0.113.0/24", "x")]
    [InlineData("labels.v:10.0.0.1", "::ffff:10.0.0.1", "10.0.0.10")]
    [InlineData("labels.v:2001:db8::1", "2001:DB8:0::1", "2001:db8::2")]
    [InlineData("labels.v:[2001:db8::3 TO 2001:db8::1:0}", "2001:db8::ffff", "2001:db8::1:0")]
    [InlineData("labels.v:admin", """["dev","\u0061dmin"]""", """["sysadmin"]""")]
    [InlineData("labels.v has admin", """["admin"]""", "[admin]")]
    [InlineData("labels.v:adm*", """["dev","admin"]""", """["sysadmin"]""")]
    [InlineData("labels.v != admin", """["dev"]""", """["dev","admin"]""")]
    [InlineData("labels.v listed_in any", """["a","198.51.100.7"]""", """["198.51.100.8"]""")]
    [InlineData("labels.method:GET", "GET", "PUT", "method")]
    [InlineData("labels.invalid_user == true", "true", "1", "invalid_user")]
    [InlineData("labels.größe:m", "m", "s", "größe")]
    [InlineData("labels.größe == m", "m", "s", "größe")]
    [InlineData("labels.\"a b\" == x and \"labels.a b\":x and `labels.a b`:* and labels.`a b` in (x)", "x", "y", "a b")]
    [InlineData("exists labels.\"f[a]\" and `labels.f[a]` > 1.5", "2", "1", "f[a]")]
    [InlineData("process.args:(-t or -c)", """["ssh","-c"]""", """["ssh"]""", "process.args")]
    [InlineData("winlog.event_data.LogonType:3", "3", "2", "LogonType")]
    [InlineData("source.geo.country_iso_code:DE", "DE", "FR", "source_country")]
    [InlineData("client.ip:\"192.0.2.0/24\"", "192.0.2.9", "10.0.0.1", "client.ip")]
    [InlineData("related.ip:192.0.2.1 NOT related.ip:10.0.0.1", "10.0.0.2", "10.0.0.1", "host.ip")]
    public void Searches_rules_and_outlines_agree(string where, string match, string other, string label = "v")
    {
        IndicatorList list = new("bad", IndicatorSet.Empty.With([IndicatorSetTests.Entry("198.51.100.7")]));
        Assert.True(UserSearch.TryRead(where, out var condition, out var error), error);
        Assert.True(EventFilter.TryParseSearch(condition, out var filter, out error), error);
        var rules = RuleSet.Of(TestBatches.Rule(1) with { Where = where }).With([list]);
        foreach (var value in new[] { match, other })
        {
            var payload = BatchOf(label, value);
            Assert.True(BatchReader.TryOpen(payload, out var batch, out _));
            Assert.Equal(value == match, filter.With([list]).Holds(batch[0]));
            Assert.Equal(value == match, Run(new(rules), payload).Count == 1);
        }
    }

    [Fact]
    public void Escapes_hide_no_item() => Searches_rules_and_outlines_agree("labels.v == a/bc", """["a\/bc"]""", "x");

    [Theory]
    [InlineData("event.outcome:Failure log.level:(NOTICE or warn or fatal)", true)]
    [InlineData("log.syslog.severity.code > 4.5 and log.syslog.severity.code == 5.0", true)]
    [InlineData("log.syslog.severity.code >= 5.5 or log.syslog.severity.code > 1e30", false)]
    [InlineData("client.ip:192.0.2.0/24 related.user:root event.kind:event", true)]
    [InlineData("process.parent.code_signature.trusted:true or kubernetes.pod.name:*", false)]
    [InlineData("user.name:root RAW", true)]
    public void The_schema_has_other_spellings(string where, bool holds) =>
        Assert.Equal(holds, Run(new(RuleSet.Of(TestBatches.Rule(1) with { Where = where })), BatchOf("v", "x")).Count == 1);

    [Theory]
    [InlineData("host.name:web-* usr.name:root", "column 17: there is no field 'usr.name'")]
    [InlineData("user.nmae = root", "column 1: there is no field 'user.nmae'")]
    [InlineData("exists user.nmae", "column 8: there is no field 'user.nmae'")]
    [InlineData("user.name = = x", "column 13: '=' is not allowed")]
    [InlineData("user.name equals root", "column 11: 'equals' is not a comparison")]
    [InlineData("user.name == a adn user.id == b", "column 16: 'and', 'or' or the end")]
    [InlineData("host.name == web-*", "column 14: wildcards work only")]
    [InlineData("user.name:a | stats count()", "column 13: a condition cannot have stages")]
    [InlineData("user.name:a labels.v > 1e400", "column 24: a number can have")]
    [InlineData("labels.f[a]:b", "column 1: write this name as labels.\"f[a]\"")]
    [InlineData("massif.time.late_ms:5", "column 1: there is no field")]
    public void A_typing_error_is_no_text_search(string where, string expected)
    {
        Assert.False(EventFilter.TryParse(where, out _, out var error));
        Assert.StartsWith(expected, error, StringComparison.Ordinal);
    }

    [Fact]
    public void Any_name_can_be_quoted()
    {
        foreach (var name in new[] { "labels.a", "labels.a:", "labels.\"x\" or \\", "labels.`", "labels.日本", "winlog.event_data.A B" })
        {
            Assert.True(EventFilter.TryParse($"NOT {FieldSyntax.Quote(name)}:>1 user.name:a", out var filter, out var error), error);
            Assert.Equal([name, "user.name"], filter.Fields);
            var rules = RuleSet.Of(TestBatches.Rule(1) with { Key = [FieldSyntax.Quote(name)] });
            var alarm = Assert.Single(Run(new(rules), BatchOf(name.Replace("labels.", "", StringComparison.Ordinal), "x")));
            Assert.Equal((name, "x"), (alarm.Key[0].Field, alarm.Key[0].Value));
        }
    }

    [Theory]
    [InlineData("labels.v > 0.5", true)]
    [InlineData("labels.v == 10.0.0.0/8", true)]
    [InlineData("labels.v has a", true)]
    [InlineData("exists related.ip", true)]
    [InlineData("user.name:root", true)]
    [InlineData("labels.v > 899", false)]
    [InlineData("labels.v == '10.0.0.0/8'", false)]
    [InlineData("labels.v == a and source.port > 5 and source.ip == 10.0.0.0/8", false)]
    public void Earlier_levels_are_explained(string where, bool isRefused) =>
        Assert.Equal(isRefused, EventFilter.UntypedRefusal(where) is not null);

    [Fact]
    public void Sums_are_exact_and_survive_a_restore()
    {
        var engine = new CorrelationEngine(Summing(0.8m));
        Assert.Empty(Run(engine, BatchOf("v", "0.1", "0.69999999999999999")));
        engine.Restore(TestBatches.SnapshotOf(engine));
        Assert.Equal(1, Assert.Single(Run(engine, BatchOf("v", "1e-17"))).Count);
        engine.Restore(TestBatches.SnapshotOf(engine));
        Assert.Equal(2, Assert.Single(Run(engine, BatchOf("v", "1.2"))).Count);
        Assert.False(Summing(0.8m).Digest.SequenceEqual(Summing(0.9m).Digest));
    }

    [Fact]
    public void A_full_window_stays_exact()
    {
        var engine = new CorrelationEngine(Summing(70), new() { OccurrencesPerKey = 16 });
        Assert.Empty(Run(engine, BatchOf("v", [.. Enumerable.Repeat("0.07", 999)])));
        Assert.Equal(70, Assert.Single(Run(engine, BatchOf("v", "0.07"))).Count);
    }

    [Fact]
    public void Averages_and_percentiles_have_fractions()
    {
        var rule = TestBatches.Rule() with { Threshold = 0.3m };
        var (average, median) = (rule with { Average = "labels.v" }, rule with { Percentile = "labels.v", PercentileOf = 50 });
        Assert.Equal(3, Assert.Single(Run(new(RuleSet.Of(average)), BatchOf("v", "0.1", "0.49", "0.31"))).Count);
        Assert.Equal(3, Assert.Single(Run(new(RuleSet.Of(median)), BatchOf("v", "0.29", "0.3", "7"))).Count);
        Assert.False(RuleSet.TryCreate([rule], out _, out _));
    }

    [Fact]
    public void An_upgrade_keeps_the_sums_of_integers()
    {
        var (before, after) = (new CorrelationEngine(Summing(10).At(Dialect.Untyped)), new CorrelationEngine(Summing(10)));
        Assert.Empty(Run(before, BatchOf("v", "9", "5.5")));
        after.Restore(TestBatches.SnapshotOf(before));
        Assert.Equal(10, Assert.Single(Run(after, BatchOf("v", "0.5", "0.5"))).Count);
    }

    [Fact]
    public void Unusable_values_are_counted()
    {
        var (found, bytes) = (new BatchMatches(), new ArrayBufferWriter<byte>());
        var values = BatchOf("v", "0", "1.5", "n/a", "-2", "-0.5", "1e-30", new('9', 400));
        new EventMatcher(Summing(10).At(Dialect.Typed), []).Find(values, found);
        found.Write(bytes);
        Assert.Equal(5, BatchMatches.Read(bytes.WrittenSpan, Summing(10), 0)!.UnusableValues);
    }

    [Fact]
    public void Conditions_on_alarms_have_types()
    {
        var first = TestBatches.Rule(1) with { Key = ["source.ip", "labels.v"] };
        var second = Summing(4).Rules[0].Definition with { Id = "b", AlarmsOf = [first.Id], Where = "rule.id:ssh-* labels.v:>1.25" };
        var alarms = Run(new(RuleSet.Of(first, second)), BatchOf("v", "1.1", "1.5", "2.5"));
        Assert.Equal(("b", 4), (alarms[^1].RuleId, alarms[^1].Count));
        Assert.True(AlarmFields.TryParse("labels.v < 1.2 source.ip:192.0.2.0/24 massif.alarm.severity:Medium", out var holds, out _));
        Assert.Same(alarms[0], Assert.Single(alarms, holds));
    }

    private static RuleSet Summing(decimal threshold) => RuleSet.Of(TestBatches.Rule() with { Sum = "labels.v", Threshold = threshold });

    private static byte[] BatchOf(string label, params string[] values)
    {
        var (builder, name) = (new BatchBuilder(), Encoding.UTF8.GetBytes(label));
        foreach (var value in values)
        {
            var draft = TestBatches.Draft(new(1));
            if (value[0] != '0' && long.TryParse(value, CultureInfo.InvariantCulture, out var number)) draft.AddAttribute(name, number);
            else draft.AddAttribute(name, Encoding.UTF8.GetBytes(value));
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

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
