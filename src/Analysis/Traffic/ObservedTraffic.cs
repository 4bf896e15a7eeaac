using Massif.Events;

namespace Massif.Analysis.Traffic;

/// <summary>The allowed connections and successful logins that the logs show for a period.</summary>
/// <param name="Flows">The connections.</param>
/// <param name="Logins">The logins.</param>
/// <param name="Warnings">Why the lists are incomplete. Every result that uses them must show these.</param>
public sealed record ObservedTraffic(IReadOnlyList<ObservedFlow> Flows, IReadOnlyList<ObservedLogin> Logins, IReadOnlyList<string> Warnings)
{
    /// <summary>Gets empty lists.</summary>
    public static ObservedTraffic None { get; } = new([], [], []);
}

/// <summary>The allowed connections from one address to one port.</summary>
/// <param name="Source">The client.</param>
/// <param name="Destination">The server.</param>
/// <param name="Protocol"><c>tcp</c> or <c>udp</c>; empty if the log does not say, which matches both.</param>
/// <param name="Port">The server's port.</param>
/// <param name="Count">The number of events.</param>
public sealed record ObservedFlow(IpAddress Source, IpAddress Destination, string Protocol, int Port, long Count);

/// <summary>The successful logins of one account from one address to one host.</summary>
/// <param name="Source">The client; null for a local login.</param>
/// <param name="Host">The <c>host.name</c> in lowercase, which can be a short name, a qualified name or an address.</param>
/// <param name="User">The account.</param>
/// <param name="Service">The <c>event.dataset</c>, such as <c>sshd</c>.</param>
/// <param name="IsShell">Whether it is a login to the operating system, and not to an application such as mail.</param>
/// <param name="Count">The number of events.</param>
public sealed record ObservedLogin(IpAddress? Source, string Host, string User, string Service, bool IsShell, long Count);
