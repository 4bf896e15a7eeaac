using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Mis.Core.Ledgers;

/// <summary>
/// Finds what takes the place of the seal in the proof of an event, once others of its channel and batch are erased.
/// </summary>
internal static class RedactedProof
{
    /// <summary>Returns the entry of a redaction, with the index of its item there.</summary>
    /// <exception cref="LedgerGapException">It has no digest, or is not in the tree of this size.</exception>
    public static async Task<(LedgerEntry Entry, int Item)> FindAsync(
        LedgerReader reader, Redaction redaction, long size, CancellationToken cancel)
    {
        if (redaction.Replaces is null)
            throw new LedgerGapException("other events of its batch were erased while the cores had no seal for it");
        if (redaction.Leaf >= size || await reader.ReadAsync(redaction.Leaf, cancel) is not { Body: { } body } entry)
            throw new LedgerGapException(
                Invariant($"its batch was redacted in entry {redaction.Leaf}, which this checkpoint lacks"));
        var lines = new RedactLeaf(entry.Index, entry.Leaf).Read(body.Data.Span).ToList();
        return (entry, lines.FindIndex(one => (one.Position, one.Channel) == (redaction.Position, redaction.Channel)));
    }
}
