using System.Net;
using Massif.Reb.Links;

namespace Massif.Reb.Tests.Links;

public sealed class UnauthenticatedConnectionsTests
{
    [Theory]
    [InlineData(4)] // The bus, the API and the console.
    [InlineData(12)] // HTTP inputs.
    [InlineData(16)] // MQTT.
    public void A_flood_from_one_address_displaces_no_connection_of_another(int perAddress)
    {
        var connections = new UnauthenticatedConnections(max: 16, perAddress);
        var others = Enumerable.Range(1, 6).Select(host => connections.Enter(new([192, 0, 2, (byte)host]))).ToList();
        for (var i = 0; i < 100; i++) connections.Enter(IPAddress.Loopback).HasSpoken = true;
        Assert.DoesNotContain(others, visit => visit.IsEvicted);
        Assert.InRange(connections.Count, 7, 16);
    }
}
