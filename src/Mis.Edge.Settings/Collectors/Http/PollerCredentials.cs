namespace Massif.Mis.Edge.Settings;

/// <summary>How a poller authenticates. The settings name only the files of secrets, which are read whenever they are needed.</summary>
public abstract record PollerCredentials;

/// <summary>A token that is sent as it is.</summary>
/// <param name="File">The file with the token.</param>
/// <param name="Scheme">The word before the token; empty for none.</param>
/// <param name="Header">The header.</param>
public sealed record FixedToken(string File, string Scheme, string Header = "Authorization") : PollerCredentials;

/// <summary>The client credentials grant of OAuth 2.0 (RFC 6749, section 4.4).</summary>
/// <param name="TokenUrl">The token endpoint.</param>
/// <param name="ClientId">The client.</param>
/// <param name="SecretFile">The file with its secret.</param>
/// <param name="Scope">The scope; null for none.</param>
/// <param name="UsesBasic">Whether the secret is sent by HTTP Basic authentication, and not in the form.</param>
public sealed record OAuthClient(Uri TokenUrl, string ClientId, string SecretFile, string? Scope, bool UsesBasic) : PollerCredentials;

/// <summary>An identity that Azure gives to the place where the edge runs.</summary>
public enum AzureIdentityKind
{
    /// <summary>The managed identity of a virtual machine.</summary>
    Managed,

    /// <summary>The workload identity of a Kubernetes pod.</summary>
    Workload,
}

/// <summary>An identity in Microsoft Entra ID that needs no secret.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Authority">The sign-in service.</param>
/// <param name="TenantId">The Entra tenant.</param>
/// <param name="ClientId">The identity; null for the one that the environment assigns.</param>
/// <param name="Scope">The scope of its tokens.</param>
public sealed record AzureIdentity(AzureIdentityKind Kind, Uri Authority, string TenantId, string? ClientId, string Scope)
    : PollerCredentials
{
    /// <summary>Gets the file with the token of a workload; null for the one that the environment names.</summary>
    public string? FederatedTokenFile { get; init; }
}

/// <summary>A Google service account that acts as a user, by domain-wide delegation.</summary>
/// <param name="User">The user.</param>
/// <param name="Scope">The scope of its tokens.</param>
/// <param name="KeyFile">The file with the account's key in JSON; null if the identity of the machine or pod signs for it.</param>
/// <param name="Account">The address of the account if there is no key.</param>
public sealed record GoogleDelegation(string User, string Scope, string? KeyFile, string? Account) : PollerCredentials
{
    /// <summary>Gets the service that signs for an account without a key.</summary>
    public Uri SigningUrl { get; init; } = new("https://iamcredentials.googleapis.com");

    /// <summary>Gets the token endpoint, unless a key names another.</summary>
    public Uri TokenUrl { get; init; } = new("https://oauth2.googleapis.com/token");
}
