using System.Collections.Immutable;
using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>What a visitor may see of the work on alarms, and do with them.</summary>
internal sealed class UserWork(AlarmWorkWatch watch, ConsoleContext context, CurrentUser user, TimeProvider time)
{
    /// <summary>Gets whether the replicas have answered once.</summary>
    public bool IsKnown => watch.Now != AlarmWork.None;

    /// <summary>Gets whether they have answered the last question.</summary>
    public bool IsCurrent => watch.Now.Answered;

    /// <summary>Gets an object that is another one after each change.</summary>
    public object Version => watch.Now.Triage;

    /// <summary>Gets whether the visitor may work with alarms.</summary>
    public bool MayWork => user.MayDecide(DecisionKind.Alarms);

    /// <summary>Gets the name under which alarms are assigned to the visitor; empty for a console without a key.</summary>
    public string Me => user.Name ?? user.Signer;

    /// <summary>Gets the exceptions; null for who is limited to channels, because their keys are values of events.</summary>
    public ImmutableArray<AlarmExceptionReport>? Exceptions => user.Channels is null ? watch.Now.Exceptions : null;

    /// <summary>Gets everybody who worked with alarms, to choose one.</summary>
    public IEnumerable<string> Names => watch.Now.Triage.Values.Select(one => one.Assignee).OfType<string>().Distinct().Order();

    /// <summary>Returns what people did with an alarm that the visitor may see; null if nobody did anything.</summary>
    /// <remarks>A note can be about a whole incident and quote any channel, so a restricted user sees no text.</remarks>
    public AlarmCase? Find(string alarm) => watch.Now.Triage.GetValueOrDefault(alarm) is not { } one ? null
        : !context.IsRestricted ? one
        : one with { Notes = [.. one.Notes.Select(note => note.Text is null || note.By is null ? note : note with { Text = "(hidden)" })] };

    /// <summary>Returns the incidents that only their cases remember; none for a restricted user.</summary>
    public IEnumerable<Incident> Evicted() => context.IsRestricted ? [] : watch.Evicted.Values.Select(one => one.Incident);

    /// <summary>Returns all that was done about an incident; nothing for a restricted user.</summary>
    public Task<IncidentCase> ReadCaseAsync(Incident incident, CancellationToken cancel) => new CaseReader(context.Cores)
        .ReadAsync(Of(incident), context.IsRestricted ? AlarmWork.None : watch.Now, cancel);

    /// <summary>Returns the state of an alarm.</summary>
    public AlarmState StateOf(string alarm) => Find(alarm)?.StateAt(time.GetUtcNow()) ?? AlarmState.Open;

    /// <summary>Returns how far the work on an incident is.</summary>
    public IncidentInfo Of(Incident incident) =>
        watch.Evicted.GetValueOrDefault(incident.Id) is { } stored && stored.Incident.Last == incident.Last
            ? stored with { Incident = incident }
            : IncidentInfo.Of(incident, watch.Now, time.GetUtcNow());

    /// <summary>Does something with the alarms of an incident. Returns why it was not done, or not with all; null if it was.</summary>
    public Task<string?> DoAsync(AlarmAction action, Incident incident) =>
        DoAsync(action, IncidentInfo.AlarmsFor(action.Verb, incident, watch.Now, time.GetUtcNow()));

    /// <summary>Does something with many alarms. Returns why it was not done, or not with all; null if it was.</summary>
    public Task<string?> DoAsync(AlarmAction action, IReadOnlyCollection<string> alarms) =>
        RunAsync(action, async _ => await AlarmOperations.ApplyAsync(context, action, await OpenAsync(action, alarms), null, default));

    /// <summary>Does something with alarms. Returns why it was not done; null if it was.</summary>
    public Task<string?> DoAsync(AlarmAction action) => RunAsync(action, async _ =>
        await AlarmOperations.ApplyAsync(context, action with { Alarms = await OpenAsync(action, action.Alarms) }, default));

    private async Task<string[]> OpenAsync(AlarmAction action, IEnumerable<string> alarms) =>
        await AlarmOperations.WithoutClosedAsync(context, action.Verb, alarms, default)
        ?? throw Failure.NotDone("It is closed. Reopen it first.");

    private async Task<string?> RunAsync(AlarmAction action, Func<OperationContext, Task> operation)
    {
        if (action is { Verb: AlarmVerb.Close, Verdict: null }) return "Choose a verdict before closing.";
        var error = await context.TryAsync(operation);
        await watch.AskAsync(default);
        return error;
    }
}
