using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Massif.Get.Structured;

/// <summary>Reads the tokens of a JSON object as <see cref="Utf8JsonReader"/> does, but faster, because it checks nothing.</summary>
/// <remarks>
/// The text may be truncated, and then a last name needs no colon. If it is invalid, the tokens are arbitrary. Containers below level 64
/// must be skipped.
/// </remarks>
internal ref struct JsonWalker(ReadOnlySpan<byte> json)
{
    private readonly ReadOnlySpan<byte> _json = json;
    private ulong _objects; // A bit for each open container, set for an object. The innermost has the lowest.
    private int _open;

    public JsonTokenType Kind { get; private set; }

    /// <summary>Gets the position of the token.</summary>
    public int Start { get; private set; }

    /// <summary>Gets the position after the token.</summary>
    public int End { get; private set; }

    /// <summary>Gets whether the last name or string has escapes.</summary>
    public bool IsEscaped { get; private set; }

    /// <summary>Gets the number of containers around the token.</summary>
    public readonly int Depth => Kind is JsonTokenType.StartObject or JsonTokenType.StartArray ? _open - 1 : _open;

    /// <summary>Gets the token, without the quotation marks of a name or string.</summary>
    public readonly ReadOnlySpan<byte> Text =>
        Kind is JsonTokenType.PropertyName or JsonTokenType.String ? _json[(Start + 1)..(End - 1)] : _json[Start..End];

    /// <summary>Moves to the next token; false after the object, or if the text ends within the token.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Read()
    {
        var json = _json;
        var at = End;
        while (at < json.Length && (char)json[at] is ',' or ':' or <= ' ') at++;
        if (at == json.Length || (_open == 0 && End > 0)) return false;
        Start = at++;
        switch ((char)json[Start])
        {
            case '"':
                Kind = (_objects & 1) != 0 && Kind != JsonTokenType.PropertyName ? JsonTokenType.PropertyName : JsonTokenType.String;
                IsEscaped = false;
                while (at < json.Length && json[at = JsonTokens.EndOfPlainText(json, at)] != '"') (IsEscaped, at) = (true, at + 2);
                if (at++ >= json.Length) return false;
                break;
            case '{': (Kind, _objects, _open) = (JsonTokenType.StartObject, (_objects << 1) | 1, _open + 1); break;
            case '[': (Kind, _objects, _open) = (JsonTokenType.StartArray, _objects << 1, _open + 1); break;
            case '}': (Kind, _objects, _open) = (JsonTokenType.EndObject, _objects >> 1, _open - 1); break;
            case ']': (Kind, _objects, _open) = (JsonTokenType.EndArray, _objects >> 1, _open - 1); break;
            case 't': (Kind, at) = (JsonTokenType.True, Start + "true"u8.Length); break;
            case 'f': (Kind, at) = (JsonTokenType.False, Start + "false"u8.Length); break;
            case 'n': (Kind, at) = (JsonTokenType.Null, Start + "null"u8.Length); break;
            default:
                while (at < json.Length && (char)json[at] is (>= '-' and <= '9') or '+' or 'e' or 'E') at++;
                if (at == json.Length) return false;
                Kind = JsonTokenType.Number;
                break;
        }

        if (at > json.Length) return false;
        End = at;
        return true;
    }

    /// <summary>Moves from the start of a container to its end; false if the text ends before it.</summary>
    public bool TrySkip()
    {
        var (outer, objects) = (_open - 1, _objects >> 1);
        while (_open > outer)
            if (!Read()) return false;
        _objects = objects;
        return true;
    }
}
