using System.Text.Json.Nodes;
using Massif.Cep;
using Massif.Contracts;
using Massif.Outputs.Notifications.PagerDuty;
using static Massif.Cep.IncidentChangeKind;

namespace Massif.Outputs.Tests.Tickets;

public sealed class PagerDutyTests
{
    private readonly FakePagerDuty _pager = new();

    [Fact]
    public async Task An_incident_pages_once_and_its_alert_follows_it()
    {
        await using var it = await StartAsync(", console: 'https://console.example.org'");
        var first = it.Raise(severity: AlarmSeverity.High);
        var (second, minor) = (it.Raise("scan", AlarmSeverity.High, first), it.Raise("probe", AlarmSeverity.Low, first));
        await it.SendAsync(it.Of(first), it.Of(minor));
        await it.SendAsync(it.Of(first), it.Of(second), it.Of(first, Assigned, "bob"), it.Of(AlarmVerb.Acknowledge, minor));
        var alert = Assert.Single(_pager.Alerts);
        Assert.Equal(("trigger", "error", "web1"), (alert.State, (string?)alert.Payload["severity"], (string?)alert.Payload["source"]));
        Assert.Contains("2001:db8::1", (string?)alert.Payload["custom_details"]!["source.ip"], StringComparison.Ordinal);
        Assert.Equal($"https://console.example.org/incidents/{first.Id}", (string?)alert.Event["client_url"]);

        await it.RestartAsync();
        await it.SendAsync(it.Of(AlarmVerb.Acknowledge, first, second));
        Assert.Equal(["acknowledge"], _pager.States);
        await it.SendAsync(it.Of(AlarmVerb.Close, first, second, minor), it.Of(first, Closed));
        Assert.Equal(["resolve"], _pager.States);
    }

    [Fact]
    public async Task A_rising_severity_pages_again_although_the_alert_was_acknowledged()
    {
        await using var it = await StartAsync();
        var first = it.Raise();
        await it.SendAsync(it.Of(first));
        await it.SendAsync(it.Of(AlarmVerb.Acknowledge, first));
        await it.SendAsync(it.Of(it.Raise("login", AlarmSeverity.Critical, first)));
        Assert.Equal(["resolve", "trigger"], _pager.States);
        Assert.Equal(["warning", "critical"], _pager.Alerts.Select(alert => (string?)alert.Payload["severity"]));
    }

    [Fact]
    public async Task A_closing_that_is_delivered_again_does_not_resolve_the_alert_for_the_attack_after_it()
    {
        await using var it = await StartAsync();
        var first = it.Raise();
        await it.SendAsync(it.Of(first));
        OutputRecord[] block = [it.Of(AlarmVerb.Close, first), it.Of(first, Closed), it.Of(it.Raise("scan", joins: first))];
        await it.SendAsync(block);
        await it.RestartAsync();
        await it.SendAsync(block);
        Assert.Equal(["resolve", "trigger"], _pager.States);
    }

    [Fact]
    public async Task The_alerts_of_merged_incidents_and_a_summary_end_with_their_last_incident()
    {
        await using var it = await StartAsync(", per_hour: 2");
        var (a, b, c, d) = (it.Raise("a"), it.Raise("b"), it.Raise("c"), it.Raise("d"));
        foreach (var alarm in new[] { a, b, c, d })
        {
            await it.WriteAsync(it.Of(alarm));
            await it.RunAsync(10);
        }

        await it.RunAsync(3_600);
        await it.SendAsync(it.Of(a, Merged, other: b), it.Of(c, Closed));
        Assert.Equal(["trigger", "trigger", "trigger"], _pager.States);
        await it.SendAsync(it.Of(a, Closed), it.Of(d, Closed));
        Assert.Equal(["resolve", "resolve", "resolve"], _pager.States);
    }

    [Fact]
    public async Task An_incident_that_was_closed_during_an_outage_wakes_nobody()
    {
        await using var it = await StartAsync();
        var alarm = it.Raise();
        it.Proxy = _ => new(503);
        await it.WriteAsync(it.Of(alarm));
        await it.RunAsync(30);
        it.Proxy = _pager.Answer;
        await it.SendAsync(it.Of(AlarmVerb.Close, alarm), it.Of(alarm, Closed));
        Assert.Empty(_pager.Alerts);
    }

    [Fact]
    public async Task Lost_responses_and_a_restart_page_once()
    {
        await using var it = await StartAsync();
        it.Proxy = request => _pager.Answer(request) is var reply && it.Requests > 12 ? reply : null;
        await it.WriteAsync(it.Of(it.Raise()));
        Assert.NotNull(await it.RunAsync());
        await it.RestartAsync();
        await it.SendAsync();
        Assert.Equal(["trigger"], _pager.States);
    }

    [Theory]
    [InlineData(400, "Invalid routing key KEY")]
    [InlineData(429, "is overloaded")]
    [InlineData(500, "server error")]
    [InlineData(200, "not 202")]
    public async Task A_failure_is_reported_without_the_key_and_loses_nothing(int status, string error)
    {
        await using var it = await StartAsync();
        var alarm = it.Raise();
        foreach (var (record, state) in new[] { (it.Of(alarm), "trigger"), (it.Of(alarm, Closed), "resolve") })
        {
            it.Proxy = _ => new(status, "Invalid routing key secret");
            await it.WriteAsync(record);
            Assert.Contains(error, await it.RunAsync(), StringComparison.Ordinal);
            it.Proxy = _pager.Answer;
            await it.RestartAsync();
            await it.SendAsync();
            Assert.Equal([state], _pager.States);
        }
    }

    [Fact]
    public async Task An_alert_whose_text_is_rejected_arrives_without_it_and_is_still_followed()
    {
        await using var it = await StartAsync();
        var alarm = it.Raise("casino");
        it.Proxy = request => request.Body.Contains("casino", StringComparison.Ordinal) ? new(400) : _pager.Answer(request);
        await it.SendAsync(it.Of(alarm));
        await it.SendAsync(it.Of(AlarmVerb.Acknowledge, alarm));
        Assert.Equal(["acknowledge"], _pager.States);
    }

    [Fact]
    public async Task An_alert_that_cannot_be_followed_is_counted_and_a_retry_resolves_it()
    {
        await using var it = await StartAsync();
        await it.SendAsync(it.Of(it.Raise("oldest")));
        var state = JsonNode.Parse(await File.ReadAllTextAsync(it.PagesFile))!;
        var pages = state["pages"]!.AsArray();
        while (pages.Count < PageBook.PagesMax)
            pages.Add(JsonNode.Parse($$"""{"key": "{{pages.Count}}", "incidents": ["other"], "alarms": []}"""));
        await File.WriteAllTextAsync(it.PagesFile, state.ToJsonString());
        await it.RestartAsync();
        await it.SendAsync(it.Of(it.Raise("newest")));

        await it.RestartAsync();
        var (record, reason) = Assert.Single(it.TakeRejected());
        Assert.Contains(_pager.Alerts[0].Key, reason, StringComparison.Ordinal);
        await it.SendAsync(record);
        Assert.Equal(["resolve", "trigger"], _pager.States);
        Assert.Empty(it.TakeRejected());
    }

    [Theory]
    [InlineData(null)]
    [InlineData("{")]
    public async Task A_lost_list_of_alerts_is_counted_once(string? contents)
    {
        await using var it = await StartAsync();
        await it.SendAsync(it.Of(it.Raise(), Noted, "a record without an alert"));
        await it.RestartAsync(isResumed: true);
        Assert.Empty(it.TakeRejected());

        File.Delete(it.PagesFile);
        if (contents is not null) await File.WriteAllTextAsync(it.PagesFile, contents);
        await it.RestartAsync(isResumed: true);
        var (record, reason) = Assert.Single(it.TakeRejected());
        Assert.Contains("by hand", reason, StringComparison.Ordinal);
        await it.RestartAsync(isResumed: true);
        await it.SendAsync(record);
        Assert.Empty(it.TakeRejected());
        Assert.Empty(_pager.Alerts);
    }

    [Fact]
    public async Task The_output_test_triggers_an_alert()
    {
        await using var it = await StartAsync();
        await OutputTest.RunAsync(it.Output, TimeProvider.System, default);
        Assert.StartsWith("TEST", (string?)Assert.Single(_pager.Alerts).Payload["summary"], StringComparison.Ordinal);
    }

    private async Task<TicketRig> StartAsync(string settings = "")
    {
        var rig = await TicketRig.StartAsync("pagerduty", settings);
        rig.Proxy = _pager.Answer;
        return rig;
    }
}
