using System.Net.Http.Headers;
using Massif.Mis.Edge.Collectors.Http;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Collectors.Credentials;

/// <summary>Adds credentials to requests.</summary>
internal interface IAuthenticator : IDisposable
{
    /// <exception cref="CollectorException">There are no valid credentials.</exception>
    Task AddToAsync(HttpRequestHeaders headers, CancellationToken cancel);

    /// <summary>Drops a token that the service has rejected, and returns whether a second request would have another.</summary>
    bool Forget();
}

/// <summary>Finds the implementation of each kind of credentials.</summary>
internal static class Authenticators
{
    public static IAuthenticator Create(PollerCredentials credentials, ServiceTransport transport, Secrets secrets, TimeProvider time)
    {
        if (credentials is FixedToken token) return new FileToken(token, secrets);
        ITokenIssuer issuer = credentials switch
        {
            OAuthClient client => new OAuthIssuer(client, new(transport, secrets, time), secrets),
            AzureIdentity identity => new AzureIssuer(identity, transport.CreateHandler, transport.Timeout),
            GoogleDelegation { KeyFile: not null } keyed => new GoogleKeyIssuer(keyed, transport, secrets),
            GoogleDelegation keyless => new GoogleKeylessIssuer(keyless, new(transport, secrets, time), secrets, time),
            _ => throw new InvariantViolationException($"No authenticator for {credentials.GetType().Name}."),
        };
        return new IssuedToken(issuer, secrets, time);
    }
}
