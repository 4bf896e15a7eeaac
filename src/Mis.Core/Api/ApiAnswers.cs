using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Contracts;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Api;

/// <summary>Writes answers as JSON.</summary>
internal static class ApiAnswers
{
    /// <summary>Most batches that are in memory while the events of one alarm are written.</summary>
    public const int BatchesHeld = 4;

    // Most bytes of JSON per byte of a batch. A control character becomes 6 bytes, and may occur three times: in the raw line and, on
    // average, in two fields. The rest is for the names of fields and flags.
    public const int JsonOfBatch = 24;

    /// <summary>
    /// Gets the options for JSON. Answers are never part of a web page, so only the characters that JSON requires are escaped.
    /// </summary>
    public static JsonWriterOptions Readable { get; } = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Sends an error. It is only a few bytes long, so it does not count as an answer for the limits.</summary>
    public static async Task ErrorAsync(HttpContext context, int status, string reason, string? code = null)
    {
        if (context.Response.HasStarted)
        {
            // Only heartbeats were sent, but with them the status.
            await context.Response.WriteAsync(new JsonArray(status, reason).ToJsonString(), context.RequestAborted);
            return;
        }

        var body = JsonSerializer.SerializeToUtf8Bytes(new ApiError(reason, code ?? ApiError.CodeOf(status)), ApiJson.Options);
        context.Response.StatusCode = status;
        context.Response.ContentType = "application/json; charset=utf-8";
        context.Response.ContentLength = body.Length;
        await context.Response.Body.WriteAsync(body, context.RequestAborted);
    }

    /// <summary>Returns the JSON of an event or alarm, which has its own writer.</summary>
    public static RawJson<T> Raw<T>(Action<Utf8JsonWriter> write)
        where T : class
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes, Readable)) write(json);
        return new(bytes.WrittenSpan.ToArray());
    }
}
