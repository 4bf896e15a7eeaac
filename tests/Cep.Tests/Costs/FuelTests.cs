using System.Buffers;
using System.Text;
using Massif.Events;
using Massif.Query;
using Massif.Query.Intel;
using static Massif.Tests.Support.CostlyPattern;

namespace Massif.Cep.Tests;

/// <summary>The steps that rules and exceptions may take for one event.</summary>
public sealed class FuelTests
{
    private const int TooMany = 2 * RuleBudget.MaxRuleSteps;

    private static readonly byte[] LongEvent = BatchOf(LongText);

    [Theory]
    [InlineData("@")]
    [InlineData("not(@)")]
    [InlineData("@ or exists user.name")]
    public void A_rule_without_fuel_is_undecided_and_does_not_match(string form)
    {
        var where = form.Replace("@", InLine(TooMany), StringComparison.Ordinal);
        var found = Find(Rules(where), BatchOf(LongText, LongText));
        Assert.Empty(Matching(found));
        Assert.Equal([new UndecidedRule(Rule: 0, FirstEvent: 0, Events: 2)], found.Undecided);
    }

    [Fact]
    public void The_same_rule_matches_a_short_event_and_below_level_4()
    {
        var rules = Rules(InLine(TooMany));
        Assert.Equal([0], Matching(Find(rules, BatchOf("x"))));
        Assert.Equal([0], Matching(Find(rules, LongEvent, matcher => matcher.HasFuel = false)));
    }

    [Fact]
    public void A_text_without_the_literals_of_an_expression_costs_little()
    {
        var found = Find(Rules($"not event.original matches \"password({Of(TooMany)})\""), LongEvent);
        Assert.Equal([0], Matching(found));
    }

    [Theory]
    [InlineData("x.{0,1000}x")]
    [InlineData("[a-z0-9+/]{1100}")]
    [InlineData("(.*x.{30}){30}")]
    public void What_was_cheap_without_fuel_matches_the_longest_text(string expression) =>
        Assert.Equal([0], Matching(Find(Rules($"event.original matches \"{expression}\""), LongEvent)));

    [Fact]
    public void Costly_rules_share_a_reserve_and_do_not_blind_an_ordinary_one()
    {
        var rules = Rules([.. Enumerable.Repeat(InLine(150), 40), "event.original like \"*x?y*\" or event.original contains xx"]);
        var found = Find(rules, BatchOf(LongText, LongText));
        var decided = Matching(found);
        Assert.Contains(40, decided);

        // The second event gets as much as the first, and neither more than its budget.
        Assert.InRange(decided.Length / 2, 3, 2_048 / 150);
        Assert.All(found.Undecided, one => Assert.Equal((0, 2), (one.FirstEvent, one.Events)));
    }

    [Fact]
    public void One_rule_leaves_half_of_the_reserve()
    {
        var greedy = string.Join(" and ", Enumerable.Repeat(InLine(30), 100));
        Assert.Equal([1], Matching(Find(Rules(greedy, InLine(400)), LongEvent)));
    }

    [Fact]
    public void A_costly_step_leaves_its_whole_rule_undecided()
    {
        RuleStep[] steps = [new() { Where = "exists user.name" }, new() { Where = InLine(TooMany) }];
        var rule = Definition("", 0) with { Threshold = 1, Steps = steps };
        var found = Find(RuleSet.Of(rule), LongEvent);
        Assert.Empty(Matching(found));
        Assert.Single(found.Undecided);
    }

    [Fact]
    public void A_costly_test_of_the_header_needs_fuel_too()
    {
        var where = string.Join(" or ", Enumerable.Repeat($"event.action matches \"{Of(6_000)}\"", 20));
        Assert.Single(Find(Rules(where), BatchOf("x")).Undecided);
    }

    [Fact]
    public void Cheap_tests_of_the_header_count_in_the_cost_of_rules() =>
        Assert.NotEqual(0, Rules("event.action matches \"l.*[gx]in\"").Cost.StepsPerByte);

    [Fact]
    public void Tests_without_patterns_need_fuel_too() =>
        Assert.Single(Find(Rules(string.Join(" or ", Enumerable.Repeat("source.ip == 10.0.0.1", 40_000))), BatchOf("x")).Undecided);

    [Fact]
    public void Rules_with_lists_take_nothing_from_the_others()
    {
        var listed = $"source.ip listed_in any or {InLine(200)}";
        var rules = Rules([.. Enumerable.Repeat(listed, 10), InLine(600)]);
        void Configure(EventMatcher matcher) => matcher.Lists = [new("bad", IndicatorSet.Empty)];
        var alone = Find(rules, LongEvent, Configure);
        Assert.Contains(10, Matching(alone));

        // A member has no lists. The core completes its result, and must get what it would have found alone.
        var core = new EventMatcher(rules, ["events"]);
        Configure(core);
        var completed = core.Complete(Find(rules, LongEvent), LongEvent, LongEvent.Length);
        Assert.Equal(Matching(alone), Matching(completed));
        Assert.Equal(alone.Undecided, completed.Undecided);
    }

    [Fact]
    public void What_a_member_sends_is_what_a_core_with_disabled_rules_finds()
    {
        var random = new Random(1);
        var sent = 0;
        for (var round = 0; round < 100; round++)
        {
            var rules = Rules([.. Enumerable.Range(0, 6).Select(_ => InLine(random.Next(20, 450)))]);
            var disabled = random.Next(6);
            var bytes = new ArrayBufferWriter<byte>();
            Find(rules, LongEvent).Write(bytes);
            if (BatchMatches.Read(bytes.WrittenSpan, rules, channels: 1) is not { } ofMember) continue;
            sent++;
            var ofCore = Find(rules, LongEvent, matcher => matcher.Disabled = [$"r{disabled}"]);
            Assert.Equal(Matching(ofMember).Where(rule => rule != disabled), Matching(ofCore));
            Assert.Empty(ofCore.Undecided);
        }

        Assert.InRange(sent, 10, 90);
    }

    [Fact]
    public void An_undecided_exception_suppresses_nothing()
    {
        var rules = Rules("exists user.name");
        var batch = BatchOf(LongText, "x");
        Assert.True(EventFilter.TryParse(InLine(TooMany), out var where, out _));
        var filter = new MatchFilter(rules, _ => false, new[] { (1L, where) }.ToLookup(_ => "r0")) { Fuel = new() };
        var found = Find(rules, batch);
        Assert.Equal(1, filter.Apply(found, () => batch)[1]);
        Assert.Equal(0, Assert.Single(found.Items.ToArray()).Index);
        Assert.Equal([new UndecidedRule(Rule: 0, FirstEvent: 0, Events: 1)], found.Undecided);
    }

    [Fact]
    public void An_index_that_gives_up_loses_no_rule()
    {
        var needle = new string('x', 4_000) + "y";
        var text = LongText + "y";
        Assert.Null(new NeedleIndex([Encoding.UTF8.GetBytes(needle)]).Any(Encoding.UTF8.GetBytes(text), 0, (_, _, _) => true, out _));
        var rules = Rules($"event.original like \"*{needle}*\"", $"event.original like (aaa, bbb, ccc, ddd, \"*{needle}\")");
        Assert.Equal([0, 1], Matching(Find(rules, BatchOf(text))));
        Assert.Equal([0, 1], Matching(Find(rules, BatchOf(text), matcher => matcher.HasFuel = false)));
    }

    /// <summary>Rules that fit their share by the stated worst case run without fuel, so that must be a true bound.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void Fuel_for_the_stated_worst_case_gives_the_plain_result()
    {
        var random = new Random(2);
        string Text(string letters, int most) => new(random.GetItems<char>(letters, random.Next(1, most)));
        string Like() => $"\"{Text("aab*?", 9)}\"";
        string Test() => random.GetItems(["event.original", "labels.x", "user.name"], 1)[0] + random.Next(7) switch
        {
            0 => $" like {Like()}",
            1 => $" like ({string.Join(", ", Enumerable.Range(0, 6).Select(_ => Like()))})",
            2 => $" contains {Text("aab", 5)}",
            3 => $" matches \"{Text("aab.", 6)}\"",
            4 => $" in ({Text("ab", 3)}, 1)",
            5 => $" ends_with {Text("ab", 3)}",
            _ => " same_as labels.x",
        };

        var fuel = new Fuel();
        for (var round = 0; round < Tier.Cases(5_000); round++)
        {
            var where = $"{Test()} or not {Test()} and labels.x > 0";
            Assert.True(EventFilter.TryParse(where, out var filter, out var error), error);
            var items = string.Join(',', Enumerable.Range(0, random.Next(200)).Select(_ => random.Next(2) == 0 ? "1" : "\"aab\""));
            var text = random.Next(3) == 0 ? $"[{items}]" : Text(random.Next(2) == 0 ? "a" : "aab\u20ac", 2_000);
            Assert.True(BatchReader.TryOpen(BatchOf(text), out var events, out _));
            var bytes = Fuel.BytesOf(events[0]);
            fuel.Fill(bytes, filter.StepsPerByte * bytes);
            Assert.True(filter.Holds(events[0]) == filter.Decide(events[0], fuel), $"{where} on {text}");
        }
    }

    private static RuleDefinition Definition(string where, int number) => TestBatches.Rule() with { Id = $"r{number}", Where = where };

    private static RuleSet Rules(params string[] conditions) => RuleSet.Of([.. conditions.Select(Definition)]);

    private static int[] Matching(BatchMatches found) => [.. found.Items.ToArray().Select(match => match.Rule)];

    private static BatchMatches Find(RuleSet rules, byte[] batch, Action<EventMatcher>? configure = null)
    {
        var matcher = new EventMatcher(rules, ["events"]);
        configure?.Invoke(matcher);
        var found = new BatchMatches();
        matcher.Find(batch, found);
        return found;
    }

    /// <summary>Returns events with these lines. A short one is also the label <c>x</c>.</summary>
    private static byte[] BatchOf(params string[] lines)
    {
        var builder = PerThread.Of<BatchBuilder>();
        builder.Reset();
        var draft = new EventDraft();
        foreach (var line in lines.Select(Encoding.UTF8.GetBytes))
        {
            draft.Reset(line);
            draft.Action = EventActions.Login;
            draft.SetAddress(EventField.SourceAddress, IpAddress.FromIPv4(1));
            draft.SetText(EventField.UserName, "aab"u8);
            if (line.Length < LongText.Length) draft.AddAttribute("x"u8, line);
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }
}
