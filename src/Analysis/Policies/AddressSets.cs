using System.Net;
using System.Numerics;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Analysis.Policies;

/// <summary>Maps addresses to integers, with IPv6 far above IPv4.</summary>
internal static class AddressSets
{
    private static readonly BigInteger IPv6Start = BigInteger.One << 128;

    public static IReadOnlyList<IntervalSet> Families { get; } = [Parse("0.0.0.0/0"), Parse("::/0")];

    public static IntervalSet All { get; } = Parse("0.0.0.0/0", "::/0");

    /// <summary>Gets the addresses that are never blocked.</summary>
    public static IntervalSet Special { get; } = Of(CommandLimits.SpecialRanges);

    public static IntervalSet Of(params IEnumerable<AddressRange> ranges) => IntervalSet.Of(ranges.Select(range =>
    {
        var start = new BigInteger(range.First.GetAddressBytes(), isUnsigned: true, isBigEndian: true) + (range.IsIPv6 ? IPv6Start : 0);
        return (start, start + (BigInteger.One << ((range.IsIPv6 ? 128 : 32) - range.Prefix)));
    }));

    public static IntervalSet Of(IEnumerable<AssetNetwork> networks) => Parse(networks.Select(network => network.ToString()));

    public static IntervalSet Parse(params IEnumerable<string> texts) =>
        Of(texts.Select(text => AddressRange.Parse(text, out _)).OfType<AddressRange>());

    /// <summary>Returns one address of a set, if possible an ordinary one.</summary>
    public static AddressRange Sample(IntervalSet set) =>
        RangesOf((set.Except(Special) is { IsEmpty: false } ordinary ? ordinary : set).Sample()).FirstOrDefault();

    /// <summary>Returns the fewest networks that cover exactly a set.</summary>
    public static IEnumerable<AddressRange> RangesOf(IntervalSet set)
    {
        foreach (var (first, end) in set.Intervals)
        {
            var isIPv6 = first >= IPv6Start;
            var bits = isIPv6 ? 128 : 32;
            for (var start = first; start < end;)
            {
                var size = Math.Min(start.IsZero ? bits : (int)BigInteger.TrailingZeroCount(start), (int)(end - start).GetBitLength() - 1);
                var address = new IPAddress((start | IPv6Start).ToByteArray(isUnsigned: true, isBigEndian: true).AsSpan()[^(bits / 8)..]);
                // A remainder such as ::ffff:0:0/96 would be read as IPv4, which the set does not mean.
                if (AddressRange.Parse($"{address}/{bits - size}", out _) is { } range && range.IsIPv6 == isIPv6) yield return range;
                start += BigInteger.One << size;
            }
        }
    }
}
