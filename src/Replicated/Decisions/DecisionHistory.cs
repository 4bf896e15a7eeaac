using System.Buffers;
using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;

namespace Massif.Replicated.Decisions;

/// <summary>What operators decided, in the one order of all replicas: who changed what, and when.</summary>
/// <param name="domain">The domain.</param>
/// <param name="recorded">Receives each new entry.</param>
public sealed class DecisionHistory(DomainDescription domain, Action<PastDecision, SignedText?> recorded)
    : StoredState("history", Format, domain.FeatureLevel), IOrderedApplication
{
    /// <summary>Most decisions that are kept.</summary>
    public const int Most = 1_000;

    /// <summary>From feature level 2 on, how many automatic entries are kept in addition to <see cref="Most"/> decisions.</summary>
    public const int AutomaticReserve = 200;

    internal const int LinesMax = AlarmAction.AlarmsMax; // Of one decision.
    private const int ManyMost = Most / 3; // Of alarms, and of commands: there are many of them, and they must not push out others.
    private const int MaxBytesOfTenant = 8 * 1024 * 1024, MinBytesOfTenant = 256 * 1024; // Some hundred entries at least.

    private static readonly StateFormat Format = new StateFormat(Level2Json.WithNulls)
        .With<PastDecision>("number time decided_at operator kind epoch changes details proof")
        .With<DecisionProof>("digest text_sha256 signature expires approvals notes")
        .With<Approval>("operator signature");

    private static readonly string[] FrequentKinds =
    [
        .. DecisionKinds.All.Where(row => row.FrequentRank > 0).OrderBy(row => row.FrequentRank).Select(row => row.Name),
        AccountAction.HistoryKind,
    ];

    private ImmutableList<PastDecision> _decisions = [];
    private int _automatic; // How many of them are automatic, from feature level 2 on. Counting would cost every alarm a pass.
    private long _bytes; // Of all entries, in a tenant other than the default one.

    /// <summary>Gets the decisions that are kept, oldest first.</summary>
    public IReadOnlyList<PastDecision> Decisions => _decisions;

    /// <inheritdoc />
    public override bool LeavesOutEmptyState => false;

    /// <inheritdoc />
    public override bool IsStoredWhenEmpty => true;

    /// <inheritdoc />
    /// <remarks>
    /// A restart is the one decision that no cut has, because the cores could not agree. It is noted in the first cut after it.
    /// </remarks>
    public void BeginCut(long time)
    {
        if (domain.RestartedBy is not { } who) return;
        var restart = domain.Tenant.IsDefault ? DomainDifference.DescribeRestart(domain) : []; // It names the provider's nodes.
        if (domain.Has(Feature.RestoreNotices))
        {
            if (_decisions is [{ Number: > 1 } oldest, ..] && oldest.Epoch == domain.Epoch) return; // The entry has been displaced.
            restart = [.. restart, LostDecisions.Of(domain, _decisions.FindLast(known => known.Epoch < domain.Epoch)?.Time)];
        }

        if (restart.Count == 0) return;
        var line = ReleasedWording.Of(restart[0]);
        if (_decisions.Exists(known => known.Epoch == domain.Epoch && IsRestart(known, line))) return;
        Add(new(0, TimeOf(time), TimeOf(time), who, DecisionKind.Domain, domain.Epoch, default), restart);
    }

    /// <summary>Returns the most bytes of the stored entries of a tenant. Beyond them, the newest one stays.</summary>
    internal static long MaxBytesOf(DomainTenant tenant) =>
        tenant.IsDefault ? 1024L * Most * (1 + LinesMax) : tenant.Scale(MaxBytesOfTenant, MinBytesOfTenant);

    /// <summary>Records an operator's decision at an agreed time, in nanoseconds since 1970 UTC, and returns the entry.</summary>
    internal PastDecision Record(SignedText decision, long time, IReadOnlyList<Change> changes)
    {
        var epoch = decision.Epoch + (decision.Kind == DecisionKind.Domain ? 1u : 0u);
        var entry = new PastDecision(0, TimeOf(time), decision.Time, decision.Operator, decision.Kind, epoch, default);
        return Add(entry with { Proof = decision.Proof }, changes, decision);
    }

    /// <summary>Records what a rule, an edge or the response policy caused.</summary>
    internal void RecordAutomatic(string who, long time, IReadOnlyList<Change> changes, string kind = DecisionKind.Commands) =>
        Add(new(0, TimeOf(time), TimeOf(time), who, kind, domain.Epoch, default), changes);

    /// <summary>Deletes what a stored entry says was changed.</summary>
    internal void Erase(long number)
    {
        var index = _decisions.FindIndex(one => one.Number == number);
        var rest = ErasedText.RemainderOf(_decisions[index]);
        if (!domain.Tenant.IsDefault) _bytes += SizeOf(rest) - SizeOf(_decisions[index]);
        _decisions = _decisions.SetItem(index, rest);
    }

    private static bool IsRestart(PastDecision entry, string line) =>
        entry.Changes.FirstOrDefault() == line || entry.Details is [{ Code: LostDecisions.Code }];

    private PastDecision Add(PastDecision entry, IReadOnlyList<Change> changes, SignedText? text = null)
    {
        changes = [.. changes.Select(change => change with { Args = new(change.Args.Select(Fit)) })];
        var details = changes.Count <= LinesMax ? changes : [.. changes.Take(LinesMax), Change.Of("truncated")];
        entry = (entry with { Number = _decisions.Count == 0 ? 1 : _decisions[^1].Number + 1, Details = details }).Rendered();
        if (!domain.Has(Feature.CodedHistory)) entry = entry with { Details = null, Proof = null };
        _decisions = _decisions.Add(entry);
        if (!domain.Tenant.IsDefault) TrimToQuota(added: entry);
        else if (domain.Has(Feature.Audit)) Trim(added: entry);
        else if (_decisions.Count > Most) _decisions = _decisions.RemoveAt(OldestToDrop());
        recorded(entry, text);
        return entry;
    }

    private KeyValuePair<string, string> Fit(KeyValuePair<string, string> arg) => new(arg.Key, StateText.Fit(domain, arg.Value));

    /// <summary>Removes an entry if there are too many. Only a decision displaces a decision.</summary>
    private void Trim(PastDecision added)
    {
        if (PastDecision.IsAutomatic(added)) _automatic++;
        if (_decisions.Count <= Most) return;
        if (_automatic > AutomaticReserve)
        {
            _decisions = _decisions.RemoveAt(_decisions.FindIndex(PastDecision.IsAutomatic));
            _automatic--;
        }

        if (_decisions.Count - _automatic <= Most) return;
        // Frequent kinds have a share each and one together, so that they cannot displace changes of users and the domain.
        var counts = Array.ConvertAll(FrequentKinds, kind => _decisions.Count(one => IsOf(one, kind)));
        var many = counts.Max() > ManyMost || counts.Sum() > 2 * ManyMost ? FrequentKinds[Array.IndexOf(counts, counts.Max())] : null;
        _decisions = _decisions.RemoveAt(_decisions.FindIndex(one => IsOf(one, many ?? one.Kind)));

        static bool IsOf(PastDecision one, string kind) => one.Kind == kind && !PastDecision.IsAutomatic(one);
    }

    /// <summary>Limits a tenant's history in bytes too. Automatic and frequent entries above their share go first.</summary>
    private void TrimToQuota(PastDecision added)
    {
        if (PastDecision.IsAutomatic(added)) _automatic++;
        _bytes += SizeOf(added);
        while (_decisions.Count > 1 && (_bytes > MaxBytesOf(domain.Tenant) || _decisions.Count > Most + AutomaticReserve))
        {
            var index = _automatic > _decisions.Count / 5 ? _decisions.FindIndex(PastDecision.IsAutomatic)
                : _decisions.Count(IsFrequent) > _decisions.Count / 2 ? _decisions.FindIndex(IsFrequent)
                : 0;
            if (index == _decisions.Count - 1) index = 0; // The next number follows from the newest entry.
            if (PastDecision.IsAutomatic(_decisions[index])) _automatic--;
            _bytes -= SizeOf(_decisions[index]);
            _decisions = _decisions.RemoveAt(index);
        }

        static bool IsFrequent(PastDecision one) => FrequentKinds.Contains(one.Kind) && !PastDecision.IsAutomatic(one);
    }

    private long SizeOf(PastDecision entry) => Json.ToBytes(entry.Stored()).Length;

    private int OldestToDrop()
    {
        // An attack from many addresses must not push out what people ordered.
        if (_decisions.Count(PastDecision.IsOfRule) > ManyMost / 2) return _decisions.FindIndex(PastDecision.IsOfRule);
        foreach (var many in new[] { DecisionKind.Alarms, DecisionKind.Commands })
            if (_decisions.Count(one => one.Kind == many) > ManyMost) return _decisions.FindIndex(one => one.Kind == many);
        return 0;
    }

    private static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / 100);

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination) => Json.Write(destination, _decisions.ConvertAll(one => one.Stored()));

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        _decisions = json.Read<ImmutableList<PastDecision>>(state).ConvertAll(one => one.Rendered());
        _automatic = _decisions.Count(PastDecision.IsAutomatic);
        _bytes = domain.Tenant.IsDefault ? 0 : _decisions.Sum(SizeOf);
    }
}
