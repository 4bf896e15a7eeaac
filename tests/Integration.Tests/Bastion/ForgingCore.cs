using System.Text;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Integration.Tests.Bastion;

/// <summary>Has the keys of a core, and offers gateways an event that no edge has sent, at every position that they will need.</summary>
internal sealed class ForgingCore : ILinkObserver, IAsyncDisposable
{
    public const string Text = "made up by one core";

    private const int Positions = 32;

    private static readonly long Time = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() * 1_000_000_000;

    private readonly NodeConfig _config;
    private readonly LinkManager _links;
    private int _offers;

    public ForgingCore(LiveDomain domain, string id)
    {
        _config = NodeConfig.Load(domain.NodeFile(id), EdgeOptions.Read).Config!;
        _links = new(_config.Domain, _config.Self.Index, _config.Identity, new() { Listen = _config.Options.BusListen }, this);
        _links.Listen();
        _ = _links.AcceptAsync(default);
        _ = _links.WatchAsync(default);
    }

    /// <summary>Gets whether a gateway that writes an output has been sent the event.</summary>
    public bool HasOffered => Volatile.Read(ref _offers) > 0;

    /// <summary>Returns a valid frame with the event, and the digest that attests it.</summary>
    public static (byte[] Frame, Digest Digest) ItemOf(OutputKey output, ulong position, NodeIndex edge)
    {
        var (builder, draft) = (new BatchBuilder(), new EventDraft());
        draft.Reset(Encoding.UTF8.GetBytes(Text));
        (draft.TimeObserved, draft.Count) = (Time, 1);
        draft.SetText(EventField.Message, Encoding.UTF8.GetBytes(Text));
        Assert.True(builder.TryAdd(draft));
        var batch = builder.Build();
        var payload = new BatchPacker().Pack(batch, allowsColumns: false);
        var source = new StreamIncarnation(new(edge.Value, StreamClass.Bulk), 1);
        var head = new OutputItemHead(OutputItemKind.Batch, Time, source, position, batch.Length, Digest.Of(payload));
        return (OutputFrames.Build(output, position, head, payload), head.Digest);
    }

    public ValueTask OnFrameAsync(NodeIndex from, ReadOnlyMemory<byte> frame, CancellationToken closed)
    {
        var body = Frames.BodyOf(frame.Span);
        switch ((FrameType)Frames.TypeOf(frame.Span))
        {
            case FrameType.OutputAck when OutputFrames.ReadAck(body) is { Life: > 0 } ack: Offer(from, ack.Output, ack.Position + 1); break;
            case FrameType.OutputFetch when OutputFrames.TryReadPosition(body, out var output, out var first):
                Offer(from, output, first);
                break;
        }

        return ValueTask.CompletedTask;
    }

    public ValueTask OnUpAsync(NodeIndex peer, ulong startNonce) => ValueTask.CompletedTask;

    public ValueTask OnDownAsync(NodeIndex peer, string reason) => ValueTask.CompletedTask;

    public void OnRefused(LinkRefused refused)
    {
    }

    public async ValueTask DisposeAsync()
    {
        await _links.DisposeAsync();
        _config.Dispose();
    }

    private void Offer(NodeIndex gateway, OutputKey output, ulong first)
    {
        var edge = _config.Domain.Find("edge1")!.Index;
        var items = Enumerable.Range(0, Positions).Select(i => ItemOf(output, first + (ulong)i, edge)).ToList();
        var isSent = _links.TrySend(gateway, OutputFrames.Build(output, first, [.. items.Select(item => item.Digest)]));
        if (isSent && items.TrueForAll(item => _links.TrySend(gateway, item.Frame))) Interlocked.Increment(ref _offers);
    }
}
