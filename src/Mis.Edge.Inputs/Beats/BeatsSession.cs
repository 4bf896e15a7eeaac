using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Massif.Mis.Edge.Inputs.Sockets;

namespace Massif.Mis.Edge.Inputs.Beats;

/// <summary>One Lumberjack connection. A window is acknowledged when all its events are durable.</summary>
[SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "It holds no resources.")]
internal sealed class BeatsSession(BeatsEvents events, TimeProvider time, SessionLink link) : ISenderSession
{
    /// <summary>The memory of a session in bytes: a chunk, the decompressor, and a small event with its record.</summary>
    public const int MemoryBytes = TcpConnection.ChunkBytes + InflaterBytes + (3 * BeatsEvents.SmallBytesMax);

    private const int InflaterBytes = 64 * 1024;
    private const uint KeepAlive = 0; // An acknowledgment of no event.

    private static readonly TimeSpan KeepAliveInterval = TimeSpan.FromSeconds(3); // Beats give up after 30 seconds by default.

    private readonly ChunkStream _received = new();
    private Task<CloseReason> _running = Task.FromResult(CloseReason.Broken);
    private volatile bool _isAbandoned;

    public string Detail { get; private set; } = "";

    /// <summary>Gets whether a keep-alive has failed. The sender retransmits the window, so no further event of it is stored.</summary>
    public bool IsAbandoned => _isAbandoned;

    public void Start(SessionSender sender) => _running = RunAsync(sender);

    public async ValueTask<CloseReason?> TookAsync(ReadOnlyMemory<byte> bytes) =>
        await Task.WhenAny(_running, _received.OfferAsync(bytes)) == _running ? await _running : null;

    public Task EndAsync()
    {
        _received.End();
        return _running;
    }

    private async Task<CloseReason> RunAsync(SessionSender sender)
    {
        var reader = new WindowReader(_received, (from, length) => PassAsync(from, length, sender), link.Closed);
        try
        {
            while (true)
            {
                var count = await reader.ReadSizeAsync();
                if (count == 0) continue;
                var storing = StoreAsync(reader);
                await KeepAliveAsync(storing);
                await AcknowledgeAsync(await storing);
                link.CountAcknowledged(count);
            }
        }
        catch (InvalidDataException violation)
        {
            Detail = violation.Message;
            return CloseReason.ProtocolError;
        }
        catch (TimeoutException)
        {
            link.Close(); // The listener is waiting for the sender, and would not see the result.
            return CloseReason.ByOwner;
        }
        catch (Exception end) when (end is ChannelClosedException or OperationCanceledException || IsDisconnect(end))
        {
            return CloseReason.Broken; // The sender retransmits what was not acknowledged.
        }
    }

    private static bool IsDisconnect(Exception failure) => failure is IOException or ObjectDisposedException;

    private ValueTask PassAsync(Stream from, int length, SessionSender sender) =>
        IsAbandoned ? throw new IOException("The sender has disconnected.") : events.PassAsync(from, length, sender, link);

    private async Task<uint> StoreAsync(WindowReader reader)
    {
        var last = await reader.ReadEventsAsync();
        await events.DurableAsync().WaitAsync(link.Closed);
        return last;
    }

    /// <summary>Sends keep-alives until the task completes, so that the sender does not time out and retransmit the window.</summary>
    private async Task KeepAliveAsync(Task storing)
    {
        try
        {
            while (true)
            {
                await storing.WaitAsync(KeepAliveInterval, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (storing.IsCompleted) return;
                await AcknowledgeAsync(KeepAlive);
            }
        }
        catch (Exception end) when (end is OperationCanceledException || IsDisconnect(end))
        {
            // The session ends when the event in progress has been passed on. Until then it counts toward the connection limit.
            _isAbandoned = true;
        }
    }

    private ValueTask AcknowledgeAsync(uint sequence)
    {
        byte[] frame = [(byte)'2', (byte)'A', 0, 0, 0, 0];
        BinaryPrimitives.WriteUInt32BigEndian(frame.AsSpan(2), sequence);
        return link.Stream.WriteAsync(frame, link.Closed);
    }
}
