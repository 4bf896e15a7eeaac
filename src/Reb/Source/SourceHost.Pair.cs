using Massif.Reb.Kernel;
using Massif.Storage.Marks;

namespace Massif.Reb.Source;

/// <content>What the other machine of a paired edge needs (docs/operate/paired-edges.md).</content>
public sealed partial class SourceHost
{
    /// <summary>
    /// Most bytes of batches that wait for numbers of their own, 64 MiB: all of them are in memory when they get them. If the replicas are
    /// away for longer, the batches keep their numbers, because an old copy of the disk is less likely than that.
    /// </summary>
    private const long HeldBytesMax = 64 * 1024 * 1024;

    private long _heldBytes;

    /// <summary>Gets which machine of a paired edge this is, 1 or 2; null if the edge has one machine.</summary>
    public byte? Machine => _parts.Machine;

    /// <summary>Gets the highest seq that is durable in the spool, as are all before it.</summary>
    public ulong Durable => _core.Newest;

    /// <summary>Gets whether new batches wait until it is known whether the other machine has later ones.</summary>
    public bool WaitsForPartner => _waitsForPartner && !_isLeaving;

    /// <summary>Gets the highest seq that the other machine may get: one that keeps its number.</summary>
    public ulong Shareable => HoldsNew ? Math.Min(Durable, _newestAtOpen) : Durable;

    private bool IsRestored => !_isCopy && _spool.Newest > 0 && _spool.Incarnation <= _parts.RestoredUpTo;

    // A restored spool can have deleted all its batches. Only the replicas know whether those are lost.
    private bool MayLeave => Released >= _newestAtOpen && (!IsRestored
        || Enumerable.Range(0, _reachable.Length).Count(i => DurableAt(new((byte)i)) >= _newestAtOpen) >= _domain.Quorums.CorrectMajority);

    private bool HoldsNew => _waitsForPartner || _isLeaving || _endOfHold is not null;

    /// <summary>Gets the seq of the first batch of this spool that may not be at the replicas, less one: all have those below.</summary>
    public ulong BeforeOldest => Math.Max(_spool.Oldest - 1, _core.Released);

    /// <summary>Gets whether the replicas have everything that the spool of another machine had when it was copied.</summary>
    public bool IsFinished => _core.SpoolLost || _core.Released >= _spool.Newest;

    /// <summary>Returns whether this machine of the pair would give such a number to a new incarnation (P4).</summary>
    public bool IsOfThisMachine(ulong incarnation) => IncarnationChoice.IsOf(incarnation, _parts.Machine);

    /// <summary>Returns the number of a batch of this spool (<see cref="LastBatch"/>).</summary>
    public ulong NumberOf(ulong seq) => _beforeSpool + seq;

    /// <summary>Returns the INITIAL of a batch as it is stored, for the other machine of a paired edge.</summary>
    public ReadOnlyMemory<byte> Share(ulong seq)
    {
        _core.Shared = Math.Max(_core.Shared, seq);
        return _spool.Read(seq);
    }

    /// <summary>Returns the source marks that a stored batch advanced.</summary>
    public SourceMark[] MarksOf(ulong seq) => Marks.Count == 0 ? [] : _spool.ReadWithMarks(seq).Marks;

    /// <summary>Returns the length of a stored INITIAL in bytes.</summary>
    public int StoredBytes(ulong seq) => _spool.BytesOf(seq);

    /// <summary>
    /// The other machine of a pair says how far its copy of this incarnation goes, or does not answer. If the copy has later batches than
    /// this spool had at the start, this disk is an old copy, and a new incarnation begins (P4).
    /// </summary>
    /// <param name="kept">The highest seq in the copy; 0 if it has none of this incarnation, or is not known.</param>
    /// <param name="now">The time.</param>
    public void OnCopyKnown(ulong kept, in ClockReading now)
    {
        // Later, the other machine has at most what is durable here (P1).
        var isOldCopy = _newestAtOpen > 0 && kept > (_waitsForPartner ? _newestAtOpen : Durable);
        if (!_waitsForPartner && !isOldCopy) return;
        (_waitsForPartner, _isOldCopy) = (false, isOldCopy);
        _isLeaving &= IsRestored || !IsOfThisMachine(Incarnation.Number); // The other machine knows no later batch than this one.
        if (isOldCopy || _isLeaving) return; // A new incarnation begins at the end of a turn.
        if (_spool.HeldAfter == ulong.MaxValue)
        {
            EndHold(now);
            CarryOut();
            return;
        }

        // Nobody may see the new batches before the disk knows that they keep their numbers.
        _spool.Hold(ulong.MaxValue);
        _endOfHold = long.MaxValue;
    }

    /// <summary>Notes on the disk that the next batch is held back, if it is; or that none is any more.</summary>
    private void Hold(int bytes, in ClockReading now)
    {
        if ((_waitsForPartner || _isLeaving) && (_heldBytes += bytes) > HeldBytesMax) OnCopyKnown(0, now);
        if (_waitsForPartner || _isLeaving) _spool.Hold(_newestAtOpen);
        else if (_endOfHold is null) _spool.Hold(ulong.MaxValue);
    }

    private void EndHold(in ClockReading now)
    {
        (_endOfHold, _heldBytes) = (null, 0);
        _core.HoldsNew = false;
        _core.OnBatchDurable(_core.Newest, now.Now, _effects);
    }

    /// <summary>
    /// The other machine of a pair does not answer. If it has batches of this incarnation, it may have later ones than this disk, which can
    /// be an old copy. So new batches wait for it, or get an incarnation of their own when it is gone and the replicas have those that the
    /// spool had at its start (P4).
    /// </summary>
    /// <remarks>The replicas have few places for incarnations. So a machine that only starts slowly must not cost one.</remarks>
    /// <param name="hasBatches">Whether it may have batches of this incarnation.</param>
    /// <param name="isGone">Whether it is silent for long.</param>
    /// <param name="now">The time.</param>
    public void OnPartnerAway(bool hasBatches, bool isGone, in ClockReading now)
    {
        if (!_waitsForPartner || !hasBatches) OnCopyKnown(0, now);
        else _isLeaving |= isGone;
    }
}
