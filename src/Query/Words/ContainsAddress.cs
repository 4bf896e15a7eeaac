using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Events.Terms;
using static Massif.Events.AddressText;

namespace Massif.Query;

/// <summary>A text contains an address of a network, in any spelling, and not as a part of a longer one.</summary>
internal sealed class ContainsAddress(IpAddress first, IpAddress last) : TextTest
{
    private const int StepsPerByte = 16; // A text of digits and dots has an address at every second byte.
    private const int Ipv6Groups = 8;

    private readonly bool _isIpv4 = first.IsIPv4 && last.IsIPv4;

    public override ImmutableArray<byte[]> Needles { get; } =
        [Encoding.ASCII.GetBytes(first.IsIPv4 && last.IsIPv4 ? CommonOctets(first, last) : LongestCommonGroup(first, last))];

    public override TermQuery Terms => TermQuery.OfAddress(first, last);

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
