namespace Massif.Broker.Queues;

/// <summary>Where a message is in its queue. For ordered messages it is the same at every gateway.</summary>
/// <remarks>The time comes first, because a disaster recovery can reuse positions.</remarks>
/// <param name="Time">The agreed time of its cut, in nanoseconds since 1970 UTC. For a crash-tolerant message, when it arrived.</param>
/// <param name="Position">Its position in the feed. For a crash-tolerant message, its time again.</param>
/// <param name="Index">Its index in the batch, or <see cref="End"/>.</param>
internal readonly record struct Place(long Time, ulong Position, ushort Index)
{
    /// <summary>The index after all messages of a position.</summary>
    public const ushort End = ushort.MaxValue;

    public static Place Max(Place left, Place right) => left.IsAfter(right) ? left : right;

    public static Place AtTime(long time) => new(time, (ulong)time, End);

    public static Place Read(BinaryReader reader) => new(reader.ReadInt64(), reader.ReadUInt64(), reader.ReadUInt16());

    public bool IsAfter(in Place other) =>
        Time != other.Time ? Time > other.Time : Position != other.Position ? Position > other.Position : Index > other.Index;

    public void Write(BinaryWriter writer)
    {
        writer.Write(Time);
        writer.Write(Position);
        writer.Write(Index);
    }
}

/// <summary>The three queues of a broker. A session has a cursor in each.</summary>
internal static class Lane
{
    public const int Bulk = 0, Urgent = 1, Direct = 2, Count = 3;
}

/// <summary>Writes and reads the records of a broker's logs and registers.</summary>
internal static class Records
{
    public static byte[] Write(Action<BinaryWriter> write)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        write(writer);
        return bytes.ToArray();
    }

    public static BinaryReader Open(byte[] bytes) => new(new MemoryStream(bytes));
}
