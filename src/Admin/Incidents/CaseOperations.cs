using Massif.Cep;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Query.Admission;

namespace Massif.Admin;

/// <summary>Attaches to, merges and splits incidents.</summary>
internal static class CaseOperations
{
    public static bool MayEdit(OperationContext context) => context.MayDecide(DecisionKind.Incidents);

    /// <summary>Returns an incident by any of its IDs; null if too few cores agree on the alarms.</summary>
    public static async Task<Incident?> FindAsync(OperationContext context, string id, CancellationToken cancel) =>
        await context.Cores.GetAlarmsAsync(cancel) is { Answered: true } list
            ? await new CaseReader(context.Cores).FindAsync(IncidentInfo.Join(list.Alarms, RuleFacts.None, Assets.None), id, cancel)
            : null;

    /// <summary>Applies an edit. Events to attach must exist, and get their times of arrival. Searches also get their count.</summary>
    public static async Task<ChangeResult> ApplyAsync(OperationContext context, IncidentEdit edit, CancellationToken cancel)
    {
        if (edit.Check() is { } invalid) throw Failure.Invalid($"Nothing was changed: {invalid}.");
        if (edit.Do == IncidentEdit.Attach)
        {
            var (reader, items) = (new CaseReader(context.Cores), new List<CaseAttachment>());
            var hasEventTimes = context.Has(Feature.EventTimes);
            foreach (var item in edit.Attachments!.Select(one => hasEventTimes ? one : one with { ByEventTime = null }))
            {
                var arrivals = await reader.ReadArrivalsAsync(item, cancel);
                if (item.Event is { } id && arrivals.Count == 0)
                    throw Failure.NotDone($"Nothing was attached: the cores do not confirm an event {id}.");
                var found = item.Event is null ? item with { Count = arrivals.Count } : new(item.Event);
                var isKept = context.Has(Feature.WholeHolds) && arrivals.Count > 0;
                items.Add(isKept ? found with { First = arrivals.Min(), Last = arrivals.Max() } : found);
            }

            edit = edit with { Attachments = [.. items.Distinct()] };
        }

        await context.DecideAsync(DecisionKind.Incidents, edit.ToString(), cancel);
        return new([.. edit.Lines()]);
    }

    /// <summary>Returns the text that a case stores for a typed search.</summary>
    public static string Stored(string query) => QueryAdmission.Admit(query.Trim(), QueryUse.Search).Text;

    /// <summary>Returns the attachment for a search. Its range ends now at the latest, so that later activity stays out.</summary>
    public static CaseAttachment Search(
        string query, DateTimeOffset since, DateTimeOffset? until, SearchClock clock = SearchClock.Event)
    {
        var now = TimeProvider.System.GetUtcNow();
        return new(null, Stored(query), since.ToUniversalTime(), until < now ? until.Value.ToUniversalTime() : now, 0)
        {
            ByEventTime = clock == SearchClock.Event ? true : null,
        };
    }
}
