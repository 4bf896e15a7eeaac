using System.Net;
using Massif.Contracts;

namespace Massif.Domain.Tests.Commands;

/// <summary>Addresses as people write them, and as commands name them: equal ones must have one text.</summary>
public sealed class AddressRangeTests
{
    [Theory]
    [InlineData("2001:db8::7")]
    [InlineData("2001:DB8::7")]
    [InlineData("2001:db8:0:0:0:0:0:7")]
    [InlineData("2001:0db8:0000:0000:0000:0000:0000:0007")]
    [InlineData("2001:db8::0:7")]
    [InlineData("2001:db8::0.0.0.7")]
    [InlineData("2001:db8:0::7")]
    [InlineData("2001:db8::7/128")]
    [InlineData("2001:0DB8::0007/128")]
    public void One_address_written_in_nine_ways_has_one_text(string text) => Assert.Equal("2001:db8::7", Read(text).ToString());

    [Theory]
    [InlineData("192.0.2.7", "192.0.2.7")]
    [InlineData("192.0.2.7/32", "192.0.2.7")]
    [InlineData("::ffff:192.0.2.7", "192.0.2.7")]
    [InlineData("::ffff:c000:207", "192.0.2.7")]
    [InlineData("::ffff:192.0.2.0/120", "192.0.2.0/24")]
    [InlineData("::FFFF:192.0.2.7/128", "192.0.2.7")]
    [InlineData("0.0.0.0/0", "0.0.0.0/0")]
    [InlineData("::/0", "::/0")]
    [InlineData("2001:db8:1:2:0:5efe:192.0.2.1", "2001:db8:1:2:0:5efe:c000:201")] // Not within it: firewalls need it in hex.
    public void An_address_of_IPv4_within_IPv6_is_the_one_of_IPv4(string text, string expected)
    {
        Assert.Equal(expected, Read(text).ToString());
        Assert.Equal(Read(expected), Read(text));
    }

    [Theory]
    [InlineData("example.org", "is a host name")]
    [InlineData("localhost", "is a host name")]
    [InlineData("0x0a.0.0.1", "is a host name")]
    [InlineData("10.1", "is not an address")]
    [InlineData("010.0.0.1", "is not an address")]
    [InlineData("192.0.2.256", "is not an address")]
    [InlineData("192.0.2.7 ", "is not an address")]
    [InlineData("192.0.2.7\n", "is not an address")]
    [InlineData("3232235777", "is not an address")]
    [InlineData("", "is not an address")]
    [InlineData("fe80::1%eth0", "is not an address")]
    [InlineData("1:2:3", "is not an address")]
    [InlineData("192.0.2.0/33", "must be 0 to 32")]
    [InlineData("192.0.2.0/-1", "must be 0 to 32")]
    [InlineData("192.0.2.0/", "must be 0 to 32")]
    [InlineData("192.0.2.0/24/24", "must be 0 to 32")]
    [InlineData("::ffff:192.0.2.0/24", "must be 0 to 32")]
    [InlineData("2001:db8::/129", "must be 0 to 128")]
    [InlineData("192.0.2.7/24", "use either 192.0.2.7 or 192.0.2.0/24")]
    public void Everything_else_is_refused_with_the_reason(string text, string reason)
    {
        Assert.Null(AddressRange.Parse(text, out var error));
        Assert.Contains(reason, error, StringComparison.Ordinal);
    }

    [Fact]
    public void What_is_left_of_a_network_has_exactly_the_other_addresses()
    {
        Assert.Equal(
            ["192.0.2.0/30", "192.0.2.4", "192.0.2.6/31", "192.0.2.8/29", "192.0.2.16/28"],
            Read("192.0.2.0/27").Without(Read("192.0.2.5")).Select(one => one.ToString()));
        Assert.Equal(128, Read("::/0").Without(Read("::1")).Count());
        Assert.Equal(["::/0"], Read("::/0").Without(Read("0.0.0.0/0")).Select(one => one.ToString()));
    }

    /// <summary>Random ranges within 256 addresses, compared address by address.</summary>
    [Fact]
    public void Ranges_behave_like_sets_of_addresses()
    {
        for (var seed = 0; seed < 300; seed++)
        {
            var random = new Random(seed);
            var isIPv6 = seed % 2 == 0;
            var all = Enumerable.Range(0, 256).Select(last => isIPv6 ? $"2001:db8::{last:x}" : $"10.0.0.{last}")
                .Select(text => AddressRange.Of(IPAddress.Parse(text))).ToList();
            var (one, other) = (Any(random, isIPv6), Any(random, isIPv6));
            HashSet<AddressRange> Members(IEnumerable<AddressRange> ranges) =>
                [.. all.Where(each => ranges.Any(range => range.Contains(each)))];
            var (these, those) = (Members([one]), Members([other]));
            var left = one.Without(other).ToList();
            Assert.True(Members(left).SetEquals(these.Except(those)), $"seed {seed}: {one} without {other} is {string.Join(", ", left)}");
            Assert.Equal(these.Count - these.Intersect(those).Count(), left.Sum(range => Members([range]).Count)); // None twice.
            Assert.Equal(these.Overlaps(those), one.Overlaps(other));
            Assert.Equal(those.IsSubsetOf(these), one.Contains(other));
            Assert.Equal(one, Read(one.ToString()));
        }
    }

    private static AddressRange Any(Random random, bool isIPv6)
    {
        var bits = random.Next(9);
        var first = random.Next(256) >> bits << bits;
        return Read(isIPv6 ? $"2001:db8::{first:x}/{128 - bits}" : $"10.0.0.{first}/{32 - bits}");
    }

    private static AddressRange Read(string text) =>
        AddressRange.Parse(text, out var error) ?? throw new FormatException(error);
}
