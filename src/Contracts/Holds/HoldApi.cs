namespace Massif.Contracts;

/// <summary>Legal holds, which stop the deletion of events.</summary>
public static class HoldApi
{
    /// <summary>The most holds that can be in effect at once. Each lists the administrators, so this bounds the state.</summary>
    public const int MaxHolds = 64;

    /// <summary>The subject of the upgrade message.</summary>
    public const string Requires = "Legal holds require";

    /// <summary>Gets <c>GET /v1/holds</c>.</summary>
    public static ApiEndpoint<Empty, HoldsResponse> List { get; } =
        new("listHolds", "/v1/holds", "List the legal holds")
        {
            VersionOf = response => response.Version,
            Tenancy = Tenancy.PerTenant,
        };
}
