using System.Buffers;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Massif.Events;

namespace Massif.Cep;

/// <summary>A text contains an address of a network, in any spelling, and not as a part of a longer one.</summary>
internal sealed class ContainsAddress(IpAddress first, IpAddress last) : TextTest
{
    private const int StepsPerByte = 16; // A text of digits and dots has an address at every second byte.
    private const int Ipv6Groups = 8;

    private static readonly SearchValues<byte> Ipv6Bytes = SearchValues.Create("0123456789abcdefABCDEF:."u8);

    private readonly bool _isIpv4 = first.IsIPv4 && last.IsIPv4;

    public override ImmutableArray<byte[]> Needles { get; } =
        [Encoding.ASCII.GetBytes(first.IsIPv4 && last.IsIPv4 ? CommonOctets(first, last) : LongestCommonGroup(first, last))];

    public override long Steps(int length) => 8 + ((long)StepsPerByte * length);

    public override bool Holds(ReadOnlySpan<byte> text) => _isIpv4 ? HasIpv4(text) : HasIpv6(text);

    private static string CommonOctets(IpAddress first, IpAddress last)
    {
        var (low, high) = (first.ToString().Split('.'), last.ToString().Split('.'));
        var common = low.AsSpan().CommonPrefixLength(high);
        return common == low.Length ? first.ToString() : string.Join('.', low[..common]) + ".";
    }

    // The last two groups can be written as an IPv4 address, and groups of zero can be left out.
    private static string LongestCommonGroup(IpAddress first, IpAddress last) => Enumerable.Range(0, Ipv6Groups - 2)
        .Select(group => 16 * (Ipv6Groups - 1 - group))
        .TakeWhile(shift => first.Value >> shift == last.Value >> shift)
        .Select(shift => (ushort)(first.Value >> shift))
        .Where(group => group != 0)
        .Select(group => group.ToString("x", CultureInfo.InvariantCulture))
        .LastOrDefault(group => group.Length > 2, ":");

    private static bool IsDigit(ReadOnlySpan<byte> text, int at) => (uint)at < (uint)text.Length && char.IsAsciiDigit((char)text[at]);

    /// <summary>Reads four numbers with dots between them at the start of a text.</summary>
    private static IpAddress? ReadIpv4(ReadOnlySpan<byte> text)
    {
        var (at, value) = (0, 0u);
        for (var octet = 0; octet < 4; octet++)
        {
            if (octet > 0 && (at == text.Length || text[at++] != '.')) return null;
            var (start, number) = (at, 0u);
            for (; IsDigit(text, at) && number <= byte.MaxValue; at++) number = (10 * number) + text[at] - '0';
            if (at == start || number > byte.MaxValue || (text[start] == '0' && at > start + 1)) return null;
            value = (value << 8) | number;
        }

        return IpAddress.FromIPv4(value);
    }

    /// <summary>Reads a run of the characters of IPv6 addresses, without the punctuation or the port after it.</summary>
    private static IpAddress? ReadIpv6(ReadOnlySpan<byte> run)
    {
        if (run is [(byte)':', not (byte)':', ..]) run = run[1..];
        run = run.Trim((byte)'.');
        if (run is [.., not (byte)':', (byte)':']) run = run[..^1];
        if (run.Length > 2 * IpAddress.TextLengthMax || run.Count((byte)':') < 2) return null;
        if (IpAddress.TryParse(run, out var whole)) return whole;
        return IpAddress.TryParse(run[..run.LastIndexOfAny(".:"u8)], out var withoutPort) ? withoutPort : null;
    }

    private bool Has(IpAddress? address) => address is { Value: var value } && value >= first.Value && value <= last.Value;

    // A dot and further digits can follow or precede, as with the port in the 192.0.2.7.443 of tcpdump.
    private bool HasIpv4(ReadOnlySpan<byte> text)
    {
        if (text.IndexOf(Needles[0]) < 0) return false;
        for (var at = 0; at < text.Length; at++)
            if (IsDigit(text, at) && !IsDigit(text, at - 1) && Has(ReadIpv4(text[at..]))) return true;
        return false;
    }

    private bool HasIpv6(ReadOnlySpan<byte> text)
    {
        for (var end = 0; text[end..].IndexOf((byte)':') is >= 0 and var distance;)
        {
            var colon = end + distance;
            var start = text[..colon].LastIndexOfAnyExcept(Ipv6Bytes) + 1;
            end = text[colon..].IndexOfAnyExcept(Ipv6Bytes) is >= 0 and var length ? colon + length : text.Length;

            // In "source:2001:db8::1" the letters "ce" belong to a word. In "peer2001:db8::1" the digits do not.
            var followsWord = start > 0 && char.IsAsciiLetter((char)text[start - 1]);
            if (Has(ReadIpv6(text[start..end])) || (followsWord && Has(ReadIpv6(text[colon..end])))) return true;
        }

        return false;
    }
}
