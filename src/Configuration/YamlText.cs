using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Massif.Configuration;

/// <summary>Writes values back as YAML, for programs that change a part of a text that people also edit. Comments are not kept.</summary>
public static partial class YamlText
{
    private static readonly YamlJson Json = new(new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });

    /// <summary>Returns the text of a map; <paramref name="changed"/> has keys with new values, null for those to leave out.</summary>
    /// <param name="map">The map.</param>
    /// <param name="indent">Spaces before each line but the first.</param>
    /// <param name="changed">Keys with other values.</param>
    public static string Of(YamlMap map, int indent, IReadOnlyDictionary<string, string?>? changed = null)
    {
        var entries = map.Entries.OrderBy(entry => entry.Value.Line)
            .Where(entry => changed?.ContainsKey(entry.Key) != true)
            .Select(entry => (entry.Key, Text: Of(entry.Value, indent)))
            .Concat((changed ?? new Dictionary<string, string?>())
                .Where(one => one.Value is not null).Select(one => (one.Key, Text: $" {one.Value}")));
        return string.Join("\n" + new string(' ', indent), entries.Select(entry => $"{entry.Key}:{entry.Text}"));
    }

    /// <summary>Returns a text as a value, in quotes if it needs them.</summary>
    public static string Value(string text) => Plain().IsMatch(text) ? text : Quoted(text);

    /// <summary>Returns a text as a value in quotes, which is a text for every reader.</summary>
    public static string Quoted(string text) => JsonSerializer.Serialize(text, Json.String);

    private static string Of(YamlNode node, int indent) => node switch
    {
        YamlScalar { IsQuoted: true } quoted => $" {Quoted(quoted.Text)}",
        YamlScalar scalar => $" {Value(scalar.Text)}",
        YamlMap map => $"\n{new string(' ', indent + 2)}{Of(map, indent + 2)}",
        YamlList list => Of(list, indent + 2),
        _ => "",
    };

    private static string Of(YamlList list, int indent)
    {
        if (list.Items.Count == 0) return " []";
        var text = new StringBuilder();
        foreach (var item in list.Items)
        {
            text.Append('\n').Append(' ', indent).Append('-');
            text.Append(item is YamlMap map ? $" {Of(map, indent + 2)}" : Of(item, indent));
        }

        return text.ToString();
    }

    [GeneratedRegex(@"^[A-Za-z0-9_./][A-Za-z0-9_./+-]*\z")]
    private static partial Regex Plain();
}

[JsonSerializable(typeof(string))]
internal sealed partial class YamlJson : JsonSerializerContext;
