using System.Threading.Channels;
using Akka.Actor;
using Akka.Configuration;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace Massif.Hosting.Clustering;

/// <summary>The transport of Akka.Remote over a <see cref="PinnedEndpoint"/>.</summary>
/// <remarks>
/// Akka's own transport lets TLS download what a certificate names, does not tie a key to an address, and has unbounded queues. The bytes
/// on the wire are the same, so the machines of a paired edge can be upgraded one at a time.
/// </remarks>
public sealed class PinnedTransport : Transport
{
    private const string Scheme = "ssl.tcp";

    private readonly PinnedEndpoint _endpoint;
    private readonly Address _own;
    private readonly TaskCompletionSource<IAssociationEventListener> _listener = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _stopped = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Called by Akka.</summary>
    public PinnedTransport(ActorSystem system, Config config)
    {
        (System, Config, SchemeIdentifier, MaximumPayloadBytes) = (system, config, Scheme, Frames.BytesMax - 1024);
        _endpoint = ClusterSystem.EndpointOf(system);
        _own = ClusterSystem.AddressOf(_endpoint.Listen).WithProtocol(Scheme);
    }

    /// <inheritdoc />
    public override Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        _endpoint.Inbound = AcceptAsync;
        return Task.FromResult((_own, _listener));
    }

    /// <inheritdoc />
    public override bool IsResponsibleFor(Address remote) => true;

    /// <inheritdoc />
    public override async Task<AssociationHandle> Associate(Address remoteAddress)
    {
        try
        {
            var association = new Association(this, await _endpoint.ConnectAsync(ClusterSystem.PlaceOf(remoteAddress)));
            _ = association.RunAsync(null);
            return association;
        }
        catch (IOException failure)
        {
            throw new InvalidAssociationException(failure.Message);
        }
    }

    /// <inheritdoc />
    public override Task<bool> Shutdown()
    {
        if (_stopped.TrySetResult()) _endpoint.Inbound = null;
        return Task.FromResult(true);
    }

    private async Task AcceptAsync(Link link, byte[] first)
    {
        if (await Task.WhenAny(_stopped.Task, _listener.Task) == _stopped.Task) return;
        var association = new Association(this, link);
        (await _listener.Task).Notify(new InboundAssociation(association));
        await association.RunAsync(first);
    }

    private sealed class Association(PinnedTransport transport, Link link)
        : AssociationHandle(transport._own, ClusterSystem.AddressOf(link.Remote).WithProtocol(Scheme))
    {
        private const long QueuedBytesMax = 128 * 1024 * 1024;
        private const int WriteBufferBytes = 16 * 1024; // One TLS record.
        private static readonly TimeSpan FlushTimeout = TimeSpan.FromSeconds(1);

        private readonly Channel<ByteString> _queue = Channel.CreateUnbounded<ByteString>(new() { SingleReader = true });
        private readonly TaskCompletionSource _closing = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private long _queuedBytes;

        public override bool Write(ByteString payload)
        {
            // After false, Akka would keep the message in a buffer without a limit.
            if (Interlocked.Add(ref _queuedBytes, payload.Length) <= QueuedBytesMax) _queue.Writer.TryWrite(payload);
            else if (_closing.TrySetResult()) transport._endpoint.Rejections.Add("queue_full", $"{link.Peer.Listed.Id}: it does not read");
            return true;
        }

        [Obsolete("Akka calls it.")]
        public override void Disassociate() => _closing.TrySetResult();

        public async Task RunAsync(byte[]? first)
        {
            var count = link.Remote == link.Peer.Listed.Address ? 1 : 0;
            link.Peer.CountAssociation(count);
            using var stop = new CancellationTokenSource();
            var (reading, writing) = (ReadAsync(first, stop.Token), WriteAsync(stop.Token));
            await Task.WhenAny(reading, writing, _closing.Task, link.Peer.Removed, transport._stopped.Task);
            _queue.Writer.TryComplete();
            link.Peer.CountAssociation(-count);
            transport._endpoint.OnClosed?.Invoke();
            if (!link.Peer.Removed.IsCompleted) stop.CancelAfter(FlushTimeout); // The last frame tells the peer why.
            else await stop.CancelAsync();
            await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await stop.CancelAsync();
            await reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (reading.Exception?.InnerException is InvalidDataException large)
                transport._endpoint.Rejections.Add("frame_size", $"{link.Peer.Listed.Id}: {large.Message}");
            await link.Stream.DisposeAsync();
            _ = ReadHandlerSource.Task.ContinueWith(
                static handler => handler.Result.Notify(new Disassociated(DisassociateInfo.Unknown)), TaskScheduler.Default);
        }

        private async Task ReadAsync(byte[]? first, CancellationToken cancel)
        {
            var handler = await ReadHandlerSource.Task.WaitAsync(cancel);
            for (var frame = first; ; frame = null)
            {
                frame ??= await Frames.ReadAsync(link.Stream, Frames.BytesMax, cancel);
                handler.Notify(new InboundPayload(UnsafeByteOperations.UnsafeWrap(frame)));
            }
        }

        private async Task WriteAsync(CancellationToken cancel)
        {
            var buffered = new BufferedStream(link.Stream, WriteBufferBytes); // Not disposed, because that would flush.
            while (await _queue.Reader.WaitToReadAsync(cancel))
            {
                while (_queue.Reader.TryRead(out var frame))
                {
                    await Frames.WriteAsync(buffered, frame.Memory, cancel);
                    Interlocked.Add(ref _queuedBytes, -frame.Length);
                }

                await buffered.FlushAsync(cancel);
            }
        }
    }
}
