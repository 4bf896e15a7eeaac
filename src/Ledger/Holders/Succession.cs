using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>How a tree that the cores offer relates to the one that a holder has endorsed.</summary>
/// <param name="Shared">The number of leaves that both have in common.</param>
/// <param name="Fork">Why the two cannot both be true, in the first line, and the hashes that show it; null if they can.</param>
internal sealed record Succession(long Shared, string? Fork = null)
{
    /// <summary>Compares two trees.</summary>
    /// <param name="own">The endorsed head.</param>
    /// <param name="ownTree">Its tree; null if that is lost.</param>
    /// <param name="offered">The offered tree.</param>
    /// <param name="cancel">Cancels the requests for tiles.</param>
    /// <exception cref="LedgerGapException">A tile is not available.</exception>
    public static async Task<Succession> OfAsync(TreeHead own, TileTree? ownTree, TileTree offered, CancellationToken cancel)
    {
        var (origin, size, _) = offered.Head;
        var end = origin == own.Origin ? size : await FindRestartAsync(offered, own.Origin, cancel);
        if (end < 0) return new(0, $"the cores signed the log {origin}, which records no recovery of the endorsed log {own.Origin}");
        var shared = Math.Min(end, own.Size);
        if (shared < own.Size && ownTree is null) return new(shared);
        var endorsed = shared == own.Size ? own.Root : await ownTree!.HashAsync(new(0, shared), cancel);
        var root = await offered.HashAsync(new(0, shared), cancel);
        if (root == endorsed) return new(shared);
        var larger = shared == own.Size || origin != own.Origin ? offered : ownTree!;
        var path = await larger.PathAsync(Merkle.ConsistencyRanges(shared, larger.Head.Size), cancel);
        return new(shared, string.Join('\n', [
            Invariant($"the cores signed a tree of {size} entries whose first {shared} have the root {Base64Text.Of(root)}, ")
                + $"but the endorsed ones have {Base64Text.Of(endorsed)}",
            Invariant($"Consistency proof of the {(larger == offered ? "offered" : "endorsed")} tree from size {shared}:"),
            .. path.Select(Base64Text.Of),
        ]));
    }

    /// <summary>Returns the index of the leaf that ends an origin, which is also that origin's final size; -1 if there is none.</summary>
    private static async Task<long> FindRestartAsync(TileTree tree, string origin, CancellationToken cancel)
    {
        for (var bundle = tree.Bundles - 1; bundle >= 0; bundle--)
        {
            var slot = (await tree.ReadBundleAsync(bundle, cancel)).ToList()
                .FindLastIndex(leaf => Leaf.IsOf(leaf, LeafKind.Restart) && Leaf.Parse(leaf).Fields is [var ended, ..] && ended == origin);
            if (slot >= 0) return (bundle * Tile.FullWidth) + slot;
        }

        return -1;
    }
}

/// <summary>The cores signed a checkpoint that contradicts one that a holder has endorsed.</summary>
public sealed class LedgerForkException(string message) : IOException(message);
