using Massif.Reb.Protocol;

namespace Massif.Reb.Wire;

/// <summary>The header of a batch, on which replicas agree (R2). Its hash d, the SHA-256 of these bytes, identifies the batch.</summary>
/// <param name="Instance">Epoch, stream, incarnation and seq.</param>
/// <param name="Channel">Index of the channel in the domain description.</param>
/// <param name="PayloadLength">Length of the payload in bytes.</param>
/// <param name="UnpackedLength">Length of the unpacked payload in bytes; never below the length of the payload.</param>
/// <param name="PayloadHash">SHA-256 of the payload.</param>
/// <param name="WallNanoseconds">The source's wall clock when the batch was closed, nanoseconds since 1970 UTC.</param>
/// <param name="MonotonicNanoseconds">The source's monotonic clock at the same moment; comparable only within one boot.</param>
/// <param name="BootId">Identity of the boot of the source's machine.</param>
public readonly record struct BatchHeader(
    InstanceId Instance,
    byte Channel,
    int PayloadLength,
    int UnpackedLength,
    Digest PayloadHash,
    long WallNanoseconds,
    long MonotonicNanoseconds,
    Guid BootId)
{
    /// <summary>Length of the encoded header in bytes.</summary>
    public const int Length = 1 + 23 + 1 + 4 + 4 + Digest.Length + 8 + 8 + 16;

    /// <summary>Version of the encoded header; another one is refused.</summary>
    public const byte Version = 4;

    // The same length as version 4: each of the two lengths has 24 bits, and the tenant follows them.
    private const byte TenantVersion = 5;
    private const int LengthBits = 24, LengthMask = (1 << LengthBits) - 1;

    /// <summary>Gets the number of the tenant whose events it has; 0 for the owner of the edge, as always below feature level 4.</summary>
    public ushort Tenant { get; init; }

    /// <summary>Writes the canonical form.</summary>
    public void Write(Span<byte> destination)
    {
        var writer = new WireWriter(destination);
        writer.Byte(Tenant == 0 ? Version : TenantVersion);
        writer.Instance(Instance);
        writer.Byte(Channel);
        Invariant.Holds(Tenant == 0 || (PayloadLength | UnpackedLength) <= LengthMask);
        var unpackedAt = Tenant == 0 ? 32 : LengthBits;
        writer.UInt64((uint)PayloadLength | ((ulong)(uint)UnpackedLength << unpackedAt) | ((ulong)Tenant << (2 * LengthBits)));
        writer.Digest(PayloadHash);
        writer.Int64(WallNanoseconds);
        writer.Int64(MonotonicNanoseconds);
        BootId.TryWriteBytes(writer.Next(16));
        Invariant.Holds(writer.Written == Length);
    }

    /// <summary>Reads the canonical form; false for anything that a correct source does not write.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out BatchHeader header)
    {
        header = default;
        var reader = new WireReader(bytes);
        var version = reader.Byte();
        if (version is not (Version or TenantVersion)) return false;
        var instance = reader.Instance();
        var channel = reader.Byte();
        var sizes = reader.UInt64();
        var (length, unpacked, tenant) = version == Version
            ? ((uint)sizes, (uint)(sizes >> 32), default(ushort))
            : ((uint)(sizes & LengthMask), (uint)((sizes >> LengthBits) & LengthMask), (ushort)(sizes >> (2 * LengthBits)));
        if (version == TenantVersion && tenant == 0) return false;
        var hash = reader.Digest();
        var wall = reader.Int64();
        var monotonic = reader.Int64();
        var boot = reader.Bytes(16);

        // An empty batch is never published. If one were accepted, the code that stores and serves payloads would not recognise it.
        if (!reader.OkAndEmpty || length == 0 || unpacked < length || unpacked > int.MaxValue || instance.Seq == 0) return false;
        header = new(instance, channel, (int)length, (int)unpacked, hash, wall, monotonic, new Guid(boot)) { Tenant = tenant };
        return true;
    }
}
