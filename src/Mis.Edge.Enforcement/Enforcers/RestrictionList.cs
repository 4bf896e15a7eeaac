using Massif.Contracts;

namespace Massif.Mis.Edge.Enforcement.Enforcers;

/// <summary>A flow that an edge blocks.</summary>
/// <param name="Flow">The flow.</param>
/// <param name="Until">When the restriction ends.</param>
/// <param name="Command">The ID of its command.</param>
public sealed record RestrictedFlow(Flow Flow, DateTimeOffset Until, string Command);

/// <summary>An account that an edge suspends.</summary>
/// <param name="Account">A valid <see cref="AccountName"/>.</param>
/// <param name="Until">When the suspension ends.</param>
/// <param name="Command">The ID of its command.</param>
/// <param name="Reason">The reason; may be empty.</param>
public sealed record SuspendedAccount(string Account, DateTimeOffset Until, string Command, string Reason);

/// <summary>All restrict and suspend commands in force, with one entry for each.</summary>
/// <param name="Flows">The flows, which may overlap.</param>
/// <param name="Accounts">The accounts, which may repeat.</param>
public sealed record RestrictionList(IReadOnlyList<RestrictedFlow> Flows, IReadOnlyList<SuspendedAccount> Accounts)
{
    /// <summary>Gets the empty list.</summary>
    public static RestrictionList None { get; } = new([], []);

    /// <summary>Gets the addresses whose connections, in either direction, are exempt from <see cref="Flows"/>.</summary>
    public IReadOnlyList<AddressRange> ExemptAddresses { get; init; } = [];

    /// <summary>Gets the connections that are exempt from <see cref="Flows"/>.</summary>
    public IReadOnlyList<Flow> ExemptFlows { get; init; } = [];

    /// <summary>Gets the IDs of the commands.</summary>
    public IEnumerable<string> Commands => Flows.Select(one => one.Command).Concat(Accounts.Select(one => one.Command));
}
