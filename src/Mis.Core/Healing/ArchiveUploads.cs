using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Contracts;

namespace Massif.Mis.Core.Healing;

/// <summary>Passes the events of a restore or adoption to the thread that repairs the archive, one upload at a time.</summary>
internal sealed class ArchiveUploads
{
    private Upload? _waiting;

    /// <summary>Gets whether an upload waits to be stored.</summary>
    public bool IsWaiting => Volatile.Read(ref _waiting) is not null;

    /// <summary>Waits until the archive has taken what it lacks of a copy.</summary>
    /// <exception cref="InvalidDataException">The copy contradicts the ledger.</exception>
    /// <exception cref="IOException">The archive cannot take it yet.</exception>
    public Task<RestoredEvents> AddAsync(ArchiveSpan span, ArchiveCopy copy, CancellationToken cancel) =>
        AddAsync(span, SourceOf(span, copy), cancel);

    /// <summary>The same for any source that has a span.</summary>
    public async Task<RestoredEvents> AddAsync(ArchiveSpan span, CopySource source, CancellationToken cancel)
    {
        var upload = new Upload(span, source, new(TaskCreationOptions.RunContinuationsAsynchronously));
        Volatile.Write(ref _waiting, upload);
        try
        {
            return await upload.Result.Task.WaitAsync(cancel);
        }
        finally
        {
            Interlocked.CompareExchange(ref _waiting, null, upload);
        }
    }

    /// <summary>Stores the waiting upload. Returns its result; null if there is none, or if it failed.</summary>
    /// <param name="archive">The archive.</param>
    /// <param name="heal">Fills the gaps from one source. It throws if a trusted copy contradicts the ledger.</param>
    public RestoredEvents? Store(EventArchive archive, Action<CopySource> heal)
    {
        if (Interlocked.Exchange(ref _waiting, null) is not var (span, source, result)) return null;
        try
        {
            if (archive.Range.Last < span.Last) throw new IOException("the archive has not reached this position");
            heal(source);
            var gaps = archive.Repair.FindGaps();
            var unfilled = gaps.Where(gap => gap.Last >= span.First && span.Channels.Includes(gap.Channels));

            // The backup can have events that are written off. Its parts come newest first, so only earlier holes are still of interest.
            var missing = gaps.Concat(archive.Repair.FindWrittenOffHoles().Where(hole => hole.Last <= span.Last));
            var restored = new RestoredEvents(
                unfilled.Select(gap => gap.Last).DefaultIfEmpty().Max(), missing.Select(gap => gap.Last).DefaultIfEmpty().Max());
            result.TrySetResult(restored);
            return restored;
        }
        catch (Exception failure) when (failure is IOException or InvalidDataException or OperationCanceledException)
        {
            result.TrySetException(failure);
            return null;
        }
    }

    // What no seal confirms rests on one administrator's word, and is marked like the events of a single core.
    private static CopySource SourceOf(ArchiveSpan has, ArchiveCopy copy) => new("the backup", (wanted, _) =>
        wanted.Last < has.First || wanted.Last > has.Last || !has.Channels.Includes(wanted.Channels)
            ? new(null, IsAbsent: true)
            : new(copy.Select(wanted) with { SingleCoreUntil = wanted.Last }))
    {
        IsTrusted = true,
    };

    private sealed record Upload(ArchiveSpan Span, CopySource Source, TaskCompletionSource<RestoredEvents> Result);
}
