using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Integration.Tests.Wardens;

[Trait(Tier.Name, Tier.System)]
public sealed class StartWardenTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_running_node_is_watched_again_after_a_recovery_and_the_check_names_it_until_then()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0 });
        await using var edge = new StartWardedEdge(domain, "edge1");
        await domain.StartHereAsync(domain.Cores);
        await edge.InstallAsync();
        await CheckedAsync(domain, "Warning edge1 is not attested");
        await edge.StartAsync();
        await edge.WatchedAsync();

        await RecoverAsync(domain);
        await edge.WatchedAsync();
        await CheckedAsync(domain, "Ok edge1: started");

        await edge.ControlAsync("stop");
        await RecoverAsync(domain);
        await CheckedAsync(domain, "Warning edge1 is not watched");
        await edge.ControlAsync("restart");
        await edge.WatchedAsync();

        domain.Process("edge1").Freeze(); // So only its domain.yaml has the next epoch.
        await domain.ChangeAsync("domain", "remove", "edge1", "--warden");
        await Wait.ForAsync(edge.Attesting);
        domain.Process("edge1").Resume();
    }

    [Fact]
    public async Task A_partner_takes_the_place_of_the_start_warden_once_nothing_else_is_in_the_way()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0 });
        await using var edge = new StartWardedEdge(domain, "edge1");
        await domain.StartHereAsync(domain.Cores);
        await edge.InstallAsync();
        string[] add = ["domain", "add", "partner", "edge1", "--yes", "--address", "1=127.0.0.11", "--address", "2=127.0.0.12"];
        var keyFile = domain["edge1"].KeyFile;
        File.Move(keyFile, keyFile + HostCredential.Suffix);
        Assert.Contains("massif backup", (await domain.TryAsync(add)).Error, StringComparison.Ordinal);
        domain.ReadDescription();
        Assert.NotNull(domain.Description.Find("edge1")!.StartWarden);

        File.Move(keyFile + HostCredential.Suffix, keyFile);
        await domain.RunAsync(add);
        var second = DomainDescription.Load(Path.Combine(domain.Home, "partners", "edge1", "domain.yaml")).Domain!;
        Assert.Null(second.Find("edge1")!.StartWarden);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_start_without_the_warden_raises_an_alarm_and_a_restart_with_it_raises_none()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0, Edges = 2 });
        await using var restarted = new StartWardedEdge(domain, "edge1");
        await using var bypassed = new StartWardedEdge(domain, "edge2");
        await domain.StartHereAsync(domain.Cores);
        await restarted.InstallAsync();
        await bypassed.InstallAsync();
        await restarted.StartAsync();
        await bypassed.StartAsync();
        await restarted.WatchedAsync();
        await bypassed.WatchedAsync();

        // In this order, a false alarm would come no later than the true one.
        await restarted.StartAsync();
        domain.StartProcess("edge2");
        await Wait.UntilAsync(async () => (await ReadAccusedAsync()).Count > 0, () => "no alarm");
        await domain.ChangeAsync("domain", "rotate"); // It follows all statements of that period.
        Assert.Equal(["edge2"], await ReadAccusedAsync());

        async Task<List<string>> ReadAccusedAsync() =>
        [
            .. (await domain.Client.GetAlarmsAsync(default)).Alarms.Where(alarm => alarm.Rule == BuiltInRule.WardenBypassed.Id)
                .Select(alarm => alarm.Key.Single().Value),
        ];
    }

    private static Task CheckedAsync(LiveDomain domain, string expected)
    {
        var found = "";
        return Wait.UntilAsync(
            async () => (found = await CheckAsync(domain)).StartsWith(expected, StringComparison.Ordinal), () => found);
    }

    private static async Task<string> CheckAsync(LiveDomain domain)
    {
        var status = await domain.Client.GetStatusAsync(default);
        var edges = new Dictionary<string, HostPort>();
        var known = new CheckedDomain(
            domain.Description, domain.Client, status, domain.Options.Certificate, [], edges, Wait.Hang);
        var finding = Assert.Single(await new ReleaseCheck().RunAsync(known, default));
        return $"{finding.Outcome} {finding.Detail}";
    }

    private static async Task RecoverAsync(LiveDomain domain)
    {
        string[] wiped = ["core3", "core4"];
        foreach (var core in wiped) await domain.StopHereAsync(core);
        foreach (var core in wiped) Directory.Delete(domain.DataOf(core), recursive: true);
        await domain.StartHereAsync(wiped);
        await domain.ChangeAsync("domain", "recover");
        await domain.ReadyAsync(domain.Cores);
    }
}
