using System.Text.Json;
using System.Text.Json.Nodes;

namespace Massif.Outputs.Destinations.Syslog;

/// <summary>Shortens a JSON record and keeps it valid: first a text that repeats another one, then the longest texts and lists.</summary>
internal sealed class JsonShortener
{
    private const int MinText = 128; // Characters. IDs and times are shorter.
    private const int MinList = 8;
    private const int MaxSteps = 64; // Each one writes the whole record.

    private readonly JsonNode _root;

    private JsonShortener(JsonNode root) => _root = root;

    /// <summary>Reads a record; null if it is no JSON object or array.</summary>
    public static JsonShortener? Parse(ReadOnlySpan<byte> record)
    {
        try
        {
            return record.TrimStart(" \t"u8) is [(byte)'{' or (byte)'[', ..] ? new(JsonNode.Parse(record)!) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns the record in at most so many bytes; null if that is not possible.</summary>
    public byte[]? Fit(int max)
    {
        try
        {
            for (var step = 0; step < MaxSteps; step++)
            {
                var bytes = JsonSerializer.SerializeToUtf8Bytes(_root);
                if (bytes.Length <= max) return bytes;
                if (!Shorten(bytes.Length - max)) break;
            }
        }
        catch (Exception failure) when (failure is ArgumentException or InvalidOperationException or JsonException)
        {
            // A raw line can have a name twice, or text that is not Unicode.
        }

        return null;
    }

    private static IEnumerable<JsonNode> Descend(JsonNode? node) => node switch
    {
        JsonObject members => members.SelectMany(member => Descend(member.Value)),
        JsonArray items => items.SelectMany(Descend).Prepend(items),
        _ => node is null ? [] : [node],
    };

    private static string TextOf(JsonNode node) => node.GetValueKind() == JsonValueKind.String ? node.GetValue<string>() : "";

    private static bool IsLong(JsonNode node) => node is JsonArray items
        ? items.Count > MinList && items[0] is JsonValue
        : TextOf(node).Length > MinText + MessageLimit.CutMark.Length;

    private static void Cut(JsonNode node, int length)
    {
        var text = TextOf(node);
        length = Math.Max(MinText, length);
        node.ReplaceWith(text[..(char.IsHighSurrogate(text[length - 1]) ? length - 1 : length)] + MessageLimit.CutMark);
    }

    private bool Shorten(int excess)
    {
        var candidates = Descend(_root).Where(IsLong).OrderByDescending(node => node.ToJsonString().Length).Take(2).ToList();
        if (candidates is not [var longest, ..]) return false;
        if (longest is JsonArray items)
        {
            var kept = Math.Max(MinList, items.Count * 3 / 4);
            items.RemoveRange(kept, items.Count - kept);
            return true;
        }

        var text = TextOf(longest);
        var isRepeated = candidates is [_, JsonValue next] && text.Contains(TextOf(next), StringComparison.Ordinal);
        // An escaped character takes up to six bytes, so the excess can overstate what must go.
        Cut(longest, isRepeated ? MinText : Math.Max(text.Length / 2, text.Length - excess - MessageLimit.CutMark.Length));
        return true;
    }
}
