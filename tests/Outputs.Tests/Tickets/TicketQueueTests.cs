using Massif.Cep;
using Massif.Contracts;
using Massif.Outputs.Tests.Erasures;
using Massif.Query;

namespace Massif.Outputs.Tests.Tickets;

public sealed class TicketQueueTests
{
    [Fact]
    public async Task A_ticket_is_queued_until_the_system_has_it()
    {
        await using var it = await TicketRig.StartAsync("jira");
        it.Proxy = _ => new(500);
        await it.WriteAsync(it.Of(it.Raise()), it.Of(it.Raise("scan")));
        await it.RunAsync(60);
        Assert.Equal((0, 2), it.TakeCounts());
        it.Proxy = null;
        await it.RunAsync();
        Assert.Equal((2, 0), it.TakeCounts());
    }

    [Fact]
    public async Task Late_alarms_open_tickets_without_using_up_the_limit_of_live_ones()
    {
        await using var it = await TicketRig.StartAsync("jira", ", per_hour: 1");
        var (late, refuted) = (new AlarmTiming(86_400), it.Raise("refuted"));
        await it.WriteAsync(it.Of(refuted.WithTiming(late)), it.Of(refuted.WithTiming(late with { Withdrawal = AlarmWithdrawal.Refuted })));
        await it.WriteAsync(it.Of(it.Raise("old").WithTiming(late)), it.Of(it.Raise("older").WithTiming(late)));
        Assert.Equal("per_hour is reached; tickets waiting: 1", await it.RunAsync());
        await it.WriteAsync(it.Of(it.Raise("live")));
        await it.RunAsync();
        Assert.Equal(2, it.Tickets.Count);
    }

    [Fact]
    public async Task An_erased_note_is_not_sent()
    {
        await using var it = await TicketRig.StartAsync("jira");
        var alarm = it.Raise();
        var note = it.Of(alarm, IncidentChangeKind.Noted, "ask jdoe");
        await it.WriteAsync(it.Of(alarm), note);
        var folder = Path.GetDirectoryName(it.StateFile)!;
        Assert.True(Erased.IsIn(folder, "jdoe"));
        Erased.From(folder, Erased.Page(9) with { Alarms = [ErasedText.MarkOfNotes(note.Time)] });
        Assert.False(Erased.IsIn(folder, "jdoe"));
    }

    [Fact]
    public async Task An_erasure_removes_the_values_of_an_alarm_from_sent_and_unsent_tickets()
    {
        await using var it = await TicketRig.StartAsync("jira");
        var (sent, unsent, other) = (it.Raise(severity: AlarmSeverity.High), it.Raise(), it.Raise());
        await it.SendAsync(it.Of(sent.WithTarget(new AlarmKeyField("host.name", "jdoe-pc"))));
        await it.WriteAsync(it.Of(unsent.WithTarget(new AlarmKeyField("host.name", "jdoe-pc"))), it.Of(other));
        var folder = Path.GetDirectoryName(it.StateFile)!;
        Assert.Equal(2, Erased.From(folder, Erased.Page(9) with { Alarms = [$"{sent.Id}", $"{unsent.Id}"] }).Others);
        Assert.False(Erased.IsIn(folder, "jdoe"));

        await it.RestartAsync();
        await it.RunAsync();
        Assert.Equal(3, it.Tickets.Count);
        Assert.Single(it.Tickets, ticket => ticket.Title.Contains("jdoe", StringComparison.Ordinal));
        Assert.Single(it.Tickets, ticket => ticket.Title.Contains("2001:db8::3", StringComparison.Ordinal));
        Assert.All(it.Tickets, ticket => Assert.Empty(ticket.Comments));
    }
}
