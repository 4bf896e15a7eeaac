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
}
