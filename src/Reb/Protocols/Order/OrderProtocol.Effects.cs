using System.Buffers;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Protocols.Order;

/// <content>What the order asks for, carried out at once and in order.</content>
public sealed partial class OrderProtocol : IOrderEffects
{
    long? IOrderEffects.AgreedDeadline => _kernel.Applications.OrderedDeadline;

    void IOrderEffects.SendReport(ReplicaSet to, OrderReport report) =>
        Send(to, OrderFrames.Build(FrameType.OrderReport, body => OrderFrames.Write(body, report)));

    void IOrderEffects.SendNotice(ReplicaSet to, StatementNotice notice) =>
        Send(to, OrderFrames.Build(FrameType.OrderNotice, body => OrderFrames.Write(body, notice)));

    void IOrderEffects.SendProposal(ReplicaSet to, Proposal proposal) =>
        Send(to, OrderFrames.Build(FrameType.OrderProposal, body => OrderFrames.Write(body, proposal)));

    void IOrderEffects.SendVote(ReplicaSet to, OrderVote vote) =>
        Send(to, OrderFrames.Build(FrameType.OrderVote, body => OrderFrames.Write(body, vote)));

    void IOrderEffects.SendChange(ReplicaSet to, ViewChange change, ProvenValue? certificate) =>
        Send(to, OrderFrames.Build(FrameType.OrderChange, body =>
        {
            OrderFrames.Write(body, change);
            OrderFrames.Write(body, certificate);
        }));

    void IOrderEffects.SendPosition(ReplicaId to, ulong height) => _kernel.Send(to, HeightFrame(FrameType.OrderPosition, height));

    int IOrderEffects.SendDecided(ReplicaId to, ulong height)
    {
        if (!_decisions.TryGetValue(height, out var decision))
        {
            _kernel.Send(to, HeightFrame(FrameType.OrderGone, height));
            return 0;
        }

        // Not durable yet, or damaged: the peer asks again, and others.
        if (decision.Record > _kernel.Journal.DurableRecord || _kernel.Journal.Read(decision.Address) is not { } body) return 0;
        _kernel.Send(to, OrderFrames.Build(FrameType.OrderDecided, writer => writer.Write(body)));
        return body.Length;
    }

    void IOrderEffects.LogVote(OrderVote vote, ProvenValue? certificate) =>
        _kernel.Journal.Append((byte)OrderRecord.Vote, VoteRecord(vote, certificate));

    void IOrderEffects.LogChange(ViewChange change, ProvenValue? certificate)
    {
        _views.Add();
        _kernel.Journal.Append((byte)OrderRecord.Change, ChangeRecord(change, certificate));
    }

    void IOrderEffects.LogDecided(ProvenValue decision)
    {
        var body = OrderFrames.Encode(body => OrderFrames.Write(body, decision));
        var address = _kernel.Journal.Append((byte)OrderRecord.Decided, body);
        Remember(decision.Value.At.Height, address, _kernel.Journal.LastRecord);
        _kernel.Journal.EndsRound = true;
        _height.Value = (long)decision.Value.At.Height;
    }

    void IOrderEffects.BeginCut(Cut cut)
    {
        (_isNewCut, _cutBytes) = (cut.Height > _heightAtStart, 0);
        _kernel.Applications.BeginCut(cut.Time);
        if (cut.ResetFrom is { } from) _kernel.Applications.ResetTime(new(from, cut.Time));
        foreach (var fault in cut.Faults) _kernel.Applications.Accuse(Named(fault, cut.Time));
        foreach (var statement in cut.Statements) _kernel.Applications.Confirm(statement, cut.Time);
    }

    bool IOrderEffects.Order(StreamIncarnation incarnation, ulong seq)
    {
        if (!_broadcast.TryRead(incarnation, seq, out var batch)) return false; // Passed over by a checkpoint, or dropped, or damaged.
        var read = BatchHeader.TryRead(batch.Header.Span, out var header);
        Invariant.Holds(read);
        _kernel.Applications.Order(header, batch.Payload);
        _broadcast.Ordered(incarnation, seq);
        _ordered.Add();
        _cutBytes += header.UnpackedLength;
        Core.CountApplied(header.PayloadLength, header.UnpackedLength);
        if (_isNewCut && header.WallNanoseconds > 0) _delay.Add(_wall - header.WallNanoseconds);
        return true;
    }

    void IOrderEffects.EndCut(Cut cut, AgreedOrder state)
    {
        Core.IsUnderLoad = _cutBytes >= LoadBytes;
        if (cut.Request is { } request)
        {
            var isSigned = SignedText.TryParse(request.Bytes.AsSpan(), out var decision);
            Invariant.Holds(isSigned); // Checked before anybody voted for it.
            if (!request.ExpiresByClocks || state.HasEnded) _kernel.Applications.Decide(decision!, cut.Time);
            else _kernel.Parts.Counters.Of("massif_decisions_refused_total{by=\"history\"}").Add();
            if (state.HasEnded) Epoch.OnLastDecision(decision!);
        }

        _kernel.Applications.EndCut();
        if (state.HasEnded) Epoch.WriteEnd(state);
        _checkpoints.OnCut(cut.Time, state);
        if (state.HasEnded) return;
        CutApplied?.Invoke(cut.Time);
        Capture.OnCut(state);
    }

    private static byte[] HeightFrame(FrameType type, ulong height)
    {
        var frame = ReplicaFrames.New(type, sizeof(ulong), out var writer);
        writer.UInt64(height);
        return frame;
    }

    private void Send(ReplicaSet to, byte[] frame)
    {
        foreach (var peer in to) _kernel.Send(peer, frame);
    }
}
