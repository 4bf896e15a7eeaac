using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The operations in which a core reports about itself. Their responses differ from core to core.</summary>
public static class StatusApi
{
    /// <summary>Gets <c>GET /v1/status</c>.</summary>
    public static ApiEndpoint<Empty, ReplicaReport> Status { get; } =
        new("getStatus", "/v1/status", "Get the status of this core")
        {
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/features</c>.</summary>
    public static ApiEndpoint<Empty, CoreFeatures> Features { get; } =
        new("getFeatures", "/v1/features", "Get the feature levels and state digests of this core")
        {
            Description = "Release 0.1.0 returns 404, which means that the core supports only level 1.",
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/paths</c>.</summary>
    public static ApiEndpoint<Empty, PathsResponse> Paths { get; } =
        new("getPaths", "/v1/paths", "Get what the edges have reported to this core about their paths")
        {
            Description = "There are no reports at feature level 1. Release 0.1.0 returns 404.",
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/streams</c>.</summary>
    public static ApiEndpoint<Empty, StreamsResponse> Streams { get; } =
        new("getStreams", "/v1/streams", "Get the core's progress in each edge's stream")
        {
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>The streams of all edges.</summary>
/// <param name="Streams">The streams, sorted by edge, class and incarnation.</param>
public sealed record StreamsResponse(IReadOnlyList<StreamReport> Streams);
