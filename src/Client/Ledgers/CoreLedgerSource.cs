using Massif.Contracts;
using Massif.Ledger;

namespace Massif.Client;

/// <summary>Reads tiles and bodies from one core.</summary>
internal sealed class CoreLedgerSource(ReplicaConnection core) : ILedgerSource
{
    public string Name => core.Address.Id;

    public async Task<byte[]?> GetTileAsync(Tile tile, CancellationToken cancel) =>
        (await core.GetBytesAsync(LedgerApi.Tile.PathFor(new(tile.Path["tile/".Length..])), cancel)).Bytes;

    public async Task<IReadOnlyList<Body>> GetBodiesAsync(long first, bool ofSeals, CancellationToken cancel) =>
        Body.ReadAll((await core.GetBytesAsync(LedgerApi.Bodies.PathFor(new(first, ofSeals ? "seals" : "entries")), cancel)).Bytes) ?? [];
}
