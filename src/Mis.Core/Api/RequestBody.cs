using System.Buffers;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Massif.Mis.Core.Api;

internal static class RequestBody
{
    /// <summary>Reads the whole body; null if it is too long or malformed.</summary>
    public static async Task<ReadOnlyMemory<byte>?> TryReadAsync(HttpContext context, int maxBytes, CancellationToken cancel)
    {
        try
        {
            return await ReadAsync(context, maxBytes, cancel);
        }
        catch (BadHttpRequestException)
        {
            return null;
        }
    }

    public static async Task<ReadOnlyMemory<byte>> ReadAsync(HttpContext context, int maxBytes, CancellationToken cancel)
    {
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = maxBytes;
        var body = new ArrayBufferWriter<byte>();
        for (var read = -1; read != 0; body.Advance(read))
            read = await context.Request.Body.ReadAsync(body.GetMemory(ResponseLimiter.SmallBytes), cancel);
        return body.WrittenMemory;
    }
}
