using System.Text.Json;
using Massif.Get.Records;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Splunk's HTTP Event Collector. The answer with status 200 is the acknowledgement.</summary>
/// <remarks>Source: Splunk, "HTTP Event Collector REST API endpoints" and "Troubleshoot HTTP Event Collector".</remarks>
internal sealed class HecProtocol : IHttpProtocol
{
    private const string Base = "/services/collector";
    private const int Healthy = 17;
    private const int Unhealthy = 18;

    public IReadOnlyList<string> Paths { get; } =
        [Base, Base + "/event", Base + "/event/1.0", Base + "/raw", Base + "/raw/1.0", Base + "/ack"];

    /// <summary>Returns whether a path asks for the health, which needs no token.</summary>
    public static bool IsHealth(string path) => path is Base + "/health" or Base + "/health/1.0";

    /// <summary>Answers whether events are taken now.</summary>
    public static Task WriteHealthAsync(HttpContext context, bool hasRoom)
    {
        context.Response.StatusCode = hasRoom ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
        return WriteAsync(context, hasRoom ? "HEC is healthy" : "HEC is unhealthy, queues are full", hasRoom ? Healthy : Unhealthy, null);
    }

    public IEnumerable<SentRecord> Read(HttpRequest request, ReadOnlyMemory<byte> body)
    {
        var path = request.Path.Value!;
        if (path.EndsWith("/ack", StringComparison.OrdinalIgnoreCase)) throw new RefusedRequestException(Refusal.NoAcknowledgements);
        if (body.Span.TrimStart(" \r\n\t"u8).IsEmpty) throw new RefusedRequestException(Refusal.NoData);
        if (!path.StartsWith(Base + "/raw", StringComparison.OrdinalIgnoreCase)) return HecEvents.Read(body);
        var query = request.Query;
        return SentLines.Read(body, HecEvents.Given(query["host"], query["source"], query["sourcetype"]));
    }

    public Task AcceptAsync(HttpContext context, int count) => WriteAsync(context, "Success", 0, null);

    public Task RefuseAsync(HttpContext context, Refusal refusal, int? number) =>
        WriteAsync(context, refusal.Text, refusal.HecCode, number);

    private static async Task WriteAsync(HttpContext context, string text, int code, int? number)
    {
        context.Response.ContentType = "application/json; charset=UTF-8";
        await using var json = new Utf8JsonWriter(context.Response.BodyWriter);
        json.WriteStartObject();
        json.WriteString("text"u8, text);
        json.WriteNumber("code"u8, code);
        if (number is { } wrong) json.WriteNumber("invalid-event-number"u8, wrong);
        json.WriteEndObject();
    }
}
