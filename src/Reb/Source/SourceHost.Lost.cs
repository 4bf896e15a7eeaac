using Massif.Reb.Kernel;

namespace Massif.Reb.Source;

/// <summary>Batches that no replica has any more, by their numbers (<see cref="SourceHost.LastBatch"/>).</summary>
/// <param name="First">The first one.</param>
/// <param name="Last">The last one.</param>
public readonly record struct LostBatches(ulong First, ulong Last);

/// <content>Batches that a restart of the domain lost (T13).</content>
public sealed partial class SourceHost
{
    private ulong? _lostFrom; // Since when the replicas lack released batches, as the last STATUS showed.
    private ulong _emptyUpTo; // Up to this seq empty batches take the place of lost ones; 0 if none was lost.

    /// <summary>Gets or sets the batches that a restart of the domain lost and nobody has reported yet; null if there are none.</summary>
    public LostBatches? Lost { get; set; }

    /// <summary>
    /// The domain was restarted with a state that lacks batches which this spool has deleted. Empty ones take their place, so that the
    /// replicas can deliver what follows. While they cannot agree, they may lack batches because their disks are lost, and an operator may
    /// still find the batches.
    /// </summary>
    private void ReplaceLost(ulong from, in ClockReading now)
    {
        _lostFrom = null;
        if (_agreement.Look(now.Now).Agreeing < _domain.Quorums.Replicas - _domain.Quorums.Faults) return;
        var last = _spool.Oldest - 1;
        Lost = new(_beforeSpool + from, _beforeSpool + last);
        _parts.Counters.Of("massif_batches_lost_total").Add((long)(last + 1 - from));
        (_core, _emptyUpTo) = (NewCore(from, _core.Newest), last);
        Array.Clear(_reachable);
        OnLinkChange(now);
    }

    private int BytesOf(ulong seq) => seq <= _emptyUpTo ? _parts.EmptyPayload.Length : _spool.BytesOf(seq);
}
