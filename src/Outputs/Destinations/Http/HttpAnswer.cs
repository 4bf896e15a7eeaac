using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Massif.Events;

namespace Massif.Outputs.Destinations.Http;

/// <summary>An HTTP response.</summary>
/// <param name="Status">Its status.</param>
/// <param name="Body">Its body, as far as it arrived. The other side may be hostile.</param>
internal readonly record struct HttpAnswer(HttpStatusCode Status, ReadOnlyMemory<byte> Body)
{
    private const int ReasonLengthMax = 300;

    // The places of the reason at Elasticsearch, OpenTelemetry, Splunk and many others.
    private static readonly string[] ReasonNames = ["error", "reason", "message", "text", "detail"];

    /// <summary>Gets how long the destination asks to wait before the next request.</summary>
    public TimeSpan RetryAfter { get; init; }

    /// <summary>The headers of the response.</summary>
    public HttpResponseHeaders? Headers { get; init; }

    /// <summary>Gets whether the destination took the request.</summary>
    public bool IsSuccess => (int)Status is >= 200 and < 300;

    /// <summary>
    /// Gets whether the contents of the request are to blame, so that the same records would be refused again. A wrong password, path or
    /// method is no reason to lose records.
    /// </summary>
    public bool BlamesContents => Status
        is HttpStatusCode.BadRequest or HttpStatusCode.RequestEntityTooLarge or HttpStatusCode.UnprocessableEntity;

    /// <summary>Gets the reason that the body gives, in one line; empty if it gives none.</summary>
    public string Reason
    {
        get
        {
            try
            {
                using var json = JsonDocument.Parse(Body);
                if (Find(json.RootElement) is { } reason) return Shown(reason);
            }
            catch (Exception failure) when (failure is JsonException or InvalidOperationException)
            {
                // It is text then, or the page of a proxy.
            }

            return Shown(Encoding.UTF8.GetString(Body.Span[..Math.Min(Body.Length, 4 * ReasonLengthMax)]));
        }
    }

    /// <summary>Returns text of others in one short line without control characters.</summary>
    public static string Shown(string text)
    {
        text = text.Trim();
        return EventText.Printable(text.Length > ReasonLengthMax ? text[..ReasonLengthMax] + "..." : text);
    }

    /// <summary>Parses the body.</summary>
    /// <exception cref="JsonException">It is not JSON.</exception>
    public JsonDocument Parse() => JsonDocument.Parse(Body);

    private static string? Find(JsonElement element)
    {
        if (element.ValueKind == JsonValueKind.String) return element.GetString();
        if (element.ValueKind != JsonValueKind.Object) return null;
        foreach (var name in ReasonNames)
        {
            if (!element.TryGetProperty(name, out var part) || Find(part) is not { } reason) continue;
            // ServiceNow's message is only "Operation Failed".
            return name == "message" && element.TryGetProperty("detail", out part) && Find(part) is { } more ? $"{reason}: {more}" : reason;
        }

        return null;
    }
}
