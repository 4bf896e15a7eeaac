using Massif.Archive;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Healing;
using Massif.Mis.Core.Keeping;
using Massif.Telemetry;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Search;

/// <summary>Reports the losses of a core's archives that are not written off. Thread-safe.</summary>
/// <param name="writeOffs">Returns the agreed write-offs, which are immutable.</param>
internal sealed class LossReporter(Func<WriteOffsResponse> writeOffs)
{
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
    public static async Task RespondAsync(LossReporter? reporter, ApiRouter api, ApiCall<LossesRequest> call)
    {
        if (reporter is null)
        {
            await ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status404NotFound, "this replica has no archive");
            return;
        }

        try
        {
            // The provider answers for the history of all tenants.
            var isOfAll = call is { Scope: { Tenant.IsDefault: true, IsRestricted: false }, Request.Tenants: null };
            var archives = reporter.ListArchives(isOfAll ? null : call.Scope.Tenant);
            var events = ListEvents(archives);
            var seals = await reporter.Seals(call.Cancel);
            var response = events with
            {
                Objects = Readable(events.Objects.Concat(seals.Losses)),
                Gaps = Readable(events.Gaps),
                HasMore = events.HasMore || seals.HasMore,
                Expired = call.Scope.IsRestricted ? null : archives[0].ListExpired(),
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

    /// <summary>Returns all losses of one tenant. Only the provider gets numbers of events, which can include those of others.</summary>
    /// <exception cref="IOException">The archive is not open, or cannot be read.</exception>
    public async Task<(List<HistoryLoss> Losses, bool HasMore)> ListOwnAsync(DomainTenant tenant, CancellationToken cancel)
    {
        var (events, seals) = (ListEvents(ListArchives(tenant)), await Seals(cancel));
        var losses = events.Gaps.Concat(events.Objects).Concat(seals.Losses);
        return ([.. losses.Select(loss => tenant.IsDefault ? loss : loss with { Events = null })], events.HasMore || seals.HasMore);
    }

    /// <summary>Returns whether this core can read a range. While it adopts objects, it does not know that yet.</summary>
    /// <exception cref="IOException">The catalog or the ledger cannot be read.</exception>
    public bool IsReadable(HistoryLoss loss)
    {
        if (Keeper is not { Archives.IsOpen: true }) return false;
        var archives = ListArchives(null).FindAll(own => (loss.Tenant ?? own.Tenant.Name) == own.Tenant.Name);
        if (archives.Count == 0) return true; // Its tenant was removed.
        if (archives.Any(own => own.Healing is not { IsBackfilling: false })) return false;
        if (loss.Channel == HistoryLoss.Seals) return HasSeals(loss.First, loss.Last);

        // Where a channel has no files of its own, the write-offs of the shared ones apply to it.
        var span = WriteOffSpans.Of(loss);
        var concerned = archives
            .Where(own => span.Channel is null or "" || own.Archive.Options.Channels.Any(one => one.Name == span.Channel));
        return concerned.DefaultIfEmpty(archives[0]).All(own => own.Archive.Losses.IsReadable(span, TimeProvider.System.GetUtcNow()));
    }

    public IEnumerable<Metric> Metrics()
    {
        try
        {
            var (objects, gaps, isBackfilling) = ListEvents(ListArchives(null));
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

    /// <summary>Returns the archive of a tenant, or with null those of all.</summary>
    private List<TenantArchive> ListArchives(DomainTenant? tenant)
    {
        var all = Keeper?.Archives is { IsOpen: true } open ? open.All : [];
        var archives = all.Where(own => (tenant ?? own.Tenant).Number == own.Tenant.Number).ToList();
        if (archives.Count == 0) throw new IOException("the archive of this replica is not open");
        foreach (var own in archives)
        {
            own.ApplyWriteOffs();
            own.Archive.Losses.FindTimes = FindTimes;
        }

        return archives;
    }

    private static LossesResponse ListEvents(IReadOnlyList<TenantArchive> archives)
    {
        var now = TimeProvider.System.GetUtcNow();
        var objects = Join(own => own.Archive.Losses.ListObjects(LossApi.MaxRanges));
        var gaps = Join(own => own.Archive.Losses.ListGaps(own.Gaps.Select(gap => (gap.First, gap.Last)), now, LossApi.MaxRanges));
        return new([.. objects.Select(LossOf)], [.. gaps.Select(LossOf)], archives.Any(own => own.Healing is { IsBackfilling: true }))
        {
            HasMore = objects.HasMore || gaps.HasMore,
        };

        LostSpanCollection Join(Func<TenantArchive, LostSpanCollection> list)
        {
            var lists = archives.Select(list).ToList();
            var joined = LostSpan.Condense(lists.SelectMany(spans => spans), LossApi.MaxRanges);
            return new(joined, joined.HasMore || lists.Exists(spans => spans.HasMore));
        }
    }
}
