namespace Massif.Contracts;

/// <summary>The operations on commands to edges.</summary>
public static class CommandApi
{
    /// <summary>Gets <c>GET /v1/commands</c>.</summary>
    public static ApiEndpoint<ChangesRequest, CommandsResponse> List { get; } =
        new("getCommands", "/v1/commands", "List commands to edges and their status")
        {
            Description = "Each command is byte-identical on all cores at the same position.",
            Errors = [400],
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>Selects what has changed.</summary>
/// <param name="After">Last change number known to the client. Only what has changed since then is returned.</param>
public sealed record ChangesRequest(long After = 0);

/// <summary>The commands to edges.</summary>
/// <param name="Change">Number of the last change.</param>
/// <param name="Policy">The domain's command policy in YAML.</param>
/// <param name="Addresses">Addresses that edges have reported as their own. Commands never block them.</param>
/// <param name="Commands">The commands, sorted by last change.</param>
public sealed record CommandsResponse(
    long Change, string Policy, IReadOnlyList<OwnAddressReport> Addresses, IReadOnlyList<RawJson<CommandRecord>> Commands);

/// <summary>An address of an edge.</summary>
/// <param name="Edge">ID of the edge.</param>
/// <param name="Address">The address.</param>
public sealed record OwnAddressReport(string Edge, string Address);
