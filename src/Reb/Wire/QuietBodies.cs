using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Reb.Wire;

/// <summary>From an edge to the replicas: it needs the promises of the other edges.</summary>
/// <param name="WantsToHold">Set only by release 0.4.0, and ignored.</param>
/// <param name="Known">The digest of the last notice. Only release 0.4.0 reads it.</param>
/// <param name="Watermark">The watermark for which its open batch will wait, in nanoseconds since 1970 UTC; 0 for none.</param>
public readonly record struct QuietRequest(bool WantsToHold, Digest Known, long Watermark)
{
    /// <summary>Watermarks are rounded up to multiples of 25 ms, which limits the rate of requests and notices.</summary>
    public const long StepNanoseconds = 25_000_000;

    /// <summary>Returns the next multiple of <see cref="StepNanoseconds"/> at or after a time.</summary>
    public static long RoundUp(long time) => (time + StepNanoseconds - 1) / StepNanoseconds * StepNanoseconds;

    /// <summary>Reads the body of an envelope; null if it is malformed.</summary>
    public static QuietRequest? Read(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var request = new QuietRequest(reader.Byte() != 0, reader.Digest(), reader.Int64());
        return reader.OkAndEmpty ? request : null;
    }

    /// <summary>Returns the body of an envelope.</summary>
    public byte[] ToBytes()
    {
        var body = new byte[1 + Digest.Length + sizeof(long)];
        var writer = new WireWriter(body);
        writer.Byte(WantsToHold ? (byte)1 : (byte)0);
        writer.Digest(Known);
        writer.Int64(Watermark);
        return body;
    }
}

/// <summary>From a replica to all edges, when one of them requests promises.</summary>
/// <param name="Digest">The digest of <paramref name="Outline"/>. Zeros keep an edge of release 0.4.0 from holding batches.</param>
/// <param name="Watermark">The highest watermark that an edge has requested.</param>
/// <param name="Outline">Set only by release 0.4.0, and ignored.</param>
public readonly record struct QuietNotice(Digest Digest, long Watermark, ReadOnlyMemory<byte> Outline = default)
{
    /// <summary>Reads the body of an envelope; null if it is malformed.</summary>
    public static QuietNotice? Read(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var notice = new QuietNotice(reader.Digest(), reader.Int64(), reader.Rest.ToArray());
        return reader.Ok && (reader.Rest.IsEmpty || Digest.Of(reader.Rest) == notice.Digest) ? notice : null;
    }

    /// <summary>Returns the body of an envelope.</summary>
    public byte[] ToBytes()
    {
        var body = new byte[Digest.Length + sizeof(long) + Outline.Length];
        var writer = new WireWriter(body);
        writer.Digest(Digest);
        writer.Int64(Watermark);
        writer.Bytes(Outline.Span);
        return body;
    }
}

/// <summary>From an idle machine of an edge to the replicas: its part of an <see cref="IdlePromise"/>.</summary>
/// <param name="Incarnation">The incarnation of its bulk stream.</param>
/// <param name="LastSeq">The last batch that it has closed; 0 for none.</param>
/// <param name="Time">Its trusted time, in nanoseconds since 1970 UTC. No later batch has an earlier one.</param>
/// <param name="IsPaired">Whether the edge has a second machine, which must promise too.</param>
public readonly record struct PromiseBody(ulong Incarnation, ulong LastSeq, long Time, bool IsPaired)
{
    /// <summary>Returns whether the edges of a domain make promises.</summary>
    public static bool IsUsedIn(DomainDescription domain) => domain.Has(Feature.IdlePromises) && domain.Edges.Count <= IdlePromise.EdgesMax;

    /// <summary>Reads the body of an envelope; null if it is malformed.</summary>
    public static PromiseBody? Read(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var promise = new PromiseBody(reader.UInt64(), reader.UInt64(), reader.Int64(), reader.Byte() != 0);
        return reader.OkAndEmpty ? promise : null;
    }

    /// <summary>Returns the body of an envelope.</summary>
    public byte[] ToBytes()
    {
        var body = new byte[sizeof(ulong) + sizeof(ulong) + sizeof(long) + 1];
        var writer = new WireWriter(body);
        writer.UInt64(Incarnation);
        writer.UInt64(LastSeq);
        writer.Int64(Time);
        writer.Byte(IsPaired ? (byte)1 : (byte)0);
        return body;
    }
}
