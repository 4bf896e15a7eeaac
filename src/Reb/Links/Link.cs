using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>
/// One authenticated connection, with a bounded queue and one writer, and one reader that waits for the receiver. It exists until
/// either side closes it or ends its epoch; a new connection or epoch needs a new object.
/// </summary>
internal sealed class Link(AuthenticatedConnection connection, LinkOptions options, LinkCounters counters) : IPeerLink
{
    /// <summary>The reason of a link whose connection is carried over.</summary>
    public const string Carried = "continuing in the next epoch";

    // Smaller frames are combined, so that a single vote does not become a TLS record. Larger frames fill records by themselves.
    private const int GatherBelow = 16 * 1024;
    private const int GatherBytes = 64 * 1024;
    private const int ReadBytes = 64 * 1024;

    // On a busy socket the loop never waits by itself. After this many bytes it yields, so that other links get the thread.
    private const int TurnBytes = 1024 * 1024;

    /// <summary>The response to the peer's end of an epoch.</summary>
    public static readonly byte[] EndResponse = Frames.Make(Frames.EpochEnd, []);

    private static readonly byte[] PingFrame = Frames.Make(Frames.Ping, []);

    // The channel has no limit of its own, because TrySend limits the bytes.
    private readonly Channel<ReadOnlyMemory<byte>> _queue =
        Channel.CreateUnbounded<ReadOnlyMemory<byte>>(new() { SingleReader = true });

    // The writer resumes on the thread that posts here. The value says whether it may stay there.
    private readonly Channel<bool> _wakeUps = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, AllowSynchronousContinuations = true });

    // Not disposed: they have no timer or handle, and a late Abort may still use them.
    private readonly CancellationTokenSource _closed = new();
    private readonly CancellationTokenSource _broken = new(); // Ends reading and writing, which leaves TLS unusable.
    private readonly SemaphoreSlim _delivery = new(1);
    private readonly byte[] _gathered = GC.AllocateUninitializedArray<byte>(GatherBytes);
    private int _gatheredBytes;
    private long _queuedBytes;
    private int _queuedFrames;
    private long _heardAt = options.Now;
    private long _sentAt = options.Now;
    private volatile bool _isWriting;
    private volatile bool _receiverWorks;
    private string? _reason;
    private ReadOnlyMemory<byte> _endFrame;
    private PeerEpochEnd? _peerEnd;
    private Task _loops = Task.CompletedTask;

    /// <inheritdoc />
    public byte PeerMachine => connection.PeerMachine;

    /// <inheritdoc />
    public int SupportedLevel { get; } = LevelNegotiation.LevelOf(connection.Tls.NegotiatedApplicationProtocol);

    /// <inheritdoc />
    public ulong PeerStartNonce => connection.PeerStartNonce;

    /// <inheritdoc />
    public string Remote => connection.Remote;

    /// <inheritdoc />
    public UplinkTag? Uplink => connection.Uplink;

    /// <inheritdoc />
    public long QueuedBytes => Interlocked.Read(ref _queuedBytes);

    /// <inheritdoc />
    public int QueuedFrames => Volatile.Read(ref _queuedFrames);

    /// <inheritdoc />
    public bool IsClosed => _closed.IsCancellationRequested;

    /// <inheritdoc />
    public CancellationToken Closed => _closed.Token;

    /// <summary>Gets whether it has ended with its epoch. Its connection then stays open; see <see cref="ReadEndAsync"/>.</summary>
    public bool IsCarried => Volatile.Read(ref _reason) == Carried;

    /// <summary>Gets the error in a frame of the peer; null if the link ended for another reason.</summary>
    public LinkRefusal? Offence { get; private set; }

    /// <summary>Gets what is called when a frame has left the queue.</summary>
    public Action? OnWritten { get; init; }

    /// <summary>Gets what is called when a part of a frame has arrived, unless it is a Ping.</summary>
    public Action? OnPartialFrame { get; init; }

    private static int BytesOfTurn => Thread.CurrentThread.IsThreadPoolThread ? TurnBytes : GatherBytes; // Other threads are borrowed.

    /// <summary>Returns for how many milliseconds nothing has arrived, counted from <paramref name="start"/> at the earliest.</summary>
    public long SilenceSince(long start, long now) => _receiverWorks ? 0 : now - Math.Max(start, Volatile.Read(ref _heardAt));

    /// <summary>Ends the link because of an error in a frame of the peer.</summary>
    public void Reject(LinkRefusal offence)
    {
        Offence = offence;
        Abort(offence.Text());
    }

    /// <inheritdoc />
    public bool TrySend(ReadOnlyMemory<byte> frame)
    {
        // Reserves the space before checking the limit, so that two senders cannot both use the last of it.
        var bytes = Interlocked.Add(ref _queuedBytes, frame.Length);
        var frames = Interlocked.Increment(ref _queuedFrames);
        if (bytes <= options.QueueBytesMax && frames <= options.QueueFramesMax && _queue.Writer.TryWrite(frame))
        {
            if (bytes >= GatherBelow || !TurnWrites.TryDefer(this)) WakeWriter(onThisThread: false);
            return true;
        }

        Unqueue(frame.Length);
        return false;
    }

    /// <summary>Has the queued frames written. A caller that offers its thread must hold no lock.</summary>
    public void WakeWriter(bool onThisThread) => _wakeUps.Writer.TryWrite(onThisThread);

    /// <inheritdoc />
    public void Abort(string reason)
    {
        if (Interlocked.CompareExchange(ref _reason, reason, null) is not null) return;
        _queue.Writer.TryComplete();
        _closed.Cancel();
        _broken.Cancel();
        _wakeUps.Writer.TryComplete();
    }

    /// <inheritdoc />
    public void EndEpoch(ReadOnlyMemory<byte> frame)
    {
        if (Interlocked.CompareExchange(ref _reason, Carried, null) is not null) return;
        _endFrame = frame;
        _queue.Writer.TryComplete();
        _wakeUps.Writer.TryComplete();
        _closed.Cancel();
    }

    /// <summary>Waits until both ends have sent their last frame of the epoch. Returns null if the connection failed first.</summary>
    public async Task<PeerEpochEnd?> ReadEndAsync(CancellationToken cancel)
    {
        await using (cancel.Register(_broken.Cancel)) await _loops;
        return _broken.IsCancellationRequested ? null : _peerEnd;
    }

    /// <inheritdoc />
    public async Task<string> RunAsync(FrameReceiver receiver)
    {
        connection.Transport.StartBuffering();
        // Each loop runs as a separate task. Otherwise reading could prevent writing from starting, as long as it need not wait.
        _loops = Task.WhenAll(Task.Run(() => EndsLink(() => ReadAsync(receiver))), Task.Run(() => EndsLink(WriteAsync)));
        await Task.Delay(Timeout.Infinite, Closed).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await (IsCarried ? _delivery.WaitAsync(CancellationToken.None) : _loops); // Never released: no frame may follow the end.
        return _reason!;
    }

    /// <inheritdoc />
    public void Tick(long now)
    {
        // While the receiver is busy, nothing is read, so silence says nothing about the peer.
        if (!_receiverWorks && now - Volatile.Read(ref _heardAt) > options.SilenceMax.TotalMilliseconds) Abort("the peer timed out");
        var sinceSent = now - Volatile.Read(ref _sentAt);
        if (_isWriting && sinceSent > options.WriteTimeMax.TotalMilliseconds) Abort("write timed out: the peer is not reading");

        // The Ping needs no answer, because each side sends its own. So a side with a busy receiver still shows that it is alive. A
        // link on which something is sent once per interval, or a little later, needs none, because each Ping wakes both nodes.
        if (!_isWriting && sinceSent >= 1.25 * options.PingInterval.TotalMilliseconds) TrySend(PingFrame);
    }

    /// <inheritdoc />
    public void Forgive(long now)
    {
        Volatile.Write(ref _heardAt, now);
        Volatile.Write(ref _sentAt, now);
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        Abort("closed");
        if (!IsCarried) await connection.Tls.DisposeAsync(); // Also disposes of the transport and the socket.
    }

    private static ConfiguredTaskAwaitable ToThreadPool() => Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);

    private async Task EndsLink(Func<Task<bool>> loop)
    {
        try
        {
            var running = loop();
            await ((Task)running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await ToThreadPool(); // What follows the end of a link must not run on a host, or on the thread that polls the sockets.
            if (await running) return;
            Abort("the peer closed the connection");
        }
        catch (OperationCanceledException) when (IsClosed)
        {
            // Abort has recorded the reason.
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            Abort(e.InnerException is SocketException inner ? inner.Message : e.Message);
        }
        catch (Exception e)
        {
            // A failure of the receiver ends this link, not the process. The host decides separately about itself.
            Abort($"the receiver failed: {e.Message}");
        }

        await _broken.CancelAsync();
    }

    /// <summary>Returns true when it has written the end of the epoch.</summary>
    private async Task<bool> WriteAsync()
    {
        for (var isOpen = true; isOpen;)
        {
            isOpen = await _wakeUps.Reader.WaitToReadAsync(CancellationToken.None);
            if (!_wakeUps.Reader.TryRead(out var stays) || !stays || QueuedBytes >= GatherBelow) await ToThreadPool();
            _broken.Token.ThrowIfCancellationRequested();
            if (!_queue.Reader.TryPeek(out _)) continue;
            _isWriting = true;
            Volatile.Write(ref _sentAt, options.Now);
            var turn = 0;
            while (_queue.Reader.TryRead(out var frame))
            {
                await PutAsync(frame);
                Unqueue(frame.Length);
                OnWritten?.Invoke();
                counters.FramesOut++;
                counters.BytesOut += frame.Length;
                if ((turn += frame.Length) < BytesOfTurn) continue;
                turn = 0;
                await Task.Yield();
            }

            await WriteGatheredAsync();
            await connection.Tls.FlushAsync(_broken.Token);
            Volatile.Write(ref _sentAt, options.Now);
            _isWriting = false;
        }

        if (!IsCarried) return false;
        await connection.Tls.WriteAsync(_endFrame, _broken.Token);
        await connection.Tls.FlushAsync(_broken.Token);
        return true;
    }

    private async ValueTask PutAsync(ReadOnlyMemory<byte> frame)
    {
        if (frame.Length > GatherBytes - _gatheredBytes || frame.Length >= GatherBelow) await WriteGatheredAsync();
        if (frame.Length >= GatherBelow)
        {
            await connection.Tls.WriteAsync(frame, _broken.Token);
            Volatile.Write(ref _sentAt, options.Now);
            return;
        }

        frame.Span.CopyTo(_gathered.AsSpan(_gatheredBytes));
        _gatheredBytes += frame.Length;
    }

    private async ValueTask WriteGatheredAsync()
    {
        if (_gatheredBytes == 0) return;
        var count = _gatheredBytes;
        _gatheredBytes = 0;
        await connection.Tls.WriteAsync(_gathered.AsMemory(0, count), _broken.Token);
        Volatile.Write(ref _sentAt, options.Now);
    }

    private void Unqueue(int bytes)
    {
        Interlocked.Add(ref _queuedBytes, -bytes);
        Interlocked.Decrement(ref _queuedFrames);
    }

    /// <summary>Returns true when it has read the end of the epoch.</summary>
    private async Task<bool> ReadAsync(FrameReceiver receiver)
    {
        var buffer = GC.AllocateUninitializedArray<byte>(ReadBytes);
        var (start, end, turn) = (0, 0, 0);
        while (true)
        {
            while (end - start < Frames.HeaderLength)
            {
                buffer.AsSpan(start, end - start).CopyTo(buffer);
                (start, end) = (0, end - start);
                var count = await ReceiveAsync(buffer.AsMemory(end));
                if (count == 0 && end > 0) throw new IOException("the connection closed in the middle of a frame");
                if (count == 0) return false;
                end += count;
            }

            if (!TryReadHeader(buffer.AsSpan(start), out var header)) return false;
            if (header is { Type: Frames.Ping, TotalLength: Frames.HeaderLength })
            {
                start += Frames.HeaderLength;
                counters.PingsIn++;
                continue;
            }

            // The frame gets its own array, filled directly from TLS, because payloads are used long after this method.
            var frame = GC.AllocateUninitializedArray<byte>(header.TotalLength);
            var have = Math.Min(frame.Length, end - start);
            buffer.AsSpan(start, have).CopyTo(frame);
            start += have;
            while (have < frame.Length)
            {
                // The thread that polls all sockets must not decrypt large frames.
                await InlineReads.LeavePollingThread();
                if (header.Type != Frames.Ping) OnPartialFrame?.Invoke();
                var count = await ReceiveAsync(frame.AsMemory(have));
                if (count == 0) throw new IOException("the connection closed in the middle of a frame");
                have += count;
            }

            if (header.Type == Frames.EpochEnd && connection.Domain.Has(Feature.CarriedLinks))
            {
                _peerEnd = new(frame.AsMemory(Frames.HeaderLength), buffer[start..end]);
                EndEpoch(EndResponse);
                return true;
            }

            counters.FramesIn++;
            counters.BytesIn += frame.Length;
            await DeliverAsync(receiver, frame);
            if ((turn += frame.Length) < BytesOfTurn) continue;
            turn = 0;
            await Task.Yield();
        }
    }

    private async ValueTask DeliverAsync(FrameReceiver receiver, byte[] frame)
    {
        if (!_delivery.Wait(0, CancellationToken.None)) return; // The epoch has ended here, but not yet at the peer.
        _receiverWorks = true;
        try
        {
            if (!IsClosed) await receiver(connection.Peer.Index, frame, _closed.Token);
        }
        catch (OperationCanceledException) when (IsCarried)
        {
            // Reading continues up to the peer's end of the epoch.
        }
        finally
        {
            Volatile.Write(ref _heardAt, options.Now);
            _receiverWorks = false;
            _delivery.Release();
        }
    }

    private async ValueTask<int> ReceiveAsync(Memory<byte> into)
    {
        var count = await connection.Tls.ReadAsync(into, _broken.Token);
        Volatile.Write(ref _heardAt, options.Now);
        return count;
    }

    private bool TryReadHeader(ReadOnlySpan<byte> bytes, out FrameHeader header)
    {
        var error = Frames.TryReadHeader(bytes, out header);
        var isValidPing = header.Type == Frames.Ping && (header.TotalLength == Frames.HeaderLength || connection.IsOfMultiLink);
        if (error is null && header.Type < Frames.FirstOpaque && !isValidPing) error = LinkRefusal.FrameType;
        if (error is { } offence) Reject(offence);
        return error is null;
    }
}
