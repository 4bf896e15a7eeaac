using Massif.Ledger;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core.Tests.Audit;

/// <summary>A ledger in memory whose leaves have the times that a test chooses. Each leaf is at a position of its own.</summary>
internal sealed class DatedLedger : ILedgerSource
{
    private readonly TreeEdge _edge = new();
    private readonly Dictionary<Tile, byte[]> _full = [];
    private readonly List<Body> _bodies = [];

    public string Name => "memory";

    public long Size => _edge.Size;

    public LedgerReader Reader =>
        new(new("massif/test/1", _edge, (tile, _, _) => Task.FromResult(_full.GetValueOrDefault(tile))), new([this]));

    public static long NanosecondsOf(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Ticks * 100;

    public void Add(DateTimeOffset time, string kind, byte[]? data, params string[] fields)
    {
        byte[]? salted = data is null ? null : [.. new byte[Body.SaltLength], .. data];
        if (salted is not null) _bodies.Add(new(Size, salted));
        var leaf = new Leaf(kind, NanosecondsOf(time), (ulong)Size + 1, fields, salted is null ? null : Digest.Of(salted));
        _edge.Add(leaf.ToBytes(), _full.Add);
    }

    public void EraseBodies() => _bodies.Clear();

    public Task<byte[]?> GetTileAsync(Tile tile, CancellationToken cancel) => Reader.Tree.ReadAsync(tile, cancel);

    public Task<IReadOnlyList<Body>> GetBodiesAsync(long first, bool ofSeals, CancellationToken cancel) =>
        Task.FromResult(LedgerFiles.FirstOf(_bodies.Where(body => body.Bundle == first / Tile.FullWidth), first));
}
