using Massif.Archive;
using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Healing;
using Massif.Telemetry;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Search;

/// <summary>Gives the domain's write-offs to a core's archive, and reports the losses that remain. Thread-safe.</summary>
/// <param name="writeOffs">Returns the agreed write-offs, which are immutable.</param>
internal sealed class LossReporter(Func<WriteOffsResponse> writeOffs)
{
    private readonly Lock _gate = new();
    private (EventArchive? Archive, long Version) _given;

    public WriteOffsResponse WriteOffs => writeOffs();

    /// <summary>Gets or sets what keeps the archive.</summary>
    public ArchiveKeeper? Keeper { get; set; }

    /// <summary>Gets or sets the function that lists lost cold seals, and returns whether there are more.</summary>
    public Func<CancellationToken, Task<(List<HistoryLoss> Losses, bool HasMore)>> Seals { get; set; } =
        static _ => Task.FromResult((new List<HistoryLoss>(), false));

    /// <summary>Gets or sets the function that counts them.</summary>
    public Func<int> CountSeals { get; set; } = static () => 0;

    /// <summary>Gets or sets the function that returns whether the seals at some indexes can be read.</summary>
    public Func<ulong, ulong, bool> HasSeals { get; set; } = static (_, _) => false;

    /// <inheritdoc cref="ArchiveLosses.FindTimes"/>
    public Func<ulong, (DateTimeOffset Before, DateTimeOffset After)?> FindTimes { get; set; } = static _ => null;

    /// <summary>Handles <see cref="LossApi.Losses"/>. The reporter is null on a core without an archive.</summary>
    public static async Task RespondAsync(LossReporter? reporter, ApiRouter api, ApiCall<Empty> call)
    {
        if (reporter is null)
        {
            await ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status404NotFound, "this replica has no archive");
            return;
        }

        try
        {
            var events = reporter.ListEvents();
            var seals = await reporter.Seals(call.Cancel);
            var response = events with
            {
                Objects = Readable(events.Objects.Concat(seals.Losses)),
                Gaps = Readable(events.Gaps),
                HasMore = events.HasMore || seals.HasMore,
                Expired = call.Scope.IsRestricted ? null : reporter.Keeper?.ListExpired(),
            };
            await api.SendJsonAsync(call.Context, response, call.Cancel);
        }
        catch (IOException failure) when (!call.Context.Response.HasStarted)
        {
            await ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status503ServiceUnavailable, failure.Message);
        }

        List<HistoryLoss> Readable(IEnumerable<HistoryLoss> losses) =>
            [.. losses.Select(loss => LossModule.Restrict(loss, call.Scope)).OfType<HistoryLoss>()];
    }

    /// <summary>Returns an archive, after giving it the current write-offs.</summary>
    public EventArchive? WithWriteOffs(EventArchive? archive)
    {
        if (archive is null) return null;
        lock (_gate)
        {
            var current = WriteOffs;
            if (_given != (archive, current.Version)) archive.SetWriteOffs(WriteOffSpans.Of(current));
            _given = (archive, current.Version);
        }

        archive.ApplyWriteOffs();
        return archive;
    }

    /// <summary>Returns whether a recorded gap is written off.</summary>
    public bool IsWrittenOff(ArchiveGap gap) => WriteOffs.Covers("", gap.First, gap.Last);

    /// <summary>Returns whether this core can read a range. While it adopts objects, it does not know that yet.</summary>
    /// <exception cref="IOException">The catalog or the ledger cannot be read.</exception>
    public bool IsReadable(HistoryLoss loss)
    {
        if (Keeper is not { Archive: { } archive, Healing.IsBackfilling: false }) return false;
        if (loss.Channel == HistoryLoss.Seals) return HasSeals(loss.First, loss.Last);
        archive.Losses.FindTimes = FindTimes;
        return archive.Losses.IsReadable(WriteOffSpans.Of(loss), TimeProvider.System.GetUtcNow());
    }

    public IEnumerable<Metric> Metrics()
    {
        try
        {
            var (objects, gaps, isBackfilling) = ListEvents();
            return [Metric.Of("massif_archive_losses", objects.Count + (isBackfilling ? 0 : gaps.Count) + Math.Min(1, CountSeals()))];
        }
        catch (IOException)
        {
            return []; // Unknown is not zero.
        }
    }

    private static HistoryLoss LossOf(LostSpan span) =>
        new(span.Channel ?? HistoryLoss.AllChannels, span.First, span.Last, TimeOf(span.Since), TimeOf(span.Until))
        {
            Events = span.Events,
        };

    private static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick);

    private LossesResponse ListEvents()
    {
        if (Keeper is not { Archive: { } archive } keeper) throw new IOException("the archive of this replica is not open");
        var skipped = keeper.Gaps.Select(gap => (gap.First, gap.Last));
        archive.Losses.FindTimes = FindTimes;
        var objects = archive.Losses.ListObjects(LossApi.MaxRanges);
        var gaps = archive.Losses.ListGaps(skipped, TimeProvider.System.GetUtcNow(), LossApi.MaxRanges);
        return new([.. objects.Select(LossOf)], [.. gaps.Select(LossOf)], keeper.Healing?.IsBackfilling ?? false)
        {
            HasMore = objects.HasMore || gaps.HasMore,
        };
    }
}
