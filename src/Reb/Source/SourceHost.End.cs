using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Source;

/// <content>The end of an incarnation, and what goes on in the next one (R0).</content>
public sealed partial class SourceHost
{
    private readonly List<NamedBatch> _asked = [];
    private DeliveredCheck? _check; // While the incarnation ends.
    private ulong _question;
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

        _check ??= new(_domain.Quorums, _spool.Oldest, _core.Newest, DeliveredBodies.Most / 2, now.Now);
        var before = _check.First;
        var mustAsk = _check.MustAsk(_reachable.Count(isReachable => isReachable) >= _domain.Quorums.Available, now.Now);
        if (_asked.Count == 0 || before != _check.First) Name(_check.First, _check.Last);
        if (mustAsk) SendToReplicas(EnvelopeContent.DeliveredQuestion, DeliveredBodies.BuildQuestion(Incarnation, _question, _asked));
        if (!_check.IsDone) return;
        _parts.Counters.Of("massif_spool_lost_total").Add();
        Repeated += _check.Missing.Count(seq => seq <= _newestAtOpen);
        BeginNewIncarnation([.. _check.Missing, .. Range(_check.End + 1, _spool.Newest)], now);
    }

    private static IEnumerable<ulong> Range(ulong first, ulong last)
    {
        for (var seq = first; seq <= last; seq++) yield return seq;
    }

    /// <summary>Makes the next question. A batch from before a change of the domain can be known with its old or its new header.</summary>
    private void Name(ulong first, ulong last)
    {
        _question = _parts.NextNonce();
        _asked.Clear();
        foreach (var seq in Range(first, last))
        {
            var initial = _spool.Read(seq);
            var (stored, present) = (DigestOf(initial), DigestOf(OfThisEpoch(initial)));
            _asked.Add(new(seq, present));
            if (stored != present) _asked.Add(new(seq, stored));
        }
    }

    private static Digest DigestOf(ReadOnlyMemory<byte> initial)
    {
        var isWhole = InitialMessage.TryRead(initial.Span, out var message);
        Invariant.Holds(isWhole);
        return Digest.Of(message.HeaderBytes);
    }

    private void TakeAnswer(ReplicaId from, ReadOnlySpan<byte> body)
    {
        var answer = DeliveredBodies.ReadAnswer(body, out var number);
        if (_check is null || number != _question || answer.Length != _asked.Count) return; // Of another stream, or late.
        var delivered = new List<ulong>();
        for (var i = 0; i < answer.Length; i++)
            if (answer[i] == 1) delivered.Add(_asked[i].Seq);
        _check.OnAnswer(from, delivered);
    }

    private void BeginNewIncarnation(IEnumerable<ulong> again, in ClockReading now)
    {
        var batches = again.Select(seq => _spool.Read(seq)).ToList();
        _beforeSpool = LastBatch - (ulong)batches.Count; // The last batch keeps its number.
        _spool = OpenSpool(_spool.Incarnation, (ulong)batches.Count, now);
        (_newestAtOpen, _emptyUpTo, _check, _lostFrom, _heldBytes) = (0, 0, null, null, 0);
        (_waitsForPartner, _isOldCopy, _isTwin, _isLeaving, _endOfHold) = (false, false, false, false, null);
        _core = NewCore(_spool.Oldest, _spool.Newest);
        _asked.Clear();
        _sender.ForgetBatches();
        Array.Clear(_reachable);
        foreach (var batch in batches)
        {
            var isWhole = InitialMessage.TryRead(batch.Span, out var message);
            Invariant.Holds(isWhole);
            Publish(message.Payload, message.Header.UnpackedLength, now);
        }

        OnLinkChange(now);
    }
}
