using System.Text;
using System.Text.Json.Nodes;
using Google.Apis.Auth.OAuth2;
using Google.Apis.Auth.OAuth2.Responses;
using Massif.Mis.Edge.Collectors.Http;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Credentials;

/// <summary>Obtains delegated tokens without a key: the identity of the machine or pod has Google sign for the service account.</summary>
internal sealed class GoogleKeylessIssuer(GoogleDelegation options, TokenEndpoint endpoint, Secrets secrets, TimeProvider time)
    : ITokenIssuer
{
    private const string CloudScope = "https://www.googleapis.com/auth/cloud-platform";
    private const int AssertionSeconds = 600;

    private static readonly TimeSpan OwnTokenTimeout = TimeSpan.FromMinutes(1);

    /// <summary>Gets what returns a token of the machine or pod.</summary>
    public Func<CancellationToken, Task<string>> GetOwnToken { get; init; } = GetDefaultTokenAsync;

    public async Task<AccessGrant> IssueAsync(CancellationToken cancel)
    {
        var form = new Dictionary<string, string>
        {
            ["grant_type"] = "urn:ietf:params:oauth:grant-type:jwt-bearer",
            ["assertion"] = await SignAssertionAsync(cancel),
        };
        using var request = new HttpRequestMessage(HttpMethod.Post, options.TokenUrl) { Content = new FormUrlEncodedContent(form) };
        return await endpoint.RequestTokenAsync(request, cancel);
    }

    private static async Task<string> GetDefaultTokenAsync(CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(OwnTokenTimeout);
        try
        {
            ITokenAccess credential = (await GoogleCredential.GetApplicationDefaultAsync(limit.Token)).CreateScoped(CloudScope);
            return await credential.GetAccessTokenForRequestAsync(authUri: null, limit.Token);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested && failure is InvalidOperationException or TokenResponseException
            or SubjectTokenException or HttpRequestException or IOException or OperationCanceledException)
        {
            throw new CollectorException(CollectorFailure.Authentication, $"this machine has no usable Google identity: {failure.Message}");
        }
    }

    private async Task<string> SignAssertionAsync(CancellationToken cancel)
    {
        var now = time.GetUtcNow().ToUnixTimeSeconds();
        var claims = new JsonObject
        {
            ["iss"] = options.Account,
            ["sub"] = options.User,
            ["scope"] = options.Scope,
            ["aud"] = options.TokenUrl.AbsoluteUri,
            ["iat"] = now,
            ["exp"] = now + AssertionSeconds,
        };
        var url = new Uri(options.SigningUrl, $"/v1/projects/-/serviceAccounts/{Uri.EscapeDataString(options.Account!)}:signJwt");
        using var request = new HttpRequestMessage(HttpMethod.Post, url);
        var body = new JsonObject { ["payload"] = claims.ToJsonString() };
        request.Content = new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json");
        request.Headers.Authorization = new("Bearer", secrets.Add(await GetOwnToken(cancel)));
        return JsonSlices.TextOf(await endpoint.SendAsync(request, cancel), "signedJwt") is { Length: > 0 } assertion
            ? secrets.Add(assertion)
            : throw new CollectorException(CollectorFailure.Authentication, $"Google returned no signature of {options.Account}");
    }
}
