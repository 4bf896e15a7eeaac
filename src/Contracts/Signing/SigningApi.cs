namespace Massif.Contracts;

/// <summary>The route of the threshold key that signs exports.</summary>
public static class SigningApi
{
    /// <summary>Gets <c>GET /v1/signing</c>.</summary>
    public static ApiEndpoint<Empty, SigningResponse> Get { get; } = new("getSigning", "/v1/signing", "Get the key that signs evidence")
    {
        Description = "Each share is encrypted to its custodian. There is no key until one is dealt, which requires feature level 2.",
        VersionOf = response => response.Revision,
        Tenancy = Tenancy.Shared,
    };
}

/// <summary>The current signing key. Its period ends with the ledger entry of the next one.</summary>
/// <param name="Revision">The number of its decision in the history; 0 if there is no key.</param>
/// <param name="Entry">The index of that decision in the ledger.</param>
/// <param name="Dealing">The key and its shares.</param>
public sealed record SigningResponse(long Revision, long Entry, SigningDealing? Dealing);
