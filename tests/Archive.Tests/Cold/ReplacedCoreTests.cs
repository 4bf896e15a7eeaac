namespace Massif.Archive.Tests;

/// <summary>Cores that are replaced in turn within a quarter of an hour leave objects that f + 1 of them have signed.</summary>
public sealed class ReplacedCoreTests : IDisposable
{
    private const int BatchesPerEpoch = 2;

    private readonly MemoryStore _store = new();
    private readonly List<ColdCore> _created = [];
    private readonly List<ColdObject> _signed = [];
    private ulong _position;

    public void Dispose()
    {
        foreach (var core in _created) core.Dispose();
        _store.Dispose();
    }

    [Fact]
    public void Two_cores_sign_each_position_alike()
    {
        ColdCore[] cores = [Create(), Create(), Create(), Create()];
        for (var leaving = 0; leaving < cores.Length; leaving++)
        {
            Order(cores);
            var staying = cores.Where(core => core != cores[leaving]).ToList();
            foreach (var core in staying) core.Open.EndObjectsAfter(_position);
            Order(staying); // The new core starts later, and copies these batches.
            foreach (var core in staying) core.Settle();
            Assert.Contains(staying[0].Open.Blocks, block => block.Head.Last == _position - BatchesPerEpoch); // The copy stays.

            cores[leaving] = Create();
            cores[leaving].Open.SkipTo(_position + 1);
            cores[leaving].HealFrom(staying[0]);
        }

        Order(cores);
        foreach (var core in cores) core.Offload();
        var vouched = _signed.GroupBy(ColdSignature.ContentOf).Where(alike => alike.Count() >= 2).Select(alike => alike.First());
        var positions = new PositionSet(vouched.Select(entry => new ColdRun(entry.First, entry.Last)));
        Assert.Empty(positions.Lacking(1, _position));
    }

    private ColdCore Create()
    {
        var core = new ColdCore(_store, keepsApart: false);
        core.Archive.ReopenWith(options => options with { FileBytes = 1 << 20 });
        core.Configure(cold => cold with { ObjectBytes = 1 << 20 });
        core.Tier.Signatures.Sign = (entry, _) =>
        {
            _signed.Add(entry);
            return new("test", "origin", "core", "key", "value", entry);
        };
        _created.Add(core);
        return core;
    }

    private void Order(IReadOnlyList<ColdCore> cores)
    {
        for (var i = 0; i < BatchesPerEpoch; i++)
        {
            _position++;
            var batch = Samples.Packed(TestArchive.Received, "line");
            foreach (var core in cores) core.Open.Add(new(_position, TestArchive.Received, "edge1", 7, _position, batch));
        }

        foreach (var core in cores) core.Open.Commit(_position + 1);
    }
}
