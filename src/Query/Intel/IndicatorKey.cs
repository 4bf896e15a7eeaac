using System.Buffers;
using System.Text;
using Massif.Events;

namespace Massif.Query.Intel;

/// <summary>Normalizes values into keys, in the same way for lists and for events. An empty result means that there is no key.</summary>
public static class IndicatorKey
{
    private static readonly SearchValues<byte> HexDigits = SearchValues.Create("0123456789abcdefABCDEF"u8);
    private static readonly SearchValues<byte> MaskCharacters = SearchValues.Create("0123456789."u8);

    private static readonly SearchValues<byte> NameCharacters =
        SearchValues.Create("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_."u8);

    /// <summary>Returns the key of an address, network, domain, URL, email address or hash; null if the text is none of these.</summary>
    public static byte[]? Parse(string text)
    {
        var key = Of(Encoding.UTF8.GetBytes(text), stackalloc byte[Indicator.KeyBytesMax]);
        return key.IsEmpty ? null : key.ToArray();
    }

    internal static ReadOnlySpan<byte> OfNetwork(IpAddress address, int prefix, Span<byte> buffer)
    {
        var hostBits = (address.IsIPv4 ? 32 : 128) - prefix;
        (buffer[0], buffer[1]) = ((byte)IndicatorType.Address, (byte)prefix);
        return buffer[..(2 + new IpAddress(address.Value >> hostBits << hostBits).Write(buffer[2..]))];
    }

    internal static ReadOnlySpan<byte> OfText(IndicatorType type, scoped ReadOnlySpan<byte> text, Span<byte> buffer)
    {
        if (text.Length >= Indicator.KeyBytesMax) return [];
        buffer[0] = (byte)type;
        for (var i = 0; i < text.Length; i++) buffer[1 + i] = text[i] is >= (byte)'A' and <= (byte)'Z' ? (byte)(text[i] + 32) : text[i];
        return buffer[..(1 + text.Length)];
    }

    internal static ReadOnlySpan<byte> OfHash(scoped ReadOnlySpan<byte> text, Span<byte> buffer)
    {
        if (text.Length is not (32 or 40 or 64 or 128) || text.ContainsAnyExcept(HexDigits)) return [];
        buffer[0] = (byte)IndicatorType.Hash;
        _ = Convert.FromHexString(text, buffer[1..], out _, out var length);
        return buffer[..(1 + length)];
    }

    /// <summary>Removes the scheme, the fragment and final slashes.</summary>
    internal static ReadOnlySpan<byte> TrimUrl(ReadOnlySpan<byte> url)
    {
        if (url.IndexOfAnyExcept(NameCharacters) is >= 0 and var end && url[end..].StartsWith("://"u8)) url = url[(end + 3)..];
        return (url.IndexOf((byte)'#') is >= 0 and var fragment ? url[..fragment] : url).TrimEnd((byte)'/');
    }

    /// <summary>Returns the host of a trimmed URL, an email address or <c>HOST:PORT</c>.</summary>
    internal static ReadOnlySpan<byte> HostOf(ReadOnlySpan<byte> text)
    {
        if (text.IndexOfAny("/?"u8) is >= 0 and var path) text = text[..path];
        text = text[(text.LastIndexOf((byte)'@') + 1)..];
        if (text.StartsWith((byte)'[') && text.IndexOf((byte)']') is > 0 and var end) return text[1..end];
        if (text.IndexOf((byte)':') is > 0 and var colon && IsNumber(text[(colon + 1)..])) text = text[..colon];
        return text.TrimEnd((byte)'.');
    }

    private static ReadOnlySpan<byte> Of(ReadOnlySpan<byte> text, Span<byte> buffer)
    {
        if (text.ContainsAnyInRange((byte)0, (byte)' ')) return [];
        if (OfHash(text, buffer) is { IsEmpty: false } hash) return hash;
        var slash = text.IndexOf((byte)'/');
        if (slash > 0 && IpAddress.TryParse(text[..slash], out var network) && !text[(slash + 1)..].ContainsAnyExcept(MaskCharacters))
        {
            return int.TryParse(text[(slash + 1)..], out var bits) && bits >= Indicator.PrefixMin && bits <= (network.IsIPv4 ? 32 : 128)
                ? OfNetwork(network, bits, buffer)
                : [];
        }

        var host = HostOf(slash >= 0 ? TrimUrl(text) : text);
        var isAddress = IpAddress.TryParse(host, out var address);
        if (!isAddress && !IsDomain(host)) return [];
        if (text.ContainsAny("/?"u8)) return OfText(IndicatorType.Url, TrimUrl(text), buffer);
        if (text.IndexOf((byte)'@') > 0) return OfText(IndicatorType.Email, text, buffer);
        return isAddress ? OfNetwork(address, address.IsIPv4 ? 32 : 128, buffer) : OfText(IndicatorType.Domain, host, buffer);
    }

    // A top-level domain begins with a letter, so a mistyped address is not taken for a name.
    private static bool IsDomain(ReadOnlySpan<byte> name) =>
        name.Length <= 253 && name.IndexOf((byte)'.') > 0 && !name.ContainsAnyExcept(NameCharacters) && name.IndexOf(".."u8) < 0
        && name[(name.LastIndexOf((byte)'.') + 1)..] is [var first, _, ..] && char.IsAsciiLetter((char)first);

    private static bool IsNumber(ReadOnlySpan<byte> text) => !text.IsEmpty && !text.ContainsAnyExceptInRange((byte)'0', (byte)'9');
}
