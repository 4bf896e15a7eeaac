using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Massif.Query.Stages;

/// <summary>Why a path has not given all values.</summary>
[Flags]
internal enum JsonProblems
{
    None = 0,
    Invalid = 1,
    TooDeep = 2,
    TooMany = 4,
}

/// <summary>Finds the values at a path such as <c>items{0}.id</c> in JSON. An array without braces gives all items.</summary>
/// <remarks>
/// Nothing throws, because senders choose the text and an exception takes as long as a thousand events. Beside the path it only matches
/// brackets and quotes, so the depth there does not matter.
/// </remarks>
internal ref partial struct JsonPath
{
    /// <summary>The most levels along a path. Each takes room on the stack.</summary>
    public const int DepthMax = 64;

    /// <summary>The most values of a path. Each takes 40 times the room of the shortest JSON for it.</summary>
    private const int ValuesMax = 10_000;

    private static readonly SearchValues<byte> WordEnds = SearchValues.Create(",]} \t\r\n"u8);

    private readonly List<FieldValue> _found = [];
    private readonly bool _takesObjects;
    private ReadOnlySpan<byte> _rest;
    private JsonProblems _problems;

    private JsonPath(ReadOnlySpan<byte> json, bool takesObjects)
    {
        _rest = json;
        _takesObjects = takesObjects;
    }

    private static ReadOnlySpan<byte> WhiteSpace => " \t\r\n"u8;

    public static bool IsValid(string path) => Syntax().IsMatch(path);

    /// <summary>Returns the JSON in a value, without what precedes its first brace, such as a syslog header; null for no value.</summary>
    public static byte[]? JsonIn(in FieldValue value)
    {
        if (value.IsNull) return null;
        if (value.Type == FieldType.Array) return ArrayOf(value.Items);
        var text = value.Text;
        var start = text.AsSpan().Trim() is ['[', .., ']'] ? 0 : Math.Max(0, text.IndexOf('{', StringComparison.Ordinal));
        return Encoding.UTF8.GetBytes(text, start, text.Length - start);
    }

    /// <summary>Returns the one value at a valid path, an array of several, or null. An object is returned as its text.</summary>
    public static FieldValue Find(ReadOnlySpan<byte> json, ReadOnlySpan<byte> path, bool takesObjects, ref JsonProblems problems)
    {
        var reader = new JsonPath(json.Trim(WhiteSpace), takesObjects);
        if (reader._rest is not [(byte)'{' or (byte)'[', ..] || !reader.ReadValue(path, depth: 0) || !reader._rest.IsEmpty)
        {
            problems |= JsonProblems.Invalid;
            return default;
        }

        problems |= reader._problems;
        return reader._found is [var only] ? only : FieldValue.Of(reader._found);
    }

    // A label that holds a JSON array has been split into items, and objects among them have kept their text.
    private static byte[] ArrayOf(FieldValue[] items)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartArray();
            foreach (var item in items)
            {
                if (item.Text is ['{', .., '}']) json.WriteRawValue(item.Text, skipInputValidation: true);
                else item.Write(json);
            }

            json.WriteEndArray();
        }

        return bytes.WrittenSpan.ToArray();
    }

    private static ReadOnlySpan<byte> Unquote(ReadOnlySpan<byte> quoted) =>
        quoted.Contains((byte)'\\') ? LabelItems.Unescape(quoted[1..^1]) : quoted[1..^1];

    private static ReadOnlySpan<byte> WithoutDot(ReadOnlySpan<byte> path) => path is [(byte)'.', .. var rest] ? rest : path;

    [GeneratedRegex(@"\A(?:[^{}]+|\{[0-9]{0,9}\})(?:\{[0-9]{0,9}\}|(?<=\})\.[^{}]+)*\z")]
    private static partial Regex Syntax();

    // These methods return false if the JSON is invalid.
    private bool ReadValue(ReadOnlySpan<byte> path, int depth)
    {
        var isEntered = _rest is [(byte)'[', ..] || (_rest is [(byte)'{', ..] && !path.IsEmpty);
        if (isEntered && depth < DepthMax) return _rest[0] == '[' ? ReadItems(path, depth + 1) : ReadMembers(path, depth + 1);
        var value = Skip();
        if (value.IsEmpty) return false;
        if (isEntered) _problems |= JsonProblems.TooDeep;
        else if (path.IsEmpty) Keep(value);
        return true;
    }

    private bool ReadItems(ReadOnlySpan<byte> path, int depth)
    {
        int? wanted = null;
        if (path is [(byte)'{', ..])
        {
            var end = path.IndexOf((byte)'}');
            if (end > 1) wanted = int.Parse(path[1..end], CultureInfo.InvariantCulture);
            path = WithoutDot(path[(end + 1)..]);
        }

        Take('[');
        if (Take(']')) return true;
        var index = 0;
        do
        {
            var isValid = wanted is null || wanted == index ? ReadValue(path, depth) : !Skip().IsEmpty;
            if (!isValid) return false;
            index++;
        }
        while (Take(','));
        return Take(']');
    }

    // A name can contain dots, so it is compared with the beginning of the whole remaining path.
    private bool ReadMembers(ReadOnlySpan<byte> path, int depth)
    {
        Take('{');
        if (Take('}')) return true;
        do
        {
            var quoted = Skip();
            if (quoted is not [(byte)'"', ..] || !Take(':')) return false;
            var name = Unquote(quoted);
            var isOnPath = path.StartsWith(name) && !name.Contains((byte)'{') && path[name.Length..] is [] or [(byte)'.' or (byte)'{', ..];
            var isValid = isOnPath ? ReadValue(WithoutDot(path[name.Length..]), depth) : !Skip().IsEmpty;
            if (!isValid) return false;
        }
        while (Take(','));
        return Take('}');
    }

    private void Keep(ReadOnlySpan<byte> value)
    {
        if (value.SequenceEqual("null"u8) || (value[0] == '{' && !_takesObjects)) return;
        if (_found.Count == ValuesMax) _problems |= JsonProblems.TooMany;
        else _found.Add(FieldValue.InferScalar(value[0] == '"' ? Unquote(value) : value));
    }

    private bool Take(char symbol)
    {
        if (_rest.IsEmpty || _rest[0] != symbol) return false;
        _rest = _rest[1..].TrimStart(WhiteSpace);
        return true;
    }

    /// <summary>Consumes a value and returns its text; empty if there is no complete one.</summary>
    private ReadOnlySpan<byte> Skip()
    {
        var value = _rest[..(_rest is [(byte)'"' or (byte)'{' or (byte)'[', ..] ? LengthOfEnclosed() : LengthOfWord())];
        _rest = _rest[value.Length..].TrimStart(WhiteSpace);
        return value;
    }

    private readonly int LengthOfWord()
    {
        var word = _rest[..Math.Max(0, _rest.IndexOfAny(WordEnds))];
        var isLiteral = word.SequenceEqual("true"u8) || word.SequenceEqual("false"u8) || word.SequenceEqual("null"u8);
        return isLiteral || ExactNumber.Parse(word, out _) != NumberForm.None ? word.Length : 0;
    }

    private readonly int LengthOfEnclosed()
    {
        var depth = 0;
        var isInString = false;
        for (var at = 0; at < _rest.Length; at++)
        {
            var next = (char)_rest[at];
            if (next == '"') isInString = !isInString;
            else if (isInString) at += next == '\\' ? 1 : 0;
            else if (next is '{' or '[') depth++;
            else if (next is '}' or ']') depth--;
            if (depth == 0 && !isInString) return at + 1;
        }

        return 0;
    }
}
