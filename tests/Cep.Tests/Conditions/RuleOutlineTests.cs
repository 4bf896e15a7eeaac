using Massif.Events;
using Massif.Query;
using Massif.Query.Intel;

namespace Massif.Cep.Tests;

public sealed class RuleOutlineTests
{
    [Theory]
    [InlineData("user.name contains honeypot", false)]
    [InlineData("user.name like '*OT'", true)]
    [InlineData("event.outcome == success or exists labels.door or tags has dmz or log.syslog.severity.code < 5", false)]
    [InlineData("user.name == root and event.action == logout", false)]
    [InlineData("not user.name in (root, honeypot)", true)]
    [InlineData("source.ip == 10.0.0.1", true)]
    public void An_outline_excludes_events_without_showing_texts_exclusions_or_addresses(string where, bool mayMatch)
    {
        var matcher = MatcherOf(TestBatches.Rule() with { Where = where });
        Assert.Equal(mayMatch, MayMatch(matcher, new(1)));
        Assert.Equal(-1, matcher.Outline.Span.IndexOf("honeypot"u8));
    }

    [Fact]
    public void It_follows_the_indicator_lists()
    {
        var matcher = MatcherOf(TestBatches.Rule() with { Where = "source.ip listed_in any" });
        Assert.False(MayMatch(matcher, new(1)));
        matcher.Lists = [new("bad", IndicatorSet.Empty)];
        Assert.True(MayMatch(matcher, new(1)));
        Assert.False(MayMatch(matcher, new(1, Address: "")));
    }

    [Fact]
    public void It_includes_what_ends_the_wait_of_a_rule()
    {
        var matcher = MatcherOf(TestBatches.Rule(1) with { Where = "user.name == ann", Unless = new() { Where = "user.name == bob" } });
        Assert.False(MayMatch(matcher, new(1)));
        Assert.True(MayMatch(matcher, new(1) { User = "bob" }));
        Assert.True(MayMatch(matcher, new(1) { ReplayedAt = 2 }));
    }

    [Theory]
    [InlineData(500, 1, false)]
    [InlineData(500, 200, true)]
    [InlineData(10_000, 1, true)]
    public void Its_size_and_work_are_bounded(int rules, int textLength, bool mayMatch)
    {
        var matcher = MatcherOf(
            [.. Enumerable.Range(0, rules).Select(i => TestBatches.Rule() with { Id = $"r{i}", Where = $"user.name contains u{i}" })]);
        Assert.InRange(matcher.Outline.Length, 1, RuleOutline.BytesMax);
        Assert.Equal(mayMatch, MayMatch(matcher, new(1) { User = new('x', textLength) }));
    }

    private static EventMatcher MatcherOf(params RuleDefinition[] rules) => new(RuleSet.Of(rules), []);

    private static bool MayMatch(EventMatcher matcher, TestEvent one)
    {
        var encoded = new EncodedEvent();
        encoded.Set(TestBatches.Draft(one));
        return RuleOutline.MayMatch(matcher.Outline.Span, encoded.View);
    }
}
