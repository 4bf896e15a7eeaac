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
    private const long MaxBytesOfCore = 2L * 1024 * 1024 * 1024; // Its audit records count apart, so that it cannot use up the above.

    private static readonly string[] Kinds =
        [LeafKind.Alarm, LeafKind.Audit, LeafKind.Decision, LeafKind.Change, LeafKind.Epoch, LeafKind.Summary];

    // Their texts describe themselves. Those of most others replace a whole file.
    private static readonly string[] Worded =
    [
        DecisionKind.Erasure, DecisionKind.Ledger, DecisionKind.Holds, DecisionKind.WriteOff, DecisionKind.Retention, DecisionKind.Tokens,
        DecisionKind.Groups, DecisionKind.Tuning,
    ];

    private readonly Dictionary<string, PastDecision> _history = state.History.Where(one => one.Proof is not null)
        .DistinctBy(one => one.Proof!.Digest).ToDictionary(one => one.Proof!.Digest);

    private readonly SortedDictionary<string, long> _bytesOfCores = new(StringComparer.Ordinal);
    private readonly NodeOutages _outages = new(scope);
    private LedgerOutline? _outline;
    private long _bodyBytes;
    private bool _hasErased, _hasOmitted;

    public AccessTally Access { get; } = new(scope.Tenant, scope.Votes);

    public AlarmHandling Alarms { get; } = new(scope, state.Incidents);

    public ChangeTables Changes { get; } = new(scope.Tenant);

    public AuditTable Erasures { get; } =
        new("erasures", "Erasures that were ordered since the period began", "time who kind change entry");

    public AuditTable Recoveries { get; } = new("recoveries", "Restores and disaster recoveries", "last_entry_kept time entry");

    public AuditTable Outages => _outages.ToTable(_outline!);

    /// <summary>Gets the positions of the feed that were ordered in the period.</summary>
    public (ulong First, ulong Last) Positions { get; private set; }

    /// <summary>
    /// Reads from the start of the period to a checkpoint, because later decisions close its alarms and erase its events.
    /// </summary>
    public async Task ReadAsync(LedgerReader reader, long size, Action pace, CancellationToken cancel)
    {
        var earliest = Math.Min(size, await reader.FindSinceAsync(scope.Since - ReportScope.Lookback, cancel));
        var end = Math.Min(size, earliest + MaxLeaves);
        _outline = await LedgerOutline.ReadAsync(reader, (earliest, end), _outages.Add, pace, cancel);
        var (first, after) = (await _outline.FindAsync(scope.Since), await _outline.FindAsync(scope.Until));
        Positions = (await _outline.PositionBeforeAsync(first) + 1, await _outline.PositionBeforeAsync(after));
        foreach (var reset in _outline.Resets) Describe(reset);
        foreach (var restart in _outline.Restarts) await AddRecoveryAsync(restart);

        var index = first;
        for (; index < end && _bodyBytes <= MaxBodyBytes; index += Tile.FullWidth - (index % Tile.FullWidth))
        {
            pace();
            var leaves = (await reader.ReadLeavesAsync(index / Tile.FullWidth, Kinds, cancel))
                .Where(one => one.Index >= first && one.Index < end && IsRelevant(one.Leaf, isInPeriod: one.Index < after));
            foreach (var entry in await reader.AddBodiesAsync([.. leaves], cancel)) Add(entry, _outline.TimeOf(entry.Index, entry.Leaf));
        }

        if (Math.Min(index, end) is var unread && unread < size)
        {
            var time = AuditTable.TextOf((await reader.ReadLeafAsync(unread, cancel)).When);
            scope.Missing.Add($"The ledger was read only up to {time}, which is the limit of one report. Choose shorter periods.");
        }

        DescribeUncounted();
    }

    private static string TextOf(IEnumerable<string>? lines, long index) =>
        string.Join("; ", lines ?? []) is { Length: > 0 } text ? text : Invariant($"(its text is entry {index} of the ledger)");

    private static string? CoreOf(Leaf leaf) =>
        leaf is { Kind: LeafKind.Audit, Fields: [var claimant, ..] } && Claim.IsCore(claimant) ? claimant : null;

    private void Describe(LedgerTimeReset reset)
    {
        if (reset.To < scope.Since) return;
        var time = AuditTable.TextOf(reset.To);
        var text = $"Agreed time was ahead, and was reset at {time}. Entries of the ledger with later dates count at that time.";
        if (reset.To < scope.Until) scope.Notes.Add(text);
        else if (reset.LastRight < scope.Until) scope.Missing.Add($"{text} Some may belong to this period, so choose one that ends later.");
    }

    // A restore after the period can have lost a part of it.
    private async Task AddRecoveryAsync(long index)
    {
        var (kept, resumed) = (await _outline!.TimeOfAsync(Math.Max(0, index - 1)), await _outline.TimeOfAsync(index));
        if (kept >= scope.Until || resumed < scope.Since) return;
        Recoveries.Add(kept, resumed, index);
        scope.Missing.Add($"The domain was restored or recovered. What it recorded between {AuditTable.TextOf(kept)} and "
            + $"{AuditTable.TextOf(resumed)} may be lost, and all parts may lack it.");
    }

    private void DescribeUncounted()
    {
        if (_hasErased) scope.Missing.Add("Some alarms, decisions or audit records have been erased from the ledger, and are not counted.");
        if (_hasOmitted) scope.Missing.Add("Some alarms or automatic changes exceeded a quota of the ledger, and are not counted.");
        var floods = _bytesOfCores.Where(one => one.Value > MaxBytesOfCore).Select(one => one.Key).ToList();
        var remarks = floods.Count > scope.Votes.Faults ? scope.Missing : scope.Notes;
        foreach (var core in floods) remarks.Add($"The audit records of {core} exceed the limit of one report. Only the first count.");
    }

    // Epochs, summaries and older audit records have no tenant in their leaf.
    private bool IsRelevant(Leaf leaf, bool isInPeriod) => leaf.Kind switch
    {
        LeafKind.Decision when isInPeriod && leaf.Fields is [DecisionKind.Domain] => true,
        LeafKind.Alarm or LeafKind.Decision or LeafKind.Change => leaf.Tenant == scope.Tenant.Name,
        LeafKind.Summary or LeafKind.Epoch => true,
        _ => isInPeriod && _bytesOfCores.GetValueOrDefault(CoreOf(leaf) ?? "") <= MaxBytesOfCore,
    };

    private void Add(LedgerEntry entry, DateTimeOffset time)
    {
        var (index, leaf, body) = entry;
        if (_outline!.Resets.Exists(reset => reset.Index == index)) Alarms.AddTimeReset(time);
        if (body?.Data is not { } data)
        {
            var isOfOtherTenant = leaf is { Kind: LeafKind.Audit, NamesTenant: true } && leaf.Tenant != scope.Tenant.Name;
            _hasErased |= leaf.Commitment is not null && !isOfOtherTenant;
            return;
        }

        if (CoreOf(leaf) is { } core) _bytesOfCores[core] = _bytesOfCores.GetValueOrDefault(core) + data.Length;
        else _bodyBytes += data.Length;
        switch (leaf.Kind)
        {
            case LeafKind.Alarm:
                Alarms.Add(JsonElement.Parse(data.Span), time);
                break;
            case LeafKind.Audit when AuditRecord.Read(data.Span) is { } record:
                Access.Add(record, time);
                break;
            case LeafKind.Decision when SignedText.TryParse(data.Span, out var decision):
                if (leaf.Tenant == scope.Tenant.Name) Add(decision, time, index);
                else if (DomainDescription.Parse(decision.Text).Domain is { } next) Changes.AddOfProvider(time, next, index);
                break;
            case LeafKind.Change when scope.Contains(time):
                var change = PastDecision.FromJson(data.Span);
                Changes.AddAutomatic(time, change.Operator, change.Kind, TextOf(change.Lines(), index), index);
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
        var signers = string.Join(", ", decision.Signers);
        if (kind == DecisionKind.Alarms && AlarmAction.Parse(decision.Text, new()) is { } action) Alarms.Add(action, who, time);
        if (kind == DecisionKind.Erasure || (kind == DecisionKind.Ledger && Erasure.Parse(decision.Text, new()) is not null))
            Erasures.Add(time, signers, kind, Describe(decision, index), index);
        if (!scope.Contains(time)) return;
        Access.AddDecision(who, time);
        Changes.Add(time, signers, kind, () => Describe(decision, index), index);
    }

    private string Describe(SignedText decision, long index)
    {
        var lines = (Worded.Contains(decision.Kind) ? DecisionWording.Find(decision.Kind)?.Preview(decision.Text, new()) : null)
            ?? _history.GetValueOrDefault(decision.Digest.ToString())?.Lines();
        return TextOf(lines, index);
    }
}
