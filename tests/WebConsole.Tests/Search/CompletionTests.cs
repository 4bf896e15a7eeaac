using Massif.Contracts;

namespace Massif.WebConsole.Tests;

public sealed class CompletionTests
{
    private static readonly FieldSummary[] Fields =
    [
        new("labels.took_ms", 2, ["number"], [new("12")]),
        new("labels.x-id", 5, ["text"], [new("a\" | head \\"), new("line\nbreak"), new(new('z', 128))]),
        new("labels.odd` | \\ name", 1, ["text"], []),
        new("source.ip", 5, ["address"], [new("2001:db8::1")]),
        new("user.name", 7, ["text"], [new("root"), new("ann lee")]),
    ];

    [Theory]
    [InlineData("failed -took", "failed -labels.took_ms")]
    [InlineData("destination.po", "destination.port")]
    [InlineData("user.name:", "user.name:\"root\"")]
    [InlineData("a user.name == \"ann l", "a user.name == \"ann lee\"")]
    [InlineData("user.name:(root OR an", "user.name:(root OR \"ann lee\"")]
    [InlineData("source.ip:2001:d", "source.ip:\"2001:db8::1\"")]
    [InlineData("labels.x-id:a", "labels.x-id:\"a\\\" | head \\\\\"")]
    [InlineData("can't |ti", "can't |timechart ")]
    [InlineData("| timechart span=5", "| timechart span=5m ")]
    [InlineData("| stats av", "| stats avg(")]
    [InlineData("| eventstats av", "| eventstats avg(")]
    [InlineData("| streamstats windo", "| streamstats window=")]
    [InlineData("| transaction user.name maxp", "| transaction user.name maxpause=")]
    [InlineData("| stats avg(", "| stats avg(labels.took_ms")]
    [InlineData("| stats count() ", "| stats count() by ")]
    [InlineData("| stats count() by us", "| stats count() by user.name")]
    [InlineData("| stats count() as tries | sort -t", "| stats count() as tries | sort -tries")]
    [InlineData("| stats count() | where cou", "| stats count() | where `count()`")]
    [InlineData("| eval user.name = lowe", "| eval user.name = lower(")]
    [InlineData("| eval a = x-", "| eval a = `labels.x-id`")]
    [InlineData("| where took_ms = ", "| where took_ms = 12")]
    [InlineData("| stats count() | sort user", null)]
    [InlineData("| stats count() as u", null)]
    [InlineData("\"a | timec", null)]
    [InlineData("a || timec", null)]
    [InlineData("message:/a|timec", null)]
    [InlineData("labels.x-id:line", null)]
    [InlineData("labels.x-id:zz", null)]
    public void The_first_suggestion_suits_the_place(string typed, string? expected) => Assert.Equal(expected, Complete(typed));

    [Fact]
    public void An_odd_name_stays_one_name() =>
        Assert.Equal([Fields[2].Name], Condition.ParseWithStages(Complete("| eval a = odd")).Plan!.Fields);

    [Fact]
    public void Stages_are_suggested_only_where_they_work() => Assert.Null(Complete("a | timec", acceptsStages: false));

    [Fact]
    public async Task Samples_are_shared_bounded_and_renewed()
    {
        var (clock, answer) = (new TestTeam.AdvancedClock(), new TaskCompletionSource<IReadOnlyList<FieldSummary>>());
        var (samples, asked) = (new FieldSamples(clock), new List<int>());
        var running = Enumerable.Range(0, 20).Select(i => AskAsync(i / 2)).ToList();
        answer.SetResult(Fields);
        await Task.WhenAll(running);
        await AskAsync(0);
        clock.By = TimeSpan.FromMinutes(2);
        await AskAsync(1);
        Assert.Equal([0, 1, 2, 3, 1], asked);

        Task AskAsync(int key) => samples.GetAsync(null, key, () =>
        {
            asked.Add(key);
            return answer.Task;
        });
    }

    private static string? Complete(string typed, bool acceptsStages = true)
    {
        var completion = new QueryCompletion(typed, acceptsStages);
        return completion.Suggest(Fields) is [var first, ..] ? typed[..completion.Start] + first.Text : null;
    }
}
