using System.Text;
using System.Text.Json;

namespace Massif.Get.Definitions;

/// <summary>
/// Selects values in a JSON object: <c>actor.id</c>, <c>target[].id</c>, <c>sourceIPs[last]</c>, <c>Parameters[Name=Identity].Value</c> or
/// <c>requestParameters{}</c>. A path searches all items of the arrays on its way. It can begin with a condition on the record,
/// <c>[type=login].reason</c>, and continue in a string that contains JSON, <c>Data &gt; user</c>.
/// </summary>
internal sealed class JsonPath
{
    private const string Into = " > ";

    private readonly List<Step> _steps = [];
    private bool _isWhole;

    private enum StepKind
    {
        Member,
        Last,
        Where,
    }

    /// <summary>Gets whether the path asks for every value instead of the first.</summary>
    public bool IsEach { get; private set; }

    /// <summary>Gets the rest of the path, for the result of <see cref="Wrap"/>; null if it ends here.</summary>
    public JsonPath? Inner { get; private set; }

    /// <summary>Makes an object of the JSON in a string, which can be an array.</summary>
    public static byte[] Wrap(ReadOnlySpan<byte> json) => [.. "{\"_\":"u8, .. json, (byte)'}'];

    /// <summary>Parses a path. Returns null if it is malformed.</summary>
    public static JsonPath? Parse(string text)
    {
        if (text.Split(Into) is [var before, var after])
        {
            if (after.Length == 0 || Parse(before) is not { IsEach: false } outer) return null;
            outer.Inner = Parse(after[0] == '[' ? "_" + after : "_." + after);
            outer.IsEach = outer.Inner?.IsEach == true;
            return outer.Inner is null ? null : outer;
        }

        if (text.Contains(Into, StringComparison.Ordinal)) return null;
        var path = new JsonPath { _isWhole = text.EndsWith("{}", StringComparison.Ordinal) };
        if (path._isWhole) text = text[..^2];
        while (true)
        {
            var open = text.IndexOf('[', StringComparison.Ordinal);
            var name = open < 0 ? text : text[..open];
            var isOnRecord = open == 0 && path._steps.Count == 0;
            if ((name.Length == 0 && !isOnRecord) || name.AsSpan().ContainsAny("]{}|")) return null;
            if (!isOnRecord) path._steps.Add(new(StepKind.Member, Encoding.UTF8.GetBytes(name), []));
            if (open < 0) return path;
            var close = text.IndexOf(']', open);
            if (close < 0 || !path.TryAddFilter(text[(open + 1)..close])) return null;
            if (isOnRecord && (path._steps is not [{ Kind: StepKind.Where }] || close == text.Length - 1)) return null;
            if (close == text.Length - 1) return path;
            if (text[close + 1] != '.') return null;
            text = text[(close + 2)..];
        }
    }

    /// <summary>Finds the first nodes that have a value, as many as fit, and returns their number.</summary>
    public int Find(in JsonTree tree, Span<int> found) => Visit(tree, JsonTree.Root, 0, 0, found);

    private static bool HasMember(in JsonTree tree, int node, Step step)
    {
        for (var child = node + 1; child < tree.After(node); child = tree.After(child))
            if (tree.NameOf(child).SequenceEqual(step.Name)) return tree.TextOf(child).SequenceEqual(step.Value);
        return false;
    }

    private bool TryAddFilter(string filter)
    {
        if (filter.Length == 0) IsEach = true;
        else if (filter == "last") _steps.Add(new(StepKind.Last, [], []));
        else if (filter.Split('=', 2) is [{ Length: > 0 } name, var value])
            _steps.Add(new(StepKind.Where, Encoding.UTF8.GetBytes(name), Encoding.UTF8.GetBytes(value)));
        else return false;
        return true;
    }

    // The name of a member can contain dots, so a step is consumed piece by piece: offset is the part that has already matched.
    private int Visit(in JsonTree tree, int node, int step, int offset, Span<int> found)
    {
        var kind = tree.KindOf(node);
        if (step == _steps.Count && (_isWhole || kind != JsonTokenType.StartArray))
        {
            found[0] = node;
            if (kind is JsonTokenType.StartObject or JsonTokenType.StartArray) return _isWhole ? 1 : 0;
            return TextPattern.IsMissing(tree.TextOf(node)) ? 0 : 1;
        }

        if (step < _steps.Count && _steps[step].Kind == StepKind.Last) return VisitLast(tree, node, step, found);
        if (kind == JsonTokenType.StartArray)
        {
            var count = 0;
            for (var child = node + 1; child < tree.After(node) && count < found.Length; child = tree.After(child))
                count += Visit(tree, child, step, offset, found[count..]);
            return count;
        }

        if (kind != JsonTokenType.StartObject) return 0;
        if (_steps[step].Kind == StepKind.Member) return VisitMembers(tree, node, step, offset, found);
        return HasMember(tree, node, _steps[step]) ? Visit(tree, node, step + 1, 0, found) : 0;
    }

    private int VisitLast(in JsonTree tree, int node, int step, Span<int> found)
    {
        if (tree.KindOf(node) != JsonTokenType.StartArray) return Visit(tree, node, step + 1, 0, found);
        var last = node + 1;
        if (tree.IsCut(node) || last == tree.After(node)) return 0; // The last item of a truncated array is unknown.
        while (tree.After(last) < tree.After(node)) last = tree.After(last);
        return Visit(tree, last, step + 1, 0, found);
    }

    private int VisitMembers(in JsonTree tree, int node, int step, int offset, Span<int> found)
    {
        var rest = _steps[step].Name.AsSpan(offset);
        for (var child = node + 1; child < tree.After(node); child = tree.After(child))
        {
            var name = tree.NameOf(child);
            if (!rest.StartsWith(name)) continue;
            if (name.Length == rest.Length) return Visit(tree, child, step + 1, 0, found);
            if (rest[name.Length] == '.' && Visit(tree, child, step, offset + name.Length + 1, found) is > 0 and var count) return count;
        }

        return 0;
    }

    private readonly record struct Step(StepKind Kind, byte[] Name, byte[] Value);
}
