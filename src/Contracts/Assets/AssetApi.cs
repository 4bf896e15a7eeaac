namespace Massif.Contracts;

/// <summary>The route of the agreed assets.</summary>
public static class AssetApi
{
    /// <summary>Gets <c>GET /v1/assets</c>.</summary>
    public static ApiEndpoint<Empty, AssetsResponse> Get { get; } = new("getAssets", "/v1/assets", "Get the assets and zones")
    {
        Description = "The text is empty until assets are applied, which requires feature level 2.",
        VersionOf = response => response.Revision,
        Tenancy = Tenancy.PerTenant,
    };
}

/// <summary>The agreed assets.</summary>
/// <param name="Revision">The number of their last change in the history; 0 if there is none.</param>
/// <param name="Text">The YAML text. A long one is <c>packed: </c> and its Brotli-compressed bytes in Base64.</param>
public sealed record AssetsResponse(long Revision, string Text);
