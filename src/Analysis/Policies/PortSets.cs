using System.Numerics;
using Massif.Contracts;

namespace Massif.Analysis.Policies;

/// <summary>Maps the ports of TCP, UDP and the other protocols to three separate blocks of integers.</summary>
internal static class PortSets
{
    private const int Stride = 2 * (PortRange.Max + 1); // The gap keeps the intervals of two protocols from merging.

    private static readonly string[] Protocols = [PortRange.Tcp, PortRange.Udp, PortRange.Other.Protocol];
    private static readonly IntervalSet All = Of(PortRange.Any);

    public static IntervalSet Of(params IEnumerable<PortRange> ranges) => IntervalSet.Of(
        from range in ranges
        from protocol in Protocols.Index()
        where range == PortRange.Any || range.Protocol == protocol.Item
        let start = new BigInteger(protocol.Index * Stride)
        select (start + range.First, start + range.Last + 1));

    public static IEnumerable<PortRange> RangesOf(IntervalSet set) =>
        All.Except(set).IsEmpty ? [PortRange.Any] : set.Intervals.Select(one => RangeOf((int)one.Start, (int)one.End - 1));

    private static PortRange RangeOf(int first, int last) =>
        first >= 2 * Stride ? PortRange.Other : new(Protocols[first / Stride], first % Stride, last % Stride);
}
