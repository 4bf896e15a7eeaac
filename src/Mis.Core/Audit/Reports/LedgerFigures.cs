using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>What is computed from the ledger: reads, changes, erasures and alarms.</summary>
/// <param name="scope">The report.</param>
/// <param name="state">Has the wording of recent decisions, and the incidents.</param>
internal sealed class LedgerFigures(ReportScope scope, AgreedFacts state)
{
    // A busy year has 16 million seals. Channels with "ledger: true" can add far more, which must not occupy the cores for hours.
    private const long MaxLeaves = 100_000_000, MaxBodyBytes = 8L * 1024 * 1024 * 1024;

    private static readonly string[] Kinds =
        [LeafKind.Alarm, LeafKind.Audit, LeafKind.Decision, LeafKind.Change, LeafKind.Restart, LeafKind.Summary];

    // Their texts describe themselves. Those of most others replace a whole file.
    private static readonly string[] Worded =
    [
        DecisionKind.Erasure, DecisionKind.Ledger, DecisionKind.Holds, DecisionKind.WriteOff, DecisionKind.Retention, DecisionKind.Tokens,
        DecisionKind.Groups, DecisionKind.Tuning,
    ];

    private readonly Dictionary<string, PastDecision> _history = state.History.Where(one => one.Proof is not null)
        .DistinctBy(one => one.Proof!.Digest).ToDictionary(one => one.Proof!.Digest);

    private long _bodyBytes;
    private bool _hasErased, _hasOmitted;

    public AccessTally Access { get; } = new(scope.Tenant);

    public AlarmHandling Alarms { get; } = new(scope, state.Incidents);

    public AuditTable Changes { get; } = ListOf("changes", "Changes of users, rules, outputs and settings");

    public AuditTable RoutineChanges { get; } = ListOf("routine_changes", "Routine changes, other than triage");

    public AuditTable Erasures { get; } = ListOf("erasures", "Erasures that were ordered since the period began");

    public AuditTable Recoveries { get; } = new("recoveries", "Disaster recoveries, which can lose the newest records", "time entry");

    /// <summary>
    /// Reads from the start of the period to a checkpoint, because later decisions close its alarms and erase its events.
    /// </summary>
    public async Task ReadAsync(LedgerReader reader, long size, Action pace, CancellationToken cancel)
    {
        var first = Math.Min(size, await reader.FindSinceAsync(scope.Since, cancel));
        for (var index = first; index < size; index += Tile.FullWidth - (index % Tile.FullWidth))
        {
            pace();
            if (index - first > MaxLeaves || _bodyBytes > MaxBodyBytes)
            {
                var time = AuditTable.TextOf((await reader.ReadLeafAsync(index, cancel)).When);
                scope.Missing.Add($"The ledger was read only up to {time}, which is the limit of one report. Choose shorter periods.");
                break;
            }

            foreach (var entry in await reader.ReadBundleAsync(index / Tile.FullWidth, index, Kinds, IsRelevant, cancel))
                if (entry.Index < size) Add(entry);
        }

        if (_hasErased) scope.Missing.Add("Some alarms, decisions or audit records have been erased from the ledger, and are not counted.");
        if (_hasOmitted) scope.Missing.Add("Some alarms or automatic changes exceeded a quota of the ledger, and are not counted.");
    }

    private static AuditTable ListOf(string id, string title) => new(id, title, "time who kind change entry");

    // Audit records, recoveries and summaries have no tenant in their leaf.
    private bool IsRelevant(Leaf leaf) => leaf.Kind is LeafKind.Alarm or LeafKind.Decision or LeafKind.Change
        ? leaf.Tenant == scope.Tenant.Name
        : leaf.Kind == LeafKind.Summary || scope.Contains(leaf.When);

    private void Add(LedgerEntry entry)
    {
        var (index, leaf, body) = entry;
        if (leaf.Kind == LeafKind.Restart) Recoveries.Add(leaf.When, index);
        if (body?.Data is not { } data)
        {
            _hasErased |= leaf.Commitment is not null;
            return;
        }

        _bodyBytes += data.Length;
        switch (leaf.Kind)
        {
            case LeafKind.Alarm:
                Alarms.Add(JsonElement.Parse(data.Span), leaf.When);
                break;
            case LeafKind.Audit when AuditRecord.Read(data.Span) is { } record:
                Access.Add(record, leaf.When);
                break;
            case LeafKind.Decision when SignedText.TryParse(data.Span, out var decision):
                Add(decision, leaf.When, index);
                break;
            case LeafKind.Change when scope.Contains(leaf.When):
                var change = PastDecision.FromJson(data.Span);
                Access.AddDecision(change.Operator, change.Kind, leaf.When);
                TableOf(change.Kind).Add(leaf.When, change.Operator, change.Kind, string.Join("; ", change.Lines()), index);
                break;
            case LeafKind.Summary:
                _hasOmitted |= JsonElement.Parse(data.Span).EnumerateArray().Any(IsOwnOmission);
                break;
        }
    }

    private bool IsOwnOmission(JsonElement omission) =>
        omission.GetProperty("account").ToString().Split('/', 2) is ["alarms" or "changes", var owner]
        && DomainTenant.Split(owner).Tenant == scope.Tenant.Name;

    private void Add(SignedText decision, DateTimeOffset time, long index)
    {
        var (who, kind) = (decision.PersonName ?? decision.Operator, decision.Kind);
        if (kind == DecisionKind.Alarms && AlarmAction.Parse(decision.Text, new()) is { } action) Alarms.Add(action, who, time);
        if (kind == DecisionKind.Erasure || (kind == DecisionKind.Ledger && Erasure.Parse(decision.Text, new()) is not null))
            List(Erasures);
        if (!scope.Contains(time)) return;
        Access.AddDecision(who, kind, time);
        if (kind != DecisionKind.Alarms) List(TableOf(kind));

        void List(AuditTable table) => table.Add(time, string.Join(", ", decision.Signers), kind, Describe(decision, index), index);
    }

    // Frequent kinds have their own table, so that they cannot displace a change of users.
    private AuditTable TableOf(string kind) => DecisionKinds.Find(kind) is { FrequentRank: > 0 } ? RoutineChanges : Changes;

    private string Describe(SignedText decision, long index)
    {
        var lines = (Worded.Contains(decision.Kind) ? DecisionWording.Find(decision.Kind)?.Preview(decision.Text, new()) : null)
            ?? _history.GetValueOrDefault(decision.Digest.ToString())?.Lines();
        return lines is null ? Invariant($"(its signed text is entry {index} of the ledger)") : string.Join("; ", lines);
    }
}
