using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Replicated.Alarms;
using Massif.Replicated.Commands;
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
        var body = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(body, Readable))
        {
            json.WriteStartObject();
            json.WriteString("error", reason);
            json.WriteString("code", code ?? CodeOf(status));
            json.WriteEndObject();
        }

        context.Response.StatusCode = status;
        context.Response.ContentType = "application/json; charset=utf-8";
        context.Response.ContentLength = body.WrittenCount;
        await context.Response.Body.WriteAsync(body.WrittenMemory, context.RequestAborted);
    }

    private static string CodeOf(int status) => status switch
    {
        StatusCodes.Status400BadRequest => "bad_request",
        StatusCodes.Status403Forbidden => "forbidden",
        StatusCodes.Status404NotFound => "not_found",
        StatusCodes.Status409Conflict => "conflict",
        StatusCodes.Status413PayloadTooLarge => "too_large",
        StatusCodes.Status422UnprocessableEntity => "unprocessable",
        StatusCodes.Status503ServiceUnavailable => "unavailable",
        _ => "internal",
    };

    public static void Write(Utf8JsonWriter json, AlarmPage page)
    {
        json.WriteStartObject();
        json.WriteNumber("next", page.Next);
        json.WriteNumber("oldest", page.Oldest);
        json.WriteNumber("dropped", page.Dropped);
        json.WriteStartArray("alarms");
        foreach (var stored in page.Alarms)
        {
            json.WriteStartObject();
            json.WriteNumber("ordinal", stored.Ordinal);
            json.WritePropertyName("alarm");
            AlarmJson.Write(json, stored.Read());
            json.WriteEndObject();
        }

        json.WriteEndArray();
        if (page.Gone is { } gone)
        {
            json.WriteStartArray("gone");
            foreach (var ordinal in gone) json.WriteNumberValue(ordinal);
            json.WriteEndArray();
        }

        json.WriteEndObject();
    }

    /// <summary>
    /// Writes what people did with alarms. What an exception held back is beside it, because it often changes, and f + 1 replicas must send
    /// the same exception.
    /// </summary>
    public static void Write(Utf8JsonWriter json, AlarmCasesPage page)
    {
        json.WriteStartObject();
        json.WriteNumber("change", page.Change);
        json.WriteStartArray("cases");
        foreach (var one in page.Cases) json.WriteRawValue(one.Span, skipInputValidation: true);
        json.WriteEndArray();
        json.WriteStartArray("exceptions");
        foreach (var one in page.Exceptions) json.WriteRawValue(one.Exception.ToJson(), skipInputValidation: true);
        json.WriteEndArray();
        json.WriteStartArray("held");
        foreach (var one in page.Exceptions)
        {
            if (one.LastHeld is not { } last) continue;
            json.WriteStartObject();
            json.WriteNumber("number", one.Exception.Number);
            json.WriteNumber("alarms", one.Held);
            json.WriteString("last", last);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    /// <summary>Writes the commands to edges that changed.</summary>
    public static void Write(Utf8JsonWriter json, CommandPage page)
    {
        json.WriteStartObject();
        json.WriteNumber("change", page.Change);
        json.WriteString("policy", page.Policy);
        json.WriteStartArray("addresses");
        foreach (var one in page.Addresses)
        {
            json.WriteStartObject();
            json.WriteString("edge", one.Edge);
            json.WriteString("address", one.Address.ToString());
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteStartArray("commands");
        foreach (var one in page.Commands) json.WriteRawValue(one.Span, skipInputValidation: true);
        json.WriteEndArray();
        json.WriteEndObject();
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
        Utf8JsonWriter json, Alarm alarm, Func<EventId, Task<DeliveredBatch?>> find, Func<bool> isFull)
    {
        var missing = new List<EventId>();
        var held = new (EventId First, DeliveredBatch? Batch)[BatchesHeld];
        json.WriteStartObject();
        json.WriteString("alarm", alarm.Id.ToString());
        json.WriteStartArray("events");
        foreach (var id in alarm.Events)
        {
            var first = id with { Index = 0 };
            var place = alarm.Edges.IndexOf(id.Edge) % BatchesHeld; // Events of two edges alternate: each edge keeps its last batch.
            if (held[place].First != first) held[place] = (first, isFull() ? null : (await find(id))?.Unpack());
            if (!isFull() && held[place].Batch is { } batch && HasEvent(batch, id.Index)) WriteEvent(json, batch, id.Index);
            else missing.Add(id);
        }

        json.WriteEndArray();
        json.WriteStartArray("missing");
        foreach (var id in missing) json.WriteStringValue(id.ToString());
        json.WriteEndArray();
        json.WriteNumber("omitted", alarm.EventsOmitted);
        json.WriteEndObject();
    }

    public static bool HasEvent(DeliveredBatch batch, int index) =>
        BatchReader.TryOpen(batch.Batch.Unpack().Bytes.Span, out var reader, out _) && index < reader.Count;

    public static void WriteEvent(Utf8JsonWriter json, DeliveredBatch batch, int index)
    {
        if (BatchReader.TryOpen(batch.Batch.Unpack().Bytes.Span, out var reader, out _))
            EventJson.Write(json, reader[index], new(batch.Stream.Edge, batch.Stream.Incarnation, batch.Seq, index));
    }
}

/// <summary>Gets the options for the status: snake_case names, without absent values.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(CoreStatus))]
[JsonSerializable(typeof(CoreFeatures))]
[JsonSerializable(typeof(StreamsAnswer))]
[JsonSerializable(typeof(HistoryAnswer))]
[JsonSerializable(typeof(Receipt))]
[JsonSerializable(typeof(RestartPoint))]
[JsonSerializable(typeof(DescriptionAnswer))]
[JsonSerializable(typeof(OutputsAnswer))]
[JsonSerializable(typeof(RulesAnswer))]
[JsonSerializable(typeof(RuleHistoryAnswer))]
[JsonSerializable(typeof(PeopleAnswer))]
[JsonSerializable(typeof(FeedGap))]
internal sealed partial class ApiJsonContext : JsonSerializerContext;
