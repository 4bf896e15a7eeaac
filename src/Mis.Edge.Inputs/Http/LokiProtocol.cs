using System.Text;
using Massif.Get.Records;
using Massif.Get.Records.Shippers;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Loki's push API. As in Loki, a body that is not declared as JSON is Protocol Buffers in a Snappy block.</summary>
internal sealed class LokiProtocol : IHttpProtocol
{
    public IReadOnlyList<string> Paths { get; } = ["/loki/api/v1/push"];

    public async Task<ReadOnlyMemory<byte>> UnwrapAsync(HttpRequest request, ReadOnlyMemory<byte> body, BodyMemory.Share memory) =>
        request.HasJsonContentType() || RequestBody.IsSnappy(request.Headers.ContentEncoding.ToString())
            ? body
            : await RequestBody.UnpackAsync(body, "snappy", memory);

    public IEnumerable<SentRecord> Read(HttpRequest request, ReadOnlyMemory<byte> body) => RecordEnvelope.Split(
        new LokiPush(Encoding.UTF8.GetBytes(request.Headers["X-Scope-OrgID"].ToString())).Read(body, request.HasJsonContentType()));

    public Task AcceptAsync(HttpContext context, int count)
    {
        context.Response.StatusCode = StatusCodes.Status204NoContent;
        return Task.CompletedTask;
    }
}
