namespace Massif.Events;

/// <summary>Recognizes the addresses in a text about which nothing else is known.</summary>
internal static class AddressFinder
{
    private const int PartsOfIPv4 = 4;
    private const int GroupDigits = 4;

    /// <summary>Returns the length of the address that begins at a place; 0 if none does.</summary>
    public static int LengthAt(ReadOnlySpan<byte> text, int at, out IpAddress address)
    {
        address = default;
        var before = text[..at];
        if (EscapedText.EndsWithEscape(before)) before = [];
        var isInNumber = before is [.., >= (byte)'0' and <= (byte)'9'];
        if (isInNumber || (before.EndsWith((byte)'%') && at + 2 < text.Length && IPv4At(text[(at + 2)..], out _) > 0)) return 0;
        if (before is not [.., >= (byte)'0' and <= (byte)'9', (byte)'.'] && IPv4At(text[at..], out address) is > 0 and var length)
            return length;
        return before.IsEmpty || !char.IsAsciiLetter((char)before[^1]) ? IPv6At(text[at..], out address) : 0;
    }

    /// <summary>Returns the length of the longest IPv6 address at the start, also with escapes; 0 if there is none.</summary>
    /// <param name="text">The text.</param>
    /// <param name="wanted">The only address that counts; null for any.</param>
    /// <param name="address">The address.</param>
    public static int LengthOfIPv6(ReadOnlySpan<byte> text, IpAddress? wanted, out IpAddress address)
    {
        address = default;
        if (!IsOfAddress(text[0]) && text[0] is not ((byte)'\\' or (byte)'&' or (byte)'%')) return 0;
        Span<byte> plain = stackalloc byte[IpAddress.TextLengthMax + 8]; // With room for the longest escape.
        Span<int> ends = stackalloc int[IpAddress.TextLengthMax + 1];
        var (length, colons) = (0, 0);
        for (; length < IpAddress.TextLengthMax && ends[length] < text.Length; length++)
        {
            ends[length + 1] = ends[length] + EscapedText.Read(text[ends[length]..], plain[length..], out var written);
            if (written != 1 || !IsOfAddress(plain[length])) break;
            if (plain[length] == ':') colons++;
        }

        if (colons < 2) return 0;
        for (; length > 0; length--)
        {
            var isInGroup = ends[length] < text.Length && char.IsAsciiHexDigit((char)text[ends[length]]);
            if (!isInGroup && IpAddress.TryParse(plain[..length], out address) && address == (wanted ?? address)) break;
        }

        return ends[length];
    }

    /// <summary>A fifth number is a port, as tcpdump writes it. More numbers are an object identifier.</summary>
    private static int IPv4At(ReadOnlySpan<byte> text, out IpAddress address)
    {
        address = default;
        var (at, parts, length) = (0, 0, 0);
        while (at < text.Length && char.IsAsciiDigit((char)text[at]) && parts <= PartsOfIPv4 + 1)
        {
            at += text[at..].IndexOfAnyExceptInRange((byte)'0', (byte)'9') is >= 0 and var digits ? digits : text.Length - at;
            if (++parts == PartsOfIPv4) length = at;
            if (!text[at..].StartsWith((byte)'.')) break;
            at++;
        }

        return parts is PartsOfIPv4 or PartsOfIPv4 + 1 && IpAddress.TryParse(text[..length], out address) ? length : 0;
    }

    /// <summary>The addresses of machines are in 2000::/3 or f000::/4. Others would be names such as <c>Add::Face</c>.</summary>
    private static int IPv6At(ReadOnlySpan<byte> text, out IpAddress address)
    {
        address = default;
        var isOfMachine = text.Length > GroupDigits && "23fF"u8.Contains(text[0]) && text[GroupDigits] is (byte)':' or (byte)'%';
        return isOfMachine ? LengthOfIPv6(text, wanted: null, out address) : 0;
    }

    private static bool IsOfAddress(byte one) => char.IsAsciiHexDigit((char)one) || one is (byte)':' or (byte)'.';
}
