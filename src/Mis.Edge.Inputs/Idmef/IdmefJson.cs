using System.Text;
using System.Text.Json;

namespace Massif.Mis.Edge.Inputs.Idmef;

/// <summary>Reads IDMEFv2. Its drafts differ in which attributes are lists, so a list and a single value are both accepted.</summary>
internal static class IdmefJson
{
    /// <summary>Reads one or more concatenated messages, or arrays of them.</summary>
    /// <exception cref="JsonException">The JSON is malformed.</exception>
    /// <exception cref="FormatException">It is not IDMEFv2.</exception>
    public static IEnumerable<IdmefMessage> Read(string text)
    {
        for (var rest = Encoding.UTF8.GetBytes(text.TrimEnd()).AsMemory(); !rest.IsEmpty;)
        {
            var reader = new Utf8JsonReader(rest.Span);
            var value = JsonElement.ParseValue(ref reader);
            rest = rest[(int)reader.BytesConsumed..];
            foreach (var message in Items(value)) yield return ReadMessage(message);
        }
    }

    private static IdmefMessage ReadMessage(JsonElement message)
    {
        if (Text(message, "Version") is not ['2', ..]) throw new FormatException("a JSON message has no \"Version\" that starts with 2");
        var analyzer = Find(message, "Analyzer").FirstOrDefault();
        if (analyzer.ValueKind != JsonValueKind.Object) throw new FormatException("a JSON message has no \"Analyzer\" object");
        var kind = Has("Category", "Availability.HeartBeat") ? "heartbeat" : Has("Status", "FalsePositive") ? "withdrawn" : "alert";
        return new(message.GetRawText(), kind)
        {
            Id = Text(message, "ID"),
            Classification = Text(message, "AltCategory") ?? Text(message, "ext-Category") ?? Text(message, "Category")
                ?? Text(message, "Description") ?? "Other.Uncategorised",
            Description = Text(message, "Description"),
            Severity = Text(message, "Priority") ?? Text(message, "Severity"),
            Time = Texts(message, "StartTime").Concat(Texts(message, "CreateTime")).Min(IdmefMessage.ParseTime), // A forecast starts later.
            Analyzer = Text(analyzer, "Name"),
            AnalyzerHost = Text(analyzer, "Hostname"),
            Sources = [.. Find(message, "Source").Select(ReadEndpoint).Distinct()],
            Targets = [.. Find(message, "Target").Select(ReadEndpoint).Distinct()],
        };

        bool Has(string name, string value) => Texts(message, name).Contains(value, StringComparer.OrdinalIgnoreCase);
    }

    private static IdmefEndpoint ReadEndpoint(JsonElement endpoint) =>
        new(Text(endpoint, "IP"), Text(endpoint, "Hostname"), Text(endpoint, "Port"), Text(endpoint, "User"));

    private static IEnumerable<JsonElement> Items(JsonElement value) =>
        value.ValueKind == JsonValueKind.Array ? value.EnumerateArray() : Enumerable.Repeat(value, 1);

    private static IEnumerable<JsonElement> Find(JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var value) ? Items(value) : [];

    private static IEnumerable<string> Texts(JsonElement parent, string name) =>
        Find(parent, name).Where(one => one.ValueKind is JsonValueKind.String or JsonValueKind.Number).Select(one => one.ToString());

    private static string? Text(JsonElement parent, string name) => Texts(parent, name).FirstOrDefault(text => text.Length > 0);
}
