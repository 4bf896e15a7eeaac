using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Core.Ledgers;
using Massif.Replicated.Erasures;

namespace Massif.Mis.Core.Erasures;

/// <summary>
/// A core's part in erasures: it follows the redactions, votes on open batches, cleans up, and reports its progress.
/// </summary>
/// <param name="self">The ID of the core.</param>
/// <param name="ledger">Its ledger.</param>
/// <param name="archives">Its archives.</param>
/// <param name="holdsOf">Returns the legal holds of a tenant, which are not older than <see cref="State"/>.</param>
/// <param name="poster">Submits its posts.</param>
/// <param name="createCleanup">Creates what continues from a reported progress, and the deletion of its own copies.</param>
internal sealed class ErasureService(
    string self, CoreLedger ledger, ErasedArchives archives, Func<ushort, IReadOnlyList<LegalHold>> holdsOf, Poster poster,
    Func<CoreErasure, long, ErasureCleanup> createCleanup)
{
    private static readonly TimeSpan BusyInterval = TimeSpan.FromMilliseconds(200);

    // Each post costs a round of agreement. So what is unchanged, or only waits for something, is posted at most this often.
    private static readonly TimeSpan RepeatInterval = TimeSpan.FromSeconds(5);

    // Looking for obsolete redactions visits them all.
    private static readonly TimeSpan PruneInterval = TimeSpan.FromMinutes(1);

    private readonly ErasureVotes _votes = new(self, ledger, archives, holdsOf);
    private volatile ErasureState? _state;
    private ErasureCleanup? _cleanup;
    private IReadOnlyList<long> _postedEntries = [];
    private (long Time, int Events) _open; // When the number of pending events last changed.
    private long _revised, _reported = Now, _pruned = Now;

    /// <summary>Gets or sets the replicated state; null until the core has it. The host's thread sets it.</summary>
    public ErasureState? State { get => _state; set => _state = value; }

    private static long Now => TimeProvider.System.GetTimestamp();

    /// <summary>Runs until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        using var timer = Beat.Every(Beat.Second);
        while (true)
        {
            if (State is { Version: > 0 } state && await RunRoundAsync(state, cancel)) await Task.Delay(BusyInterval, cancel);
            else await timer.WaitForNextTickAsync(cancel);
        }
    }

    private static bool IsDue(long since) => TimeProvider.System.GetElapsedTime(since) >= RepeatInterval;

    /// <summary>Runs a step, and returns what it waits for. A failure is one more thing to wait for.</summary>
    private static async Task<string?> TryAsync(Func<Task<string?>> step)
    {
        try
        {
            return await step();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ObjectDisposedException)
        {
            return failure.Message;
        }
    }

    /// <summary>Returns whether work is left.</summary>
    private async Task<bool> RunRoundAsync(ErasureState state, CancellationToken cancel)
    {
        var cleanup = _cleanup ??= createCleanup(AgreedErasures.ProgressOf(state, self), AgreedErasures.DeletedHereOf(state, self));
        var waiting = await TryAsync(() => HideAsync(state, cancel));
        var blocker = await VoteAsync(state, cancel);

        // The sweep of the ledger can take minutes, and would delay the votes of an erasure that is making progress.
        var pending = state.Erasures.Sum(one => one.Record.Pending);
        if (pending != _open.Events) _open = (Now, pending);
        if (waiting is null && (pending == 0 || IsDue(_open.Time)))
            waiting = await TryAsync(() => cleanup.AdvanceAsync(ledger.ReadRedactions(), State!, cancel));

        var progress = cleanup.Progress with { Waiting = CoreErasure.Fit(blocker ?? waiting) };
        await ReportAsync(state, progress, cleanup, cancel);
        return pending > 0 || progress.Waiting is not null || progress.Deleted < progress.Hidden;
    }

    private async Task<string?> HideAsync(ErasureState state, CancellationToken cancel)
    {
        var known = ledger.Redactions;
        var expiry = new RedactionExpiry(state.Done, archives.FindFirstNeeded);
        var rereads = expiry.LacksNeeded(known.Read, ledger.Domain);
        if (known.Complete is null || rereads || TimeProvider.System.GetElapsedTime(_pruned) > PruneInterval)
        {
            _pruned = Now;
            await known.UpdateAsync(ledger.Current.Reader, expiry.IsObsolete, rereads, cancel);
        }

        return archives.Hide(known.Read, known.MarkHidden);
    }

    /// <summary>Posts the next votes. Returns why it left out a batch; null if it left out none.</summary>
    private async Task<string?> VoteAsync(ErasureState state, CancellationToken cancel)
    {
        var (revises, blocker) = (IsDue(_revised), default(string));
        if (revises) _revised = Now;
        foreach (var erasure in state.Erasures.Where(one => one.Batches.Count > 0))
        {
            var votes = await _votes.CollectAsync(erasure, revises, cancel);
            blocker ??= _votes.Blocker;
            if (votes.Count > 0) await PostAsync(new(erasure.Record.Entry, votes, null, []), cancel);
        }

        return blocker;
    }

    private async Task ReportAsync(ErasureState state, CoreErasure progress, ErasureCleanup cleanup, CancellationToken cancel)
    {
        var reported = AgreedErasures.ProgressOf(state, self);
        long? deletedHere = ledger.Domain.Has(Feature.ErasedCopies) && cleanup.DeletedHere > progress.Deleted ? cleanup.DeletedHere : null;
        var (entries, finished) = (cleanup.Entries, cleanup.Finished is [] ? null : cleanup.Finished);
        var hasAdvanced = progress with { Waiting = reported.Waiting } != reported || !entries.SequenceEqual(_postedEntries)
            || finished is not null || deletedHere > AgreedErasures.DeletedHereOf(state, self);
        var isStale = progress != reported || entries.Count > 0;
        if (!isStale) _reported = Now; // What a core waits for is worth a post only once it has lasted.
        if (!hasAdvanced && !(isStale && IsDue(_reported))) return;
        await PostAsync(new(0, [], progress, entries) { Finished = finished, DeletedHere = deletedHere }, cancel);
        (_postedEntries, _reported) = (entries, Now);
    }

    // A post that fails is repeated, because the state then lacks it.
    private async Task PostAsync(ErasurePost post, CancellationToken cancel) =>
        await poster.PostAsync(ErasurePost.Topic, post.ToText(), cancel);
}
