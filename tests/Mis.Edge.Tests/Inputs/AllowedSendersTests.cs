using System.Net;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;

namespace Massif.Mis.Edge.Tests.Inputs;

public sealed class AllowedSendersTests
{
    [Theory]
    [InlineData("10.1.0.0/16", "10.1.255.1", true)]
    [InlineData("10.1.0.0/16", "10.2.0.1", false)]
    [InlineData("10.1.0.0/16", "::ffff:10.1.0.1", true)]
    [InlineData("192.0.2.7", "192.0.2.7", true)]
    [InlineData("192.0.2.7", "192.0.2.8", false)]
    [InlineData("0.0.0.0/0", "2001:db8::1", false)]
    [InlineData("2001:db8::/32", "2001:db8:1::1", true)]
    [InlineData("2001:db8::/32", "2001:db9::1", false)]
    public void An_address_is_in_a_network_or_not(string network, string address, bool expected) =>
        Assert.Equal(expected, AllowedSenders.Parse([network]).Contains(IPAddress.Parse(address)));

    [Theory]
    [InlineData("10.0.0.10", "192.168.7.1")]
    [InlineData("edge1.example", "fd00::7")]
    [InlineData("203.0.113.5", "203.0.113.77")]
    [InlineData("2001:db8:1::5", "2001:db8:1::77")]
    public void A_new_edge_accepts_syslog_only_from_its_own_and_private_networks(string host, string neighbor)
    {
        using var home = new TemporaryDirectory();
        var addresses = new Dictionary<string, string> { ["edge1"] = host };
        Assert.Empty(DomainMaker.Create(home["domain"], new() { Address = "10.0.0.1", Addresses = addresses, RulesText = "rules: []\n" }));
        var edge = EdgeOptions.Of(NodeOptions.Load(home["domain/nodes/edge1/node.yaml"], EdgeOptions.Read).Options!);
        string[] senders = ["127.0.0.1", "172.16.0.1", neighbor, "198.51.100.1", "2001:db8:2::1"];
        var allowed = edge.Inputs.OfType<SyslogUdpOptions>().Single().AllowedSenders;
        Assert.Equal(senders[..3], senders.Where(sender => allowed.Contains(IPAddress.Parse(sender))));
    }

    [Fact]
    public void Everyone_is_everyone_and_an_empty_list_is_nobody()
    {
        foreach (var address in new[] { IPAddress.Loopback, IPAddress.IPv6Loopback, IPAddress.Parse("::ffff:1.2.3.4") })
        {
            Assert.True(AllowedSenders.Everyone.Contains(address));
            Assert.False(AllowedSenders.Parse([]).Contains(address));
        }
    }

    [Theory]
    [InlineData("ten", "'ten' is neither an address nor a network such as 10.1.0.0/16.")]
    [InlineData("10.0.0.0/33", "'10.0.0.0/33': the prefix length must be a number from 0 to 32.")]
    [InlineData("10.0.0.0/-1", "'10.0.0.0/-1': the prefix length must be a number from 0 to 32.")]
    [InlineData("::/x", "'::/x': the prefix length must be a number from 0 to 128.")]
    [InlineData("10.0.0.1/8", "'10.0.0.1/8' has host bits set after the first 8 bits. Did you mean a longer prefix?")]
    public void An_error_is_named(string text, string message) =>
        Assert.Equal(message, Assert.Throws<FormatException>(() => AllowedSenders.Parse(["10.0.0.0/8", text])).Message);
}
