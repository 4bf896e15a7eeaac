using System.Net;

namespace Massif.Aws;

/// <summary>Buffers each reply that is not an object, because the SDK would read listings and errors without a limit.</summary>
/// <param name="inner">Sends the requests.</param>
/// <param name="maxBytes">The size of the largest such reply.</param>
/// <param name="asksForObject">Returns whether the successful reply to a request is an object, which its reader limits.</param>
public sealed class BoundedReplies(HttpMessageHandler inner, int maxBytes, Func<HttpRequestMessage, bool> asksForObject)
    : DelegatingHandler(inner)
{
    /// <inheritdoc />
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var response = await base.SendAsync(request, cancellationToken);
        var isObject = asksForObject(request) && response.StatusCode is HttpStatusCode.OK or HttpStatusCode.PartialContent;
        try
        {
            if (!isObject && request.Method != HttpMethod.Head) await response.Content.LoadIntoBufferAsync(maxBytes, cancellationToken);
            return response;
        }
        catch
        {
            response.Dispose();
            throw;
        }
    }
}
