using Massif.Ledger;

namespace Massif.Mis.Core.Healing;

/// <summary>Offers the tiles and bodies of a core's old instance, which the receiver verifies like those of any source.</summary>
/// <param name="previous">The old instance.</param>
internal sealed class PreviousLedger(PreviousInstance previous) : ILedgerSource
{
    public string Name => "the old instance";

    public Task<byte[]?> GetTileAsync(Tile tile, CancellationToken cancel) =>
        Task.FromResult(Read(LedgerFiles.NameOf(tile), files => files.Read(LedgerFiles.NameOf(tile))));

    public Task<IReadOnlyList<Body>> GetBodiesAsync(long first, bool ofSeals, CancellationToken cancel)
    {
        var bundle = first / Tile.FullWidth;
        return Task.FromResult(Read(LedgerFiles.NameOf(bundle, ofSeals), files => LedgerFiles.FirstOf(
            files.ReadBodies(bundle, ofSeals, () => throw new IOException("it is damaged")).Take(2 * Tile.FullWidth), first)) ?? []);
    }

    /// <summary>Counts a tile or some bodies that are not part of the tree.</summary>
    public void Reject(string what) => previous.Drop(PreviousInstance.Unconfirmed, $"ledger: {what}");

    private T? Read<T>(string name, Func<LedgerFiles, T?> read)
        where T : class
    {
        try
        {
            return previous.Find(Domain.LentDirectories.Ledger) is { } directory && previous.MayOpen(directory, name)
                ? read(new(directory))
                : null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            previous.Drop(PreviousInstance.Malformed, $"ledger: {name}: {failure.Message}");
            return null;
        }
    }
}
