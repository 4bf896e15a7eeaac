using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Topics;

namespace Massif.Mis.Core.Topics;

/// <summary>Sends the topic table to the gateways that run a broker (B3), and relays their crash-tolerant messages (B6).</summary>
/// <remarks>It needs neither the journal nor any other replica.</remarks>
internal sealed class TopicProtocol(IKernel kernel, AgreedTopics topics) : IProtocol
{
    private const int ResponseIntervalMs = 1_000; // A short query has a long response.

    private readonly Dictionary<NodeIndex, Instant> _brokers = []; // When each may get the next response.
    private TopicTable? _table;
    private byte[] _frame = [];
    private Digest _digest;

    public string Name => "topics";

    public IReadOnlyCollection<byte> GatewayFrameTypes { get; } = [(byte)FrameType.TopicQuery, (byte)FrameType.TopicDirect];

    public void OnLink(NodeIndex node, bool isUp, in ClockReading now) => _brokers.Remove(node);

    public bool OnGatewayFrame(NodeIndex from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var body = Frames.BodyOf(frame.Span);
        if (Frames.TypeOf(frame.Span) == (byte)FrameType.TopicDirect) return Relay(from, frame);
        if (body.Length != Digest.Length) return false;
        if (_brokers.TryGetValue(from, out var allowed) && now.Now < allowed) return true;
        SendIfChanged();
        _brokers[from] = now.Now.PlusMilliseconds(ResponseIntervalMs);
        if (Digest.Read(body) != _digest) kernel.Parts.Links.TrySend(from, _frame);
        return true;
    }

    public void EndTurn(in ClockReading now)
    {
        if (_brokers.Count > 0) SendIfChanged();
    }

    private void SendIfChanged()
    {
        if (_table == topics.Table) return;
        _table = topics.Table;
        _frame = Frames.Make((byte)FrameType.TopicTable, _table.ToBytes().Span);
        _digest = Digest.Of(Frames.BodyOf(_frame));
        foreach (var broker in _brokers.Keys) kernel.Parts.Links.TrySend(broker, _frame);
    }

    /// <summary>Relays a frame unchanged or not at all, because gateways recognize copies by their digest.</summary>
    private bool Relay(NodeIndex from, ReadOnlyMemory<byte> frame)
    {
        if (!DirectFrame.TryRead(frame.Span, out var origin, out var bundle) || origin.Gateway != from) return false;
        if (bundle.Length > PublishedMessage.BundleBytesMax) return false;
        var (count, isAdmitted) = (0, true);
        for (; PublishedMessage.TryRead(ref bundle, out var message); count++)
            isAdmitted &= topics.Admit(message) is { Tolerate: TopicTolerance.Crash };
        if (!bundle.IsEmpty) return false;
        if (!isAdmitted) Count("massif_topic_messages_rejected_total", from, count);
        foreach (var broker in _brokers.Keys)
            if (isAdmitted && !kernel.Parts.Links.TrySend(broker, frame)) Count("massif_topic_copies_dropped_total", broker, count);
        return true;
    }

    private void Count(string metric, NodeIndex node, int count) =>
        kernel.Parts.Counters.Of($"{metric}{{node=\"{kernel.Parts.Domain[node].Id}\"}}").Add(count);
}
