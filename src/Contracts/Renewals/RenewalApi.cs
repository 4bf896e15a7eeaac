using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The routes and posts with which wardens renew cores (docs/internals/protocols/recovery.md).</summary>
public static class RenewalApi
{
    /// <summary>The topic of the wardens' posts.</summary>
    public const string Topic = "renewal";

    /// <summary>The post that asks for a grant.</summary>
    public const string Ask = "ask";

    /// <summary>Gets <c>GET /v1/renewals</c>.</summary>
    public static ApiEndpoint<Empty, RenewalState> State { get; } =
        new("getRenewals", "/v1/renewals", "Get the renewal state of the cores that have a warden")
        {
            VersionOf = response => ((long)response.Epoch << 32) + response.Version,
        };

    /// <summary>Gets <c>GET /v1/renewals/{core}/permit</c>.</summary>
    public static ApiEndpoint<PermitRequest, Approval> Permit { get; } =
        new("getRenewalPermit", "/v1/renewals/{core}/permit", "Get this core's permit for a granted renewal")
        {
            Description = "Returns 404 unless the core has an unused grant. Only that core's warden can use the permit.",
            Errors = [404],
        };

    /// <summary>Returns the post that reports that the renewed core has caught up.</summary>
    public static string Done(long grant) => FormattableString.Invariant($"done {grant}");
}

/// <summary>Names the core to renew.</summary>
/// <param name="Core">Its ID.</param>
public sealed record PermitRequest(string Core);
