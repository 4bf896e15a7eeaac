using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Healing;

namespace Massif.Backup;

/// <summary>Finds the audit records and alarms that later erasures have named, and that a restored or recovered domain has again.</summary>
/// <param name="session">The domain, whose directory has recorded them.</param>
/// <param name="states">The states with which it has begun again.</param>
internal sealed class QuoteReplay(DomainSession session, IReadOnlyList<ResumedState> states)
{
    private readonly List<(string Tenant, DateTimeOffset Time, ErasedQuotes Quotes)> _due = [];

    /// <summary>Gets the tenants that have some.</summary>
    public IEnumerable<string> Tenants => _due.Select(one => one.Tenant).Distinct();

    /// <summary>Finds those that the ledger has not erased since.</summary>
    /// <exception cref="IOException">The ledger or the domain directory cannot be read.</exception>
    public async Task FindDueAsync(Func<Task<LedgerReader>> openLedger, CancellationToken cancel)
    {
        foreach (var state in states)
        {
            var later = new SavedErasures(session.Home).ReadQuotes(state.Time)
                .FindAll(one => one.Quotes is not null && state.Lacks(one.Origin, one.Leaf));
            if (later.Count == 0) continue;
            var (reader, size) = (await openLedger(), Math.Min(state.Point.LedgerSize, states[^1].Point.LedgerSize));
            var (redactions, _) = await RedactionMark.ReadAsync(reader, state.Redactions, reader.Tree.Head.Size, cancel);
            var done = new List<QuoteNote>();
            foreach (var leaf in redactions.Leaves.Where(leaf => leaf.Index >= size))
                done.Add(await QuoteNote.ReadAsync(reader, leaf.Index, cancel));
            foreach (var note in later) AddDue(note, size, [.. done.Where(one => one.Tenant == note.Tenant).Select(one => one.Quotes)]);
        }
    }

    /// <summary>Returns those of a tenant; null for none.</summary>
    public ErasedQuotes? Of(string tenant) => _due.Where(one => one.Tenant == tenant).Select(one => one.Quotes).ToList() is [_, ..] own
        ? new([.. own.SelectMany(one => one.AuditRecords).Distinct()], [.. own.SelectMany(one => one.Alarms).Distinct()])
        : null;

    /// <summary>Returns whether a hold might keep some of them. One from before their erasure must spare the same alarms again.</summary>
    public bool IsCoveredBy(SavedHold saved) => _due.Exists(one => one.Tenant == saved.Tenant && one.Time <= saved.Hold.Time
        && (one.Quotes.Alarms.Count > 0 || one.Quotes.AuditRecords.Any(record => record.IsHeldBy(saved.Hold))));

    // The ledger has given the later indexes to other entries.
    private void AddDue(QuoteNote note, long size, List<ErasedQuotes?> done)
    {
        if (session.Domain.TenantAt((ushort)note.Tenant) is not { IsRemoved: false } tenant) return;
        var due = new ErasedQuotes(
            [.. note.Quotes!.AuditRecords.Where(one => one.Entry < size).Except(done.SelectMany(one => one?.AuditRecords ?? []))],
            [.. note.Quotes.Alarms.Except(done.SelectMany(one => one?.Alarms ?? []))]);
        if (due.Count > 0) _due.Add((tenant.Name, note.Time, due));
    }
}
