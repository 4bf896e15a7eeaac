using System.Text.Encodings.Web;
using System.Text.Json;
using Massif.Events;
using Massif.Query.Highlights;

namespace Massif.WebConsole;

/// <summary>A field of an event as text.</summary>
/// <param name="Name">Its name, as in conditions.</param>
/// <param name="Value">Its value.</param>
/// <param name="IsSearchable">Whether a condition can ask for the value.</param>
public sealed record FieldValue(string Name, string Value, bool IsSearchable);

/// <summary>An event as rows and details show it.</summary>
/// <param name="json">The event, as f + 1 replicas sent it.</param>
public sealed class EventFields(string json)
{
    private static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
    private readonly IReadOnlyList<FieldValue> _all = Read(json);

    /// <summary>Gets the event as JSON.</summary>
    public string Json => json;

    /// <summary>Gets all fields in the order of the event. A field with several values has several entries.</summary>
    public IReadOnlyList<FieldValue> All => _all;

    /// <summary>Gets the id of the event.</summary>
    public string Id => this["event.id"] ?? "";

    /// <summary>Gets the name of its domain, in a search over several. IDs are unique only within a domain.</summary>
    public string? Domain => this[Client.DomainField.Name];

    /// <summary>Gets the edge that received it.</summary>
    public string Edge => Id.Split('/')[0];

    /// <summary>Gets whether a probe generated it, rather than the program in <c>process.name</c>.</summary>
    public bool IsProbeFinding => this["event.dataset"] == ProbeFinding.Dataset;

    /// <summary>Gets its times.</summary>
    public Client.FoundTimes Times { get; } = Client.FoundTimes.Of(JsonElement.Parse(json));

    /// <summary>Gets when it happened.</summary>
    public string Time => Times.Happened;

    /// <summary>Returns its time on a clock.</summary>
    public string TimeOn(Client.SearchClock clock) => Times.On(clock);

    /// <summary>Returns what a search asked for in it.</summary>
    public EventHighlights HighlightsOf(Highlighter highlighter) => highlighter.In(_all.Select(one => (one.Name, one.Value)));

    /// <summary>Gets a value; null if the event does not have the field.</summary>
    public string? this[string name] => _all.FirstOrDefault(one => one.Name == name)?.Value;

    /// <summary>Returns the events of a search response.</summary>
    public static IReadOnlyList<EventFields> In(JsonElement response) =>
        [.. response.GetProperty("events").EnumerateArray().Select(one => new EventFields(one.GetRawText()))];

    /// <summary>Returns whether a condition can compare a field with a value.</summary>
    public static bool IsSearchable(string name) => FieldNames.TryParse(name, out var known)
        ? FieldNames.KindOf(known) is FieldKind.Text or FieldKind.Word or FieldKind.Number or FieldKind.Address
        : name.StartsWith("labels.", StringComparison.Ordinal) && name.Length > "labels.".Length && Text.Safe(name) == name;

    /// <summary>Returns whether a name is that of a label, and is safe in a list of columns. Sources choose these names.</summary>
    public static bool IsLabel(string name) => name.StartsWith("labels.", StringComparison.Ordinal) && name.Length > "labels.".Length
        && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '.' or '-' or '@' or '/');

    /// <summary>Returns whether a field describes how the event was collected, rather than what happened.</summary>
    public static bool IsMetadata(string name) => name.Split('.') is ["@timestamp"] or ["massif" or "ecs", ..]
        or ["log", "syslog" or "source", ..] or ["event", "id" or "created" or "module" or "kind"];

    private static List<FieldValue> Read(string json)
    {
        using var document = JsonDocument.Parse(json);
        var fields = new List<FieldValue>();
        foreach (var property in document.RootElement.EnumerateObject())
        {
            var (name, value) = (property.Name, property.Value);
            if (value.ValueKind == JsonValueKind.Array)
                fields.AddRange(value.EnumerateArray().Select(item => new FieldValue(name, TextOf(item), name == "tags")));
            else
                fields.Add(new(name, TextOf(value), value.ValueKind != JsonValueKind.Object && IsSearchable(name)));
        }

        return fields;
    }

    internal static string TextOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => value.GetString()!,
        JsonValueKind.Object => JsonSerializer.Serialize(value, Readable),
        _ => value.GetRawText(),
    };
}
