using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using Massif.Cep;
using Massif.Contracts;
using Massif.Events;
using Massif.Ledger;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Api;

/// <summary>Writes answers as JSON.</summary>
internal static class ApiAnswers
{
    /// <summary>Most batches that are in memory while the events of one alarm are written.</summary>
    public const int BatchesHeld = 4;

    /// <summary>
    /// Gets the options for JSON. Answers are never part of a web page, so only the characters that JSON requires are escaped.
    /// </summary>
    public static JsonWriterOptions Readable { get; } = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Sends an error. It is only a few bytes long, so it does not count as an answer for the limits.</summary>
    public static async Task ErrorAsync(HttpContext context, int status, string reason, string? code = null)
    {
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

    /// <summary>
    /// Writes the events of an alarm. The field <c>missing</c> lists events whose batches are deleted or that do not fit into the
    /// answer.
    /// </summary>
    /// <param name="json">The destination.</param>
    /// <param name="alarm">The alarm.</param>
    /// <param name="find">Finds the batch of an event. Few are in memory at a time, because an alarm can refer to a thousand.</param>
    /// <param name="isFull">Returns whether the answer has reached its largest size.</param>
    public static async ValueTask WriteEventsAsync(
        Utf8JsonWriter json, Alarm alarm, Func<EventId, Task<BatchPart[]>> find, Func<bool> isFull)
    {
        var missing = new List<EventId>();
        var held = new (EventId First, BatchPart[] Parts)[BatchesHeld];
        json.WriteStartObject();
        json.WriteString("alarm", alarm.Id.ToString());
        json.WriteStartArray("events");
        foreach (var id in alarm.Events)
        {
            var first = id with { Index = 0 };
            // Events of two edges alternate: each edge keeps its last batch. An earlier revision can have an edge that the last lacks.
            var place = (alarm.Edges.IndexOf(id.Edge) + 1) % BatchesHeld;
            if (held[place].First != first) held[place] = (first, isFull() ? [] : await find(id));
            if (!isFull() && EventLookup.Locate(held[place].Parts, id, ReadScope.All) is { } found) EventLookup.Write(json, found, id);
            else missing.Add(id);
        }

        json.WriteEndArray();
        json.WriteStartArray("missing");
        foreach (var id in missing) json.WriteStringValue(id.ToString());
        json.WriteEndArray();
        json.WriteNumber("omitted", alarm.EventsOmitted);
        json.WriteEndObject();
    }
}
