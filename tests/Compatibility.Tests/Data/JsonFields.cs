using System.Text;
using System.Text.Json;

namespace Massif.Compatibility.Tests.Data;

/// <summary>Compares the fields of JSON documents and the types of their values, but not the values.</summary>
internal static class JsonFields
{
    /// <summary>Returns the released fields that the current output lacks. Each text holds any number of JSON values.</summary>
    public static IEnumerable<string> Missing(string released, string current)
    {
        var (expected, actual) = (Of(released), Of(current));
        Assert.NotEmpty(expected);

        // Lists of warnings and counters depend on timing, and an empty list says nothing about the fields of its items.
        bool IsInEmptyList(string path) => path.LastIndexOf("[]", StringComparison.Ordinal) is > 0 and var at
            && (IsInEmptyList(path[..at]) || actual.Contains((path[..at], "Array")) && !actual.Any(one => one.Path == path[..(at + 2)]));
        bool IsPresent(string path, string type) => actual.Any(one => one.Path == path && (one.Type == type || type == "Null"));
        return expected.Where(one => !IsPresent(one.Path, one.Type) && !IsInEmptyList(one.Path)).Select(one => $"{one.Path} ({one.Type})");
    }

    private static HashSet<(string Path, string Type)> Of(string text)
    {
        var fields = new HashSet<(string, string)>();
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(text), new JsonReaderOptions { AllowMultipleValues = true });
        while (reader.Read()) Add("$", JsonElement.ParseValue(ref reader));
        return fields;

        void Add(string path, JsonElement value)
        {
            fields.Add((path, value.ValueKind is JsonValueKind.True or JsonValueKind.False ? "Boolean" : value.ValueKind.ToString()));
            if (value.ValueKind == JsonValueKind.Object)
                foreach (var property in value.EnumerateObject()) Add($"{path}.{property.Name}", property.Value);
            if (value.ValueKind == JsonValueKind.Array)
                foreach (var item in value.EnumerateArray()) Add($"{path}[]", item);
        }
    }
}
