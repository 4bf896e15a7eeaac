namespace Massif.Contracts;

/// <summary>The route of the wardens' attestations.</summary>
public static class AttestationApi
{
    /// <summary>Gets <c>GET /v1/attestations</c>.</summary>
    public static ApiEndpoint<Empty, AttestationsResponse> Get { get; } =
        new("getAttestations", "/v1/attestations", "Get what each warden last started or rejected")
        {
            VersionOf = response => response.Revision,
        };
}

/// <summary>The latest attestation of each node.</summary>
/// <param name="Revision">The number of attestations so far.</param>
/// <param name="Nodes">The attestations, oldest first.</param>
public sealed record AttestationsResponse(long Revision, IReadOnlyList<NodeAttestation> Nodes)
{
    /// <summary>Gets the nodes that raise an alarm if they bypass their wardens; absent below feature level 4.</summary>
    public IReadOnlyList<string>? Watched { get; init; }

    /// <summary>Gets the nodes whose bypass of a warden no attested start has ended; absent below feature level 4.</summary>
    public IReadOnlyList<string>? Bypassed { get; init; }
}

/// <summary>An attestation that is in the ledger.</summary>
/// <param name="Node">The node whose warden signed it.</param>
/// <param name="Time">The agreed time of its entry.</param>
/// <param name="Attestation">What the warden says.</param>
public sealed record NodeAttestation(string Node, DateTimeOffset Time, Attestation Attestation);
