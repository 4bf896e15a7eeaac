namespace Massif.Contracts;

/// <summary>What the retention of an archive costs.</summary>
public static class RetentionApi
{
    /// <summary>Gets <c>GET /v1/archive/usage</c>.</summary>
    public static ApiEndpoint<Empty, UsageResponse> Usage { get; } =
        new("getArchiveUsage", "/v1/archive/usage", "List the retention and the size of each channel on this core")
        {
            Description = "Returns 404 if the core has no open archive.",
            Errors = [404],
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>The files of one core's archive.</summary>
/// <param name="Channels">One entry for the shared files, and one for each channel with its own.</param>
public sealed record UsageResponse(IReadOnlyList<ChannelUsage> Channels);

/// <summary>The files of a channel.</summary>
/// <param name="Channel">The channel; empty for the shared files, which also have the newest events of all channels.</param>
/// <param name="Days">Their effective retention.</param>
/// <param name="Bytes">Their size on the core and its members.</param>
/// <param name="ColdBytes">The size of their cold objects.</param>
public sealed record ChannelUsage(string Channel, int Days, long Bytes, long ColdBytes);
