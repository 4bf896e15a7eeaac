using Massif.Events;

namespace Massif.Cli.Tests;

/// <summary><c>--clock</c> and <c>--timezone</c>, on four cores.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class SearchClockTests : OperatorCommands
{
    private const long Hour = 3_600_000_000_000, Midnight = 1_772_319_600_000_000_000; // 2026-03-01 in Berlin.

    private static readonly string[] InBerlin = ["--timezone", "Europe/Berlin"];

    [Fact]
    public async Task A_backlog_is_found_by_its_own_time_in_a_zone()
    {
        Deliver(1, Backlog(Midnight - Hour, Midnight, Midnight + Hour, Midnight + (24 * Hour)));
        await ArchiveAsync(last: 1);
        foreach (var replica in Replicas) replica.Order = new(Configs[0].Domain);

        string[] day = ["--since", "2026-03-01", "--until", "2026-03-02"];
        Assert.Equal("2\n", await OutputAsync([.. day, "--count"]));
        Assert.Equal("0\n", await OutputAsync([.. day, "--count", "--clock", "arrival"]));
        Assert.Equal("3\n", await OutputAsync(["--clock", "event", "--since", "2026-03-01", .. InBerlin, "--count"]));
        Assert.Equal("2\n", await OutputAsync(["--clock", "event", "--since", "2026-03-01", "--count"]));
        Assert.Equal("N\n2\n", await OutputAsync(["--clock", "event", .. day, .. InBerlin, "--sql", "SELECT count(*) AS n FROM events"]));
        Assert.Equal("2\n", await OutputAsync(["@timestamp:2026-03-01", .. InBerlin, "--count"]));
        Assert.Equal("0\n", await OutputAsync(["@timestamp >= now-15m", "--count"]));
        Assert.Equal("4\n", await OutputAsync(["@timestamp < now-15m", "--count"]));
        var (_, _, warning) = await RunAsync("search", "earliest=2026-03-01", "--since", "1h", "--count");
        Assert.Contains("To widen it, search with --since 2026-03-01T00:00:00Z", warning, StringComparison.Ordinal);

        var lines = await OutputAsync([.. day, .. InBerlin]);
        Assert.StartsWith("2026-03-01T00:00:00.000000000+01:00 edge1", lines, StringComparison.Ordinal);
        const string PerDay = "* | timechart span=1d count() as n | where n == 2";
        Assert.Contains("2026-03-01T00:00:00.000000000+01:00", await OutputAsync([PerDay, .. InBerlin]), StringComparison.Ordinal);
        Assert.Contains("2026-02-28T23:00:00.000000000Z", await OutputAsync([PerDay, .. InBerlin, "--json"]), StringComparison.Ordinal);
    }

    private static byte[] Backlog(params long[] times)
    {
        var builder = new BatchBuilder();
        var draft = new EventDraft();
        foreach (var time in times)
        {
            draft.Reset("late"u8);
            draft.TimeObserved = Midnight + (100 * Hour);
            draft.Time = time;
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

    private async Task<string> OutputAsync(string[] arguments)
    {
        var (code, output, error) = await RunAsync(["search", .. arguments]);
        Assert.True(code == 0, error);
        return output;
    }
}
