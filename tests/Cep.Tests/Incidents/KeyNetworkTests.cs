namespace Massif.Cep.Tests;

public sealed class KeyNetworkTests
{
    [Theory]
    [InlineData("source.ip", "10.1.0.0/16", "10.1.255.9", true)]
    [InlineData("source.ip", "10.1.0.0/16", "10.2.0.0", false)]
    [InlineData("destination.ip", "2001:db8::/32", "2001:db8:1::7", true)]
    [InlineData("destination.ip", "2001:db8::/32", "2001:db9::7", false)]
    [InlineData("source.ip", "::/16", "10.1.0.1", false)] // IPv4 addresses are kept as ::ffff:10.1.0.1.
    [InlineData("source.ip", "10.1.0.1", "10.1.0.1", true)]
    [InlineData("user.name", "0.0.0.0/0", "10.1.0.1", false)] // An attacker can choose this name.
    [InlineData("user.name", "0.0.0.0/0", "0.0.0.0/0", true)]
    public void A_network_stands_for_its_addresses(string field, string wanted, string value, bool isCovered) =>
        Assert.Equal(isCovered, KeyNetwork.Covers(field, wanted, value));

    [Theory]
    [InlineData("10.0.0.0/8", null)]
    [InlineData("10.0.0.0/7", "is too wide")]
    [InlineData("2001::/16", null)]
    [InlineData("2000::/15", "is too wide")]
    [InlineData("10.0.0.0/33", "is not a network")]
    [InlineData("10.0.0.1", null)]
    public void A_network_has_a_largest_size(string network, string? error)
    {
        var found = KeyNetwork.ErrorIn("source.ip", network);
        if (error is null) Assert.Null(found);
        else Assert.Contains(error, found, StringComparison.Ordinal);
    }
}
