namespace Massif.Reb.Protocol;

/// <summary>One shard of a message, as its source has authenticated it.</summary>
/// <param name="Message">The ID of the message. It is a hash that covers the epoch and the content.</param>
/// <param name="Length">The length of the message.</param>
/// <param name="Needed">How many shards rebuild it.</param>
/// <param name="Total">How many shards it has.</param>
/// <param name="Index">The number of this one, from 0.</param>
/// <param name="Bytes">Its bytes, which the receiver may keep.</param>
public readonly record struct Shard(Digest Message, int Length, int Needed, int Total, int Index, ReadOnlyMemory<byte> Bytes);

/// <summary>What became of a shard.</summary>
public enum ShardVerdict : byte
{
    /// <summary>It waits for others.</summary>
    Kept,

    /// <summary>It completes its message.</summary>
    Complete,

    /// <summary>It is a duplicate, or its message was complete before.</summary>
    Surplus,

    /// <summary>Its counts are not those of the domain.</summary>
    WrongCounts,

    /// <summary>Its index is not below the total.</summary>
    WrongIndex,

    /// <summary>Its length does not fit the message, or the message is too long.</summary>
    WrongLength,

    /// <summary>An earlier shard with the same ID states another length.</summary>
    Conflict,
}

/// <summary>Collects the shards of one source until they rebuild a message (O7).</summary>
/// <param name="coder">The code of the domain.</param>
/// <param name="lengthMax">The longest message.</param>
/// <param name="bytesMax">The memory for incomplete messages. Beyond it, the oldest are dropped, and the source repeats them.</param>
public sealed class ShardAssembler(ErasureCoder coder, int lengthMax, long bytesMax)
{
    /// <summary>The most messages that it remembers, complete or not.</summary>
    public const int MessagesMax = 1_024;

    private readonly Dictionary<Digest, Message> _messages = [];
    private readonly Queue<Digest> _order = [];

    /// <summary>Gets the bytes of the shards that wait.</summary>
    public long Bytes { get; private set; }

    /// <summary>Gets how many incomplete messages were dropped.</summary>
    public long Dropped { get; private set; }

    /// <summary>Adds a shard. If it is the last one that is needed, returns all of them for <see cref="ErasureCoder.Decode"/>.</summary>
    public ShardVerdict Add(in Shard shard, out IReadOnlyList<(int Index, ReadOnlyMemory<byte> Bytes)> complete)
    {
        complete = [];
        if (shard.Needed != coder.Needed || shard.Total != coder.Total) return ShardVerdict.WrongCounts;
        if (shard.Index < 0 || shard.Index >= coder.Total) return ShardVerdict.WrongIndex;
        if (shard.Length < 1 || shard.Length > lengthMax || shard.Bytes.Length != coder.ShardLength(shard.Length))
            return ShardVerdict.WrongLength;
        if (!_messages.TryGetValue(shard.Message, out var message))
        {
            _messages.Add(shard.Message, message = new(shard.Length));
            _order.Enqueue(shard.Message);
        }

        var index = shard.Index;
        if (message.Length != shard.Length) return ShardVerdict.Conflict;
        if (message.Shards is not { } shards || shards.Exists(known => known.Index == index)) return ShardVerdict.Surplus;
        shards.Add((index, shard.Bytes));
        Bytes += shard.Bytes.Length;
        if (shards.Count == coder.Needed) complete = Take(message);
        while (Bytes > bytesMax || _order.Count > MessagesMax)
        {
            _messages.Remove(_order.Dequeue(), out var oldest);
            if (Take(oldest!).Count > 0) Dropped++;
        }

        return complete.Count > 0 ? ShardVerdict.Complete : ShardVerdict.Kept;
    }

    private List<(int Index, ReadOnlyMemory<byte> Bytes)> Take(Message message)
    {
        var shards = message.Shards ?? [];
        Bytes -= shards.Sum(shard => shard.Bytes.Length);
        message.Shards = null;
        return shards;
    }

    private sealed class Message(int length)
    {
        public int Length => length;

        public List<(int Index, ReadOnlyMemory<byte> Bytes)>? Shards { get; set; } = []; // Null once it is complete.
    }
}
