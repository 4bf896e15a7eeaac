using System.Text;
using System.Text.Json;
using Massif.Domain;
using Massif.Events;

namespace Massif.Ledger;

/// <summary>Finds the signed container record in the JSON of an event.</summary>
public static class RecordEvent
{
    private static readonly byte[] Dataset = Encoding.ASCII.GetBytes($"\"{ContainerRecord.Dataset}\"");

    /// <summary>Returns the record, verified against the key that it names; null if the event is not a record.</summary>
    /// <remarks>Only events that an edge has created itself count, so a line that imitates a record is an ordinary event.</remarks>
    /// <exception cref="FormatException">It claims to be a record, but is not valid; the message says why.</exception>
    public static ContainerRecord? Read(ReadOnlyMemory<byte> json)
    {
        if (json.Span.IndexOf(Dataset) < 0) return null;
        try
        {
            using var document = JsonDocument.Parse(json);
            var root = document.RootElement;
            if (Text(root, "event.dataset") != ContainerRecord.Dataset || Text(root, "event.module") != "internal") return null;
            var record = new SignedRecord(Text(root, "event.original"), Text(root, "labels.signature")).Verify();
            return EventId.TryParse(Text(root, "event.id"), out var id) && id.Edge == record.Edge
                ? record
                : throw new FormatException("the container record names another edge than the one that published it");
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw new FormatException("the event is malformed", error);
        }
    }

    private static string Text(JsonElement of, string name) =>
        of.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString()! : "";
}
