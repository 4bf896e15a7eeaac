using Massif.Archive;
using Massif.Contracts;
using Massif.Ledger;
using Massif.Mis.Core.Ledgers;
using Massif.Replicated.Erasures;

namespace Massif.Mis.Core.Erasures;

/// <summary>Carries out the redactions on one core: first in the ledger's bodies, then in the journal and the archives.</summary>
/// <remarks>It stores nothing. After a restart, it continues from the last progress that the core has reported.</remarks>
/// <param name="ledger">The core's ledger.</param>
/// <param name="archives">Its archives.</param>
/// <param name="beginPurge">Begins a <see cref="JournalPurge"/>, and returns the function that advances it.</param>
/// <param name="findWaiting">
/// Returns the other nodes that have yet to delete their copies up to a redaction, of one tenant or of all; null if none has.
/// </param>
/// <param name="reported">That last progress.</param>
/// <param name="deletedHere">The last reported <see cref="DeletedHere"/>.</param>
internal sealed class ErasureCleanup(
    CoreLedger ledger, ErasedArchives archives, Func<Func<CancellationToken, Task<string?>>> beginPurge,
    Func<long, ushort?, CancellationToken, Task<string?>> findWaiting, CoreErasure reported, long deletedHere)
{
    private QuoteSweep? _sweep;
    private Deletion? _deletion;

    /// <summary>Gets how far it is.</summary>
    public CoreErasure Progress { get; private set; } = reported with { Waiting = null };

    /// <summary>Gets the redaction up to which the core has deleted its own copies. Only its progress waits for other nodes.</summary>
    public long DeletedHere { get; private set; } = deletedHere;

    /// <summary>Gets the entries of the ledger that it wants erased.</summary>
    public IReadOnlyList<long> Entries { get; private set; } = [];

    /// <summary>Gets the erasures that it has finished ahead of <see cref="Progress"/>, and that the state does not show so.</summary>
    public IReadOnlyList<long> Finished { get; private set; } = [];

    /// <summary>Does the next steps. Returns what it waits for; null if it has nothing left to do.</summary>
    /// <param name="redactions">All redactions. The archives hide their events.</param>
    /// <param name="state">The replicated state, which is not older than they are.</param>
    /// <param name="cancel">Cancels the work.</param>
    /// <exception cref="IOException">The ledger or an archive cannot be read.</exception>
    public async Task<string?> AdvanceAsync(Redactions redactions, ErasureState state, CancellationToken cancel)
    {
        Finished = [];
        var done = state.Done; // The others may have finished before this core joined.
        Progress = Progress with { Hidden = Math.Max(Progress.Hidden, done), Deleted = Math.Max(Progress.Deleted, done) };
        if (redactions.Last > Progress.Hidden)
        {
            _sweep ??= await QuoteSweep.RunAsync(ledger.ReadChecked(), redactions, Progress.Hidden, state, cancel);
            Entries = _sweep.ListRemaining(ledger.Scrubber.Files, ErasurePost.MaxEntries);
            if (Entries.Count > 0) return "the cores have yet to agree on the ledger's entries that quote the events";
            Progress = Progress with { Hidden = _sweep.Through };
            _sweep = null;
        }

        var isDeleting = Progress.Hidden > Math.Max(DeletedHere, Progress.Deleted);
        if (!isDeleting && Progress.LockedUntil < TimeProvider.System.GetUtcNow() && archives.FindRemains() is [])
            Progress = Progress with { LockedUntil = null };
        var own = isDeleting ? await DeleteAsync(cancel) : null;
        var others = await ConfirmAsync(state, cancel);
        return own ?? others;
    }

    /// <summary>Reports each erasure as deleted once the other nodes have confirmed it, even if a later one waits for more.</summary>
    private async Task<string?> ConfirmAsync(ErasureState state, CancellationToken cancel)
    {
        var entries = state.Erasures.Select(one => one.Record.Redacted).Append(Progress.Hidden);
        foreach (var entry in entries.Where(entry => entry > Progress.Deleted && entry <= Progress.Hidden).Distinct().Order().ToList())
        {
            if (await findWaiting(entry, null, cancel) is { } nodes) return await ConfirmEachTenantAsync(state, nodes, cancel);
            if (entry <= DeletedHere) Progress = Progress with { Deleted = entry };
        }

        return null;
    }

    /// <summary>Finds the erasures that need not wait for the nodes of another tenant. Returns all nodes that are missing.</summary>
    private async Task<string> ConfirmEachTenantAsync(ErasureState state, string missing, CancellationToken cancel)
    {
        var (waiting, finished) = (missing.Split("; ").ToList(), new List<long>());
        var open = state.Erasures.Where(one => one.Batches.Count == 0 && !one.IsFinishedBy(Progress.Core))
            .Where(one => one.Record.Redacted > Progress.Deleted && one.Record.Redacted <= DeletedHere);
        foreach (var erasure in open.ToList())
        {
            if (await findWaiting(erasure.Record.Redacted, erasure.Tenant, cancel) is { } nodes) waiting.AddRange(nodes.Split("; "));
            else finished.Add(erasure.Record.Entry);
        }

        Finished = finished;
        return string.Join("; ", waiting.Distinct());
    }

    private async Task<string?> DeleteAsync(CancellationToken cancel)
    {
        var deletion = _deletion ??= new(Progress.Hidden, beginPurge());
        if (!deletion.IsPurged && await deletion.AdvancePurge(cancel) is { } reader) return reader;
        deletion.IsPurged = true;
        var remains = archives.FindRemains();
        if (remains.Find(remain => remain.Place != ErasurePlace.Locked) is { } remain) return remain.Reason;
        Progress = Progress with { LockedUntil = remains.Max(locked => locked.LockedUntil) };
        (DeletedHere, _deletion) = (deletion.Through, null);
        return null;
    }

    private sealed record Deletion(long Through, Func<CancellationToken, Task<string?>> AdvancePurge)
    {
        public bool IsPurged { get; set; }
    }
}
