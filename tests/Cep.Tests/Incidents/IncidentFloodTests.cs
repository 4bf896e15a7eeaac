using Massif.Query;

namespace Massif.Cep.Tests;

public sealed class IncidentFloodTests
{
    private const long Second = 1_000_000_000, Day = 86_400 * Second;

    [Theory]
    [InlineData("web-1", "1,300 sources against web-1: guessing")]
    public void Many_addresses_that_guess_at_one_host_are_one_incident(string? host, string title)
    {
        var flood = Guessing(0, 1_300, host);
        var incident = Assert.Single(Join(flood.AsEnumerable().Reverse()));
        Assert.Equal(title, incident.Title);
        Assert.Equal(flood, incident.Alarms);
    }

    [Theory]
    [InlineData(AlarmSeverity.Low)]
    [InlineData(AlarmSeverity.Critical)]
    public void The_address_that_gets_in_has_its_own_incident_above_the_flood(AlarmSeverity severity)
    {
        var flood = Guessing(0, 1_300);
        var login = flood[7] with { Id = "login", Rule = "login", Severity = severity };
        var local = login with { Id = "local", Severity = AlarmSeverity.Low, Key = [new("host.name", "web-1")], Target = null };
        var incidents = Join([.. flood, login, local]);
        Assert.Equal([2, 1_299, 1], incidents.Select(one => one.Alarms.Count));
        Assert.Equal([flood[7], login], incidents[0].Alarms);
    }

    [Fact]
    public void A_few_sources_and_critical_alarms_stay_apart()
    {
        Assert.Equal(20, Join(Guessing(0, 20)).Count);
        Assert.Equal(30, Join(Guessing(0, 30).Select(alarm => alarm with { Severity = AlarmSeverity.Critical })).Count);
    }

    [Fact]
    public void Another_target_a_quiet_day_and_the_size_limit_begin_another_flood()
    {
        var later = Guessing(200, 23).Select(alarm => alarm with { First = 2 * Day, Last = 2 * Day });
        Assert.Equal([21, 22, 23], Join([.. Guessing(0, 21), .. Guessing(100, 22, "db-1"), .. later]).Select(SizeOf).Order());
        Assert.Equal([50, 10_000], Join(Guessing(0, 10_050)).Select(SizeOf).Order());
    }

    [Fact]
    public void Unknown_targets_are_not_the_same_target() => Assert.Equal(30, Join(Guessing(0, 30, host: null)).Count);

    [Theory]
    [InlineData(5, 1)]
    [InlineData(6, 6)]
    public void A_flood_that_the_cores_grouped_can_be_listed_by_source(int sources, int parts)
    {
        var alarms = Guessing(0, sources).ConvertAll(alarm => alarm with { Incident = "flood" });
        Assert.Equal(("flood", parts), (Assert.Single(Join(alarms)).Id, Incidents.Join(alarms, Assets.None, mergesFloods: false).Count));
    }

    [Theory]
    [InlineData(AlarmSeverity.Critical, "web-2: account")]
    [InlineData(AlarmSeverity.Low, "8 sources against bastion: guessing")]
    public void A_merged_incident_has_a_flood_title_only_if_it_is_true(AlarmSeverity severity, string title)
    {
        var account = new IncidentAlarm("account", "account", "account", severity, [new("host.name", "web-2")], 1, 1, 1);
        var alarms = Guessing(0, 2, "web-2").Concat(Guessing(10, 8, "bastion")).Append(account);
        var incident = Assert.Single(Join(alarms.Select(alarm => alarm with { Incident = "merged" })));
        Assert.Equal($"{title} (and another kind of alarm)", incident.Title);
    }

    private static int SizeOf(Incident incident) => incident.Alarms.Count;

    private static IReadOnlyList<Incident> Join(IEnumerable<IncidentAlarm> all) => Incidents.Join(all, Assets.None, mergesFloods: true);

    private static List<IncidentAlarm> Guessing(int first, int count, string? host = "web-1") =>
    [
        .. Enumerable.Range(first, count).Select(i => new IncidentAlarm(
            $"{i:x32}", "guessing", "guessing", AlarmSeverity.High, [new("source.ip", $"10.0.{i / 250}.{i % 250}")], i, i, 5)
        {
            Target = host is null ? null : new("host.name", host),
        }),
    ];
}
