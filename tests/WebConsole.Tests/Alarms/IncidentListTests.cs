namespace Massif.WebConsole.Tests;

public sealed class IncidentListTests
{
    [Fact]
    public void Own_machines_are_suggested_for_a_block_only_without_other_sources()
    {
        Assert.True(Massif.Query.AssetNetwork.TryParse("10.0.1.11", out var network));
        var list = new IncidentList([], new([new Massif.Query.Asset("Shop", 3) { Networks = [network] }]), Client.RuleFacts.None);
        Assert.Equal("203.0.113.9", Assert.Single(list.AttackersOf(From("10.0.1.11", "10.0.1.12", "203.0.113.9"))));
        Assert.Equal(2, list.AttackersOf(From("10.0.1.11", "10.0.1.12")).Count);
        Assert.Equal("Shop, worth 3", list.AssetOf(new("source.ip", "10.0.1.11")));
    }

    private static Cep.Incident From(params string[] sources) => Cep.Incidents.Join(
        sources.Select(source => new Cep.IncidentAlarm(source, "scan", "scan", Cep.AlarmSeverity.High, [new("source.ip", source)], 1, 1, 1)
        {
            Incident = "one",
            Target = new("host.name", "web-2"),
            Links = [new("web-2", "10.0.1.12", "dhcp", "", 1, 1)],
        }),
        Massif.Query.Assets.None)[0];
}
