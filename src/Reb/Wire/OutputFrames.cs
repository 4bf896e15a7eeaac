using System.Text;
using Massif.Reb.Protocol;

namespace Massif.Reb.Wire;

/// <summary>An output in frames.</summary>
/// <param name="Number">Its number, which is never used again.</param>
/// <param name="Revision">Rises when it sends something else.</param>
public readonly record struct OutputKey(uint Number, uint Revision)
{
    /// <summary>Returns the key of the built-in output that feeds the broker of a gateway. Requires feature level 2.</summary>
    public static OutputKey OfBroker(Domain.NodeIndex gateway) => new(0x8000_0000 + gateway.Value, 1);
}

/// <summary>Figures of an output, for people.</summary>
/// <param name="Queued">Records, notifications or tickets that wait at the gateway, although their positions are acknowledged.</param>
/// <param name="Shortened">Records that were shortened to fit the destination.</param>
/// <param name="Gaps">Records that have reported a gap.</param>
public readonly record struct OutputCounts(uint Queued, uint Shortened, uint Gaps);

/// <summary>What a gateway says about an output (F5).</summary>
/// <param name="Output">The output.</param>
/// <param name="Life">Number of the gateway's state, which rises at each start; 0 while it asks where it stood.</param>
/// <param name="Position">Everything up to here is written.</param>
/// <param name="Records">Records written since the output began, for people.</param>
/// <param name="Refused">Records that the destination refused for good, for people.</param>
/// <param name="Error">Why nothing is written at the moment; empty if nothing is wrong.</param>
public sealed record OutputAck(OutputKey Output, ulong Life, ulong Position, ulong Records, ulong Refused, string Error)
{
    /// <summary>What a sorted output has written after the position; null for other outputs.</summary>
    public SortCursor? Sorted { get; init; }

    /// <summary>The position after which the gateway needs items. It is further on while events wait in a sorted output.</summary>
    public ulong Consumed { get => Math.Max(field, Position); init; }

    /// <summary>Further figures. Any but the default require feature level 5.</summary>
    public OutputCounts Counts { get; init; }
}

/// <summary>What a replica remembers of a gateway (F5).</summary>
/// <param name="Output">The output.</param>
/// <param name="Life">The highest life that it heard of; 0 for none.</param>
/// <param name="Position">The position of that life; for none, the one before the begin of the output.</param>
public sealed record OutputMemory(OutputKey Output, ulong Life, ulong Position)
{
    /// <inheritdoc cref="OutputAck.Sorted"/>
    public SortCursor? Sorted { get; init; }
}

/// <summary>All outputs of a domain, as the replicas agreed on them.</summary>
/// <param name="Keys">The number and revision of each output, and the position before its begin, in the order of the text.</param>
/// <param name="Text">The definitions in YAML.</param>
public sealed record AgreedOutputs(IReadOnlyList<(OutputKey Key, ulong Start)> Keys, string Text)
{
    /// <summary>Gets a number that rises with each decision, so that a gateway does not go back to an earlier list.</summary>
    public ulong Version { get; init; }

    /// <summary>Gets the last epoch with which an operator restarted the domain; 0 if none did.</summary>
    public uint RestartEpoch { get; init; }

    /// <summary>Gets the position at which the feed went on then. What a gateway had above it was not agreed on.</summary>
    public ulong RestartPosition { get; init; }

    /// <summary>Gets the number of the tenant whose outputs these are.</summary>
    public ushort Tenant { get; init; }
}

/// <summary>The frames between replicas and gateways.</summary>
public static class OutputFrames
{
    /// <summary>Longest text about a trouble in bytes of UTF-8.</summary>
    public const int MaxErrorBytes = 600;

    /// <summary>Most digests in a frame.</summary>
    public const int DigestsMax = 1_024;

    private const int KeyLength = 8;
    private const int ListHeadLength = 8 + 4 + 8 + 2;
    private const ushort HasTenant = 0x8000; // In the number of outputs, which the tenant then follows.
    private const uint IsSorted = 0x8000_0000; // In an acknowledgement's revision. The consumed position and a cursor precede the error.
    private const uint HasCounts = 0x4000_0000; // Likewise. The counts come last before the error.

    /// <summary>Returns an acknowledgement.</summary>
    public static byte[] Build(OutputAck ack)
    {
        var error = Encoding.UTF8.GetBytes(ack.Error).AsSpan();
        if (error.Length > MaxErrorBytes) error = error[..MaxErrorBytes];
        var sortedLength = ack.Sorted is null ? 0 : sizeof(ulong) + SortCursor.Length;
        var countsLength = ack.Counts == default ? 0 : 3 * sizeof(uint);
        var frame = ReplicaFrames.New(FrameType.OutputAck, KeyLength + 32 + sortedLength + countsLength + error.Length, out var writer);
        var flags = (sortedLength == 0 ? 0 : IsSorted) | (countsLength == 0 ? 0 : HasCounts);
        Write(ref writer, ack.Output with { Revision = ack.Output.Revision | flags });
        writer.UInt64(ack.Life);
        writer.UInt64(ack.Position);
        writer.UInt64(ack.Records);
        writer.UInt64(ack.Refused);
        if (ack.Sorted is { } cursor)
        {
            writer.UInt64(ack.Consumed);
            writer.Bytes(cursor.ToBytes());
        }

        if (countsLength > 0)
        {
            writer.UInt32(ack.Counts.Queued);
            writer.UInt32(ack.Counts.Shortened);
            writer.UInt32(ack.Counts.Gaps);
        }

        writer.Bytes(error);
        return frame;
    }

    /// <summary>Reads the body of an acknowledgement.</summary>
    public static OutputAck? ReadAck(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var (key, life, position, records, refused) =
            (ReadKey(ref reader), reader.UInt64(), reader.UInt64(), reader.UInt64(), reader.UInt64());
        var isSorted = (key.Revision & IsSorted) != 0;
        var consumed = isSorted ? reader.UInt64() : 0;
        var cursor = isSorted ? ReadCursor(ref reader) : null;
        var counts = (key.Revision & HasCounts) == 0 ? default : new OutputCounts(reader.UInt32(), reader.UInt32(), reader.UInt32());
        if (!reader.Ok || reader.Rest.Length > MaxErrorBytes) return null;
        key = key with { Revision = key.Revision & ~(IsSorted | HasCounts) };
        return new(key, life, position, records, refused, Encoding.UTF8.GetString(reader.Rest))
        {
            Consumed = consumed,
            Sorted = cursor,
            Counts = counts,
        };
    }

    /// <summary>Returns what a replica remembers.</summary>
    public static byte[] Build(OutputMemory memory)
    {
        var cursor = memory.Sorted?.ToBytes() ?? [];
        var frame = ReplicaFrames.New(FrameType.OutputMemory, KeyLength + 16 + cursor.Length, out var writer);
        Write(ref writer, memory.Output);
        writer.UInt64(memory.Life);
        writer.UInt64(memory.Position);
        writer.Bytes(cursor);
        return frame;
    }

    /// <summary>Reads the body of what a replica remembers.</summary>
    public static OutputMemory? ReadMemory(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var memory = new OutputMemory(ReadKey(ref reader), reader.UInt64(), reader.UInt64());
        if (!reader.Rest.IsEmpty) memory = memory with { Sorted = ReadCursor(ref reader) };
        return reader.OkAndEmpty ? memory : null;
    }

    /// <summary>Returns a frame that names one position: a question of a gateway, or what is gone.</summary>
    public static byte[] Build(FrameType type, OutputKey output, ulong position)
    {
        var frame = ReplicaFrames.New(type, KeyLength + 8, out var writer);
        Write(ref writer, output);
        writer.UInt64(position);
        return frame;
    }

    /// <summary>Reads the body of a frame that names one position.</summary>
    public static bool TryReadPosition(ReadOnlySpan<byte> body, out OutputKey output, out ulong position)
    {
        var reader = new WireReader(body);
        (output, position) = (ReadKey(ref reader), reader.UInt64());
        return reader.OkAndEmpty;
    }

    /// <summary>Returns the digests of positions in a row; a position with nothing for the output takes one byte.</summary>
    public static byte[] Build(OutputKey output, ulong first, ReadOnlySpan<Digest> digests)
    {
        var length = KeyLength + 8 + digests.Length;
        foreach (var digest in digests) length += digest == default ? 0 : Digest.Length;
        var frame = ReplicaFrames.New(FrameType.OutputDigests, length, out var writer);
        Write(ref writer, output);
        writer.UInt64(first);
        foreach (var digest in digests)
        {
            writer.Byte(digest == default ? (byte)0 : (byte)1);
            if (digest != default) writer.Digest(digest);
        }

        return frame;
    }

    /// <summary>Reads the body of digests; null if it has another form.</summary>
    public static Digest[]? ReadDigests(ReadOnlySpan<byte> body, out OutputKey output, out ulong first)
    {
        var reader = new WireReader(body);
        (output, first) = (ReadKey(ref reader), reader.UInt64());
        var digests = new List<Digest>();
        while (reader.Ok && !reader.Rest.IsEmpty && digests.Count <= DigestsMax)
            digests.Add(reader.Byte() == 0 ? default : reader.Digest());
        return reader.OkAndEmpty && digests.Count is > 0 and <= DigestsMax ? [.. digests] : null;
    }

    /// <summary>Returns an item.</summary>
    public static byte[] Build(OutputKey output, ulong position, in OutputItemHead head, ReadOnlySpan<byte> payload)
    {
        var frame = ReplicaFrames.New(FrameType.OutputItem, KeyLength + 8 + head.Length + payload.Length, out var writer);
        Write(ref writer, output);
        writer.UInt64(position);
        head.Write(writer.Next(head.Length));
        writer.Bytes(payload);
        return frame;
    }

    /// <summary>Reads the body of an item. Hashes are not checked here.</summary>
    public static bool TryReadItem(
        ReadOnlyMemory<byte> body, out OutputKey output, out ulong position, out OutputItemHead head, out ReadOnlyMemory<byte> payload)
    {
        var reader = new WireReader(body.Span);
        (output, position) = (ReadKey(ref reader), reader.UInt64());
        var isHead = OutputItemHead.TryRead(reader.Rest, out head);
        reader.Bytes(head.Length);
        payload = body[^reader.Rest.Length..];
        return reader.Ok && isHead;
    }

    /// <summary>Returns the list of outputs. Correct replicas send equal bytes.</summary>
    public static byte[] Build(AgreedOutputs outputs)
    {
        var text = Encoding.UTF8.GetBytes(outputs.Text);
        var length = ListHeadLength + ((KeyLength + 8) * outputs.Keys.Count) + text.Length + (outputs.Tenant == 0 ? 0 : sizeof(ushort));
        var frame = ReplicaFrames.New(FrameType.OutputList, length, out var writer);
        writer.UInt64(outputs.Version);
        writer.UInt32(outputs.RestartEpoch);
        writer.UInt64(outputs.RestartPosition);
        writer.UInt16((ushort)(outputs.Keys.Count | (outputs.Tenant == 0 ? 0 : HasTenant)));
        if (outputs.Tenant != 0) writer.UInt16(outputs.Tenant);
        foreach (var (key, start) in outputs.Keys)
        {
            Write(ref writer, key);
            writer.UInt64(start);
        }

        writer.Bytes(text);
        return frame;
    }

    /// <summary>Returns the tenant that the body of a list of outputs names, without reading the rest.</summary>
    public static ushort TenantOfList(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body[Math.Min(body.Length, ListHeadLength - sizeof(ushort))..]);
        return (reader.UInt16() & HasTenant) == 0 ? default : reader.UInt16();
    }

    /// <summary>Reads the body of a list of outputs. The text is not checked here.</summary>
    public static AgreedOutputs? ReadList(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var (version, epoch, position) = (reader.UInt64(), reader.UInt32(), reader.UInt64());
        var count = reader.UInt16();
        var tenant = (count & HasTenant) == 0 ? default : reader.UInt16();
        var keys = new (OutputKey Key, ulong Start)[Math.Min(count & ~HasTenant, Domain.DomainDescription.OutputsMax)];
        for (var i = 0; i < keys.Length; i++) keys[i] = (ReadKey(ref reader), reader.UInt64());
        if (!reader.Ok) return null;
        var text = Encoding.UTF8.GetString(reader.Rest);
        return new(keys, text) { Version = version, RestartEpoch = epoch, RestartPosition = position, Tenant = tenant };
    }

    private static void Write(ref WireWriter writer, OutputKey output)
    {
        writer.UInt32(output.Number);
        writer.UInt32(output.Revision);
    }

    private static SortCursor? ReadCursor(ref WireReader reader) =>
        reader.Bytes(SortCursor.Length) is { IsEmpty: false } bytes ? SortCursor.Read(bytes) : null;

    private static OutputKey ReadKey(ref WireReader reader) => new(reader.UInt32(), reader.UInt32());
}
