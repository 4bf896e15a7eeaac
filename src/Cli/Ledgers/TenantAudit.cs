using System.CommandLine;
using System.Text;
using Massif.Admin;
using Massif.Backup;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>Lists and erases audit records with the key of a tenant, which cannot read the ledger itself.</summary>
internal static class TenantAudit
{
    private const string Reason = "massif ledger erase";

    /// <summary>Returns the records on which f + 1 cores agree. Their leaves lack the position and the commitment.</summary>
    public static async Task<IEnumerable<LedgerEntry>> ListAsync(DomainSession session, CancellationToken cancel) =>
        from record in await ReadAsync(session, cancel)
        let time = (record.Time - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick
        let salted = (byte[])[.. new byte[Body.SaltLength], .. Encoding.UTF8.GetBytes(record.Body ?? "")]
        select new LedgerEntry(record.Index, new(record.Kind, time, 0, record.Fields, null), new Body(record.Index, salted));

    /// <summary>Erases some of them, and returns the exit code.</summary>
    public static async Task<int> EraseAsync(ParseResult parse, DomainSession session, long[] entries, bool yes, CancellationToken cancel)
    {
        var own = (await ReadAsync(session, cancel)).Where(one => entries.Contains(one.Index)).Select(LedgerRecordSearch.ToErased).ToList();
        if (entries.Except(own.Select(one => one.Entry)).ToList() is [var other, ..])
            throw Failure.NotDone(Invariant($"Entry {other} is no audit record of {session.Tenant}. See: massif ledger ls --kind audit"));
        session.Say($"This permanently deletes the content of these entries: {Erasure.ListOf(own.Select(one => one.Entry))}.");
        session.Confirm(yes);
        return await Report.StepAsync(parse, async () =>
        {
            await session.EraseAsync(EventErasure.Split(Reason, [], new(own, [])), cancel);
            await SavedErasures.TryUpdateAsync(session, cancel);
            session.Show(Invariant($"Entries erased: {own.Count}."));
            return ExitCodes.Ok;
        });
    }

    private static Task<List<LedgerRecord>> ReadAsync(DomainSession session, CancellationToken cancel)
    {
        session.Require(Feature.ErasedNames, "The audit records of a tenant require");
        return new LedgerRecordSearch(session, values: null).ReadAsync(cancel);
    }
}
