using System.Text;
using System.Text.Json;
using Massif.Get.Records;
using Massif.Get.Records.Otlp;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Logs of OpenTelemetry: OTLP/HTTP 1.x with Protocol Buffers or JSON. The answers have the encoding of the request.</summary>
/// <remarks>Source: OTLP specification, "OTLP/HTTP".</remarks>
internal sealed class OtlpProtocol : IHttpProtocol
{
    private const string Json = "application/json";
    private const string Protobuf = "application/x-protobuf";
    private const int MessageField = 2; // google.rpc.Status.message

    public IReadOnlyList<string> Paths { get; } = ["/v1/logs"];

    public IEnumerable<SentRecord> Read(HttpRequest request, ReadOnlyMemory<byte> body) => RecordEnvelope.Split(
        Is(request, Json) ? OtlpJson.Read(body)
        : Is(request, Protobuf) ? OtlpProtobuf.Read(body)
        : throw new RefusedRequestException(Refusal.NotSupported($"Unsupported type {request.ContentType}: use {Protobuf} or {Json}")));

    public Task AcceptAsync(HttpContext context, int count)
    {
        var isJson = Is(context.Request, Json);
        context.Response.ContentType = isJson ? Json : Protobuf;
        return isJson ? context.Response.WriteAsync("{}") : Task.CompletedTask; // An empty message of Protocol Buffers has no bytes.
    }

    public async Task RefuseAsync(HttpContext context, Refusal refusal, int? number)
    {
        if (Is(context.Request, Protobuf))
        {
            context.Response.ContentType = Protobuf;
            var text = Encoding.UTF8.GetBytes(refusal.Text);
            await context.Response.Body.WriteAsync(GrpcProtocol.Field(MessageField, text.AsSpan(0, Math.Min(text.Length, 127))));
            return;
        }

        context.Response.ContentType = Json;
        await using var json = new Utf8JsonWriter(context.Response.BodyWriter);
        json.WriteStartObject();
        json.WriteString("message"u8, refusal.Text);
        json.WriteEndObject();
    }

    private static bool Is(HttpRequest request, string type) =>
        request.ContentType?.StartsWith(type, StringComparison.OrdinalIgnoreCase) == true;
}
