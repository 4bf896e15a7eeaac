using System.Buffers.Binary;
using System.Net;

namespace Massif.Mis.Edge.Inputs.Gelf;

/// <summary>Puts together messages that arrive in several datagrams (Graylog, "GELF via UDP").</summary>
/// <remarks>
/// A chunk begins with the bytes 1E 0F, the id of the message (8 bytes), its number and the number of all chunks. At the limits the oldest
/// incomplete message is given up. One address gets three quarters of each limit, and then loses its own oldest. Not thread-safe.
/// </remarks>
internal sealed class GelfChunks
{
    /// <summary>Most bytes of incomplete messages: 16 MiB.</summary>
    public const int BytesMax = 16 * 1024 * 1024;

    /// <summary>How long the chunks of a message may take: 5 s.</summary>
    public const long MillisecondsMax = 5_000;

    private const int HeaderBytes = 12;
    private const int ChunksMax = 128;
    private const int MessagesMax = 4_096;
    private const int ChunkCost = 64; // Objects and references beside the bytes.

    private readonly Dictionary<(IPAddress Sender, ulong Id), LinkedListNode<Partial>> _partial = [];
    private readonly LinkedList<Partial> _oldestFirst = [];
    private readonly Dictionary<IPAddress, SenderUsage> _senders = [];
    private int _bytes;

    /// <summary>Gets how many messages were given up, because chunks were missing.</summary>
    public long Incomplete { get; private set; }

    /// <summary>Returns whether a datagram is a chunk.</summary>
    public static bool IsChunk(ReadOnlySpan<byte> datagram) => datagram is [0x1E, 0x0F, ..];

    /// <summary>Takes a chunk. Returns the whole message if it was the last one missing.</summary>
    /// <param name="sender">Its sender. Chunks of different senders never become one message.</param>
    /// <param name="datagram">The datagram.</param>
    /// <param name="now">Milliseconds of a monotonic clock.</param>
    public ReadOnlyMemory<byte>? Add(IPAddress sender, ReadOnlySpan<byte> datagram, long now)
    {
        GiveUp(now);
        if (datagram.Length <= HeaderBytes || datagram[11] is 0 or > ChunksMax || datagram[10] >= datagram[11])
        {
            Incomplete++;
            return null;
        }

        var (number, count) = (datagram[10], datagram[11]);
        var chunk = datagram[HeaderBytes..];
        var key = (sender, BinaryPrimitives.ReadUInt64BigEndian(datagram[2..]));
        if (!_senders.TryGetValue(sender, out var own)) _senders.Add(sender, own = new());
        if (!_partial.TryGetValue(key, out var node))
        {
            node = _oldestFirst.AddLast(new Partial(key, new byte[count][], now));
            _partial.Add(key, node);
            node.Value.AtSender = own.OldestFirst.AddLast(node);
            _bytes += count * sizeof(long);
            own.Bytes += count * sizeof(long);
        }

        var message = node.Value;
        if (number >= message.Chunks.Length || message.Chunks[number] is not null) return null; // A repeated datagram.
        message.Chunks[number] = chunk.ToArray();
        message.Missing--;
        message.Bytes += chunk.Length + ChunkCost;
        _bytes += chunk.Length + ChunkCost;
        own.Bytes += chunk.Length + ChunkCost;
        if (message.Missing == 0)
        {
            Remove(node);
            return message.Join();
        }

        while (own.Bytes > BytesMax / 4 * 3 || own.OldestFirst.Count > MessagesMax / 4 * 3) GiveUp(own.OldestFirst.First!.Value);
        while (_bytes > BytesMax || _partial.Count > MessagesMax) GiveUp(_oldestFirst.First!);
        return null;
    }

    /// <summary>Gives up the messages whose time is over.</summary>
    public void GiveUp(long now)
    {
        while (_oldestFirst.First is { } oldest && now - oldest.Value.Began > MillisecondsMax) GiveUp(oldest);
    }

    private void GiveUp(LinkedListNode<Partial> node)
    {
        Remove(node);
        Incomplete++;
    }

    private void Remove(LinkedListNode<Partial> node)
    {
        _oldestFirst.Remove(node);
        _partial.Remove(node.Value.Key);
        var bytes = node.Value.Bytes + (node.Value.Chunks.Length * sizeof(long));
        _bytes -= bytes;
        var own = _senders[node.Value.Key.Sender];
        own.Bytes -= bytes;
        own.OldestFirst.Remove(node.Value.AtSender!);
        if (own.OldestFirst.Count == 0) _senders.Remove(node.Value.Key.Sender);
    }

    private sealed class SenderUsage
    {
        public LinkedList<LinkedListNode<Partial>> OldestFirst { get; } = [];

        public int Bytes { get; set; }
    }

    private sealed class Partial((IPAddress Sender, ulong Id) key, byte[]?[] chunks, long began)
    {
        public (IPAddress Sender, ulong Id) Key => key;

        public byte[]?[] Chunks => chunks;

        public long Began => began;

        public LinkedListNode<LinkedListNode<Partial>>? AtSender { get; set; }

        public int Missing { get; set; } = chunks.Length;

        public int Bytes { get; set; }

        public ReadOnlyMemory<byte> Join()
        {
            var (whole, length) = (new byte[chunks.Sum(chunk => chunk!.Length)], 0);
            foreach (var chunk in chunks)
            {
                chunk!.CopyTo(whole, length);
                length += chunk.Length;
            }

            return whole;
        }
    }
}
