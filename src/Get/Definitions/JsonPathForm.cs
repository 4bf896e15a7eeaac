using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace Massif.Get.Definitions;

/// <summary>
/// A JSON object whose values are selected by <see cref="JsonPath"/>, in the order of the parser file. Audit records quote the caller's
/// request, so neither the number of values nor their depth may hide the fields that follow it.
/// </summary>
internal sealed class JsonPathForm : PairForm
{
    private const int SelectedMax = 100;
    private const int RestBytesMax = 2048; // So that one array cannot use up the space for labels.

    private readonly JsonForm _conditions = new(mayBeCut: true, hasAnyDepth: true, pairsMax: int.MaxValue);
    private readonly JsonForm _others = new(mayBeCut: true, hasAnyDepth: true);

    public override bool HasPaths => true;

    internal override bool MayBegin(byte first) => _conditions.MayBegin(first);

    internal override bool Accepts(ReadOnlySpan<byte> text) => _conditions.Accepts(text);

    internal override bool IsValid(ReadOnlySpan<byte> text, out bool isCut) => _conditions.IsValid(text, out isCut);

    internal override void Read(scoped ReadOnlySpan<byte> text, ref PairTaker taker)
    {
        if (taker.Targets is not { } targets)
        {
            _conditions.Read(text, ref taker);
            return;
        }

        using var tree = new JsonTree(text);
        Span<int> found = stackalloc int[SelectedMax];
        foreach (var (paths, entry) in targets.Paths)
        {
            foreach (var path in paths)
                if (TrySet(path, tree, entry, found, taker)) break;
        }

        if (!targets.KeepsOthers) return;
        taker.TakeOnlyOthers();
        _others.Read(text, ref taker); // Last, so that they cannot use up the space for labels.
    }

    private bool TrySet(JsonPath path, scoped in JsonTree tree, PairTargets.Entry entry, scoped Span<int> found, in PairTaker taker)
    {
        var count = path.Find(tree, path is { IsEach: true, Inner: null } ? found : found[..1]);
        if (count > 0 && path.Inner is { } inner)
        {
            var json = JsonPath.Wrap(tree.TextOf(found[0]));
            if (!IsValid(json, out _)) return false;
            using var nested = new JsonTree(json);
            return TrySet(inner, nested, entry, found, taker);
        }

        var single = count > PairTargets.ListValuesMax ? PairTargets.ListValuesMax - 1 : count;
        for (var i = 0; i < single; i++) taker.Set(entry, tree.TextOf(found[i]), isFurther: i > 0);
        if (single < count) taker.Set(entry, ArrayOf(tree, found[single..count]), isFurther: true);
        return count > 0;
    }

    // Conditions test each item of an array, so the last label can stand for all remaining values.
    private static ReadOnlySpan<byte> ArrayOf(scoped in JsonTree tree, scoped ReadOnlySpan<int> nodes)
    {
        var array = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(array, new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
        json.WriteStartArray();
        foreach (var node in nodes)
        {
            var value = tree.TextOf(node);
            if (json.BytesCommitted + json.BytesPending + value.Length <= RestBytesMax) json.WriteStringValue(value);
        }

        json.WriteEndArray();
        json.Flush();
        return array.WrittenSpan;
    }
}
