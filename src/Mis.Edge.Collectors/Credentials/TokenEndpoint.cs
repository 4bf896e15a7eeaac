using System.Globalization;
using System.Net;
using Massif.Mis.Edge.Collectors.Http;

namespace Massif.Mis.Edge.Collectors.Credentials;

/// <summary>Makes the requests to a sign-in service.</summary>
internal sealed class TokenEndpoint(ServiceTransport transport, Secrets secrets, TimeProvider time)
{
    private const int LifetimeSecondsDefault = 600;

    /// <summary>Returns the JSON of a successful response.</summary>
    /// <exception cref="CollectorException">There is none.</exception>
    public async Task<ReadOnlyMemory<byte>> SendAsync(HttpRequestMessage request, CancellationToken cancel)
    {
        var response = await transport.SendAsync(request, ServiceTransport.SmallBytesMax, clock: null, cancel);
        if (response.IsSuccess) return response.Json();

        // OAuth rejects a client with 400 too. The status is not passed on, because it does not concern the page that is requested.
        var failure = response.Failure((response.Headers.Date ?? time.GetUtcNow()).ToUnixTimeSeconds(), secrets);
        var reason = response.Status == HttpStatusCode.BadRequest ? CollectorFailure.Authentication : failure.Reason;
        throw new CollectorException(reason, $"cannot sign in: {failure.Message}") { RetryAfter = failure.RetryAfter };
    }

    /// <summary>Returns the token in the response to a request of OAuth 2.0.</summary>
    /// <exception cref="CollectorException">There is none.</exception>
    public async Task<AccessGrant> RequestTokenAsync(HttpRequestMessage request, CancellationToken cancel)
    {
        var json = await SendAsync(request, cancel);
        var hasLifetime =
            int.TryParse(JsonSlices.TextOf(json, "expires_in"), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds);
        return new(JsonSlices.TextOf(json, "access_token") ?? "", TimeSpan.FromSeconds(hasLifetime ? seconds : LifetimeSecondsDefault));
    }
}
