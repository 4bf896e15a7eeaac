using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using Massif.Get.Records;
using Massif.Get.Records.Shippers;
using Massif.Mis.Edge.Inputs.Http;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Forward;

/// <summary>One Forward connection. A chunk is acknowledged when its events are durable; while the edge is full, nothing is read.</summary>
[SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "EndAsync releases them.")]
internal sealed class ForwardSession(ForwardOptions options, InputContext context, WaitingMemory memory, SessionLink link) : ISenderSession
{
    private const int PingBytesMax = 4096;
    private const int GoReadBytes = 2048, GoWritersMax = 4; // Docker writes the output, the errors, and what remains at an exit.
    private const byte List = 0x90, Map = 0x80, False = 0xc2, True = 0xc3; // MessagePack; a short length is added to the first two.

    private readonly ForwardDecoder _decoder = new(options.Messages.BytesMax);
    private readonly List<byte> _replies = [];
    private SessionSender _sender = null!;
    private Task _greeting = Task.CompletedTask;
    private byte[]? _nonce; // Set until the sender is authenticated.
    private WaitingMemory.Request? _memory; // Of the current request, once it needs some.
    private PartialRequest? _partial;
    private int _unacknowledged;

    public string Detail { get; private set; } = "";

    private static ReadOnlySpan<byte> OwnName => "massif-edge"u8;

    private WaitingMemory.Request Memory => _memory ??= memory.Begin(_sender.Peer.Address, link.Close);

    public void Start(SessionSender sender)
    {
        _sender = sender;
        if (options.SharedKey is null) return;
        _nonce = Encoding.ASCII.GetBytes(RandomNumberGenerator.GetString("abcdefghijklmnopqrstuvwxyz0123456789", 16));
        _replies.AddRange([List + 2, .. Text("HELO"u8), Map + 3, .. Text("nonce"u8), .. Text(_nonce)]);
        _replies.AddRange([.. Text("auth"u8), .. Text([]), .. Text("keepalive"u8), True]);
        _greeting = ReplyAsync();
    }

    public async ValueTask<CloseReason?> TookAsync(ReadOnlyMemory<byte> bytes)
    {
        try
        {
            await _greeting;
            await ReadAsync(bytes);
        }
        catch (Exception violation) when (violation is FormatException or RefusedRequestException or IOException)
        {
            Detail = violation.Message;
        }
        catch (OperationCanceledException)
        {
            return CloseReason.Broken;
        }

        return !await ReplyAsync() ? CloseReason.Broken : Detail.Length > 0 ? CloseReason.ProtocolError : null;
    }

    public async Task EndAsync()
    {
        if (_partial is not null && Detail.Length == 0) link.Close(); // Counts the incomplete request.
        Release();
        if (_decoder.Flush() is { } start) await PassAsync(start);
    }

    private static byte[] Text(ReadOnlySpan<byte> text) =>
        text.Length < 32 ? [(byte)(0xa0 + text.Length), .. text] : [0xda, (byte)(text.Length >> 8), (byte)text.Length, .. text];

    private async ValueTask ReadAsync(ReadOnlyMemory<byte> rest)
    {
        if (_partial is not null)
        {
            await _partial.AppendAsync(rest);
            rest = _partial.Bytes;
        }

        while (!rest.IsEmpty)
        {
            var length = _decoder.Measure(rest);
            if (_nonce is not null && length > PingBytesMax) throw new FormatException("the sender has no shared_key");
            if (length > memory.RequestBytesMax) throw new RefusedRequestException(Refusal.TooLarge(memory.RequestBytesMax));
            if (length > rest.Length)
            {
                if (_partial is not null) return;
                _partial = new(Memory, memory.RequestBytesMax, link, context.Time);
                await _partial.AppendAsync(rest);
                return;
            }

            _partial?.Dispose();
            _memory?.Finish();
            if (_nonce is not null) Authenticate(rest[..(int)length]);
            else if (ForwardDecoder.Open(rest[..(int)length]) is { } request) await StoreAsync(request);
            rest = _partial is null ? rest[(int)length..] : rest[(int)length..].ToArray();
            Release();
        }
    }

    private void Release()
    {
        _partial?.Dispose();
        _partial = null;
        _memory?.Dispose();
        _memory = null;
    }

    private async ValueTask StoreAsync(ForwardRequest request)
    {
        using var unpacked = request.Compression.Length == 0 ? null : await Memory.RunAsync(DecompressAsync, link.Closed);
        var (count, bytes) = (0, 0L);
        foreach (var record in RecordEnvelope.Split(_decoder.Read(request)))
        {
            if ((bytes += record.Bytes) > SentRecord.RequestBytesMax) throw new FormatException("a chunk expands to over 256 MiB");
            await PassAsync(record.CutTo(options.Messages.BytesMax));
            count++;
        }

        if (request.Chunk.IsEmpty) return;
        Acknowledge(request);
        _unacknowledged += count;

        async Task DecompressAsync(BodyMemory.Share share) =>
            request = request with { Entries = await RequestBody.UnpackAsync(request.Entries, request.Compression, share) };
    }

    /// <summary>
    /// Docker can wait for two acknowledgments at once, and reads each with a new buffer. If one buffer took both, the other wait would
    /// never end, and the container's remaining lines would be lost. So each is padded to fill a buffer.
    /// </summary>
    private void Acknowledge(ForwardRequest request)
    {
        byte[] ack = [.. Text("ack"u8), .. Text(request.Chunk.Span)];
        if (!request.IsOfGoLogger || _replies.Count >= GoWritersMax * GoReadBytes)
        {
            _replies.AddRange([Map + 1, .. ack]);
            return;
        }

        const int TextHeaderBytes = 3;
        byte[] start = [Map + 2, .. ack, .. Text("pad"u8)];
        _replies.AddRange([.. start, .. Text(new byte[GoReadBytes - start.Length - TextHeaderBytes])]);
    }

    private ValueTask PassAsync(SentRecord record) => _sender.PassAsync(DockerRecords.Complete(record, _sender.Peer.Address), context);

    private void Authenticate(ReadOnlyMemory<byte> ping)
    {
        var (host, salt, digest) = ForwardDecoder.ReadPing(ping);
        var key = Array.Find(options.SharedKey!.Load(), one => CryptographicOperations.FixedTimeEquals(digest, DigestOf(host, one)));
        _replies.AddRange([List + 5, .. Text("PONG"u8), key is null ? False : True, .. Text(key is null ? "shared_key mismatch"u8 : [])]);
        _replies.AddRange([.. Text(OwnName), .. Text(key is null ? [] : DigestOf(OwnName, key))]);
        _nonce = key is null ? throw new FormatException("the sender has another shared_key") : null;

        byte[] DigestOf(ReadOnlySpan<byte> name, string secret) => Encoding.ASCII.GetBytes(
            Convert.ToHexStringLower(SHA512.HashData([.. salt, .. name, .. _nonce!, .. Encoding.UTF8.GetBytes(secret)])));
    }

    /// <summary>Sends the replies to all requests of one read, which share a sync. Returns false if the connection has ended.</summary>
    private async Task<bool> ReplyAsync()
    {
        try
        {
            // Docker waits after each line. Senders of chunks, or of several requests at once, gain more from larger batches.
            if (_unacknowledged == 1) await context.Sink.MessagesDurablePromptly(context.Number).WaitAsync(link.Closed);
            else if (_unacknowledged > 1) await context.Sink.MessagesDurable(context.Number).WaitAsync(link.Closed);
            if (_replies.Count > 0) await link.Stream.WriteAsync(_replies.ToArray(), link.Closed);
            link.CountAcknowledged(_unacknowledged);
            _replies.Clear();
            _unacknowledged = 0;
            return true;
        }
        catch (Exception end) when (end is IOException or ObjectDisposedException or OperationCanceledException)
        {
            return false;
        }
    }
}
