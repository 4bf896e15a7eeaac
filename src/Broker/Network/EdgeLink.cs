using System.Buffers;
using System.Buffers.Binary;
using System.Diagnostics;
using System.Net.Security;
using System.Net.Sockets;
using System.Threading.Channels;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Broker.Network;

/// <summary>Keeps a connection to one of the configured edges, and sends each bundle until an edge has made it durable.</summary>
/// <remarks>It stays with an edge until that fails, because a change of edge can reorder and duplicate messages.</remarks>
/// <param name="config">The gateway's configuration.</param>
/// <param name="durable">Receives how many of all bundles are durable; returns false once the host has stopped.</param>
/// <param name="counters">The node's counters.</param>
/// <param name="logger">The node's log.</param>
public sealed class EdgeLink(NodeConfig config, Func<long, ValueTask<bool>> durable, Counters counters, ILogger logger) : IEdgeLink
{
    private const int FirstPauseMilliseconds = 25, LongestPauseMilliseconds = 250;
    private const int CoalescedBytes = 64 * 1024;

    private readonly IReadOnlyList<HostPort> _edges = config.Options.Mqtt?.Edges ?? [];
    private readonly Channel<ReadOnlyMemory<byte>> _unsent = Channel.CreateUnbounded<ReadOnlyMemory<byte>>(); // The caller bounds it.
    private readonly Queue<ReadOnlyMemory<byte>> _unacknowledged = [];
    private readonly Dictionary<HostPort, string> _errors = []; // Since the last successful connection.
    private readonly Counters.Counter _connected = counters.Of("massif_mqtt_edge_connected");
    private readonly Counters.Counter _resent = counters.Of("massif_mqtt_resent_bundles_total");
    private volatile string? _error = config.Options.Mqtt is { Edges.Count: > 0 } ? "not connected to an edge yet" : null;
    private volatile NodeConfig _config = config;
    private long _durable;

    /// <summary>Gets the service that runs the link.</summary>
    public Service Service => new("mqtt-edge", RunAsync);

    /// <summary>Gets why no edge accepts messages; null if one does, or if none is configured. Thread-safe.</summary>
    public string? Error => _error;

    /// <inheritdoc />
    public string? Edge { get; private set; }

    /// <summary>Gets how long an edge may be silent.</summary>
    internal TimeSpan SilenceTimeout { get; init; } = PublishWire.Timeout;

    /// <summary>Gets how long an edge may send heartbeats without storing a waiting bundle.</summary>
    internal TimeSpan ProgressTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <inheritdoc />
    public void Send(ReadOnlyMemory<byte> bundle) => _unsent.Writer.TryWrite(bundle);

    /// <summary>Continues in the next epoch. The connection stays, unless its edge was replaced or removed.</summary>
    public void ChangeDomain(NodeConfig next) => _config = next;

    private void RequireMember(DomainNode edge)
    {
        if (!NextDomain.IsSame(edge, _config.Domain[edge.Index])) throw new IOException($"{edge.Id} was replaced or removed");
    }

    private async Task RunAsync(CancellationToken cancel)
    {
        for (var pause = FirstPauseMilliseconds; !cancel.IsCancellationRequested; pause = Math.Min(2 * pause, LongestPauseMilliseconds))
        {
            var before = _durable;
            foreach (var edge in _edges)
            {
                try
                {
                    await UseAsync(edge, cancel);
                }
                catch (Exception failure) when (TcpAcceptor.IsConnectionError(failure))
                {
                    if (cancel.IsCancellationRequested) return;
                    Report(edge, failure);
                }
            }

            if (_durable > before) pause = FirstPauseMilliseconds;
            await Task.Delay(_edges.Count == 0 ? Timeout.Infinite : pause, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private void Report(HostPort edge, Exception failure)
    {
        var reason = failure switch
        {
            OperationCanceledException => "timed out",
            EndOfStreamException => "the edge closed the connection; see its log",
            _ => failure.Message,
        };
        if (!_errors.ContainsKey(edge))
            logger.LogWarning(new EventId(0, "mqtt_edge_down"), "cannot publish through the edge at {Edge}: {Reason}", edge, reason);
        _errors[edge] = reason;
        _error = $"no edge is reachable ({string.Join("; ", _errors.Take(4).Select(error => $"{error.Key}: {error.Value}"))})";
    }

    private async Task UseAsync(HostPort address, CancellationToken cancel)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(SilenceTimeout);
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(address.Host, address.Port, timeout.Token);
        await using var tls = new SslStream(new NetworkStream(socket));
        var edge = await PublishWire.AuthenticateAsync(tls, _config, timeout.Token);
        await tls.ReadExactlyAsync(new byte[sizeof(long)], timeout.Token); // In TLS 1.3, only this shows that the edge has accepted us.
        logger.LogInformation(new EventId(0, "mqtt_edge_up"), "publishing through {Id} at {Edge}", edge.Id, address);
        _errors.Clear();
        (_error, _connected.Value, Edge) = (null, 1, edge.Id);
        var writing = WriteAsync(tls, edge, new(_unacknowledged), timeout.Token);
        try
        {
            await ReadAsync(tls, edge, timeout); // Whatever fails a write also ends this, after the last acknowledgment.
        }
        finally
        {
            _connected.Value = 0;
            await timeout.CancelAsync();
            await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task WriteAsync(SslStream tls, DomainNode edge, Queue<ReadOnlyMemory<byte>> again, CancellationToken cancel)
    {
        var frames = new ArrayBufferWriter<byte>();
        _resent.Add(again.Count);
        while (again.Count > 0 || await _unsent.Reader.WaitToReadAsync(cancel))
        {
            RequireMember(edge);
            frames.ResetWrittenCount();
            while (frames.WrittenCount < CoalescedBytes)
            {
                var isResent = again.TryDequeue(out var bundle);
                if (!isResent)
                {
                    if (!_unsent.Reader.TryRead(out bundle)) break;
                    lock (_unacknowledged) _unacknowledged.Enqueue(bundle);
                }

                PublishWire.WriteHeader(frames.GetSpan(PublishWire.HeaderBytes), bundle.Length, isResent);
                frames.Advance(PublishWire.HeaderBytes);
                frames.Write(bundle.Span);
            }

            await tls.WriteAsync(frames.WrittenMemory, cancel);
        }
    }

    private async Task ReadAsync(SslStream tls, DomainNode edge, CancellationTokenSource timeout)
    {
        var (bytes, first, progressed) = (new byte[sizeof(long)], _durable, Stopwatch.GetTimestamp());
        while (true)
        {
            timeout.CancelAfter(SilenceTimeout);
            await tls.ReadExactlyAsync(bytes, timeout.Token);
            timeout.CancelAfter(Timeout.Infinite); // A slow host is not the edge's fault.
            RequireMember(edge);
            var more = BinaryPrimitives.ReadInt64LittleEndian(bytes) - (_durable - first);
            var waiting = Acknowledge(more);
            if (more > 0) await durable(_durable += more);
            if (more > 0 || waiting == 0)
            {
                (progressed, _error) = (Stopwatch.GetTimestamp(), null);
            }
            else if (Stopwatch.GetElapsedTime(progressed) > ProgressTimeout)
            {
                _error = $"{edge.Id} does not store published messages; its spool may be full";
                if (_edges.Count > 1) throw new IOException(_error);
            }
        }
    }

    /// <summary>Forgets the oldest bundles, and returns how many still wait.</summary>
    private int Acknowledge(long count)
    {
        lock (_unacknowledged)
        {
            if (count < 0 || count > _unacknowledged.Count) throw new IOException("the edge sent an invalid acknowledgment");
            for (var i = 0; i < count; i++) _unacknowledged.Dequeue();
            return _unacknowledged.Count;
        }
    }
}
