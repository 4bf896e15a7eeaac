using System.Diagnostics;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Integration.Tests.BadDays;
using Xunit.Abstractions;

namespace Massif.Integration.Tests.Following;

/// <summary>All cores get new keys and empty disks, and nobody updates any other directory.</summary>
public sealed class CatchUpTests(ITestOutputHelper log) : IAsyncLifetime
{
    private LiveDomain It { get; } =
        new(options => options with { Replicas = 6, Recovering = 1, Relays = 1, PathFaults = 0, Gateways = 1, Edges = 2 });

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.System)]
    public Task Nodes_and_clients_catch_up_over_several_pages() => CatchUpAsync(40);

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public Task Nodes_and_clients_catch_up_over_a_thousand_renewals() => CatchUpAsync(1_000);

    private async Task CatchUpAsync(ushort count)
    {
        using var keys = new KeyRing(It);
        var text = DomainText.Of(It.Description) + "approvals: {rules: {admins: 1}}\n"; // Nodes then check their stored files.
        foreach (var file in Directory.GetFiles(It.Home, "domain.yaml", SearchOption.AllDirectories))
            await File.WriteAllTextAsync(file, text);
        keys.Current = DomainDescription.Parse(text).Domain!;
        var chain = Enumerable.Range(0, count).Select(i => keys.Renew($"core{2 + ((i + 3) % 5)}")).ToList();
        string[] current = ["core2", "core3", "core4"];
        foreach (var core in current) keys.Install(core, chain[^1]);
        foreach (var core in current[..2]) chain.ForEach(It[core].Descriptions.StoreCopy);
        It["core4"].Descriptions.Store(chain[^1] with { Ends = [] }); // Its own renewal, as its warden signed it.
        await It.StartHereAsync(current);
        await Wait.UntilAsync(() => It["core4"].Descriptions.HasAfter(count));
        await FollowWithFailedWriteAsync(chain);

        var watch = Stopwatch.StartNew();
        await RunAsync("domain", "show");
        Assert.Equal(count + 1u, DomainDescription.Load(Path.Combine(It.Home, "domain.yaml")).Domain!.Epoch);
        log.WriteLine($"client: {watch.Elapsed}; chain: {chain.Sum(one => one.ToFile().Length)} bytes");
        string[] stale = ["edge1", "relay1", "gateway1", "core1"];
        watch.Restart();
        await It.StartHereAsync(stale);
        await Task.WhenAll(stale.Select(async id =>
        {
            await Wait.UntilAsync(() => Task.FromResult(It[id].Descriptions.HasAfter(count)), () => $"{id} is behind");
            await It.MetricAsync(id, all => all.Sum("massif_link_up") >= 3, "it has no links");
            log.WriteLine($"{id}: {watch.Elapsed}");
        }));
        foreach (var id in stale.Append("core4"))
        {
            var kept = id == "gateway1" ? DescriptionFiles.RecentCount : count;
            Assert.All(chain.TakeLast(kept), one => Assert.Equal(one.ToFile(), It[id].Descriptions.After(one.Epoch)?.ToArray()));
            Assert.InRange(Directory.GetFiles(It.DataOf(id), "*", SearchOption.AllDirectories).Length, kept, kept + 30);
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Everything_continues_after_a_round()
    {
        string[] running = [.. It.Cores, "edge1", "edge2", "gateway1"];
        await It.StartHereAsync(running);
        await It.ReadyAsync(It.Cores);
        await RunAsync("domain", "add", "operator", "bank", "--role", "holder", "--yes");
        await It.NextEpochAsync();
        var output = new NumberedOutput(It.At("out/events.jsonl"), "round");
        await RunAsync("output", "add", "all", "--to", "file", $"path={output.Path}");
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.BruteForce("203.0.113.7").Take(5));
        await It.AgreeAsync(alarms: 1);
        var alarm = (await It.Client.GetAlarmsAsync(default)).Alarms[0].Id;
        var evidence = (await It.Client.GetAlarmAsync(alarm, default)).Events;
        await RunAsync("ledger", "policy", "--out", It.At("policy"));
        await RunAsync("ledger", "policy", "--holders", "--out", It.At("strict"));
        await RunAsync("ledger", "prove", alarm, "--out", It.At("old"));
        var (holder, user) = (CopyOf("bank"), CopyOf("operator"));
        await SucceedsAsync("ledger", "keep", It.At("copy"), "--once", "--domain", holder);
        await RunAsync("block", "203.0.113.99", "--yes");
        await SpoolAndStopAsync();

        using var keys = new KeyRing(It);
        var tail = RunAsync("tail", "--from", "beginning", "--where", "round", "--count", "6");
        await RenewAllAsync(keys, output);
        Assert.Equal(6, (await tail.WaitAsync(Wait.Hang)).Split('\n', StringSplitOptions.RemoveEmptyEntries).Distinct().Count());
        Assert.Equal(Enumerable.Range(1, 6), output.All());

        await It.StartHereAsync("edge2");
        await Wait.UntilAsync(
            async () => await SucceedsAsync("search", "spooled", "--count", "--domain", user) == "50\n", () => "the spool is missing");
        Assert.Equal(keys.Current.Epoch, DomainDescription.Load(Path.Combine(user, "domain.yaml")).Domain!.Epoch);
        Assert.Contains("203.0.113.99", (await EdgeCommands.AskAsync(It, "edge2")).Text, StringComparison.Ordinal);
        var early = await InProcess.RunAsync("tail", "--from", "beginning", "--count", "1", "--domain", user);
        Assert.Contains("which renewals empty", early.Error, StringComparison.Ordinal);

        using var stale = new DomainFollower(It.Description, It.Options.Certificate).Connect();
        Assert.NotEmpty(evidence);
        Assert.Equal(evidence, (await stale.GetAlarmAsync(alarm, default)).Events);
        Assert.Empty(await DecisionMaker.MakeAsync(
            stale, It.Description, DecisionKind.Rules, "operator", keys.In("clients/operator"),
            new RulesDecision(PackedText.Pack(Admin.ShippedRules.Text), RulesDecision.HashOf("")).ToString(), default));
        Assert.Single((await stale.GetHistoryAsync(default))!, one => one.Kind == DecisionKind.Rules);
        await VerifyAsync(System.Text.Json.JsonElement.Parse(evidence[0]).GetProperty("event.id").GetString()!, holder);
    }

    private async Task FollowWithFailedWriteAsync(List<SignedText> chain)
    {
        var (stored, writes, last) = (new List<SignedText>(), 0, chain.TakeLast(40).ToList());
        var follower = new DomainFollower(DomainDescription.Parse(last[0].Text).Domain!, It.Options.Certificate)
        {
            Remember = steps => stored.AddRange(++writes == 1 ? throw new IOException("full") : steps.Select(step => step.Text)),
        };
        await follower.WaitForChangeAsync(last[^1].Epoch, default).WaitAsync(Wait.Hang);
        Assert.Equal(last.Skip(1).Select(one => one.Epoch), stored.Select(one => one.Epoch));
    }

    private async Task VerifyAsync(string id, string holder)
    {
        string[] chain = ["--chain", It.At("chain")];
        await RunAsync("ledger", "chain", "--out", It.At("chain"));
        await RunAsync("ledger", "prove", id, "--out", It.At("new"));
        await SucceedsAsync("verify", It.At("old"), "--policy", It.At("policy"));
        await SucceedsAsync(["verify", It.At("new"), "--policy", It.At("policy"), .. chain]);
        var unchained = await InProcess.RunAsync("verify", It.At("new"), "--policy", It.At("policy"));
        Assert.Contains("add --chain", unchained.Error, StringComparison.Ordinal);
        string[] strict = ["verify", It.At("new"), "--policy", It.At("strict"), .. chain];
        Assert.Contains("cosignatures of Holders", (await InProcess.RunAsync(strict)).Error, StringComparison.Ordinal);
        await SucceedsAsync("ledger", "keep", It.At("copy"), "--once", "--domain", holder);
        await RunAsync("ledger", "prove", id, "--form", "batch", "--out", It.At("new"));
        await SucceedsAsync(strict);
    }

    private async Task SpoolAndStopAsync()
    {
        foreach (var core in It.Cores) await It.StopHereAsync(core);
        var listener = Mis.Edge.Settings.EdgeOptions.Of(It["edge2"]).Inputs.Single(input => input.Name == "syslog-tcp").Listens!.Address;
        await Senders.SendAsync(listener, Senders.Numbered("spooled", 50));
        await It.StopHereAsync("edge2");
        await It.StartHereAsync(It.Cores);
        await It.ReadyAsync(It.Cores);
    }

    // Each core is stopped before its epoch ends, and the gateway is one event behind.
    private async Task RenewAllAsync(KeyRing keys, NumberedOutput output)
    {
        var follower = new DomainFollower(It.Description, It.Options.Certificate);
        using var client = new VotingClient(follower.Options with { LongestTimeout = Wait.Hang }); // A restart has no time limit.
        foreach (var (index, core) in It.Cores.Index())
        {
            await It.StopHereAsync("gateway1");
            await Senders.SendAsync(It.Listener("syslog-tcp"), [$"<13>1 - web-1 load - - - round {index + 1}"]);
            await Wait.UntilAsync(async () => await RunAsync("search", "round", "--count") == $"{index + 1}\n", () => "a line is missing");
            await It.StopHereAsync(core);
            var renewal = keys.Renew(core);
            Assert.DoesNotContain(await client.DecideAsync(renewal.ToBytes(), default), one => one.Code == RejectionCodes.Forbidden);
            var change = follower.WaitForChangeAsync(renewal.Epoch, default).WaitAsync(Wait.Hang);
            while (!change.IsCompleted) Assert.Null((await client.SearchAsync(new() { Kind = SearchKind.Count }, default)).Error);
            await change;
            keys.Install(core, renewal);
            await It.StartHereAsync([core, "gateway1"]);
            await It.ReadyAsync(It.Cores);
            await It.MetricAsync(
                core,
                all => all.Sum("massif_archive_events") > 6 && all.Sum("massif_archive_gaps") + all.Sum("massif_archive_backfilling") == 0,
                "its archive is not complete");
            await Wait.UntilAsync(() => It[core].Descriptions.HasAfter(renewal.Epoch) && output.Last() == index + 1);
        }
    }

    private string CopyOf(string client)
    {
        var copy = Directory.CreateDirectory(It.At(client)).FullName;
        foreach (var file in Directory.GetFiles(Path.Combine(It.Home, "clients", client)))
            File.Copy(file, Path.Combine(copy, Path.GetFileName(file)));
        return copy;
    }

    private Task<string> RunAsync(params string[] arguments) => SucceedsAsync([.. arguments, "--domain", It.Home]);

    private static async Task<string> SucceedsAsync(params string[] arguments)
    {
        var (code, output, error) = await InProcess.RunAsync(arguments);
        Assert.True(code == 0, $"{string.Join(' ', arguments)}: {output}{error}");
        return output;
    }
}
