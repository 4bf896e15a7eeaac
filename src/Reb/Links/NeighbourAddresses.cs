using System.Net;
using System.Net.Sockets;

namespace Massif.Reb.Links;

/// <summary>Resolves host names for one uplink. The name server may be reachable only over another uplink, which can be down.</summary>
/// <param name="resolve">Asks the name server.</param>
internal sealed class NeighbourAddresses(Func<string, CancellationToken, Task<IPAddress[]>> resolve)
{
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, (IPAddress[] Addresses, int Attempts)> _known = [];

    /// <summary>Returns the addresses of a host in turn, and the last known ones if the lookup fails; null if it has none.</summary>
    public async Task<IPAddress?> NextAsync(string host, AddressFamily family, CancellationToken cancel)
    {
        var (addresses, attempts) = _known.GetValueOrDefault(host, ([], 0));
        try
        {
            var found = await resolve(host, cancel).WaitAsync(addresses.Length > 0 ? TimeLimit : Timeout.InfiniteTimeSpan, cancel);
            addresses = Array.FindAll(found, one => one.AddressFamily == family);
        }
        catch (Exception e) when (e is SocketException or TimeoutException && addresses.Length > 0)
        {
            // TLS verifies the neighbour, so an outdated address can only fail to connect.
        }

        _known[host] = (addresses, (attempts + 1) % Math.Max(1, addresses.Length));
        return addresses.Length == 0 ? null : addresses[attempts % addresses.Length];
    }
}
