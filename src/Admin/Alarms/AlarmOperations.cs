using Massif.Cep;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Triages alarms.</summary>
internal static class AlarmOperations
{
    public static async Task<ChangeResult> ApplyAsync(OperationContext context, AlarmAction action, CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        if (AlarmAction.Parse(action.ToString(), errors) is null) throw Failure.OfRequest(errors);
        var (kind, text) = (DecisionKind.Alarms, action.ToString());
        if (action.Verb == AlarmVerb.Unexcept)
        {
            var known = (await context.Cores.GetAlarmWorkAsync(null, cancel)).Exceptions.Select(one => one.Exception);
            if (known.FirstOrDefault(one => one.Number == action.Exception) is { Where: not null, Rule: var rule, Number: var number })
                (kind, text) = (DecisionKind.Tuning, $"{new TuningEdit(TuningEdit.Unexcept, [rule], action.Text, Exception: number)}");
        }

        await context.DecideAsync(kind, text, cancel);
        return new([.. action.Changes()]);
    }

    /// <summary>Fails unless the domain knows the assignee. While nobody has a role in it, every name may be right.</summary>
    public static async Task CheckAssigneeAsync(OperationContext context, AlarmAction action, CancellationToken cancel)
    {
        if (action.To is not { } name || context.View!.Operators.Any(known => known.Id == name)) return;
        if (await context.Cores.GetPeopleAsync(cancel) is { People.Count: > 0 } people && people.Find(name) is null)
            throw Failure.NotDone($"\"{name}\" has no role in this domain. See: massif user ls").WithCode(RejectionCodes.Invalid);
    }

    /// <summary>Leaves out the closed alarms if an action would reopen them, which deletes the verdict of whoever closed them.</summary>
    /// <returns>The alarms to apply it to; null if all are closed.</returns>
    public static async Task<string[]?> WithoutClosedAsync(
        OperationContext context, AlarmVerb verb, IEnumerable<string> alarms, CancellationToken cancel)
    {
        if (verb is not (AlarmVerb.Acknowledge or AlarmVerb.Snooze)) return [.. alarms];
        var (work, now) = (await context.Cores.GetAlarmWorkAsync(null, cancel), TimeProvider.System.GetUtcNow());
        return alarms.Where(id => work.StateOf(id, now) != AlarmState.Closed).ToArray() is [_, ..] open ? open : null;
    }

    /// <summary>Returns what an ID selects of its incident. A notification can name one source of a flood, which is not all.</summary>
    public static Incident PartOf(Incident whole, string id) =>
        whole.Id.StartsWith(id, StringComparison.Ordinal) ? whole : IncidentInfo.SourceIn(whole, id);

    /// <summary>Applies an action to more alarms than one decision holds. <paramref name="applied"/> receives each part.</summary>
    public static async Task ApplyAsync(
        OperationContext context, AlarmAction action, IReadOnlyCollection<string> alarms, Action<ChangeResult>? applied,
        CancellationToken cancel)
    {
        if (action.TooMany(alarms.Count) is { } reason) throw Failure.Invalid($"{reason} Nothing was changed.");
        var done = 0;
        try
        {
            foreach (var some in alarms.Chunk(AlarmAction.AlarmsMax))
            {
                var result = await ApplyAsync(context, action with { Alarms = some }, cancel);
                applied?.Invoke(result);
                done += some.Length;
            }
        }
        catch (OperationException failure) when (done > 0)
        {
            throw failure.With($"Only {done} of {alarms.Count} alarms {action.Did}");
        }
    }
}
