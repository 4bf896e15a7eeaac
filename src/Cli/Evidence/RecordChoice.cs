using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Query;

namespace Massif.Cli;

/// <summary>Resolves the IDs of records, incidents and alarms.</summary>
internal static class RecordChoice
{
    public static Argument<string> Argument()
    {
        var id = AlarmChoice.One();
        id.Description = "ID of the record, or of the incident or alarm that was kept; a prefix of at least 6 digits is enough.";
        return id;
    }

    /// <summary>Returns the full ID of an alarm and all alarms of its incident; null if the cores have no such alarm.</summary>
    public static async Task<(string Id, List<string> Alarms)?> FindIncidentAsync(VotingClient cores, string id, CancellationToken cancel)
    {
        var list = await cores.GetAlarmsAsync(cancel);
        if (!list.Answered) throw new EvidenceException(cores.Options.WhyUnknown("the alarms"));
        if (Complete(id, list.Alarms.SelectMany(alarm => new[] { alarm.Id, alarm.Incident ?? alarm.Id })) is not { } full) return null;
        // As in triage, only a flood's own ID selects all its sources. A withdrawn prediction is in no incident.
        var all = IncidentInfo.Join(list.Alarms, RuleFacts.None, Assets.None);
        var incident = all.FirstOrDefault(one => one.Id == full)
            ?? all.Where(one => one.Alarms.Any(alarm => alarm.Id == full)).Select(one => IncidentInfo.SourceIn(one, full)).FirstOrDefault();
        return (full, [.. incident?.Alarms.Select(alarm => alarm.Id) ?? [full]]);
    }

    /// <summary>Returns the readable record with the most events for an ID, and names the others.</summary>
    public static async Task<EvidenceRecord> FindAsync(EvidenceOperations evidence, string id, CancellationToken cancel)
    {
        var all = (await evidence.Store.ListAsync(null, cancel)).OrderBy(IsUnreadable).ThenByDescending(EventsOf).ToList();
        var full = Complete(id, all.SelectMany(record => new[] { record.Id, record.Label }));
        var found = all.Find(record => record.Id == full) is { } exact ? [exact] : all.FindAll(record => record.Label == full);
        // A rule keeps one alarm, and a person its whole incident.
        var best = found.MinBy(record => (IsUnreadable(record), IsOfRule(record)))
            ?? await FindInLedgerAsync(evidence, all.FindAll(record => !IsOfRule(record)), id, cancel)
            ?? throw new EvidenceException($"{id}: no such record. See: massif evidence ls. To make one: massif incident keep ID");
        if (best.Id == full) return best;
        // The same incident may have been kept under another of its alarms.
        var incident = all.Exists(one => one.Label != best.Label) ? await FindIncidentAsync(evidence.Cores, best.Label, cancel) : null;
        NameOthers(evidence, all, [best.Label, .. incident?.Alarms ?? []], [best.Id]);
        return best;
    }

    /// <summary>Names the records of some alarms, except those already shown.</summary>
    public static void NameOthers(EvidenceOperations evidence, List<EvidenceRecord> all, HashSet<string> alarms, List<string> shown)
    {
        foreach (var one in all.Where(one => alarms.Contains(one.Label) && !shown.Contains(one.Id)))
        {
            var contents = one.Header?.ReadManifest() is { } manifest ? RecordView.Contents(manifest) : "not sealed yet";
            if (IsUnreadable(one)) contents += " (unreadable)";
            evidence.Session.Say(FormattableString.Invariant(
                $"The incident also has record {one.Id}: {contents}, kept from {one.Requested:u} until {one.Until:yyyy-MM-dd}."));
        }
    }

    /// <summary>Returns the only ID with a prefix; null if there is none.</summary>
    public static string? Complete(string prefix, IEnumerable<string> ids) =>
        ids.Where(id => id.StartsWith(prefix, StringComparison.Ordinal)).Distinct().Take(5).ToList() switch
        {
            [] => null,
            [var only] => only,
            var several => throw new EvidenceException($"{prefix}: several IDs have this prefix: {string.Join(", ", several)}"),
        };

    public static bool IsUnreadable(EvidenceRecord record) => record.State == RecordState.Unreadable;

    private static int EventsOf(EvidenceRecord record) => record.Header?.ReadManifest()?.Events ?? 0;

    private static bool IsOfRule(EvidenceRecord record) => record.Owner.StartsWith("rule/", StringComparison.Ordinal);

    /// <summary>A record's label is one of its alarms. Its request in the ledger lists them all, and outlasts the alarm store.</summary>
    private static async Task<EvidenceRecord?> FindInLedgerAsync(
        EvidenceOperations evidence, List<EvidenceRecord> records, string id, CancellationToken cancel)
    {
        if (records.Count == 0) return null;
        var ledger = new LedgerClient(evidence.Cores, evidence.Session.Domain);
        if (ledger.IsOfTenant) return await FindByProofsAsync(ledger, records, id, cancel);
        var reader = await ledger.OpenAsync(await ledger.GetCheckpointAsync(cancel), cancel);
        foreach (var record in records)
        {
            var first = await reader.FindSinceAsync(record.Requested, cancel);
            await foreach (var (index, leaf) in reader.ReadLeavesAsync(first, cancel))
            {
                if (leaf.When > record.Requested.AddSeconds(1)) break;
                if (leaf is { Kind: LeafKind.Decision, Fields: [DecisionKind.Evidence] }
                    && (await reader.ReadAsync(index, cancel)).Body is { } body && SignedText.TryParse(body.Data.Span, out var decision)
                    && EvidenceDecision.Parse(decision.Text, new())?.Keep is { } keep && keep.Subject() == record.Subject
                    && Complete(id, keep.Alarms) is { } alarm)
                {
                    evidence.Session.Say($"Alarm {alarm} is in record {record.Id}.");
                    return record;
                }
            }
        }

        return null;
    }

    /// <summary>The same in a tenant, which cannot read the ledger, but gets the proofs of its decisions.</summary>
    private static async Task<EvidenceRecord?> FindByProofsAsync(
        LedgerClient ledger, List<EvidenceRecord> records, string id, CancellationToken cancel)
    {
        var (checkpoint, found) = (await ledger.GetCheckpointAsync(cancel), default(EvidenceRecord));
        foreach (var record in records.TakeWhile(_ => found is null))
        {
            var request = new LedgerDecisionsRequest(DecisionKind.Evidence, Since: (int)record.Requested.ToUnixTimeSeconds());
            await ledger.FindDecisionAsync(request, IsRequest, checkpoint, cancel);

            bool IsRequest(SignedText decision)
            {
                var keep = EvidenceDecision.Parse(decision.Text, new())?.Keep;
                if (keep is null || keep.Subject() != record.Subject) return false;
                if (Complete(id, keep.Alarms) is not null) found = record;
                return true;
            }
        }

        return found;
    }
}
