using System.Net;
using System.Net.Sockets;
using Massif.Reb.Links;

namespace Massif.Reb.Tests.Links;

public sealed class NeighbourAddressesTests
{
    [Fact]
    public async Task Addresses_are_tried_in_turn_and_outlast_their_name_server()
    {
        IPAddress[] found = [IPAddress.Parse("192.0.2.1"), IPAddress.IPv6Loopback, IPAddress.Parse("192.0.2.2")];
        var answer = Task.FromResult(found);
        var names = new NeighbourAddresses((_, _) => answer);
        Task<IPAddress?> NextAsync(string host) => names.NextAsync(host, AddressFamily.InterNetwork, CancellationToken.None);

        Assert.Equal(found[0], await NextAsync("core1"));
        answer = Task.FromException<IPAddress[]>(new SocketException());
        Assert.Equal(found[2], await NextAsync("core1"));
        await Assert.ThrowsAsync<SocketException>(() => NextAsync("core2"));
        answer = new TaskCompletionSource<IPAddress[]>().Task;
        Assert.Equal(found[0], await NextAsync("core1"));
    }
}
