using System.Buffers;
using System.Buffers.Binary;
using System.Numerics;
using System.Text;
using Massif.Events;

namespace Massif.Query.Intel;

/// <summary>What an indicator describes. The numbers are stored.</summary>
public enum IndicatorType : byte
{
    /// <summary>An IP address or network.</summary>
    Address = 0,

    /// <summary>A domain name with its subdomains.</summary>
    Domain = 1,

    /// <summary>A URL without its scheme.</summary>
    Url = 2,

    /// <summary>An email address.</summary>
    Email = 3,

    /// <summary>An MD5, SHA-1, SHA-256 or SHA-512 hash.</summary>
    Hash = 4,
}

/// <summary>An entry of an indicator list, or an edit of one.</summary>
/// <param name="Key">The type in one byte, followed by the normalized value (docs/internals/formats.md).</param>
/// <param name="Expires">The time from which events do not match, in seconds since 1970 UTC.</param>
public readonly record struct Indicator(ReadOnlyMemory<byte> Key, uint Expires)
{
    /// <summary>The expiry of an entry that has none.</summary>
    public const uint Never = uint.MaxValue;

    /// <summary>The expiry of an edit that removes the entry.</summary>
    public const uint Removed = 0;

    /// <summary>The maximum length of a key in bytes.</summary>
    public const int KeyBytesMax = 1_024;

    /// <summary>The prefix length of the largest network.</summary>
    public const int PrefixMin = 8;

    private const int Overhead = sizeof(ushort) + sizeof(uint);

    /// <summary>Gets the type.</summary>
    public IndicatorType Type => (IndicatorType)Key.Span[0];

    /// <summary>Gets the length of the binary form.</summary>
    public int Bytes => Key.Length + Overhead;

    /// <summary>Gets the expiry as a time; null if there is none.</summary>
    public DateTimeOffset? ExpiresAt => Expires == Never ? null : DateTimeOffset.FromUnixTimeSeconds(Expires);

    /// <summary>Converts a time to an expiry.</summary>
    public static uint ExpiryOf(DateTimeOffset? time) => (uint)Math.Clamp(time?.ToUnixTimeSeconds() ?? Never, 1, Never);

    /// <summary>Reads a sequence of binary forms. The keys refer to <paramref name="records"/>.</summary>
    /// <exception cref="FormatException">A record is truncated or invalid.</exception>
    public static IEnumerable<Indicator> ReadAll(ReadOnlyMemory<byte> records)
    {
        while (!records.IsEmpty)
        {
            if (records.Length < Overhead || BinaryPrimitives.ReadUInt16LittleEndian(records.Span) > records.Length - Overhead)
                throw new FormatException("an indicator is truncated");
            var next = Read(records);
            if (!IsKey(next.Key.Span)) throw new FormatException("an indicator is invalid");
            yield return next;
            records = records[next.Bytes..];
        }
    }

    /// <summary>Appends the binary form.</summary>
    public void Write(IBufferWriter<byte> destination)
    {
        var record = destination.GetSpan(Bytes);
        BinaryPrimitives.WriteUInt16LittleEndian(record, (ushort)Key.Length);
        BinaryPrimitives.WriteUInt32LittleEndian(record[sizeof(ushort)..], Expires);
        Key.Span.CopyTo(record[Overhead..]);
        destination.Advance(Bytes);
    }

    /// <summary>Returns the value as text.</summary>
    public override string ToString()
    {
        var value = Key.Span[1..];
        if (Type != IndicatorType.Address)
            return Type == IndicatorType.Hash ? Convert.ToHexStringLower(value) : Encoding.UTF8.GetString(value);
        _ = IpAddress.TryRead(value[1..], out var address);
        return value[0] == 8 * (value.Length - 1) ? address.ToString() : FormattableString.Invariant($"{address}/{value[0]}");
    }

    internal static Indicator Read(ReadOnlyMemory<byte> record) => new(
        record.Slice(Overhead, BinaryPrimitives.ReadUInt16LittleEndian(record.Span)),
        BinaryPrimitives.ReadUInt32LittleEndian(record.Span[sizeof(ushort)..]));

    /// <summary>Returns the bucket of a key, which is the same on every machine.</summary>
    internal static byte BucketOf(ReadOnlySpan<byte> key)
    {
        var crc = 0u;
        foreach (var next in key) crc = BitOperations.Crc32C(crc, next);
        return (byte)crc;
    }

    private static bool IsKey(ReadOnlySpan<byte> key) => key.Length is > 1 and <= KeyBytesMax && (IndicatorType)key[0] switch
    {
        IndicatorType.Address => key.Length is 6 or 18 && key[1] >= PrefixMin && key[1] <= 8 * (key.Length - 2),
        var type => type <= IndicatorType.Hash,
    };
}
