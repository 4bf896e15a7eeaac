using Massif.Archive;

namespace Massif.Cli.Tests;

/// <summary><c>massif search</c> when only some cores have the older events. Position n has two events, of second 10 n.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class IncompleteSearchTests : OperatorCommands
{
    private const string TooFew = "Events before 1970-01-01 00:00:20Z were not searched: too few cores can confirm them";
    private const string OneIsAway = TooFew + " (available on: 1, not responding: 1, required: 2).\n";

    private volatile int _slowCore = -1;

    [Fact]
    public async Task A_search_fails_if_a_stopped_core_may_be_the_one_that_is_missing_for_older_events()
    {
        Keep(1, 1, 2, 2);
        var (code, output, error) = await RunAsync("search", "--count");
        Assert.Equal((0, "4\n", ""), (code, output, error)); // The cores that joined later are not worth a warning.
        await StopAsync(1);

        (code, output, error) = await RunAsync("search", "192.0.2.1");
        Assert.Equal((1, ""), (code, output));
        Assert.DoesNotContain("No matching events", error, StringComparison.Ordinal);
        Assert.EndsWith(OneIsAway, error, StringComparison.Ordinal);
        (code, output, error) = await RunAsync("search", "192.0.2.1", "--json");
        Assert.Equal((1, """{"incomplete":{"before":"1970-01-01T00:00:20Z","have":1,"silent":1,"needed":2}}""" + "\n"), (code, output));
        Assert.EndsWith(OneIsAway, error, StringComparison.Ordinal);
        (code, output, _) = await RunAsync("search", "--count");
        Assert.Equal((1, "2\n"), (code, output));
        (code, output, _) = await RunAsync("search", "--csv");
        Assert.Equal((1, 3), (code, output.Count(letter => letter == '\n')));

        (code, _, error) = await DoAsync("rules", "backtest", "--from", "1970-01-01T00:00:00Z", "--rules", WriteRule());
        Assert.Equal(1, code);
        Assert.EndsWith(OneIsAway, error, StringComparison.Ordinal);

        // These answers would be the same with the older events.
        Assert.Equal(0, (await RunAsync("search", "--since", "1970-01-01T00:00:20Z")).Code);
        Assert.Equal(0, (await RunAsync("search", "--limit", "1")).Code);
    }

    [Fact]
    public async Task A_search_fails_also_if_the_new_cores_have_no_events_yet()
    {
        Keep(1, 1, 3, 3);
        await StopAsync(1);
        var (code, _, error) = await RunAsync("search");
        Assert.Equal(1, code);
        Assert.StartsWith("core2: silent: ", error, StringComparison.Ordinal);
        Assert.EndsWith(
            "\nEarlier events were not searched: too few cores can confirm them (available on: 1, not responding: 1, required: 2).\n",
            error,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_core_cannot_make_a_search_fail_with_a_claim_or_with_silence()
    {
        Keep(1, 2, 2, 2);
        Assert.Equal(
            (0, "2\n", $"{TooFew} (available on: 1, not responding: 0, required: 2).\n"),
            OnlyLastNote(await RunAsync("search", "--count", "--json")));
        await StopAsync(0);
        Assert.Equal(
            (0, "2\n", $"{TooFew} (available on: 0, not responding: 1, required: 2).\n"),
            OnlyLastNote(await RunAsync("search", "--count")));
    }

    [Fact]
    public async Task Events_are_not_kept_any_more_if_every_core_with_an_archive_says_so()
    {
        Keep(2, 2);
        Assert.Equal(
            (1, "2\n", $"{TooFew} (available on: 0, not responding: 2, required: 2).\n"),
            OnlyLastNote(await RunAsync("search", "--count")));
        foreach (var core in new[] { 2, 3 }) // Their archives were only not open.
        {
            await StopAsync(core);
            await StartAsync(core, keepsArchive: false);
        }

        Assert.Equal(
            (0, "2\n", "Events before 1970-01-01 00:00:20Z are no longer retained.\n"), OnlyLastNote(await RunAsync("search", "--count")));
    }

    [Fact]
    public async Task A_search_with_a_time_limit_waits_for_a_slow_core_that_has_the_older_events()
    {
        Keep(1, 1, 2, 2);
        var whenAllAreFast = await RunAsync("search", "--count");
        Assert.Equal((0, "4\n"), (whenAllAreFast.Code, whenAllAreFast.Output));
        _slowCore = 1;
        Assert.Equal(whenAllAreFast, await RunAsync("search", "--count"));
        _slowCore = 3; // Its answer is not needed, but it is not called silent.
        Assert.Equal(whenAllAreFast, await RunAsync("search", "--count"));
    }

    [Fact]
    public async Task An_empty_archive_that_once_had_events_says_so()
    {
        Keep(3, 3, 3, 3);
        const string Expected = "No matching events in the part of the time range that was searched.\n" +
            "Earlier events are no longer retained.\n";
        Assert.Equal((0, "", Expected), await RunAsync("search"));
    }

    [Fact]
    public async Task A_search_warns_if_the_archives_are_behind_the_feed()
    {
        Keep(1, 1, 1, 1);
        for (var seq = 1UL; seq <= 2; seq++) Deliver(seq, FakeReplica.Logins(0, 1, $"192.0.2.{seq}"));
        Replicas[0].Deliver(3, FakeReplica.Logins(0, 1, "192.0.2.3")); // One core alone may be lying.
        Assert.Equal((0, "4\n", ""), await RunAsync("search", "--count"));

        Replicas[1].Deliver(3, FakeReplica.Logins(0, 1, "192.0.2.3"));
        const string Behind = "The archive is behind: 1 recent event was not searched. See: massif status\n";
        string[][] forms = [[], ["--count"], ["--count-by", "source.ip"], ["--sql", "SELECT 1"], ["--json"], ["--csv"]];
        foreach (var form in forms)
        {
            var (code, _, error) = await RunAsync(["search", .. form]);
            Assert.Equal((0, Behind), (code, error));
        }
    }

    [Fact]
    public async Task A_search_warns_if_too_few_cores_are_running_to_agree_on_new_events()
    {
        Keep(1, 1, 1, 1);
        await StopAsync(2);
        Assert.DoesNotContain("Recent events", (await RunAsync("search", "--count")).Error, StringComparison.Ordinal);
        await StopAsync(3);
        var (code, output, error) = await RunAsync("search", "--count");
        Assert.Equal((0, "4\n"), (code, output));
        Assert.Contains("cannot reach consensus", error, StringComparison.Ordinal);
        error = (await RunAsync("search", "--count", "--until", "2026-01-01T00:00:00Z")).Error; // The feed ended before that.
        Assert.Contains("cannot reach consensus", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_search_warns_if_the_cores_respond_but_cannot_reach_consensus()
    {
        Keep(1, 1, 1, 1);
        Replicas[0].Lie = status => status with { AgreementTrouble = "stalled" };
        Assert.Equal("", (await RunAsync("search", "--count")).Error); // One core alone may be lying.
        Replicas[1].Lie = Replicas[0].Lie;
        Assert.Contains("cannot reach consensus", (await RunAsync("search", "--count")).Error, StringComparison.Ordinal);
    }

    protected override EventArchive? ArchiveOf(int replica)
    {
        if (replica == _slowCore) RealTime.PassAsync(TimeSpan.FromSeconds(2), because: "a search without --timeout waits less").Wait();
        return base.ArchiveOf(replica);
    }

    private static (int, string, string) OnlyLastNote((int Code, string Output, string Error) run) =>
        (run.Code, run.Output, run.Error.TrimEnd().Split('\n')[^1] + "\n");

    private string WriteRule()
    {
        var file = Path.Combine(DirectoryPath, "rules.yaml");
        File.WriteAllText(file, "rules:\n  - {id: one, version: 1, title: One, where: exists source.ip, key: [source.ip]}\n");
        return file;
    }

    private void Keep(params ulong[] firsts)
    {
        for (var i = 0; i < firsts.Length; i++)
        {
            var archive = OwnArchives[i] = new EventArchive(new(Path.Combine(DirectoryPath, $"archive{i}"), Days: 1));
            archive.SkipTo(firsts[i]);
            for (var position = firsts[i]; position <= 2; position++)
            {
                var batch = FakeReplica.Logins(10 * (int)position, 2, $"192.0.2.{position}");
                archive.Add(new(position, 0, "edge1", 7, position, new(batch, batch.Length)));
                archive.Commit(position + 1);
            }
        }
    }
}
