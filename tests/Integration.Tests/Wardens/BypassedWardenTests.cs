using Massif.Cep;
using Massif.Client;

namespace Massif.Integration.Tests.Wardens;

[Trait(Tier.Name, Tier.Deep)]
public sealed class BypassedWardenTests
{
    [Fact]
    public async Task A_node_that_is_started_by_hand_raises_an_alarm_and_still_works_and_one_under_its_warden_raises_none()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0 });
        await using var wardens = new WardedDomain(domain);
        await domain.StartHereAsync([.. domain.Cores, "edge1"]);
        string[] warded = ["core1", "edge1"];
        foreach (var id in warded) await domain.ChangeAsync("domain", "add", "warden", id);
        Assert.Contains("auto\nWatched: none", await domain.RunAsync("release", "require"), StringComparison.Ordinal);
        foreach (var id in warded)
        {
            await domain.StopHereAsync(id);
            wardens.Start(id);
            await domain.ReadyAsync(id);
        }

        await Wait.UntilAsync(
            async () => (await domain.RunAsync("release", "require")).Contains("Watched: core1, edge1", StringComparison.Ordinal),
            () => wardens["edge1"].LastWords());
        await wardens["edge1"].TerminateAsync();
        await domain.StartHereAsync(["edge1"]);
        await domain.ChangeAsync("release", "require", "true");
        Assert.Contains("require_attestation: true", await domain.RunAsync("domain", "show", "--yaml"), StringComparison.Ordinal);

        List<string> accused = [];
        await Wait.UntilAsync(async () => (accused = await ReadAccusedAsync()).Count > 0, () => "no alarm");
        Assert.Equal(["edge1"], accused);
        await domain.PrintsAsync("bypassed", "warden", "status");
        await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("later", 10));
        await domain.DeliveredAsync("later", 10, domain.Cores);

        await CountedAsync(1);
        await domain.StopHereAsync("edge1");
        wardens.Start("edge1");
        await CountedAsync(0);

        Task CountedAsync(int count) =>
            domain.MetricAsync("core2", metrics => metrics.Sum("massif_wardens_bypassed") == count, $"not {count} bypassed nodes");

        async Task<List<string>> ReadAccusedAsync() =>
        [
            .. (await domain.Client.GetAlarmsAsync(default)).Alarms.Where(alarm => alarm.Rule == BuiltInRule.WardenBypassed.Id)
                .Select(alarm => alarm.Key.Single().Value),
        ];
    }
}
