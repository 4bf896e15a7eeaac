using System.ComponentModel.DataAnnotations;

namespace Massif.Contracts;

/// <summary>The destruction of a removed tenant's data.</summary>
public static class RemovalApi
{
    /// <summary>Gets <c>GET /v1/removed-tenants/{name}</c>.</summary>
    public static ApiEndpoint<RemovalRequest, RemovalResponse> Get { get; } =
        new("getRemovedTenant", "/v1/removed-tenants/{name}", "List what this core still has of a removed tenant")
        {
            Description = "Returns 404 if the core is in an epoch that has not removed the tenant.",
            Errors = [404],
        };
}

/// <summary>Names a removed tenant.</summary>
/// <param name="Name">Its name.</param>
public sealed record RemovalRequest([MaxLength(64)] string Name);

/// <summary>What one core still has of a removed tenant, apart from the ledger.</summary>
/// <param name="Remains">One phrase for each place. Empty once all is destroyed.</param>
/// <param name="NeedsEpoch">Whether that waits for the next epoch, because the first state of this one still has the tenant.</param>
public sealed record RemovalResponse(IReadOnlyList<string> Remains, bool NeedsEpoch)
{
    /// <summary>Gets the number of its cold objects that the store does not delete. Absent if there are none.</summary>
    public long? LockedObjects { get; init; }

    /// <summary>Gets when the last of their locks ends. Absent if the store names no time.</summary>
    public DateTimeOffset? LockedUntil { get; init; }
}
