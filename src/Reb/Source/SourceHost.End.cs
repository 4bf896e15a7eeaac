using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Wire;

namespace Massif.Reb.Source;

/// <content>The end of an incarnation, and what goes on in the next one (R0).</content>
public sealed partial class SourceHost
{
    private DeliveredQuery? _query; // While the incarnation ends.
    private bool _isTwin; // Another machine adds batches to the same incarnation.

    /// <summary>Gets whether this incarnation ends. Its new batches wait for the next one.</summary>
    public bool IsEnding => (_core.SpoolLost || _isOldCopy) && !_isCopy;

    /// <summary>Gets or sets how many batches came again in a new incarnation and nobody has reported yet.</summary>
    public int Repeated { get; set; }

    /// <summary>
    /// The other machine of a pair has the same incarnation as its own: one disk is a copy of the other. The machine whose number it is not
    /// leaves it. If the replicas cannot agree on its batches all the same, because they got different ones, this one ends it too.
    /// </summary>
    public void OnTwin() => _isTwin = true;

    /// <summary>
    /// The spool is an old copy, for example from a restored snapshot, or another machine has used the same numbers. What the replicas have
    /// not delivered with the same digest is published again.
    /// </summary>
    private void EndIncarnation(in ClockReading now)
    {
        if (_isOldCopy && !_isTwin)
        {
            // The other machine of the pair has what this spool had at its start, or the replicas.
            _parts.Counters.Of("massif_spool_lost_total").Add();
            BeginNewIncarnation(Range(Math.Max(_newestAtOpen + 1, _spool.Oldest), _spool.Newest), now);
            return;
        }

        var check = _query?.Check ?? new(_domain.Quorums, _spool.Oldest, _core.Newest, DeliveredBodies.Most / 2, now.Now);
        _query ??= new(check, _spool, _initials, _parts.NextNonce) { LastRestored = IsRestored ? _newestAtOpen : 0 };
        var isLinked = _reachable.Count(isReachable => isReachable) >= _domain.Quorums.Available;
        if (_query.Next(Incarnation, isLinked, now.Now) is { } body) SendToReplicas(EnvelopeContent.DeliveredQuestion, body);
        if (!check.IsDone || OpenParts.Count > 0 || IsSyncingPart) return; // Only batches move to the next incarnation.
        _parts.Counters.Of("massif_spool_lost_total").Add();
        Repeated += check.Missing.Count(seq => seq <= _newestAtOpen);
        BeginNewIncarnation([.. check.Missing, .. Range(check.End + 1, _spool.Newest)], now);
    }

    private static IEnumerable<ulong> Range(ulong first, ulong last)
    {
        for (var seq = first; seq <= last; seq++) yield return seq;
    }

    private void BeginNewIncarnation(IEnumerable<ulong> again, in ClockReading now)
    {
        var batches = again.Select(seq => _spool.ReadWithMarks(seq)).ToList();
        _beforeSpool = LastBatch - (ulong)batches.Count; // The last batch keeps its number.
        _spool = OpenSpool(_spool.Incarnation, (ulong)batches.Count, now, Marks.ToArray());
        (_newestAtOpen, _emptyUpTo, _query, _lostFrom, _heldBytes) = (0, 0, null, null, 0);
        (_waitsForPartner, _isOldCopy, _isTwin, _isLeaving, _endOfHold) = (false, false, false, false, null);
        _core = NewCore(_spool.Oldest, _spool.Newest);
        _sender.ForgetBatches();
        Array.Clear(_reachable);
        foreach (var batch in batches)
        {
            var message = InitialBuilder.Read(batch.Initial.Span);
            Publish(message.Payload, message.Header.UnpackedLength, now, message.Header.Tenant, batch.Marks);
        }

        OnLinkChange(now);
    }
}
