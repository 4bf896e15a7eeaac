using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Reb.Kernel;

/// <summary>The messages of a replica's turns, which are sent when the journal is durable.</summary>
/// <remarks>
/// R3 and R13 depend on this rule: a message is sent only when everything that was logged in its turn is durable. Above <see
/// cref="MaxBytes"/>, new frames are dropped and counted; announcements (R9) repeat the votes.
/// </remarks>
internal sealed class Outbox : IFrameOutput
{
    /// <summary>Most bytes that may wait for the disk: 64 MiB, the same as for payloads.</summary>
    public const long MaxBytes = 64 * 1024 * 1024;

    private readonly ILinks _links;
    private readonly EnvelopeSender _toEdges;
    private readonly Queue<(long Gate, NodeIndex To, ReadOnlyMemory<byte> Frame)> _waiting = new();
    private readonly List<(NodeIndex To, ReadOnlyMemory<byte> Frame)> _turn = [];
    private readonly Counters.Counter _dropped;
    private long _waitingBytes;

    public Outbox(ILinks links, EnvelopeSender toEdges, Counters counters)
    {
        (_links, _toEdges) = (links, toEdges);
        _dropped = counters.Of("massif_frames_dropped_total{reason=\"outbox_full\"}");
    }

    public void Add(NodeIndex to, ReadOnlyMemory<byte> frame) => _turn.Add((to, frame));

    /// <summary>Adds a frame unless a quarter of the outbox is in use, so that such frames cannot displace votes.</summary>
    public void AddLowPriority(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        if (_waitingBytes < MaxBytes / 4) Add(to, frame);
        else _dropped.Add();
    }

    /// <summary>Sends a body to an edge over the first available path, beginning with <paramref name="path"/>.</summary>
    public void AddEnvelope(NodeIndex edge, EnvelopeContent content, ReadOnlySpan<byte> body, uint path)
    {
        var hash = Digest.Of(body);
        ReadOnlySpan<NodeIndex> destination = [edge];
        for (uint tried = 0; tried < _toEdges.Paths.Count; tried++)
        {
            var next = (int)((path + tried) % (uint)_toEdges.Paths.Count);
            if (_toEdges.Send(content, hash, body, destination, next, this)) return;
        }
    }

    /// <inheritdoc />
    public bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        if (!_links.IsUp(to)) return false;
        _turn.Add((to, frame));
        return true;
    }

    /// <summary>Ends the turn. Its frames are sent when <paramref name="gate"/> is durable, or at once if it is 0.</summary>
    public void EndTurn(long gate)
    {
        foreach (var (to, frame) in _turn)
        {
            if (gate == 0) _links.TrySend(to, frame);
            else Wait(gate, to, frame);
        }

        _turn.Clear();
    }

    /// <summary>Sends the frames that waited for this ticket or an earlier one.</summary>
    public void OnSynced(long ticket)
    {
        while (_waiting.TryPeek(out var first) && first.Gate <= ticket)
        {
            _waiting.Dequeue();
            _waitingBytes -= first.Frame.Length;
            _links.TrySend(first.To, first.Frame);
        }
    }

    private void Wait(long gate, NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        if (_waitingBytes + frame.Length > MaxBytes)
        {
            _dropped.Add();
            return;
        }

        _waitingBytes += frame.Length;
        _waiting.Enqueue((gate, to, frame));
    }
}
