using System.Globalization;
using Massif.Get.Records;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Lines, objects in JSON, or a list of them, as Fluent Bit, Vector and curl send them.</summary>
internal sealed class LineProtocol : IHttpProtocol
{
    public IReadOnlyList<string> Paths { get; } = ["/v1/lines", "/"];

    public IEnumerable<SentRecord> Read(HttpRequest request, ReadOnlyMemory<byte> body) =>
        request.ContentType?.Contains("msgpack", StringComparison.OrdinalIgnoreCase) == true
            ? throw new RefusedRequestException(Refusal.NotSupported("MessagePack is not supported. For Fluent Bit, set: format json"))
            : SentLines.Read(body);

    public Task AcceptAsync(HttpContext context, int count)
    {
        context.Response.ContentType = "application/json";
        return context.Response.WriteAsync(string.Create(CultureInfo.InvariantCulture, $"{{\"accepted\":{count}}}\n"));
    }

    public Task RefuseAsync(HttpContext context, Refusal refusal, int? number)
    {
        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync(refusal.Text + "\n");
    }
}
