using System.Diagnostics;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.Integration.Tests.BadDays;
using Massif.Integration.Tests.Upgrade;
using Xunit.Abstractions;

namespace Massif.Integration.Tests.Wardens;

/// <summary>Renews six cores under load, and prints the pauses and renewal times. MASSIF_TEST_ROUNDS sets 1 to 3 rounds.</summary>
[Collection(Collections.Heavy)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class RenewalRoundTests(ITestOutputHelper output)
{
    private const string Liar = "core6";

    [Fact]
    public async Task Full_rounds_with_a_lying_core_lose_and_duplicate_nothing()
    {
        var rounds = int.Parse(Environment.GetEnvironmentVariable("MASSIF_TEST_ROUNDS") ?? "3", null);
        await using var domain = new LiveDomain(options => options with { Replicas = 6, Recovering = 1, Relays = 0, Gateways = 1 });
        await using var wardens = new WardedDomain(domain);
        using var oldKey = X509Certificate2.CreateFromPemFile(domain["core1"].CertificateFile, domain["core1"].KeyFile);
        foreach (var core in domain.Cores) wardens.Start(core);
        await domain.StartHereAsync(["edge1", "gateway1"]);
        await domain.ReadyAsync(domain.Cores);
        var file = new NumberedOutput(domain.At("out/events.jsonl"), SteadyLoad.Marker);
        await domain.RunAsync("output", "add", "all", "--to", "file", $"path={file.Path}");
        var attacks = 0;
        await AttackAsync();
        await domain.AgreeAsync(alarms: 1);
        await domain.RunAsync("incident", "keep", (await wardens.Client.GetAlarmsAsync(default)).Alarms[0].Id);
        var record = JsonElement.Parse(await domain.RunAsync("evidence", "ls", "--json")).GetProperty("id").GetString()!;

        await using var load = new SteadyLoad(wardens.Client);
        await load.SendToAsync(domain.Listener("syslog-tcp"));
        var results = new List<(TimeSpan Pause, TimeSpan Renewal)>();
        foreach (var core in Enumerable.Repeat(domain.Cores, rounds).SelectMany(cores => cores))
        {
            await CompromiseAsync(domain, wardens);
            await AttackAsync();
            await load.CatchUpAsync();
            var before = await wardens.UntilAsync(core, state => state.Grant is null);
            var renewal = wardens.UntilAsync(core, state => state.Renewals > before.Renewals && state.Requested is null);
            var pause = LongestPauseAsync(file.Path, renewal);
            await domain.RunAsync("warden", "renew", core);
            var grant = (await renewal).Last!;
            results.Add((await pause, grant.Finished!.Value - grant.Granted));
            output.WriteLine(
                $"{core}: renewal {results[^1].Renewal.TotalSeconds:F1} s, pause {results[^1].Pause.TotalSeconds:F2} s at the output " +
                $"and {(await load.CatchUpAsync()).TotalSeconds:F2} s at a client");
        }

        output.WriteLine($"longest renewal: {results.Max(result => result.Renewal).TotalSeconds:F1} s (target 60 s)");
        output.WriteLine($"longest pause at the output: {results.Max(result => result.Pause).TotalSeconds:F2} s (target 2 s)");
        await load.StopSendingAsync();
        await load.CatchUpAsync();
        await Wait.UntilAsync(() => file.Last() == load.Sent);
        Assert.Equal(Enumerable.Range(1, load.Sent), file.All());
        Assert.Equal(Enumerable.Range(1, load.Sent), load.Received);

        await domain.RunAsync("domain", "show");
        domain.ReadDescription();
        await domain.AgreeAsync(attacks);
        Assert.Equal(attacks, (await domain.Client.GetAlarmsAsync(default)).Alarms.Count(alarm => alarm.Rule == "ssh-bruteforce"));
        await domain.ArchivedAsync("process.name == load", load.Sent);
        using var intruder = new VotingClient(domain.ClientOf(oldKey) with { LongestTimeout = TimeSpan.FromSeconds(10) });
        Assert.All((await intruder.GetStatusAsync(default)).Replicas, core => Assert.Null(core.Report));
        await domain.RunAsync("evidence", "export", record, "--out", domain.At("export"));
        Assert.True(File.Exists(domain.At("export/manifest.sig")));

        Task AttackAsync() => Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.BruteForce($"192.0.2.{++attacks}"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_lying_or_frozen_core_is_renewed_without_an_administrator(bool isFrozen)
    {
        await using var domain = new LiveDomain(options =>
            options with { Replicas = 6, Recovering = 1, Relays = 0, Recovery = new(TimeSpan.FromDays(365), TimeSpan.FromMinutes(3)) });
        await using var wardens = new WardedDomain(domain);
        foreach (var core in domain.Cores) wardens.Start(core);
        await domain.StartHereAsync("edge1");
        await domain.ReadyAsync(domain.Cores);
        await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.BruteForce("192.0.2.1"));
        await domain.AgreeAsync(alarms: 1);
        await using var load = new SteadyLoad(wardens.Client);
        await load.SendToAsync(domain.Listener("syslog-tcp"));
        if (isFrozen) Assert.Equal(0, (await Shell.RunAsync("sh", ["-c", $"kill -STOP {wardens.ChildOf(Liar)}"], domain.Home)).Code);
        else await CompromiseAsync(domain, wardens);

        var renewed = await wardens.UntilAsync(Liar, state => state.Renewals == 1);
        Assert.Equal(RenewalReason.Suspected, renewed.Last!.Reason);
        await load.StopSendingAsync();
        await load.CatchUpAsync();
        Assert.Equal(Enumerable.Range(1, load.Sent), load.Received);
        await domain.RunAsync("domain", "show");
        domain.ReadDescription();
        await domain.AgreeAsync(alarms: 1);
    }

    // With its real keys, the core then hides the attacks, so its alarms, feed, ledger and state are false. A renewal undoes this.
    private static async Task CompromiseAsync(LiveDomain domain, WardedDomain wardens)
    {
        await wardens.UntilAsync(Liar, state => state.Grant is null);
        var file = domain[Liar].Core!.RulesFile;
        var rules = await File.ReadAllTextAsync(file);
        var forged = rules.Replace("event.outcome == failure", "event.outcome == success", StringComparison.Ordinal);
        if (forged == rules) return;
        await File.WriteAllTextAsync(file, forged);
        using (var core = Process.GetProcessById(wardens.ChildOf(Liar))) core.Kill();
        await Wait.UntilAsync(
            async () => (await wardens.Client.GetStatusAsync(default)).Replicas[^1].State == ReplicaState.Differs
                || (await wardens.UntilAsync(Liar, _ => true)).Grant is not null,
            wardens[Liar].LastWords);
    }

    private static async Task<TimeSpan> LongestPauseAsync(string file, Task until)
    {
        var (longest, length, idle) = (TimeSpan.Zero, 0L, Stopwatch.StartNew());
        while (!until.IsCompleted)
        {
            await RealTime.PassAsync(TimeSpan.FromMilliseconds(20), because: "the resolution of the measurement");
            if (idle.Elapsed > longest) longest = idle.Elapsed;
            var before = length;
            length = new FileInfo(file).Length;
            if (length > before) idle.Restart();
        }

        return longest;
    }
}
