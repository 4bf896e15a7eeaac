using System.Net.Sockets;

namespace Massif.Hosting;

/// <summary>Makes HTTP clients that report each broken connection as <see cref="HttpRequestException"/>.</summary>
/// <remarks>
/// The client of .NET 10 throws a bare <see cref="SocketException"/> if the server resets a connection just after it was made. A server
/// that stops does that to the connections that it has not accepted yet.
/// </remarks>
public static class HttpClients
{
    /// <summary>Returns a client, which owns the handler.</summary>
    /// <param name="timeout">The time limit of each request.</param>
    /// <param name="handler">How it connects; null for the defaults.</param>
    public static HttpClient Create(TimeSpan timeout, HttpMessageHandler? handler = null) =>
        new(new ResetHandler(handler ?? new SocketsHttpHandler())) { Timeout = timeout };

    private sealed class ResetHandler(HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            try
            {
                return await base.SendAsync(request, cancellationToken);
            }
            catch (SocketException failure)
            {
                // The error is "not connected", which hides the cause.
                var cause = failure.SocketErrorCode == SocketError.NotConnected ? new((int)SocketError.ConnectionReset) : failure;
                throw new HttpRequestException(HttpRequestError.ConnectionError, cause.Message, cause);
            }
        }
    }
}
