using System.Buffers.Binary;
using System.Globalization;
using Massif.Events;

namespace Massif.Get.Framing;

/// <summary>
/// The header that a proxy sends before the data of a connection, with the address of the original sender (PROXY protocol of HAProxy,
/// versions 1 and 2).
/// </summary>
/// <param name="Sender">The original sender; null if the proxy does not say it, for example because the connection is its own.</param>
/// <param name="Port">The port of that sender.</param>
public readonly record struct ProxyHeader(IpAddress? Sender, ushort Port)
{
    private const int TextBytesMin = 15; // PROXY UNKNOWN CR LF
    private const int TextBytesMax = 107;
    private const int FixedBytes = 16;

    private static ReadOnlySpan<byte> Signature => "\r\n\r\n\0\r\nQUIT\n"u8;

    /// <summary>Reads the first bytes of a connection.</summary>
    /// <param name="bytes">All bytes so far, and none that do not belong to the header.</param>
    /// <param name="header">The header, if it is complete.</param>
    /// <returns>
    /// How many more bytes certainly belong to the header; 0 if it is complete, and -1 if the bytes are no header.
    /// </returns>
    public static int Read(ReadOnlySpan<byte> bytes, out ProxyHeader header)
    {
        header = default;
        if (bytes.Length == 0) return TextBytesMin;
        return bytes[0] == Signature[0] ? ReadBinary(bytes, ref header) : ReadText(bytes, ref header);
    }

    private static int ReadText(ReadOnlySpan<byte> bytes, ref ProxyHeader header)
    {
        var start = "PROXY "u8;
        if (!start.StartsWith(bytes[..Math.Min(bytes.Length, start.Length)])) return -1;
        if (bytes.Length < TextBytesMin) return TextBytesMin - bytes.Length;
        if (!bytes.EndsWith("\r\n"u8)) return bytes.Length < TextBytesMax && bytes[^1] != '\n' ? 1 : -1;

        var line = bytes[start.Length..^2];
        if (line.StartsWith("UNKNOWN"u8)) return 0;
        if (!TryTakeWord(ref line, out var family) || !TryTakeWord(ref line, out var from) || !TryTakeWord(ref line, out _)) return -1;
        if (!TryTakeWord(ref line, out var portText) || line.IsEmpty) return -1;
        if (!family.SequenceEqual("TCP4"u8) && !family.SequenceEqual("TCP6"u8)) return -1;
        if (!IpAddress.TryParse(from, out var sender) || sender.IsIPv4 != (family[^1] == '4')) return -1;
        if (!ushort.TryParse(portText, NumberStyles.None, CultureInfo.InvariantCulture, out var port)) return -1;
        header = new(sender, port);
        return 0;
    }

    private static bool TryTakeWord(ref ReadOnlySpan<byte> line, out ReadOnlySpan<byte> word)
    {
        var space = line.IndexOf((byte)' ');
        word = line[..Math.Max(0, space)];
        line = line[(space + 1)..];
        return space > 0;
    }

    private static int ReadBinary(ReadOnlySpan<byte> bytes, ref ProxyHeader header)
    {
        if (!Signature.StartsWith(bytes[..Math.Min(bytes.Length, Signature.Length)])) return -1;
        if (bytes.Length < FixedBytes) return FixedBytes - bytes.Length;
        var (version, command) = (bytes[12] >> 4, bytes[12] & 0xF);
        if (version != 2 || command > 1) return -1;
        var length = FixedBytes + BinaryPrimitives.ReadUInt16BigEndian(bytes[14..]);
        if (bytes.Length < length) return length - bytes.Length;
        if (command == 0) return 0; // LOCAL: a connection of the proxy itself.

        // 1 is IPv4 and 2 is IPv6. For other families the sender is not known.
        var addressBytes = (bytes[13] >> 4) switch { 1 => 4, 2 => 16, _ => 0 };
        if (addressBytes == 0) return 0;
        if (length < FixedBytes + (2 * addressBytes) + 4) return -1;
        if (!IpAddress.TryRead(bytes.Slice(FixedBytes, addressBytes), out var sender)) return -1;
        header = new(sender, BinaryPrimitives.ReadUInt16BigEndian(bytes[(FixedBytes + (2 * addressBytes))..]));
        return 0;
    }
}
