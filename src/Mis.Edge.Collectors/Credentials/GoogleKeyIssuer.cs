using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Google.Apis.Auth.OAuth2;
using Google.Apis.Auth.OAuth2.Responses;
using Google.Apis.Http;
using Massif.Mis.Edge.Collectors.Http;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Credentials;

/// <summary>Obtains delegated tokens with the key of a Google service account, by Google's library.</summary>
internal sealed class GoogleKeyIssuer(GoogleDelegation options, ServiceTransport transport, Secrets secrets) : ITokenIssuer
{
    public async Task<AccessGrant> IssueAsync(CancellationToken cancel)
    {
        var credential = ReadKey();
        using var key = credential.Key;
        using var http = credential.HttpClient;
        (http.Timeout, http.MaxResponseContentBufferSize) = (transport.Timeout, ServiceTransport.SmallBytesMax);
        http.MessageHandler.FollowRedirect = false;
        try
        {
            await credential.RequestAccessTokenAsync(cancel);
            return new(
                credential.Token?.AccessToken ?? "", TimeSpan.FromSeconds(Math.Clamp(credential.Token?.ExpiresInSeconds ?? 0, 0, 3600)));
        }
        catch (TokenResponseException failure)
        {
            var text = $"Google issues no token for {options.User}: {failure.Error?.Error}: {failure.Error?.ErrorDescription}";
            throw new CollectorException(CollectorFailure.Authentication, secrets.HideIn(text));
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException or SocketException
            || (failure is OperationCanceledException && !cancel.IsCancellationRequested))
        {
            throw new CollectorException(CollectorFailure.Connection, $"cannot sign in at Google: {failure.GetBaseException().Message}");
        }
    }

    private ServiceAccountCredential ReadKey()
    {
        ReadOnlyMemory<byte> json = Encoding.UTF8.GetBytes(Secrets.ReadFile(options.KeyFile!));
        if (!JsonSlices.IsValid(json)) throw Unusable("is not JSON");
        var (account, key) = (JsonSlices.TextOf(json, "client_email"), JsonSlices.TextOf(json, "private_key"));
        if (string.IsNullOrEmpty(account) || string.IsNullOrEmpty(key)) throw Unusable("lacks client_email or private_key");
        var endpoint = JsonSlices.TextOf(json, "token_uri") ?? options.TokenUrl.AbsoluteUri;
        if (!Uri.TryCreate(endpoint, UriKind.Absolute, out var url) || !CollectorOptions.IsSafe(url))
            throw Unusable($"has a token_uri that is not {CollectorOptions.UrlForm}");
        return new(new ServiceAccountCredential.Initializer(account, endpoint)
        {
            DefaultExponentialBackOffPolicy = ExponentialBackOffPolicy.None,
            HttpClientFactory = new Clients(transport),
            Key = ImportKey(key),
            KeyId = JsonSlices.TextOf(json, "private_key_id"),
            Scopes = [options.Scope],
            User = options.User,
        });
    }

    private RSA ImportKey(string pem)
    {
        var key = RSA.Create();
        try
        {
            key.ImportFromPem(pem);
            _ = key.ExportParameters(includePrivateParameters: true); // A public key imports as well.
            return key;
        }
        catch (Exception failure) when (failure is ArgumentException or CryptographicException)
        {
            key.Dispose();
            throw Unusable("has an invalid private_key");
        }
    }

    private CollectorException Unusable(string problem) =>
        new(CollectorFailure.Authentication, $"{options.KeyFile} {problem}; the key of a service account was expected");

    private sealed class Clients(ServiceTransport transport) : HttpClientFactory
    {
        protected override HttpMessageHandler CreateHandler(CreateHttpClientArgs args) => transport.CreateHandler();
    }
}
