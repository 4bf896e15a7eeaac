using System.Buffers;
using System.Text.Json;
using Massif.Get.Parsers;
using Massif.Get.Structured;

namespace Massif.Get.Definitions;

/// <summary>An index of the values in a JSON object, which can be truncated. Nodes are numbered in document order, from the root.</summary>
internal ref struct JsonTree : IDisposable
{
    /// <summary>The number of the root node.</summary>
    public const int Root = 0;

    private const int DepthMax = 32; // A deeper object or array is one node without children.

    private readonly ReadOnlySpan<byte> _text;
    private Node[] _nodes = ArrayPool<Node>.Shared.Rent(256);
    private int _count;

    /// <summary>Indexes a text that is valid JSON up to its end.</summary>
    public JsonTree(ReadOnlySpan<byte> text)
    {
        _text = text;
        var reader = new JsonWalker(text);
        Span<int> open = stackalloc int[DepthMax];
        var (depth, name, nameLength, end) = (0, 0, 0, 0);
        while (reader.Read())
        {
            var (kind, start) = (reader.Kind, reader.Start);
            if (kind == JsonTokenType.PropertyName)
            {
                (name, nameLength) = (start + 1, reader.IsEscaped ? ~reader.Text.Length : reader.Text.Length);
                continue;
            }

            var isContainer = kind is JsonTokenType.StartObject or JsonTokenType.StartArray;
            var opens = isContainer && depth < DepthMax;
            if (isContainer && !opens && !reader.TrySkip()) break;
            end = reader.End;
            if (opens) open[depth++] = _count;
            if (kind is JsonTokenType.EndObject or JsonTokenType.EndArray) Close(open[--depth], end, isCut: false);
            else Add(new(kind, name, nameLength, start, end, _count + 1, IsCut: false));
            nameLength = 0;
        }

        while (depth > 0) Close(open[--depth], end, isCut: true);
    }

    /// <summary>Returns the type of the first token of a node.</summary>
    public readonly JsonTokenType KindOf(int node) => _nodes[node].Kind;

    /// <summary>Returns the node after this one and its descendants. The first child of a node is the node with the next number.</summary>
    public readonly int After(int node) => _nodes[node].After;

    /// <summary>Returns whether the text ends inside an object or array.</summary>
    public readonly bool IsCut(int node) => _nodes[node].IsCut;

    /// <summary>Returns the name of a member of an object.</summary>
    public readonly ReadOnlySpan<byte> NameOf(int node) => _nodes[node].NameLength is >= 0 and var length
        ? _text.Slice(_nodes[node].Name, length)
        : JsonEscapes.Remove(_text.Slice(_nodes[node].Name, ~_nodes[node].NameLength));

    /// <summary>Returns a value without escapes. An object or array also loses the whitespace between its tokens.</summary>
    public readonly ReadOnlySpan<byte> TextOf(int node)
    {
        var text = _text[_nodes[node].Start.._nodes[node].End];
        return KindOf(node) switch
        {
            JsonTokenType.String => JsonEscapes.Remove(text[1..^1]),
            JsonTokenType.StartObject or JsonTokenType.StartArray => JsonEscapes.Remove(Compact(text)),
            JsonTokenType.Null => [],
            _ => text,
        };
    }

    /// <inheritdoc />
    public readonly void Dispose() => ArrayPool<Node>.Shared.Return(_nodes);

    private static ReadOnlySpan<byte> Compact(ReadOnlySpan<byte> text)
    {
        if (!text.ContainsAny(" \t\r\n"u8)) return text;
        var compact = new byte[text.Length];
        var (length, isInString, isEscaped) = (0, false, false);
        foreach (var one in text)
        {
            if (isInString || one > ' ') compact[length++] = one;
            if (one == '"' && !isEscaped) isInString = !isInString;
            isEscaped = one == '\\' && !isEscaped;
        }

        return compact.AsSpan(0, length);
    }

    private readonly void Close(int node, int end, bool isCut) =>
        _nodes[node] = _nodes[node] with { End = end, After = _count, IsCut = isCut };

    private void Add(in Node node)
    {
        if (_count == _nodes.Length)
        {
            var larger = ArrayPool<Node>.Shared.Rent(2 * _count);
            _nodes.CopyTo(larger, 0);
            ArrayPool<Node>.Shared.Return(_nodes);
            _nodes = larger;
        }

        _nodes[_count++] = node;
    }

    /// <summary>A value. The length of its name is complemented if that has escapes.</summary>
    private readonly record struct Node(JsonTokenType Kind, int Name, int NameLength, int Start, int End, int After, bool IsCut);
}
