using System.Globalization;
using System.Security;
using System.Text;
using static Massif.Benchmarks.ShipperBodies;

namespace Massif.Mis.Edge.Tests.Oracle;

/// <summary>Whose JSON library a program uses. Each escapes other characters besides those that it must.</summary>
internal enum EscapeStyle
{
    Node,
    Python,
    Php,
    Go,
    DotNet,
}

/// <summary>Writes the values of a <see cref="SentEvent"/> as programs and shippers do.</summary>
internal static class Writers
{
    public static string ToJson(object value, EscapeStyle style) => value switch
    {
        Dictionary<string, object> members => $"{{{string.Join(',', members.Select(one => $"\"{one.Key}\":{ToJson(one.Value, style)}"))}}}",
        object[] items => $"[{string.Join(style == EscapeStyle.Python ? ", " : ",", items.Select(item => ToJson(item, style)))}]",
        long => SentEvent.TextOf(value),
        _ => $"\"{string.Concat(SentEvent.TextOf(value).Select(character => Escape(character, style)))}\"",
    };

    public static string JsonLine(SentEvent sent) => ToJson(sent.With("msg"), sent.Style);

    public static string Logfmt(SentEvent sent) =>
        "kind=test " + string.Join(' ', sent.With("msg").Select(one => $"{one.Key}={LogfmtValue(SentEvent.TextOf(one.Value))}"));

    public static string WindowsXml(SentEvent sent)
    {
        var data = sent.With("Text").Select(one => $"<Data Name='{one.Key}'>{XmlText(SentEvent.TextOf(one.Value), sent.Style)}</Data>");
        return "<Event xmlns='http://schemas.microsoft.com/win/2004/08/events/event'><System><Provider Name='P'/><EventID>4799</EventID>"
            + "<TimeCreated SystemTime='2026-12-01T10:00:00.0000000Z'/><Channel>Security</Channel><Computer>h1</Computer></System>"
            + $"<EventData>{string.Concat(data)}</EventData></Event>";
    }

    public static byte[] ToMessagePack(object value) => value switch
    {
        Dictionary<string, object> members =>
            [(byte)(0x80 + members.Count), .. members.SelectMany(one => Pack(one.Key).Concat(ToMessagePack(one.Value)))],
        object[] items => List([.. items.Select(ToMessagePack)]),
        long number => [0xd3, .. Convert.FromHexString(number.ToString("x16", CultureInfo.InvariantCulture))],
        _ => Pack(SentEvent.TextOf(value)),
    };

    /// <summary>Returns OpenTelemetry's list of keys and values, for its JSON encoding.</summary>
    public static object[] OtlpPairs(Dictionary<string, object> members) =>
        [.. members.Select(one => new Dictionary<string, object> { ["key"] = one.Key, ["value"] = OtlpValue(one.Value) })];

    /// <summary>Returns the same in Protocol Buffers, as a repeated field.</summary>
    public static byte[] OtlpPairs(int field, Dictionary<string, object> members) =>
        [.. members.SelectMany(one => Field(field, [.. Field(1, one.Key), .. Field(2, OtlpBytes(one.Value))]))];

    public static Dictionary<string, object> Member(string name, object value) => new() { [name] = value };

    private static Dictionary<string, object> OtlpValue(object value) => value switch
    {
        Dictionary<string, object> members => Member("kvlistValue", Member("values", OtlpPairs(members))),
        object[] items => Member("arrayValue", Member("values", items.Select(OtlpValue).ToArray<object>())),
        _ => Member(value is long ? "intValue" : "stringValue", SentEvent.TextOf(value)),
    };

    private static byte[] OtlpBytes(object value) => value switch
    {
        Dictionary<string, object> members => Field(6, OtlpPairs(1, members)),
        object[] items => Field(5, [.. items.SelectMany(item => Field(1, OtlpBytes(item)))]),
        long number => [3 << 3, .. Varint((ulong)number)],
        _ => Field(1, SentEvent.TextOf(value)),
    };

    private static byte[] Varint(ulong value) => value < 0x80 ? [(byte)value] : [(byte)(value | 0x80), .. Varint(value >> 7)];

    private static string LogfmtValue(string text) =>
        text.Any(character => character is <= ' ' or '"' or '=') ? ToJson(text, EscapeStyle.Node) : text;

    private static string XmlText(string text, EscapeStyle style) => string.Concat(SecurityElement.Escape(text).EnumerateRunes().Select(
        character => Rune.IsControl(character) || (!character.IsAscii && style == EscapeStyle.Python)
            ? $"&#{character.Value};"
            : $"{character}"));

    private static string Escape(char character, EscapeStyle style) => (character, style) switch
    {
        ('"' or '+' or '\'' or '<' or '>' or '&' or > '~', EscapeStyle.DotNet) => $"\\u{(int)character:X4}",
        ('"' or '\\', _) or ('/', EscapeStyle.Php) => $"\\{character}",
        ('\n', _) => "\\n",
        ('\t', _) => "\\t",
        ('\f', not EscapeStyle.Go) => "\\f",
        ('\b', not EscapeStyle.Go) => "\\b",
        ( < ' ', _) or ( > '~', EscapeStyle.Python or EscapeStyle.Php) or ('<' or '>' or '&' or '\u2028', EscapeStyle.Go) =>
            $"\\u{(int)character:x4}",
        _ => $"{character}",
    };
}
