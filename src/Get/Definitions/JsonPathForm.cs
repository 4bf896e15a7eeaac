namespace Massif.Get.Definitions;

/// <summary>
/// A JSON object whose values are selected by <see cref="JsonPath"/>, in the order of the parser file. Audit records quote the caller's
/// request, so neither the number of values nor their depth may hide the fields that follow it.
/// </summary>
internal sealed class JsonPathForm : PairForm
{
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
        Span<int> found = stackalloc int[PairTargets.ListValuesMax];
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

        for (var i = 0; i < count; i++) taker.Set(entry, tree.TextOf(found[i]), isFurther: i > 0);
        return count > 0;
    }
}
