using Massif.Configuration;
using Massif.Domain;
using Massif.Ledger;

namespace Massif.Mis.Core.Cold;

/// <summary>Collects the origins and epochs of a domain from its ledger. Not thread-safe.</summary>
/// <param name="domain">The name of the domain.</param>
internal sealed class LedgerTimeline(string domain)
{
    private const int ContinuationField = 3;

    private readonly Dictionary<string, ulong> _endedOrigins = [];
    private readonly List<ColdSigners> _endedEpochs = [];
    private ColdSigners? _current;
    private ulong _restartPosition;
    private long _next;

    /// <summary>Reads the leaves that it has not seen. If it is cancelled, the next call continues.</summary>
    /// <exception cref="LedgerGapException">The ledger is not available.</exception>
    public async Task<ColdTimeline> ReadAsync(LedgerReader ledger, CancellationToken cancel)
    {
        await foreach (var (index, leaf) in ledger.ReadLeavesAsync(_next, cancel))
        {
            cancel.ThrowIfCancellationRequested();
            var body = leaf.Kind == LeafKind.Epoch ? (await ledger.ReadAsync(index, cancel)).Body : null;
            Add(leaf, body is { } record ? EpochRecord.Read(record.Data.Span) : null);
            _next = index + 1;
        }

        return ToTimeline(ledger.Tree.Head.Origin);
    }

    /// <summary>Takes the next leaf.</summary>
    /// <param name="leaf">The leaf.</param>
    /// <param name="record">Its body if it begins an epoch; null if that is not available.</param>
    public void Add(Leaf leaf, EpochRecord? record)
    {
        if (leaf is { Kind: LeafKind.Restart, Fields: [var ended, ..] })
        {
            var continuation = leaf.NumberAt(ContinuationField);
            _restartPosition = continuation > 0 ? (ulong)continuation : leaf.Position;
            _endedOrigins[ended] = _restartPosition;
        }

        if (leaf.Kind != LeafKind.Epoch) return;
        if (_current is not null) _endedEpochs.Add(_current with { LastPosition = Math.Max(leaf.Position, _restartPosition) });
        var cores = record?.Members.Where(member => member.Role == YamlMap.Word(NodeRole.Core)).Select(core => core.Key);
        _current = record is null ? null : new(record.F, cores!.ToHashSet());
    }

    /// <summary>Returns the timeline so far, given the current origin.</summary>
    public ColdTimeline ToTimeline(string origin)
    {
        var origins = new Dictionary<string, ulong>(_endedOrigins) { [origin] = ulong.MaxValue };
        return new(domain, origins, _current is null ? [.. _endedEpochs] : [_current, .. _endedEpochs]);
    }
}
