using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Massif.Hosting;

/// <summary>When the web servers of cores and consoles give up on a client.</summary>
public static class SlowClients
{
    /// <summary>Gets the lowest rate of an upload. Kestrel's own grace period of 5 seconds is too short for TCP to retransmit.</summary>
    public static MinDataRate MinimumRate { get; } = new(bytesPerSecond: 240, gracePeriod: TimeSpan.FromSeconds(30));
}
