namespace Massif.Cep.Tests;

/// <summary>Rules that look for new values, when somebody wants an address to be known, or a key to learn again.</summary>
public sealed class FirstSeenAttackTests
{
    private static readonly RuleDefinition Rule = TestBatches.Rule(threshold: 1, window: 100_000) with
    {
        Key = ["user.name"],
        FirstSeen = "source.ip",
        LearnSeconds = 100,
    };

    public static TheoryData<CorrelationLimits> SmallLimits => CorrelationLimitsTests.SmallLimits;

    /// <param name="limits">The attacker fills one of them.</param>
    [Theory]
    [MemberData(nameof(SmallLimits))]
    public void A_flood_of_invented_keys_does_not_make_a_known_one_learn_again(CorrelationLimits limits)
    {
        var engine = new TestEngine(Rule, limits);
        engine.Take(new TestEvent(1), new TestEvent(200));
        Flood(engine, from: 201, "198.51.100.1", "198.51.100.2");
        engine.Take(new TestEvent(290, "192.0.2.2"));
        Assert.Equal("root", Assert.Single(engine.Alarms).Key[0].Value);
    }

    [Theory]
    [MemberData(nameof(SmallLimits))]
    public void While_all_keys_learn_those_with_a_single_event_go_first(CorrelationLimits limits)
    {
        var engine = new TestEngine(Rule, limits);
        engine.Take(new TestEvent(1), new TestEvent(2, "192.0.2.2"));
        Flood(engine, from: 3, "198.51.100.1");
        engine.Take(new TestEvent(102, "192.0.2.3"));
        Assert.Equal("root", Assert.Single(engine.Alarms).Key[0].Value);
    }

    [Theory]
    [InlineData(9)]
    [InlineData(12)]
    [InlineData(200)]
    public void A_key_with_many_values_knows_each_of_them_and_no_other(int values)
    {
        var engine = new TestEngine(Rule);
        var hosts = Enumerable.Range(1, values).Select(host => $"192.0.2.{host}").ToList();
        engine.TakeBatch([.. hosts.Select(host => new TestEvent(1, host))]);
        hosts.Reverse(); // The latest value is looked up before the window changes again.
        engine.TakeBatch([.. hosts.Select(host => new TestEvent(200, host))]);
        Assert.Empty(engine.Alarms);
        engine.Take(new TestEvent(201, "198.51.100.1"));
        Assert.Single(engine.Alarms);
    }

    private static void Flood(TestEngine engine, int from, params string[] addresses)
    {
        for (var i = 0; i < 2_000; i++)
            engine.TakeBatch([.. addresses.Select(address => new TestEvent(from + (i / 40), address) { User = $"user{i}" })]);
        Assert.True(engine.Engine.Counters.ForgottenKeys > 500);
    }

    [Fact]
    public void No_edge_teaches_a_value_with_a_time_of_over_a_day_ago_at_which_the_key_still_learned()
    {
        var engine = new TestEngine(Rule);
        engine.Take(new TestEvent(1), new TestEvent(86_600));
        engine.TakeBatchOf(new("edge-9", 0, 7), new TestEvent(50, "192.0.2.2"));
        Assert.Equal("edge-9", Assert.Single(Assert.Single(engine.Alarms).Edges));
    }
}
