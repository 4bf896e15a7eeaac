using System.Security.Cryptography;
using System.Text;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The tokens with which programs read and act through a console.</summary>
public static class TokenApi
{
    /// <summary>The limits for the tokens of a domain, and for the channels of one.</summary>
    public const int TokensMax = 200, ChannelsMax = 64;

    /// <inheritdoc cref="TokenSigner.Prefix"/>
    public const string UserPrefix = TokenSigner.Prefix;

    /// <summary>Begins every secret, so that secret scanners can find one.</summary>
    public const string SecretPrefix = SecretText.Prefix;

    /// <summary>The subject of the upgrade message.</summary>
    public const string Requires = "Query tokens require";

    /// <summary>The error for a stage that reads more than its token may.</summary>
    public const string ReadsOnlyEvents =
        "this token reads only events; tables, assets and indicator lists require the scope lists:read, or --alarms";

    /// <summary>Gets how proposals and the history show a change.</summary>
    public static DecisionWording Wording { get; } = new(
        DecisionKind.Tokens, (text, errors) => TokenEdit.Parse(text, errors) is { } edit ? [Render(edit.Describe())!] : null, Render);

    /// <summary>Gets <c>GET /v1/tokens</c>.</summary>
    public static ApiEndpoint<Empty, TokensResponse> Get { get; } =
        new("getTokens", "/v1/tokens", "List the query tokens")
        {
            VersionOf = response => response.Version,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/tokens/creators</c>.</summary>
    public static ApiEndpoint<Empty, TokenCreatorsResponse> Creators { get; } =
        new("getTokenCreators", "/v1/tokens/creators", "List who created the query tokens and agent tokens")
        {
            Description = "The list is empty below feature level 5.",
            VersionOf = response => response.Version,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/tokens/requests/{key}</c>.</summary>
    public static ApiEndpoint<TokenRequestKey, TokenRequestResponse> Request { get; } =
        new("getTokenRequest", "/v1/tokens/requests/{key}", "Get the request that a token has made with an idempotency key")
        {
            VersionOf = response => response.Found?.Decision ?? 0,
            Errors = [400],
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Returns what is stored of a secret. A fast hash suffices, because a secret has 256 random bits.</summary>
    public static string HashOf(string secret) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(secret)));

    private static string? Render(Change c) => c.Code switch
    {
        "token.created" => $"token {c["name"]} created (channels: {c["channels"] ?? "all"}; expires: {c["expires"] ?? "never"})"
            + (c["alarms"] is null ? "" : " with access to incidents, alarms, rules and proofs")
            + (c["scopes"] is { } scopes ? $" with the scopes {scopes}" : ""),
        "token.revoked" => $"token {c["name"]} revoked",
        "token.ended" => $"token {c["name"]} ended with the access of its creator {c["creator"]}",
        "token.agent_ended" => $"agent token {c["name"]} ended with the access of its creator {c["creator"]}",
        _ => null,
    };
}

/// <summary>A credential for the API and the MCP route of the consoles.</summary>
/// <param name="Name">Its unique name.</param>
/// <param name="Sha256">The hash of its secret.</param>
/// <param name="Channels">The channels that it may read; empty for all.</param>
/// <param name="Expires">When it expires. Absent if it does not.</param>
/// <param name="Alarms">True if it may also read incidents, alarms, rules, proofs and what stages look up. Otherwise absent.</param>
/// <param name="Scopes">What it may do. If absent, it reads events and what <c>alarms</c> adds. Requires feature level 5.</param>
public sealed record QueryToken(
    string Name, string Sha256, IReadOnlyList<string> Channels, DateTimeOffset? Expires = null, bool? Alarms = null,
    IReadOnlyList<string>? Scopes = null)
{
    /// <summary>Returns its name in audit records and in requests to the cores.</summary>
    public string AsUser() => TokenApi.UserPrefix + Name;

    /// <summary>Returns whether it has expired.</summary>
    public bool IsExpiredAt(DateTimeOffset now) => Expires <= now;
}

/// <summary>The query tokens of a domain.</summary>
/// <param name="Tokens">Those that are not revoked, oldest first.</param>
/// <param name="Version">The number of changes so far.</param>
public sealed record TokensResponse(IReadOnlyList<QueryToken> Tokens, long Version);
