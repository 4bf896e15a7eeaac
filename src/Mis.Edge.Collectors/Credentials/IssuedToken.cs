using System.Net.Http.Headers;
using Massif.Mis.Edge.Collectors.Http;

namespace Massif.Mis.Edge.Collectors.Credentials;

/// <summary>An access token, and how long it is valid.</summary>
internal sealed class AccessGrant(string token, TimeSpan lifetime)
{
    public string Token => token;

    public TimeSpan Lifetime => lifetime;
}

/// <summary>Obtains access tokens. It reads its secret each time, so a new one needs no restart.</summary>
internal interface ITokenIssuer
{
    /// <exception cref="CollectorException">No token was issued.</exception>
    Task<AccessGrant> IssueAsync(CancellationToken cancel);
}

/// <summary>A bearer token that is renewed before it expires, and when the service rejects it.</summary>
internal sealed class IssuedToken(ITokenIssuer issuer, Secrets secrets, TimeProvider time) : IAuthenticator
{
    private const double RenewalShare = 0.8;

    private AccessGrant? _grant;
    private long _issuedAt;

    public async Task AddToAsync(HttpRequestHeaders headers, CancellationToken cancel)
    {
        if (_grant is null || time.GetElapsedTime(_issuedAt) >= _grant.Lifetime * RenewalShare)
        {
            var grant = await issuer.IssueAsync(cancel);
            if (grant.Token.Length == 0 || !Secrets.IsPrintable(grant.Token))
                throw new CollectorException(CollectorFailure.Authentication, "the sign-in service returned no usable access token");
            (_grant, _issuedAt) = (grant, time.GetTimestamp());
        }

        headers.TryAddWithoutValidation("Authorization", $"Bearer {secrets.Add(_grant.Token)}");
    }

    public bool Forget()
    {
        _grant = null;
        return true;
    }

    public void Dispose() => (issuer as IDisposable)?.Dispose();
}
