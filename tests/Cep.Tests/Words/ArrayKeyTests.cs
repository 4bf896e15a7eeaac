namespace Massif.Cep.Tests;

/// <summary>An event counts for each item of an array in a rule's key.</summary>
public sealed class ArrayKeyTests
{
    [Theory]
    [InlineData("labels.to", """["ann","bob","ann"]""", "ann bob")]
    [InlineData("labels.to labels.cc", """["ann",7]""", "7/x 7/y ann/x ann/y")]
    [InlineData("host.name labels.to", """["ann"]""", "web-1/ann")]
    [InlineData("host.name labels.to", "[]", "")]
    [InlineData("host.name labels.to?", "[]", "web-1")]
    [InlineData("labels.to", "[main]", "[main]")]
    public void Each_distinct_item_is_a_key(string key, string to, string expected)
    {
        var engine = Run(TestBatches.Rule(1) with { Where = "exists labels.cc", Key = key.Split(' ') }, splits: true, to);
        Assert.Equal(expected, KeysOf(engine));
    }

    [Theory]
    [InlineData(true, "bob")]
    [InlineData(false, "")] // Cores replay the journals of earlier levels.
    public void Other_items_do_not_hide_a_key_from_a_threshold(bool splits, string expected)
    {
        var rule = TestBatches.Rule(3) with { Where = "exists labels.to", Key = ["labels.to"] };
        Assert.Equal(expected, KeysOf(Run(rule, splits, """["ann","bob","ann"]""", "bob", """["bob","eve","ann"]""")));
    }

    [Theory]
    [InlineData(true, 2, """["ann","bob"]""", """["bob","eve"]""")]
    [InlineData(true, 1, """["ann","bob","eve"]""")]
    [InlineData(true, 0, """["ann","bob"]""", """["bob","ann"]""", "ann", "[]")]
    [InlineData(false, 3, """["ann","bob"]""", """["bob","ann"]""", "ann")]
    public void Each_item_is_a_distinct_value_and_its_event_is_listed_once(bool splits, int listed, params string[] values)
    {
        var rule = TestBatches.Rule(3) with { Where = "exists labels.to", Key = ["host.name"], Distinct = "labels.to" };
        var alarms = Run(rule, splits, values).Alarms;
        Assert.Equal(listed == 0 ? [] : [(3L, listed)], alarms.Select(alarm => ((long)alarm.Count, alarm.Events.Length)));
    }

    [Fact]
    public void An_event_has_a_bounded_number_of_keys()
    {
        var rule = TestBatches.Rule(1) with { Where = "exists labels.to", Key = ["labels.to", "labels.cc"] };
        Assert.Equal(32, Run(rule, splits: true, $"[{string.Join(',', Enumerable.Range(0, 1_000))}]").Alarms.Count);
    }

    private static TestEngine Run(RuleDefinition rule, bool splits, params string[] values)
    {
        var test = new TestEngine(rule) { Engine = { Matcher = { SplitsArrays = splits } } };
        foreach (var (index, to) in values.Index())
            test.Engine.OnBatch(TestBatches.Edge, (ulong)index + 1, SampleEvents.Of("sent", $"to={to}", """cc=["x","y"]"""), test);
        return test;
    }

    private static string KeysOf(TestEngine engine) =>
        string.Join(' ', engine.Alarms.Select(alarm => string.Join('/', alarm.Key.Select(one => one.Value))).Order(StringComparer.Ordinal));
}
