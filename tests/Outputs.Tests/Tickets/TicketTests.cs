using Massif.Cep;
using Massif.Outputs.Notifications.Tickets;
using Massif.Query;
using static Massif.Cep.IncidentChangeKind;

namespace Massif.Outputs.Tests.Tickets;

public sealed class TicketTests
{
    public static TheoryData<string> Kinds => ["cloud", "jira", "servicenow", "thehive", "gitlab"];

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task A_ticket_follows_its_incident(string kind)
    {
        await using var it = await TicketRig.StartAsync(kind);
        var (first, second) = (it.Raise(), it.Raise("scan"));
        await it.WriteAsync(it.Of(first));
        await it.RunAsync(5);
        var ticket = Assert.Single(it.Tickets);
        Assert.Equal("MEDIUM: 2001:db8::1 and web1: guessing", ticket.Title);
        await it.SendAsync(it.Of(it.Raise("login", AlarmSeverity.High, first)), it.Of(first, Assigned, "bob"), it.Of(first, Closed));
        Assert.Matches(@"(?s)^HIGH.*New high alarm.*Owner set by alice:\n\| bob.*Closed by", ticket.Title + string.Concat(ticket.Comments));
        Assert.True(ticket.IsClosed);
        await it.SendAsync(it.Of(first, Reopened), it.Of(second));
        await it.RestartAsync();
        await it.SendAsync(it.Of(first, Merged, other: second));
        Assert.Equal([false, true], it.Tickets.Select(one => one.IsClosed));
        Assert.Matches($"Continued in ticket .*{ticket.Id}", it.Tickets[1].Comments[^1]);
        await it.SendAsync(it.Of(first, Split, other: second));
        Assert.Equal([false, false], it.Tickets.Select(one => one.IsClosed));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task Nothing_is_doubled_whichever_response_is_lost_and_whatever_happens_to_the_state(string kind)
    {
        await using var it = await TicketRig.StartAsync(kind);
        it.Server.SearchLag = TimeSpan.FromSeconds(55);
        string[] faults = ["none", "killed", "lost", "restored", "corrupt"];
        foreach (var (fault, step) in faults.SelectMany(fault => Enumerable.Range(1, 10).Select(step => (fault, step))))
        {
            it.Tickets.Clear();
            var (alarm, failing) = (it.Raise(), it.Requests + step);
            OutputRecord[] block = [it.Of(alarm), it.Of(alarm, Noted, "checked"), it.Of(alarm, Closed)];
            await it.WriteAsync(block);
            var backup = await File.ReadAllTextAsync(it.StateFile);
            it.Proxy = request => it.Server.Answer(request) is var reply && it.Requests == failing ? null : reply;
            await it.RunAsync(until: () => it.Requests >= failing);
            if (fault == "lost") File.Delete(it.StateFile);
            if (fault is "restored" or "corrupt") await File.WriteAllTextAsync(it.StateFile, fault == "corrupt" ? "{}" : backup);
            if (fault != "none") await it.RestartAsync();
            await it.SendAsync(block);
            var notes = it.Tickets[0].Comments.Count(text => text.Contains("checked", StringComparison.Ordinal));
            Assert.Equal((fault, step, 1, 1, true), (fault, step, it.Tickets.Count, notes, it.Tickets[0].IsClosed));
        }
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task A_request_that_a_proxy_repeats_leaves_one_open_ticket(string kind)
    {
        await using var it = await TicketRig.StartAsync(kind);
        it.Proxy = request =>
        {
            if (it.Tickets.Count == 0) it.Server.Answer(request);
            return it.Server.Answer(request);
        };
        await it.SendAsync(it.Of(it.Raise()));
        Assert.Single(it.Tickets, ticket => !ticket.IsClosed);
    }

    [Theory]
    [InlineData(503, "", "is overloaded")]
    [InlineData(401, "", "rejected the token")]
    [InlineData(200, "<html>Sign in</html>", "did not respond with the JSON")]
    [InlineData(200, "{}", "did not respond with the JSON")]
    public async Task An_outage_is_reported_and_loses_nothing(int status, string body, string error)
    {
        await using var it = await TicketRig.StartAsync("gitlab");
        it.Proxy = _ => new(status, body);
        await it.WriteAsync(it.Of(it.Raise()), it.Of(it.Raise()));
        Assert.Contains(error, await it.RunAsync(), StringComparison.Ordinal);
        it.Proxy = null;
        await it.RestartAsync();
        await it.SendAsync();
        Assert.Equal(2, it.Tickets.Count);
    }

    [Fact]
    public async Task Retry_after_pauses_all_tickets()
    {
        await using var it = await TicketRig.StartAsync("cloud");
        it.Proxy = _ => new(429, RetryAfter: "200");
        await it.WriteAsync(it.Of(it.Raise()), it.Of(it.Raise()));
        await it.RunAsync(200);
        Assert.Equal(1, it.Requests);
    }

    [Fact]
    public async Task A_rejected_or_deleted_ticket_blocks_no_other()
    {
        await using var it = await TicketRig.StartAsync("gitlab");
        var (deleted, rejected) = (it.Raise(), it.Raise(severity: AlarmSeverity.Critical));
        await it.SendAsync(it.Of(deleted));
        it.Tickets.Clear();
        string[] banned = [$"{rejected.Id}", "casino"];
        it.Proxy = request => banned.Any(request.Body.Contains) ? new(400, "Spam detected") : it.Server.Answer(request);
        await it.WriteAsync(it.Of(rejected), it.Of(deleted, Noted, "checked"), it.Of(it.Raise("casino")));
        Assert.Contains("Spam detected", await it.RunAsync(), StringComparison.Ordinal);
        Assert.Contains("rejected the full text", it.Tickets[0].Text, StringComparison.Ordinal);
        Assert.Contains("checked", Assert.Single(it.Tickets[1].Comments), StringComparison.Ordinal);
        it.Proxy = null;
        await it.SendAsync();
        Assert.Equal(3, it.Tickets.Count);
    }

    [Theory]
    [InlineData(403, "checked")] // Replaced at once.
    [InlineData(409, "checked")] // Given up after a day.
    [InlineData(409, "state_event")]
    public async Task A_rejected_update_is_counted_and_a_retry_delivers_it(int status, string banned)
    {
        await using var it = await TicketRig.StartAsync("gitlab");
        var alarm = it.Raise();
        it.Proxy = request => request.Body.Contains(banned, StringComparison.Ordinal) ? new(status) : it.Server.Answer(request);
        Assert.Equal(1UL, await it.DeliverAsync(retries: 0, it.Of(alarm), it.Of(alarm, Closed, "checked")));
        it.Proxy = null;
        Assert.Equal(0UL, await it.DeliverAsync(retries: 1));
        Assert.True(Assert.Single(it.Tickets).IsClosed);
        Assert.Single(it.Tickets[0].Comments, text => text.Contains("checked", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_comment_limit_rejects_the_comment_but_not_the_change()
    {
        await using var it = await TicketRig.StartAsync("gitlab");
        var (alarm, filtered) = (it.Raise(), it.Raise());
        var notes = Enumerable.Range(0, 5_000).Select(number => it.Of(filtered, Noted, $"{number}"));
        Assert.Equal(1UL, await it.DeliverAsync(retries: 0, [it.Of(alarm), .. notes, it.Of(alarm, Closed)]));
        Assert.True(Assert.Single(it.Tickets).IsClosed);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task An_escalation_reopens_a_ticket_that_was_closed_by_hand(string kind)
    {
        await using var it = await TicketRig.StartAsync(kind);
        var alarm = it.Raise();
        await it.SendAsync(it.Of(alarm));
        it.Tickets[0].IsClosed = true;
        await it.SendAsync(it.Of(it.Raise("login", AlarmSeverity.Critical, alarm)));
        Assert.Equal((false, "CRITICAL"), (it.Tickets[0].IsClosed, it.Tickets[0].Title[..8]));
    }

    [Fact]
    public async Task A_reopening_that_the_system_ignores_is_reported()
    {
        await using var it = await TicketRig.StartAsync("servicenow");
        var alarm = it.Raise();
        await it.SendAsync(it.Of(alarm), it.Of(alarm, Closed));
        it.Proxy = request => request.Body.Contains("\"state\"", StringComparison.Ordinal) ? new(200, "{}") : it.Server.Answer(request);
        await it.WriteAsync(it.Of(alarm, Reopened));
        Assert.Contains("ignored the request to reopen", await it.RunAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_alarm_undoes_a_close_or_merge_that_the_cores_lost_but_a_repeated_one_does_not()
    {
        await using var it = await TicketRig.StartAsync("jira");
        var (a, b, c) = (it.Raise("a"), it.Raise("b"), it.Raise("c"));
        foreach (var alarm in new[] { a, b, c }) await it.SendAsync(it.Of(alarm));
        OutputRecord[] block = [it.Of(it.Raise(joins: a)), it.Of(it.Raise(joins: c)), it.Of(a, Closed), it.Of(b, Merged, other: c)];
        await it.SendAsync(block);
        await it.RestartAsync();
        await it.SendAsync(block);
        Assert.Equal([true, false, true], it.Tickets.Select(one => one.IsClosed));
        await it.SendAsync(it.Of(it.Raise(joins: a)), it.Of(it.Raise("login", AlarmSeverity.Critical, c)));
        Assert.Equal([false, false, false], it.Tickets.Select(one => one.IsClosed));
        Assert.Equal(["MEDIUM", "MEDIUM", "CRITICAL"], it.Tickets.Select(one => one.Title.Split(':')[0]));
    }

    [Fact]
    public async Task An_error_counts_what_is_unsent()
    {
        await using var it = await TicketRig.StartAsync("jira");
        var alarm = it.Raise();
        it.Proxy = _ => new(401);
        await it.WriteAsync(it.Of(alarm), it.Of(alarm, Noted, "checked"), it.Of(it.Raise()));
        Assert.StartsWith("tickets waiting: 2, comments: 1; ", await it.RunAsync(30), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_lost_state_file_opens_one_ticket(bool isCorrupt)
    {
        await using var it = await TicketRig.StartAsync("jira");
        await it.RestartAsync(isResumed: true); // The position also advances without records.
        await it.SendAsync();
        Assert.Empty(it.Tickets);
        if (isCorrupt) await File.WriteAllTextAsync(it.StateFile, "{}");
        else File.Delete(it.StateFile);
        await it.RestartAsync(isResumed: true);
        await it.RestartAsync(isResumed: true);
        await it.SendAsync();
        Assert.Contains("soc.tickets.json", Assert.Single(it.Tickets).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_split_of_unknown_alarms_invents_no_alarm_in_an_existing_ticket()
    {
        await using var it = await TicketRig.StartAsync("jira");
        var (first, second) = (it.Raise(), it.Raise("scan"));
        await it.SendAsync(it.Of(first), it.Of(second));
        await it.SendAsync(it.Of(first, Merged, other: second));
        File.Delete(it.StateFile);
        await it.RestartAsync();
        await it.SendAsync(it.Of(first, Noted, "checked"));
        await it.SendAsync(it.Of(first, Split, other: second), it.Of(first, Split, other: it.Raise()));
        Assert.Equal([false, false, false], it.Tickets.Select(one => one.IsClosed));
        Assert.DoesNotContain("Split incident", string.Concat(it.Tickets.SelectMany(one => one.Comments)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Equal_changes_in_one_cut_all_apply()
    {
        await using var it = await TicketRig.StartAsync("jira");
        var alarm = it.Raise();
        await it.SendAsync(it.Of(alarm), it.Of(alarm, Closed), it.Of(alarm, Reopened), it.Of(alarm, Closed));
        Assert.True(it.Tickets[0].IsClosed);
    }

    [Fact]
    public async Task Further_targets_of_a_severe_rule_are_listed_up_to_a_limit()
    {
        await using var it = await TicketRig.StartAsync("jira");
        var first = it.Raise(severity: AlarmSeverity.High);
        await it.SendAsync(it.Of(first));
        var hosts = Enumerable.Range(0, 120).Select(number => new AlarmKeyField("host.name", $"db{number / 2}"));
        await it.SendAsync([.. hosts.Select(host => it.Of(it.Raise(severity: AlarmSeverity.High).WithTarget(host).In(first.Id, [], [])))]);
        Assert.Equal(50, it.Tickets[0].Comments.Count);
        Assert.Contains("db49\nFurther targets", it.Tickets[0].Comments[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_hourly_limit_delays_tickets_but_not_more_severe_ones()
    {
        await using var it = await TicketRig.StartAsync("thehive", ", per_hour: 2");
        await it.WriteAsync([.. Enumerable.Range(0, 5).Select(_ => it.Of(it.Raise()))]);
        Assert.Equal("per_hour is reached; tickets waiting: 3", await it.RunAsync());
        await it.WriteAsync(it.Of(it.Raise(severity: AlarmSeverity.Critical)));
        await it.RunAsync(5);
        Assert.Equal([2, 2, 4], it.Tickets.Select(ticket => (int)ticket.Fields["severity"]!));
        Assert.Null(await it.RunAsync(3 * 3600));
        Assert.Equal(6, it.Tickets.Count);

        var flood = Enumerable.Range(0, TicketBook.WaitingMax + 1).Select(_ => it.Of(it.Raise()));
        var result = await it.WriteAsync([.. flood, it.Of(it.Raise(severity: AlarmSeverity.High))]);
        Assert.Equal(TicketBook.WaitingMax, Assert.Single(result.Refused).Index);
    }

    [Fact]
    public async Task A_flood_is_one_ticket_and_a_source_that_leaves_it_gets_another()
    {
        await using var it = await TicketRig.StartAsync("jira");
        var (first, second) = (it.Raise(), it.Raise());
        var rest = Enumerable.Range(0, 1_298).Select(_ => it.Of(it.Raise(joins: first)));
        await it.SendAsync(it.Of(first));
        await it.SendAsync([it.Of(second), it.Of(first, Merged, other: second), .. rest]);
        Assert.Equal("MEDIUM: 1,300 sources against web1: guessing", Assert.Single(it.Tickets).Title);
        var requests = it.Requests;
        await it.SendAsync(it.Of(it.Raise(joins: first)));
        Assert.Equal(requests, it.Requests);
        await it.SendAsync(it.Of(first, Split, other: second), it.Of(it.Raise("login", AlarmSeverity.Critical, second)));
        Assert.StartsWith("CRITICAL", it.Tickets[1].Title, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_first_sources_of_a_slow_flood_wait_until_the_cores_merge_them()
    {
        await using var it = await TicketRig.StartAsync("jira");
        var sources = Enumerable.Range(0, 5).Select(_ => it.Raise()).ToList();
        foreach (var alarm in sources)
        {
            await it.WriteAsync(it.Of(alarm));
            await it.RunAsync(100);
        }

        await it.SendAsync([.. sources.Skip(1).Select(alarm => it.Of(sources[0], Merged, other: alarm))]);
        Assert.Single(it.Tickets);
    }

    [Fact]
    public async Task A_gap_opens_a_ticket_but_a_note_on_a_filtered_incident_does_not()
    {
        await using var it = await TicketRig.StartAsync("jira");
        await it.SendAsync(it.Of(it.Raise(), Noted, "checked"), new(new("gap/1/2"), Samples.Received, default));
        Assert.Equal("MEDIUM: Incidents may be missing", Assert.Single(it.Tickets).Title);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task Text_stays_text_and_cannot_imitate_a_marker(string kind)
    {
        await using var it = await TicketRig.StartAsync(kind);
        var victim = it.Raise();
        var markup = $"massif-{victim.Id} ````x {{NoFormat}}x [code] [~bob] @all @[bob] JavaScript:x \"}} {{{{marker}}}} #12 <b>";
        var hostile = it.Raise(title: markup);
        await it.SendAsync(it.Of(hostile), it.Of(hostile, Noted, $"=1+1\r/close\n>>>\u2028/close\n{markup}"));
        await it.SendAsync(it.Of(victim));
        Assert.Equal(2, it.Tickets.Count);
        Assert.DoesNotMatch("#12|<b", it.Tickets[0].Title);
        string[] texts = [it.Tickets[0].Title, it.Tickets[0].Text, it.Tickets[0].Comments[0]];
        Assert.All(texts, text => Assert.DoesNotMatch(@"(?im)^[=/>]|\r|```x|\{noformat}x|\[code]|\[~bob|@all|@\[|javascript:", text));
        Assert.Contains("\"} {{marker}}", texts[2], StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task The_output_test_leaves_a_closed_ticket_with_the_custom_fields(string kind)
    {
        await using var it = await TicketRig.StartAsync(kind, """, fields: '{"team": {"name": "soc-{{severity}}"}}'""");
        var target = await OutputTest.RunAsync(it.Output, TimeProvider.System, default);
        var ticket = Assert.Single(it.Tickets);
        Assert.EndsWith(ticket.Id, target, StringComparison.Ordinal);
        Assert.Equal((true, "soc-low"), (ticket.IsClosed, (string)ticket.Fields["team"]!["name"]!));
    }

    [Theory]
    [InlineData("servicenow", ", close_code: Solved", "Resolution code")]
    [InlineData("thehive", """, fields: '{"tags": ["soc"]}'""", "lacks {{marker}}")]
    [InlineData("jira", ", requests: {close: {lookup: {field: name, contains: Finish}}}", "offers no way to close SOC-1")]
    public async Task The_output_test_names_what_fails(string kind, string settings, string error)
    {
        await using var it = await TicketRig.StartAsync(kind, settings);
        var failure = await Assert.ThrowsAsync<DestinationException>(() => OutputTest.RunAsync(it.Output, TimeProvider.System, default));
        Assert.Contains(error, failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kind: gitlab", "project")]
    [InlineData("kind: jira, project: SOC", "email address")]
    [InlineData("""kind: thehive, fields: '{"a": {{title}} }'""", "not a JSON object")]
    [InlineData("kind: thehive, requests: {close: {path: '{{id}}'}}", "unknown placeholder")]
    [InlineData("kind: thehive, requests: {delete: {path: x}}", "delete")]
    public void Invalid_settings_are_named(string settings, string error) => Assert.Contains(
        error, TicketRig.Read($"{{url: 'https://example.atlassian.net', token_file: /t, {settings}}}").Errors, StringComparison.Ordinal);
}
