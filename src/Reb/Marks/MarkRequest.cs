using Massif.Reb.Wire;

namespace Massif.Reb.Marks;

/// <summary>An edge asks the replicas for the marks that it has deposited (R20).</summary>
/// <param name="Nonce">Differs for each start of the edge, so that a replayed response does not count.</param>
/// <param name="Answered">One bit for each replica that need not respond again, by its index.</param>
public readonly record struct MarkRequest(ulong Nonce, ulong Answered)
{
    /// <summary>The edge repeats its request after this time. A replica responds at most twice as often.</summary>
    public const int RepeatMilliseconds = 500;

    /// <summary>Reads a body; null if it is malformed.</summary>
    public static MarkRequest? Read(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var nonce = reader.UInt64();
        var answered = reader.UInt64();
        return reader.OkAndEmpty ? new(nonce, answered) : null;
    }

    /// <summary>Returns the body of an envelope.</summary>
    public byte[] ToBytes()
    {
        var body = new byte[2 * sizeof(ulong)];
        var writer = new WireWriter(body);
        writer.UInt64(Nonce);
        writer.UInt64(Answered);
        return body;
    }
}
