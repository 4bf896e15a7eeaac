using System.Buffers.Binary;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Protocols.Start;

/// <summary>Frames, records and signatures around <see cref="JournalMarks"/>, and the marks that peers have sent (R16).</summary>
/// <remarks>A signed mark is the epoch, the counters and the signature. Only its author verifies it.</remarks>
internal sealed class MarkExchange
{
    private const byte StatementKind = 0xD0; // Neither the index of a replica, nor a kind of the total order.
    private const int StoreIntervalMs = 1_000; // Limits what peers can make this replica write.

    private readonly IKernel _kernel;
    private readonly DomainDescription _domain;
    private readonly JournalMarks _own;
    private readonly byte[][] _ofPeers;
    private readonly VerdictCounters _onMark, _onResponse;
    private byte[] _lastSent = [];
    private ReplicaSet _unstored;
    private Instant _nextStore;
    private long _knownRecords; // Those that a mark covers or will cover, and those of the marks themselves.

    public MarkExchange(IKernel kernel)
    {
        _kernel = kernel;
        _domain = kernel.Parts.Domain;
        _own = new(kernel.Self, _domain.Replicas.Count);
        _ofPeers = [.. _domain.Replicas.Select(_ => Array.Empty<byte>())];
        _onMark = kernel.VerdictsOn("journal_mark");
        _onResponse = kernel.VerdictsOn("journal_mark_response");
    }

    public Instant? NextDeadline => Instant.Earlier(_own.NextDeadline, _unstored.IsEmpty ? null : _nextStore);

    private int SignedLength => sizeof(uint) + (sizeof(ulong) * _ofPeers.Length);

    /// <summary>Stores a peer's mark unless an earlier one was higher, and responds.</summary>
    public void OnMark(ReplicaId from, ReadOnlySpan<byte> mark)
    {
        var verdict = Validate(mark);
        _onMark.Count(verdict);
        if (verdict != Verdict.Accepted) return;
        if (Remember(from, mark)) _unstored = _unstored.With(from);
        Respond(from);
    }

    /// <summary>Returns its highest mark to a peer.</summary>
    public void Respond(ReplicaId to) => _kernel.Send(to, Frames.Make((byte)FrameType.JournalMarkResponse, _ofPeers[to.Index]));

    /// <summary>Handles a response. Returns whether it proves that this replica has lost records.</summary>
    public bool ProvesLoss(ReplicaId from, ReadOnlySpan<byte> mark)
    {
        var verdict = mark.IsEmpty || mark.SequenceEqual(_lastSent) ? Verdict.Accepted : Verify(mark);
        _onResponse.Count(verdict);
        return verdict == Verdict.Accepted && !_own.OnResponse(from, mark.IsEmpty ? [] : CountersOf(mark[sizeof(uint)..]));
    }

    public void EndTurn(Instant now, bool endsRound)
    {
        if (_kernel.Journal.LastRecord != _knownRecords) _own.OnRecords(now);
        if (_own.TryAdvance(now, endsRound)) SendMark();
        if (!_unstored.IsEmpty && (endsRound || now >= _nextStore))
        {
            foreach (var peer in _unstored) LogMarkOf(peer.Index);
            _unstored = default;
            _nextStore = now.PlusMilliseconds(StoreIntervalMs);
        }

        _knownRecords = _kernel.Journal.LastRecord;
    }

    public void RestoreOwn(ReadOnlySpan<byte> record) => _own.Restore(CountersOf(record));

    public void RestorePeer(ReadOnlySpan<byte> record) => Remember(new(record[0]), record[1..]);

    public void Snapshot()
    {
        LogOwnMark();
        for (byte peer = 0; peer < _ofPeers.Length; peer++)
            if (_ofPeers[peer].Length > 0) LogMarkOf(peer);
    }

    private void SendMark()
    {
        var counters = LogOwnMark();
        var mark = new byte[SignedLength + StatementSigner.SignatureLength];
        BinaryPrimitives.WriteUInt32LittleEndian(mark, _domain.Epoch);
        counters.CopyTo(mark, sizeof(uint));
        _kernel.Parts.Signer.Sign(StatementOf(mark)).CopyTo(mark.AsSpan(SignedLength));
        _lastSent = mark;
        var frame = Frames.Make((byte)FrameType.JournalMark, mark);
        foreach (var peer in ReplicaSet.FirstOf(_ofPeers.Length).Without(_kernel.Self)) _kernel.Send(peer, frame);
    }

    private byte[] LogOwnMark()
    {
        var counters = new byte[sizeof(ulong) * _ofPeers.Length];
        var writer = new WireWriter(counters);
        foreach (var counter in _own.Counters) writer.UInt64(counter);
        _kernel.Journal.Append((byte)StartRecord.Mark, counters);
        return counters;
    }

    private void LogMarkOf(byte peer) => _kernel.Journal.Append((byte)StartRecord.PeerMark, new[] { peer }, _ofPeers[peer]);

    private bool Remember(ReplicaId peer, ReadOnlySpan<byte> mark)
    {
        if (CounterForSelf(mark) <= CounterForSelf(_ofPeers[peer.Index])) return false;
        _ofPeers[peer.Index] = mark.ToArray();
        return true;
    }

    private Verdict Validate(ReadOnlySpan<byte> mark) =>
        mark.Length == SignedLength + StatementSigner.SignatureLength && BinaryPrimitives.ReadUInt32LittleEndian(mark) == _domain.Epoch
            ? Verdict.Accepted
            : Verdict.NotEntitled;

    private Verdict Verify(ReadOnlySpan<byte> mark)
    {
        if (Validate(mark) != Verdict.Accepted) return Verdict.NotEntitled;
        var isOwn = _kernel.Parts.Verifier.Verify(_kernel.Parts.Self, StatementOf(mark), mark[SignedLength..]);
        return isOwn ? Verdict.Accepted : Verdict.BadSignature;
    }

    private byte[] StatementOf(ReadOnlySpan<byte> mark) => [StatementKind, .. mark[..SignedLength]];

    private ulong CounterForSelf(ReadOnlySpan<byte> mark) => mark.IsEmpty ? 0 : CountersOf(mark[sizeof(uint)..])[_kernel.Self.Index];

    private ulong[] CountersOf(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var counters = new ulong[_ofPeers.Length];
        for (var i = 0; i < counters.Length; i++) counters[i] = reader.UInt64();
        return counters;
    }
}
