using Massif.Reb.Protocol;

namespace Massif.Reb.Wire;

/// <summary>A batch with the digest of its header.</summary>
/// <param name="Seq">Its seq.</param>
/// <param name="Digest">The digest.</param>
public readonly record struct NamedBatch(ulong Seq, Digest Digest);

/// <summary>A source asks the replicas whether they have delivered these batches, and no others under the same numbers (R0).</summary>
public static class DeliveredBodies
{
    /// <summary>Most batches in a question.</summary>
    public const int Most = 256;

    private const int HeadBytes = 11 + sizeof(ulong);
    private const int EntryBytes = sizeof(ulong) + Digest.Length;

    /// <summary>Returns the body of a question.</summary>
    /// <param name="incarnation">The incarnation of the batches.</param>
    /// <param name="number">Connects the answer with the question.</param>
    /// <param name="batches">The batches, at most <see cref="Most"/>.</param>
    public static byte[] BuildQuestion(StreamIncarnation incarnation, ulong number, IReadOnlyCollection<NamedBatch> batches)
    {
        Invariant.Holds(batches.Count is > 0 and <= Most);
        var body = new byte[HeadBytes + (batches.Count * EntryBytes)];
        var writer = new WireWriter(body);
        writer.Incarnation(incarnation);
        writer.UInt64(number);
        foreach (var batch in batches)
        {
            writer.UInt64(batch.Seq);
            writer.Digest(batch.Digest);
        }

        return body;
    }

    /// <summary>Reads a question; null if it is malformed.</summary>
    public static NamedBatch[]? ReadQuestion(ReadOnlySpan<byte> body, out StreamIncarnation incarnation, out ulong number)
    {
        var reader = new WireReader(body);
        (incarnation, number) = (reader.Incarnation(), reader.UInt64());
        var (count, rest) = Math.DivRem(reader.Rest.Length, EntryBytes);
        if (!reader.Ok || rest != 0 || count is 0 or > Most) return null;
        var batches = new NamedBatch[count];
        for (var i = 0; i < count; i++) batches[i] = new(reader.UInt64(), reader.Digest());
        return batches;
    }

    /// <summary>Returns the body of an answer: the number of the question, and one byte for each of its batches.</summary>
    public static byte[] BuildAnswer(ulong number, IEnumerable<DeliveredAnswer> answers)
    {
        byte[] body = [.. new byte[sizeof(ulong)], .. answers.Select(answer => (byte)answer)];
        new WireWriter(body).UInt64(number);
        return body;
    }

    /// <summary>Reads an answer. It is empty if the body is malformed.</summary>
    public static ReadOnlySpan<byte> ReadAnswer(ReadOnlySpan<byte> body, out ulong number)
    {
        var reader = new WireReader(body);
        number = reader.UInt64();
        return reader.Rest;
    }
}

/// <summary>What a replica knows of a batch in a question.</summary>
public enum DeliveredAnswer : byte
{
    /// <summary>It has not delivered it, or has delivered another one under its seq.</summary>
    No,

    /// <summary>It has delivered it with the same digest.</summary>
    Yes,

    /// <summary>It is past that seq, but no longer has the digest. From feature level 4.</summary>
    Forgotten,
}
