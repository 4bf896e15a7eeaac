using Massif.Ledger;

namespace Massif.Mis.Core.Healing;

/// <summary>How far a backup has searched the ledger for redactions, so that its next run reads only the later leaves.</summary>
/// <param name="LedgerSize">The number of leaves that were searched.</param>
/// <param name="Last">The index of the newest redaction among them; null if there is none.</param>
public sealed record RedactionMark(long LedgerSize, long? Last = null)
{
    /// <summary>Returns the redactions among the first leaves of a ledger, and the mark for the next run.</summary>
    /// <param name="reader">The ledger.</param>
    /// <param name="earlier">The mark of a run whose ledger this one extends; null for none.</param>
    /// <param name="size">The number of leaves.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="LedgerGapException">The ledger is not available.</exception>
    public static async Task<(Redactions All, RedactionMark Mark)> ReadAsync(
        LedgerReader reader, RedactionMark? earlier, long size, CancellationToken cancel)
    {
        var (first, last) = earlier?.LedgerSize <= size ? earlier : new(0);
        await foreach (var (index, leaf) in reader.ReadLeavesAsync(first, cancel).TakeWhile(one => one.Index < size))
            if (leaf.Kind == LeafKind.Redact) last = index;
        return (await Redactions.Empty.ReadAsync(reader, last, cancel), new(size, last));
    }
}
