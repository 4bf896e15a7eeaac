using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>Receives datagrams on a separate thread and passes them to the sink in batches.</summary>
/// <remarks>
/// It uses a blocking loop, which receives twice as many datagrams as the asynchronous form, and reads many with one call.
/// UDP cannot make a sender wait. Datagrams that the sink does not accept or that the kernel had no room for are counted.
/// </remarks>
public sealed class UdpCollector : IDisposable
{
    /// <summary>Most memory of one listener in bytes: the datagrams being read, two slabs, and the table of known senders.</summary>
    public const int MemoryBytes = DatagramReader.MemoryBytes + (2 * SlabBytes) + (KnownSendersMax * 512) + (DatagramReader.CountMax * 64);

    private const int StopPausesMax = 100;
    private const int RestPollMicroseconds = 10_000;
    private const int SlabBytes = 32 * 1024;

    /// <summary>Smallest buffer of the kernel with which the thread may pause: three times what 10 Gbit/s bring in a millisecond.</summary>
    private const int PauseBufferBytesMin = 4 * 1024 * 1024;

    /// <summary>Senders remembered together with the decision, so that a datagram of a known sender allocates no address.</summary>
    private const int KnownSendersMax = 1024;

    // From include/uapi/asm-generic/socket.h and sock_diag.h of Linux; .NET has no names for these values.
    private const int SolSocket = 1;
    private const int SoReceiveBufferForce = 33;
    private const int SoMemoryInfo = 55;
    private const int MemoryInfoDrops = 8;

    private readonly UdpListenerOptions _options;
    private readonly IInputSink _sink;
    private Socket _socket;
    private readonly Dictionary<SocketAddress, (IPEndPoint Peer, bool Allowed)> _senders = [];
    private readonly DatagramReader _reader;
    private readonly Datagram[] _batch = new Datagram[2 * DatagramReader.CountMax];
    private byte[] _slab = [];
    private int _slabUsed;
    private int _batchBytes;
    private bool _wasEmptied; // Whether the last batch had all datagrams of the socket.
    private volatile bool _stopping;

    private long _datagrams;
    private long _bytes;
    private long _refusedSender;
    private long _droppedSinkFull;
    private long _droppedKernel;
    private long _droppedBefore; // Dropped by earlier sockets.

    private UdpCollector(UdpListenerOptions options, IInputSink sink, Socket socket)
    {
        (_options, _sink, _socket) = (options, sink, socket);
        LocalEndPoint = (IPEndPoint)socket.LocalEndPoint!;
        _reader = new(socket.AddressFamily);
        ReceiveBufferBytes = socket.ReceiveBufferSize;
    }

    /// <summary>Gets the address on which it listens, with the actual port.</summary>
    public IPEndPoint LocalEndPoint { get; }

    /// <summary>Gets the counters.</summary>
    public UdpListenerCounters Counters => new(
        Interlocked.Read(ref _datagrams), Interlocked.Read(ref _bytes), Interlocked.Read(ref _refusedSender),
        Interlocked.Read(ref _droppedSinkFull), KernelDrops(), ReceiveBufferBytes);

    private int ReceiveBufferBytes { get; }

    /// <summary>Opens the socket. From now on the kernel buffers datagrams, and <see cref="RunAsync"/> reads them.</summary>
    /// <exception cref="ListenerException">The address or the port is not available.</exception>
    public static UdpCollector Bind(UdpListenerOptions options, IInputSink sink) =>
        new(options, sink, Open(options.EndPoint, options.ReceiveBufferBytes));

    /// <summary>Opens the socket again after <see cref="RunAsync"/> has ended. The counters continue.</summary>
    /// <exception cref="ListenerException">The address or the port is not available.</exception>
    public void Reopen()
    {
        _droppedBefore = Interlocked.Read(ref _droppedKernel);
        _socket = Open(LocalEndPoint, _options.ReceiveBufferBytes);
        _stopping = false;
    }

    /// <summary>
    /// Receives until cancelled, on a separate thread, and then reads what has already arrived. Call it once per opening.
    /// </summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var thread = new Thread(() => ReceiveUntilStopped(ended)) { IsBackground = true, Name = $"udp {LocalEndPoint.Port}" };
        await using var stop = cancel.UnsafeRegister(static self => ((UdpCollector)self!).Stop(), this);
        thread.Start();
        try
        {
            await ended.Task;
        }
        finally
        {
            Dispose(); // Also after a failure, because the next opening needs the port.
        }
    }

    /// <summary>Closes the socket, which ends <see cref="RunAsync"/>.</summary>
    public void Dispose()
    {
        if (!_stopping) KernelDrops(); // Reads the counter for the last time, before the socket is closed.
        _stopping = true;
        _socket.Dispose();
    }

    /// <summary>Ends the wait for the next datagram.</summary>
    private void Stop()
    {
        KernelDrops(); // Reads the counter for the last time, before the socket is closed.
        _stopping = true;
        try
        {
            _socket.Shutdown(SocketShutdown.Receive);
        }
        catch (Exception failure) when (failure is SocketException or ObjectDisposedException)
        {
            // Linux says that the socket is not connected, but it wakes the thread that reads. Other systems need more.
            if (!OperatingSystem.IsLinux()) _socket.Dispose();
        }
    }

    private static Socket Open(IPEndPoint endPoint, int receiveBufferBytes)
    {
        var socket = new Socket(endPoint.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
        try
        {
            if (endPoint.Address.Equals(IPAddress.IPv6Any)) socket.DualMode = true;
            GrowReceiveBuffer(socket, receiveBufferBytes);
            socket.Bind(endPoint);
            return socket;
        }
        catch (SocketException cause)
        {
            socket.Dispose();
            throw ListenerException.Of("UDP", endPoint, cause);
        }
    }

    private static void GrowReceiveBuffer(Socket socket, int bytes)
    {
        if (OperatingSystem.IsLinux())
        {
            try
            {
                Span<byte> value = stackalloc byte[sizeof(int)];
                BinaryPrimitives.WriteInt32LittleEndian(value, bytes);
                socket.SetRawSocketOption(SolSocket, SoReceiveBufferForce, value);
                return;
            }
            catch (SocketException)
            {
                // Without the capability the buffer is limited by net.core.rmem_max.
            }
        }

        socket.ReceiveBufferSize = bytes;
    }

    private void ReceiveUntilStopped(TaskCompletionSource ended)
    {
        try
        {
            while (!_stopping)
            {
                var count = ReceiveBatch();
                // The kernel's buffer may be small, so the datagrams wait here for the end of a rest.
                var rest = _sink.Rested;
                while (!rest.IsCompleted && MayWait(count) && _socket.Poll(RestPollMicroseconds, SelectMode.SelectRead))
                    count = ReceiveBatch(count);
                HandOn(count);
                // Waking this thread and the host costs more than several datagrams do, so some more may arrive first.
                if (_wasEmptied && ReceiveBufferBytes >= PauseBufferBytesMin) _options.Pause();
            }

            // What arrives from now on is not waited for, and its sender could go on for ever.
            for (var bytes = 0; bytes < ReceiveBufferBytes && _socket.Available > 0; bytes += _batchBytes) HandOn(ReceiveBatch());
            ended.SetResult();
        }
        catch (Exception end) when (_stopping && end is SocketException or ObjectDisposedException)
        {
            ended.SetResult();
        }
        catch (Exception failure)
        {
            ended.SetException(failure);
        }
    }

    /// <summary>
    /// Waits for one datagram and also reads those that have already arrived. Returns the number of datagrams in the batch.
    /// </summary>
    /// <param name="count">The datagrams that the batch has already.</param>
    private int ReceiveBatch(int count = 0)
    {
        if (count == 0) _batchBytes = 0;
        var read = _reader.Read(_socket);
        _wasEmptied = OperatingSystem.IsLinux() && read < DatagramReader.CountMax; // Other systems return one at a time.
        for (var i = 0; i < read; i++)
        {
            var datagram = _reader.BytesOf(i);
            if (_stopping && datagram.IsEmpty) continue; // Stop has ended the wait.
            _batchBytes += datagram.Length;
            var (peer, allowed) = Look(_reader.SenderOf(i));
            if (allowed)
            {
                _batch[count++] = new(peer, Keep(datagram));
                continue;
            }

            Interlocked.Increment(ref _refusedSender);
            _options.Refused?.Invoke(peer.Address);
        }

        return count;
    }

    private bool MayWait(int count) => !_stopping && count is > 0 and < DatagramReader.CountMax && _batchBytes < SlabBytes;

    private void HandOn(int count)
    {
        if (count == 0) return;
        var taken = _sink.Datagrams(_options.ListenerId, _batch.AsSpan(0, count));
        for (var pause = 0; _stopping && taken < count && pause < StopPausesMax; pause++)
        {
            Thread.Sleep(1); // The host makes room, and nothing new is waited for.
            taken += _sink.Datagrams(_options.ListenerId, _batch.AsSpan(taken, count - taken));
        }

        // The sink may have refused a datagram only because its address has used up its share.
        for (var left = count; taken < left;)
        {
            left = RemoveAddressAt(taken, left);
            if (taken < left) taken += _sink.Datagrams(_options.ListenerId, _batch.AsSpan(taken, left - taken));
        }

        long bytes = 0;
        for (var i = 0; i < taken; i++) bytes += _batch[i].Bytes.Length;
        Interlocked.Add(ref _datagrams, taken);
        Interlocked.Add(ref _bytes, bytes);
        Interlocked.Add(ref _droppedSinkFull, count - taken);
        Array.Clear(_batch, 0, count); // Otherwise old datagrams would stay in memory while nothing arrives.
    }

    /// <summary>Removes a datagram of the batch and the later ones from its address. Returns the new length of the batch.</summary>
    private int RemoveAddressAt(int first, int length)
    {
        var address = _batch[first].Peer.Address;
        var kept = first;
        for (var i = first + 1; i < length; i++)
        {
            if (!_batch[i].Peer.Address.Equals(address)) _batch[kept++] = _batch[i];
        }

        return kept;
    }

    private (IPEndPoint Peer, bool Allowed) Look(SocketAddress sender)
    {
        if (_senders.TryGetValue(sender, out var known)) return known;
        if (_senders.Count == KnownSendersMax) _senders.Clear(); // Forged senders can cost time, but no memory.
        var claimed = (IPEndPoint)LocalEndPoint.Create(sender);
        var peer = new IPEndPoint(AllowedSenders.Unmapped(claimed.Address), claimed.Port);
        known = (peer, _options.AllowedSenders.Contains(peer.Address));
        var key = new SocketAddress(sender.Family, sender.Size);
        sender.Buffer.Span[..sender.Size].CopyTo(key.Buffer.Span);
        _senders.Add(key, known);
        return known;
    }

    /// <summary>Copies a datagram from the receive buffer; small ones go into shared slabs.</summary>
    private ReadOnlyMemory<byte> Keep(ReadOnlySpan<byte> datagram)
    {
        if (datagram.Length > SlabBytes / 4) return datagram.ToArray();
        if (_slabUsed + datagram.Length > _slab.Length)
            (_slab, _slabUsed) = (GC.AllocateUninitializedArray<byte>(SlabBytes), 0);
        var kept = _slab.AsMemory(_slabUsed, datagram.Length);
        datagram.CopyTo(kept.Span);
        _slabUsed += datagram.Length;
        return kept;
    }

    /// <summary>
    /// Returns the drop counter of this socket. It is the column "drops" of /proc/net/udp, but read without a search through all
    /// sockets.
    /// </summary>
    private long? KernelDrops()
    {
        if (!OperatingSystem.IsLinux()) return null;
        try
        {
            Span<byte> values = stackalloc byte[(MemoryInfoDrops + 1) * sizeof(uint)];
            var length = _socket.GetRawSocketOption(SolSocket, SoMemoryInfo, values);
            if (length < values.Length) return null;
            var drops = BinaryPrimitives.ReadUInt32LittleEndian(values[(MemoryInfoDrops * sizeof(uint))..]);
            Interlocked.Exchange(ref _droppedKernel, _droppedBefore + drops);
        }
        catch (Exception failure) when (failure is SocketException or ObjectDisposedException)
        {
            // The socket is closed; the last value remains valid.
        }

        return Interlocked.Read(ref _droppedKernel);
    }
}
