using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;

namespace Massif.Backup;

/// <summary>The audit records and alarms that the decision behind a <c>redact</c> leaf has named.</summary>
/// <param name="Origin">The origin of the ledger.</param>
/// <param name="Leaf">The index of the leaf.</param>
/// <param name="Time">Its agreed time.</param>
/// <param name="Tenant">The number of its tenant.</param>
/// <param name="Quotes">The audit records and alarms; null for none.</param>
internal sealed record QuoteNote(string Origin, long Leaf, DateTimeOffset Time, ushort Tenant, ErasedQuotes? Quotes = null)
{
    /// <summary>Creates the note for a leaf. Cores that refuse a whole erasure write no such leaf.</summary>
    /// <exception cref="LedgerGapException">The ledger is not available.</exception>
    public static async Task<QuoteNote> ReadAsync(LedgerReader reader, long index, CancellationToken cancel)
    {
        var leaf = new RedactLeaf(index, await reader.ReadLeafAsync(index, cancel));
        if ((await reader.ReadAsync(leaf.Erasure, cancel)).Body is not { } body)
            throw new LedgerGapException("the decision of an erasure is not available");
        var quotes = SignedText.TryParse(body.Data.Span, out var decision) ? EventErasure.Parse(decision.Text, new())?.Quotes : null;
        return new(reader.Tree.Head.Origin, index, leaf.Leaf.When, leaf.Tenant, quotes);
    }
}
