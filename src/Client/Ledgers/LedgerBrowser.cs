using System.Text;
using Massif.Ledger;

namespace Massif.Client;

/// <summary>Entries of the ledger, newest first.</summary>
/// <param name="Entries">The entries. A body that is erased or was not requested is null.</param>
/// <param name="Older">The index before which the next page continues; null at the start of the ledger.</param>
public sealed record LedgerPage(IReadOnlyList<LedgerEntry> Entries, long? Older);

/// <summary>Pages backward through a ledger, and proves entries by index.</summary>
public static class LedgerBrowser
{
    private const int BundlesPerPage = 64; // Bounds the work for a rare kind.

    /// <summary>Returns the newest entries before an index that a filter accepts. A page can be short although more follow.</summary>
    /// <param name="reader">The ledger.</param>
    /// <param name="before">The index after the newest entry.</param>
    /// <param name="count">The maximum number of entries.</param>
    /// <param name="filter">Selects the entries.</param>
    /// <param name="withBody">Selects those whose bodies are fetched.</param>
    /// <param name="cancel">Cancels the request.</param>
    public static async Task<LedgerPage> ReadNewestAsync(
        LedgerReader reader, long before, int count, Func<Leaf, bool> filter, Func<Leaf, bool> withBody, CancellationToken cancel)
    {
        var (entries, end) = (new List<LedgerEntry>(), Math.Clamp(before, 0, reader.Tree.Head.Size));
        for (var read = 0; read < BundlesPerPage && end > 0 && entries.Count < count; read++)
        {
            var first = (end - 1) / Tile.FullWidth * Tile.FullWidth;
            var leaves = await reader.ReadLeavesAsync(first, cancel).Take((int)(end - first)).Where(one => filter(one.Leaf))
                .TakeLast(count - entries.Count).ToListAsync(cancel);
            var wanted = leaves.FindAll(one => withBody(one.Leaf));
            var bodies = wanted.Count == 0 ? [] : await reader.ReadAsync(wanted[0].Index, leaf => filter(leaf) && withBody(leaf), cancel)
                .Take(wanted.Count).ToDictionaryAsync(entry => entry.Index, entry => entry.Body, cancellationToken: cancel);
            entries.InsertRange(0, leaves.Select(one => new LedgerEntry(one.Index, one.Leaf, bodies.GetValueOrDefault(one.Index))));
            end = entries.Count == count ? entries[0].Index : first;
        }

        // A core that is behind or faulty can still return an erased body.
        if (entries.Find(entry => entry.Body is not null) is { } oldest && await reader.ReadErasedAsync(oldest.Index, cancel) is var erased)
            entries = entries.ConvertAll(one => one.Leaf.IsErasable && erased.Contains(one.Index) ? one with { Body = null } : one);
        entries.Reverse();
        return new(entries, end > 0 ? end : null);
    }

    /// <summary>Returns the proof of the entry at an index.</summary>
    /// <exception cref="LedgerGapException">There is no such entry, or its body is not available.</exception>
    public static Task<Proof> ProveAsync(Checkpoint checkpoint, LedgerReader reader, long index, CancellationToken cancel) =>
        ProveAsync(checkpoint, reader, index, null, cancel);

    /// <summary>The same, for a caller that has read the erased indexes, which takes a scan of all later leaves.</summary>
    public static async Task<Proof> ProveAsync(
        Checkpoint checkpoint, LedgerReader reader, long index, IReadOnlySet<long>? erased, CancellationToken cancel)
    {
        if (index < 0 || index >= checkpoint.Head.Size)
            throw new LedgerGapException(FormattableString.Invariant($"the ledger has the entries 0 to {checkpoint.Head.Size - 1}"));
        var (_, leaf, found) = await reader.ReadAsync(index, cancel);
        if (leaf.Commitment is null) throw new LedgerGapException($"an entry of the kind {leaf.Kind} has no body to prove");
        if (leaf.IsErasable && (erased ?? await reader.ReadErasedAsync(index, cancel)).Contains(index))
            throw new LedgerGapException("this entry has been erased");
        var body = found ?? throw new LedgerGapException("the body of this entry is not available; you may not have permission to read it");
        var data = new ProofData(Encoding.ASCII.GetString(leaf.ToBytes()), body.Salted[..Body.SaltLength], body.Data);
        var path = await reader.Tree.PathAsync(Merkle.InclusionRanges(index, checkpoint.Head.Size), cancel);
        return new Proof(data, index, path, checkpoint).WithChecksum();
    }
}
