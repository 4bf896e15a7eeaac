using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Protocols.Start;

/// <summary>Leaves marks with edges and gateways, which prove a rollback even if all replicas went back together (R17).</summary>
/// <remarks>A node's mark advances only after that node has returned it, so a replica cannot overtake the mark of an absent node.</remarks>
/// <param name="kernel">The kernel.</param>
/// <param name="start">The start protocol, which stops the votes.</param>
/// <param name="head">Returns the newest position of the feed.</param>
public sealed class RollbackProtocol(IKernel kernel, StartProtocol start, Func<ulong> head) : IProtocol
{
    private const byte MarkRecord = 47;
    private const byte StatementKind = 0xD7; // No other statement begins with it.
    private const int RoundMs = 1_000;
    private const int EarlyMs = 400; // Marks share the sync of a cut that comes so shortly before they are due.
    private const int EdgesPerRound = 8; // Limits records and signatures.

    private readonly Dictionary<NodeIndex, Keeper> _keepers = kernel.Parts.Domain.Members
        .Where(node => node.Role is NodeRole.Edge or NodeRole.Gateway)
        .ToDictionary(node => node.Index, node => new Keeper(node.Index, node.Role == NodeRole.Edge));

    private readonly VerdictCounters _verdicts = kernel.VerdictsOn("feed_mark");
    private Instant _nextRound;
    private ulong _head;
    private bool _hasWork = true;

    /// <inheritdoc />
    public bool ServesGatewaysOfTenants => true;

    /// <inheritdoc />
    public string Name => "rollback";

    /// <inheritdoc />
    public IReadOnlyCollection<byte> GatewayFrameTypes { get; } = [(byte)FrameType.FeedMark];

    /// <inheritdoc />
    public IReadOnlyCollection<EnvelopeContent> Contents => [EnvelopeContent.FeedMark];

    /// <inheritdoc />
    public IReadOnlyCollection<RecordKind> RecordKinds => [new(MarkRecord)];

    /// <inheritdoc />
    public Instant? NextDeadline => _hasWork ? _nextRound : null;

    /// <inheritdoc />
    public void Restore(in JournalRecord record)
    {
        var mark = FeedMark.Read(record.Body);
        if (_keepers.TryGetValue(mark.Keeper, out var keeper) && mark.Position > keeper.Mark.Position)
            (keeper.Mark, keeper.Common) = (mark, mark.Position);
    }

    /// <inheritdoc />
    public void Snapshot(SnapshotWriter writer)
    {
        foreach (var keeper in _keepers.Values.Where(keeper => keeper.HasMark)) kernel.Journal.Append(MarkRecord, keeper.Mark.ToBytes());
    }

    /// <inheritdoc />
    public void OnLink(NodeIndex node, bool isUp, in ClockReading now)
    {
        if (isUp && _keepers.TryGetValue(node, out var keeper) && keeper.HasMark) Send(keeper);
    }

    /// <inheritdoc />
    public bool OnGatewayFrame(NodeIndex from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        _verdicts.Count(OnReturned(from, Frames.BodyOf(frame.Span), now.Now));
        return true;
    }

    /// <inheritdoc />
    public bool OnEnvelope(in Envelope envelope, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        if (Digest.Of(envelope.Body) != envelope.BodyHash) return false;
        _verdicts.Count(OnReturned(envelope.Source, envelope.Body, now.Now));
        return true;
    }

    /// <inheritdoc />
    public void EndTurn(in ClockReading now) => SendMarks(_nextRound, now.Now);

    /// <inheritdoc />
    public void EndRound(in ClockReading now) => SendMarks(_nextRound.PlusMilliseconds(-EarlyMs), now.Now);

    private void SendMarks(Instant due, Instant now)
    {
        if (head() != _head) (_head, _hasWork) = (head(), true);
        if (!_hasWork || now < due) return;
        (_hasWork, _nextRound) = (false, now.PlusMilliseconds(RoundMs));
        var edges = 0;
        foreach (var keeper in _keepers.Values.OrderBy(keeper => keeper.Mark.Position))
        {
            if (keeper.HasMark && !keeper.HasReturned) Send(keeper);
            else if (_head > keeper.Mark.Position && (!keeper.IsEdge || ++edges <= EdgesPerRound)) Advance(keeper);
        }
    }

    private void Advance(Keeper keeper)
    {
        var series = keeper.HasMark ? keeper.Mark.Series : kernel.Parts.NextNonce();
        if (!keeper.HasMark) keeper.Common = _head;
        (keeper.Mark, keeper.Signed) = (new(kernel.Parts.Domain.Epoch, keeper.Node, series, _head), null);
        kernel.Journal.Append(MarkRecord, keeper.Mark.ToBytes());
        Send(keeper);
    }

    private void Send(Keeper keeper)
    {
        (keeper.HasReturned, _hasWork) = (false, true);
        keeper.Signed ??= [.. keeper.Mark.ToBytes(), .. kernel.Parts.Signer.Sign(StatementOf(keeper.Mark))];
        if (keeper.IsEdge) kernel.SendToEdge(keeper.Node, EnvelopeContent.FeedMark, keeper.Signed, keeper.Path++);
        else kernel.SendLowPriority(keeper.Node, Frames.Make((byte)FrameType.FeedMark, keeper.Signed));
    }

    private Verdict OnReturned(NodeIndex from, ReadOnlySpan<byte> signed, Instant now)
    {
        if (signed.Length != FeedMark.SignedLength || !_keepers.TryGetValue(from, out var keeper)) return Verdict.NotEntitled;
        var mark = FeedMark.Read(signed);
        if (mark == keeper.Mark)
        {
            (keeper.HasReturned, keeper.Common) = (true, mark.Position);
            return Verdict.Accepted;
        }

        if (!mark.IsAfter(keeper.Mark)) return Verdict.Old;
        if (now < keeper.NextCheck) return Verdict.Duplicate; // It arrives over every path, and again in each round.
        keeper.NextCheck = now.PlusMilliseconds(RoundMs / 2);
        if (!kernel.Parts.Verifier.Verify(kernel.Parts.Self, StatementOf(mark), signed[FeedMark.Length..])) return Verdict.BadSignature;
        start.OnLoss(now);
        var common = keeper.Mark with { Position = keeper.Common };
        if (!keeper.IsEdge) kernel.SendLowPriority(from, Frames.Make((byte)FrameType.FeedRollback, common.ToBytes()));
        return Verdict.Accepted;
    }

    private static byte[] StatementOf(FeedMark mark) => [StatementKind, .. mark.ToBytes()];

    private sealed class Keeper(NodeIndex node, bool isEdge)
    {
        public NodeIndex Node => node;

        public bool IsEdge => isEdge;

        public FeedMark Mark { get; set; }

        public bool HasMark => Mark.Position > 0;

        public byte[]? Signed { get; set; }

        public bool HasReturned { get; set; }

        /// <summary>Gets or sets a position from before any rollback. A machine that resumes with its memory may advance once.</summary>
        public ulong Common { get; set; }

        public uint Path { get; set; }

        public Instant NextCheck { get; set; }
    }
}
