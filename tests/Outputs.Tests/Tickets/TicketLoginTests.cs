using static Massif.Cep.IncidentChangeKind;

namespace Massif.Outputs.Tests.Tickets;

public sealed class TicketLoginTests
{
    [Theory]
    [InlineData("AUTHENTICATED_FAILED")]
    [InlineData("OUT, AUTHENTICATION_DENIED")]
    public async Task Work_waits_while_Jira_serves_an_expired_token_as_anonymous(string reason)
    {
        await using var it = await TicketRig.StartAsync("cloud");
        var alarm = it.Raise();
        await it.SendAsync(it.Of(alarm));
        it.Server.HasAccess = false;
        it.Proxy = request => it.Server.Answer(request) with { LoginReason = reason };
        await it.WriteAsync(it.Of(alarm, Noted, "checked"), it.Of(alarm, Closed), it.Of(it.Raise("scan")));
        Assert.Matches("tickets waiting: 2, comments: 2; .*rejected the user or password.*expired", await it.RunAsync());

        it.Server.HasAccess = true;
        it.Proxy = request => it.Server.Answer(request) with { LoginReason = "OK" };
        await it.SendAsync();
        Assert.Equal([true, false], it.Tickets.Select(one => one.IsClosed));
        Assert.Single(it.Tickets[0].Comments, text => text.Contains("checked", StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(TicketTests.Kinds), MemberType = typeof(TicketTests))]
    public async Task Tickets_that_the_account_cannot_see_are_neither_given_up_nor_replaced(string kind)
    {
        await using var it = await TicketRig.StartAsync(kind);
        var (forgotten, closed, open) = (it.Raise("a"), it.Raise("b"), it.Raise("c"));
        await it.SendAsync(it.Of(forgotten));
        File.Delete(it.StateFile);
        await it.RestartAsync();
        await it.SendAsync(it.Of(closed), it.Of(open));

        it.Server.HasAccess = false;
        await it.WriteAsync(it.Of(forgotten, Noted, "checked"), it.Of(closed, Closed, "checked"), it.Of(open, Noted, "checked"));
        Assert.StartsWith("tickets waiting: 3, comments: 3; ", await it.RunAsync(), StringComparison.Ordinal);

        it.Server.HasAccess = true;
        await it.SendAsync();
        Assert.Equal(3, it.Tickets.Count);
        Assert.Single(it.Tickets, ticket => ticket.IsClosed);
        Assert.All(it.Tickets, ticket => Assert.Contains("checked", Assert.Single(ticket.Comments), StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_comments_for_a_deleted_ticket_of_a_closed_incident_are_counted_and_can_be_resent()
    {
        await using var it = await TicketRig.StartAsync("jira");
        var alarm = it.Raise();
        await it.SendAsync(it.Of(alarm));
        var ticket = it.Tickets[0];
        it.Tickets.Clear();
        Assert.Equal(2UL, await it.DeliverAsync(retries: 0, it.Of(alarm, Noted, "checked"), it.Of(alarm, Closed)));
        it.Tickets.Add(ticket);
        Assert.Equal(0UL, await it.DeliverAsync(retries: 1));
        Assert.Equal((true, 2), (ticket.IsClosed, ticket.Comments.Count));
    }

    [Theory]
    [InlineData(true, false, "ignored the request to comment")]
    [InlineData(false, false, "may not read result.work_notes")]
    [InlineData(false, true, "may not read result.work_notes")]
    public async Task Notes_wait_while_ServiceNow_does_not_confirm_them(bool canRead, bool canWrite, string error)
    {
        await using var it = await TicketRig.StartAsync("servicenow");
        var alarm = it.Raise();
        await it.SendAsync(it.Of(alarm));
        it.Server.WorkNotes = (canRead, canWrite);
        await it.WriteAsync(it.Of(alarm, Noted, "checked"));
        Assert.Matches($"comments: 1; .*{error}", await it.RunAsync() ?? "");

        it.Server.WorkNotes = (true, true);
        await it.SendAsync();
        Assert.Contains("checked", Assert.Single(it.Tickets[0].Comments), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""body: '{"comments": "{{text}}"}'""")]
    [InlineData("confirm: none")]
    public async Task A_changed_comment_request_is_not_looked_for_in_the_work_notes(string change)
    {
        await using var it = await TicketRig.StartAsync("servicenow", $", requests: {{comment: {{{change}}}}}");
        it.Server.WorkNotes = (false, true);
        var alarm = it.Raise();
        await it.SendAsync(it.Of(alarm), it.Of(alarm, Noted, "checked"), it.Of(alarm, Closed));
        Assert.True(it.Tickets[0].IsClosed);
    }

    [Fact]
    public async Task A_template_for_another_api_needs_no_access_query()
    {
        const string requests = ", requests: {find: {path: 'api/v4/projects/{{project}}/issues?search={{marker}}'}}";
        await using var it = await TicketRig.StartAsync("gitlab", requests);
        it.Proxy = request => request.Path.Contains("/issues", StringComparison.Ordinal) ? it.Server.Answer(request) : new(404);
        await it.WriteAsync(it.Of(it.Raise()));
        await it.RestartAsync();
        await it.SendAsync();
        Assert.Single(it.Tickets);
    }

    [Theory]
    [InlineData("servicenow", 401, "snc_basic_auth_api_access and itil")]
    [InlineData("jira", 200, "cannot see the tickets")]
    public async Task The_output_test_says_what_the_account_lacks(string kind, int status, string error)
    {
        await using var it = await TicketRig.StartAsync(kind);
        it.Server.HasAccess = false;
        it.Proxy = request => it.Server.Answer(request) with { Status = status };
        var failure = await Assert.ThrowsAsync<DestinationException>(() => OutputTest.RunAsync(it.Output, TimeProvider.System, default));
        Assert.Contains(error, failure.Message, StringComparison.Ordinal);
    }
}
