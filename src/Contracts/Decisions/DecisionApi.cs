namespace Massif.Contracts;

/// <summary>The operations that submit decisions and read what they have set.</summary>
public static class DecisionApi
{
    /// <summary>Gets <c>POST /v1/decisions</c>.</summary>
    public static ApiEndpoint<Empty, Empty> Submit { get; } =
        new("decide", "/v1/decisions", "Submit a decision signed by an operator")
        {
            Description = "Once f + 1 cores have received the decision, it takes effect at the same position in the total order on all "
                + "cores. Status 202 means that it is waiting to be ordered or has been applied; only the receipt proves the "
                + "outcome. Cores and consoles also submit their audit records here (docs/internals/ledger.md).",
            Body = "The signed text (docs/internals/formats.md).",
            MediaType = null,
            Errors = [409, 413],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.Shared,
        };

    /// <summary>Gets <c>GET /v1/decisions/{digest}</c>.</summary>
    public static ApiEndpoint<ReceiptRequest, Receipt> Receipt { get; } =
        new("getReceipt", "/v1/decisions/{digest}", "Get the outcome of a decision")
        {
            Description = "Requires feature level 2. A receipt is kept until 15 minutes after the decision was signed.",
            Errors = [404],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/history</c>.</summary>
    public static ApiEndpoint<Empty, HistoryResponse> History { get; } =
        new("getHistory", "/v1/history", "List operator decisions, oldest first")
        {
            VersionOf = response => response.Decisions is [.., var last] ? last.Number : 0,
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/outputs</c>.</summary>
    public static ApiEndpoint<Empty, OutputsResponse> Outputs { get; } =
        new("getOutputs", "/v1/outputs", "Get the definitions of all outputs")
        {
            VersionOf = response => response.Version,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/rules</c>.</summary>
    public static ApiEndpoint<Empty, RulesResponse> Rules { get; } =
        new("getRules", "/v1/rules", "Get the current rules set by an operator")
        {
            VersionOf = response => response.Version,
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/rules/earlier</c>.</summary>
    public static ApiEndpoint<Empty, RulesResponse> EarlierRules { get; } =
        new("getEarlierRules", "/v1/rules/earlier", "Get the rules as they were before the last change")
        {
            VersionOf = response => response.Version,
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/rules/history</c>.</summary>
    public static ApiEndpoint<Empty, RuleHistoryResponse> RuleHistory { get; } =
        new("getRuleHistory", "/v1/rules/history", "List rule versions and their authors")
        {
            VersionOf = response => response.Version,
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/rules/history/{number}</c>.</summary>
    public static ApiEndpoint<RuleVersionRequest, RulesResponse> RuleVersion { get; } =
        new("getRuleVersion", "/v1/rules/history/{number}", "Get a specific version of the rules")
        {
            Errors = [404],
            VersionOf = response => response.Version,
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/people</c>.</summary>
    public static ApiEndpoint<Empty, UsersResponse> Users { get; } =
        new("getPeople", "/v1/people", "List the domain's users and their roles")
        {
            VersionOf = response => response.Version,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/domain/{epoch}</c>.</summary>
    public static ApiEndpoint<EpochRequest, DescriptionResponse> NextDescription { get; } =
        new("getDescription", "/v1/domain/{epoch}", "Get the signed domain description that follows an epoch")
        {
            AllowsHolders = true,
            Errors = [404],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.Shared,
        };

    /// <summary>Gets <c>GET /v1/domain/{epoch}/chain</c>.</summary>
    public static ApiEndpoint<EpochRequest, ChainResponse> Chain { get; } =
        new("getDescriptionChain", "/v1/domain/{epoch}/chain", "Get a page of the signed domain descriptions that follow an epoch")
        {
            Description = "Each description carries the signatures of the cores that ended the epoch before it, which can differ between "
                + "cores. A client can verify it without knowing the current keys (docs/internals/catching-up.md).",
            AllowsHolders = true,
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.Shared,
        };

    /// <summary>Gets <c>GET /v1/tenant/domain</c>.</summary>
    public static ApiEndpoint<Empty, TenantCopyResponse> Copy { get; } =
        new("getTenantCopy", "/v1/tenant/domain", "Get the current domain description, as a tenant may know it")
        {
            Description = "It is not signed, so accept it only from f + 1 cores whose keys you know. Returns 404 without a tenant.",
            Errors = [404],
            VersionOf = response => response.Epoch,
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>The description for the keys of a tenant.</summary>
/// <param name="Epoch">Its epoch.</param>
/// <param name="Text">The text of domain.yaml. It lists no other tenant, unless the domain has wardens.</param>
/// <param name="Pin">The digest of the whole description, with which a token lets an agent verify it.</param>
public sealed record TenantCopyResponse(uint Epoch, string Text, string? Pin = null);

/// <summary>Consecutive domain descriptions.</summary>
/// <param name="Descriptions">Up to 128 signed texts, oldest first; empty if the core has no later description.</param>
public sealed record ChainResponse(IReadOnlyList<string> Descriptions);

/// <summary>Names a decision.</summary>
/// <param name="Digest">SHA-256 of the signed decision in hex.</param>
public sealed record ReceiptRequest(string Digest);

/// <summary>Names a version of the rules.</summary>
/// <param name="Number">Its number in <c>/v1/rules/history</c>.</param>
public sealed record RuleVersionRequest(long Number);

/// <summary>Names an epoch.</summary>
/// <param name="Epoch">The epoch.</param>
public sealed record EpochRequest(uint Epoch);

/// <summary>The most recent decisions, up to 1,000.</summary>
/// <param name="Decisions">The decisions, oldest first.</param>
public sealed record HistoryResponse(IReadOnlyList<PastDecision> Decisions);

/// <summary>The definitions of all outputs.</summary>
/// <param name="Text">The definitions in YAML.</param>
/// <param name="Version">Rises with every decision, and is 0 before the first. A smaller value indicates a lagging core.</param>
public sealed record OutputsResponse(string Text, long Version);

/// <summary>A version of the rules.</summary>
/// <param name="Text">
/// The rules in YAML; empty for the cores' local rule files. Text larger than 256 KiB is compressed: the prefix <c>packed: </c> is
/// followed by base64-encoded Brotli (RFC 7932) data.
/// </param>
/// <param name="Version">Rises with every decision, and is 0 before the first. A smaller value indicates a lagging core.</param>
public sealed record RulesResponse(string Text, long Version);

/// <summary>The retained versions of the rules.</summary>
/// <param name="Versions">Up to 20 versions, oldest first. The last one is in effect. Empty before the first decision.</param>
/// <param name="Version">Rises with every decision, and is 0 before the first. A smaller value indicates a lagging core.</param>
public sealed record RuleHistoryResponse(IReadOnlyList<RuleVersion> Versions, long Version);

/// <summary>The console users.</summary>
/// <param name="Text">The list in YAML. Each user has a name, a role and optional channels.</param>
/// <param name="Version">Rises with every decision, and is 0 before the first. A smaller value indicates a lagging core.</param>
/// <param name="Accounts">Since when the users exist. Absent below feature level 5.</param>
public sealed record UsersResponse(string Text, long Version, IReadOnlyList<AccountVersions>? Accounts = null);

/// <summary>A domain description.</summary>
/// <param name="Description">The text of domain.yaml with its signature.</param>
public sealed record DescriptionResponse(string Description);
