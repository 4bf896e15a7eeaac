namespace Massif.Client.Tests;

public sealed class IncidentCaseTests
{
    [Theory]
    [InlineData(1_500_000_000L, "seen 1")]
    [InlineData(9_000_000_000L, "first seen 1, last seen 9")]
    public void Only_a_link_that_joined_alarms_is_listed_with_its_sightings(long last, string words)
    {
        var alarm = new Cep.IncidentAlarm("one", "scan", "scan", Cep.AlarmSeverity.High, [new("host.name", "web-2")], 1, 1, 1)
        {
            Incident = "one",
            Links = [new("web-2", "10.0.1.12", "dhcp", "", 1_000_000_000, last), new("elena on web-2", "10.0.8.26", "login", "", 1, 1)],
        };
        var other = alarm with { Id = "two", Key = [new("source.ip", "10.0.1.12")], Links = [] };
        var whole = new IncidentCase(new(Cep.Incidents.Join([alarm, other], Massif.Query.Assets.None)[0], default, []), new("one", [], []));
        var (line, _) = Assert.Single(whole.Sections(time => FormattableString.Invariant($"{time.Second}"))["Links"]);
        Assert.Equal($"web-2 = 10.0.1.12 (dhcp, {words})", line);
    }
}
