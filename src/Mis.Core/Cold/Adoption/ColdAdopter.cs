using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Contracts;
using Massif.Ledger;
using Massif.Mis.Core.Healing;

namespace Massif.Mis.Core.Cold;

/// <summary>Fills a core's gaps with what an administrator has found in the store, and trusts none of it. Not thread-safe.</summary>
/// <remarks>The methods throw <see cref="IOException"/> if the store, the archive or the ledger is not available.</remarks>
/// <param name="archive">The archive, which has a cold tier.</param>
/// <param name="fill">Has the gaps filled from a source, which has a span.</param>
/// <param name="time">The clock.</param>
internal sealed class ColdAdopter(EventArchive archive, Func<ArchiveSpan, CopySource, CancellationToken, Task> fill, TimeProvider time)
{
    // No event has this channel, so a check against the seals requires none, and only compares the events that are there.
    private static readonly ChannelSelection NoChannel = new("#none", []);

    /// <summary>Gets the function that returns whether the ledger is still going to seal a position.</summary>
    public Func<ulong, CancellationToken, Task<bool>> AwaitsSeal { get; init; } = static (_, _) => Task.FromResult(false);

    /// <summary>Gets the function that returns the ledger, which dates the gaps after a legal hold; null to leave them.</summary>
    public Func<LedgerReader>? ReadLedger { get; init; }

    private ColdTier Tier => archive.Cold!;

    /// <summary>Adds the objects that the timeline vouches for to the catalog. One that overlaps other events is copied.</summary>
    public async Task<IReadOnlyList<ColdVerdict>> AdoptAsync(
        IReadOnlyList<FoundObject> offered, ColdTimeline timeline, CancellationToken cancel)
    {
        await RequireSealedGapsAsync(cancel);
        var judged = offered.Select(found => found.Entry is null ? null : timeline.Judge(found)).ToList();
        var verdicts = judged.ConvertAll(Refuse);
        for (var i = 0; i < verdicts.Count; i++)
        {
            var mayReplace = verdicts[i] == ColdVerdict.Present && !archive.View.HasObject(judged[i]!.Entry);
            if (mayReplace && await Tier.SubstituteAsync(judged[i]!.Entry, time.GetUtcNow(), cancel)) verdicts[i] = ColdVerdict.Adopted;
        }

        var wanted = judged.Where((_, index) => verdicts[index] is null).Select(judgment => judgment!.Entry).ToList();

        // The shared channels go first, because their entries tell which channels have objects of their own.
        var byChannel = RestorePlan.WithoutOverlaps(wanted).GroupBy(entry => entry.Channel);
        var missing = new HashSet<string>();
        foreach (var entries in byChannel.OrderBy(entries => entries.Key, StringComparer.Ordinal))
        {
            if ((await Tier.AdoptAsync([.. entries], time.GetUtcNow(), cancel)).Missing is { } lost) missing.Add(lost.Hash);
        }

        await FillEventlessAsync(judged.Min(judgment => judgment?.Entry.Last), cancel);
        for (var i = 0; i < verdicts.Count; i++)
        {
            if (verdicts[i] is not null) continue;
            var entry = judged[i]!.Entry;
            if (missing.Contains(entry.Hash)) verdicts[i] = ColdVerdict.Missing;
            else if (archive.View.HasCold(entry)) verdicts[i] = ColdVerdict.Adopted;
            else verdicts[i] = await CopyAsync(entry, cancel);
        }

        return verdicts.ConvertAll(verdict => verdict!.Value);
    }

    /// <summary>Stores batches that the seals confirm. The core builds its own blocks, because no seal covers an index.</summary>
    public async Task<ColdVerdict> AddSealedAsync(ArchiveSpan span, ArchiveCopy copy, SealCheck seals, CancellationToken cancel)
    {
        if (copy.Batches is [.., var last] && HasExpired(span.Channels.Only ?? "", last.Time)) return ColdVerdict.Expired;
        await RequireSealedGapsAsync(cancel);
        try
        {
            var confirmed = seals.Verify(span with { Channels = NoChannel }, copy, allowsOthers: true, cancel);
            if (confirmed > span.First) return ColdVerdict.Unvouched;
        }
        catch (InvalidDataException)
        {
            return ColdVerdict.Abandoned;
        }

        // Without a signature, nothing tells which channels an object lacks, or up to where it has all events of its channel. So the
        // source claims to have everything up to the end of a gap, and the seals decide.
        var source = new CopySource("the cold store", (wanted, _) =>
            wanted.Last < span.First || wanted.First > span.Last || !span.Channels.Includes(wanted.Channels)
                ? new(null, IsAbsent: true)
                : new(copy.Select(wanted)))
        {
            NeedsSeal = static () => true,
        };
        return await FillAsync(span, seals.WithoutEventless(copy), source, cancel);
    }

    // A gap is filled from its end, and only a seal shows what is there. Without it, a gap of the last seconds would look like a loss.
    private async Task RequireSealedGapsAsync(CancellationToken cancel)
    {
        var gaps = archive.Repair.FindGaps();
        if (gaps.Count > 0 && await AwaitsSeal(gaps.Max(gap => gap.Last), cancel))
            throw new IOException("its ledger has not sealed the end of the gap yet");
    }

    // An object ends with its last batch. The positions up to the next one would hide it, although the seals show that nothing is there.
    private async Task FillEventlessAsync(ulong? oldestOffered, CancellationToken cancel)
    {
        if (archive.Repair.FindGaps().Count == 0) return;
        var positions = oldestOffered is { } after && ReadLedger is not null
            ? await ExpiredPositions.FindAsync(archive, ReadLedger, after, time.GetUtcNow(), cancel)
            : new();
        var all = new ArchiveSpan(ChannelSelection.All, 1, archive.Range.Last);
        await fill(all, positions.Eventless, cancel);

        // Gaps are filled from their end, so the two kinds take turns.
        for (var turn = 0; turn < positions.Count; turn++)
        {
            await fill(all, positions.Expired, cancel);
            await fill(all, positions.Eventless, cancel);
        }
    }

    private ColdVerdict? Refuse(ColdJudgment? judgment)
    {
        if (judgment is not null && archive.View.HasObject(judgment.Entry)) return ColdVerdict.Present;
        if (judgment is null || judgment.Standing == ColdStanding.Unvouched) return ColdVerdict.Unvouched;
        if (judgment.Standing == ColdStanding.Abandoned) return ColdVerdict.Abandoned;
        if (archive.View.HasCold(judgment.Entry)) return ColdVerdict.Present;
        var (entry, holes) = (judgment.Entry, archive.Range.Expired);
        if (holes.Overlaps(entry.Channel, entry.First, entry.Last)) return ColdVerdict.Expired;
        return HasExpired(entry.Channel, entry.Ordered) ? ColdVerdict.Expired : null;
    }

    private bool HasExpired(string channel, long ordered)
    {
        var needs = Tier.Needs(time.GetUtcNow());
        return ordered / 1_000_000 < needs.GetValueOrDefault(channel, needs[""]).ToUnixTimeMilliseconds();
    }

    private async Task<ColdVerdict> CopyAsync(ColdObject entry, CancellationToken cancel)
    {
        var verdict = ColdVerdict.Present;
        try
        {
            foreach (var (span, copy) in Tier.OpenEvents().ReadCopies(entry, cancel))
            {
                var source = new CopySource("the cold store", (wanted, _) =>
                    wanted.Last < span.First || wanted.Last > span.Last || !span.Channels.Includes(wanted.Channels)
                        ? new(null, IsAbsent: true)
                        : new(copy.Select(wanted)))
                {
                    IsTrusted = true,
                };
                var result = await FillAsync(span, copy, source, cancel);
                if (result == ColdVerdict.Blocked) return result;
                if (result == ColdVerdict.Adopted) verdict = result;
            }
        }
        catch (InvalidDataException)
        {
            return ColdVerdict.Missing;
        }

        return verdict;
    }

    private async Task<ColdVerdict> FillAsync(ArchiveSpan span, ArchiveCopy copy, CopySource source, CancellationToken cancel)
    {
        var hadBatches = archive.View.HasBatches(span.Channels, copy);
        var gaps = archive.Repair.FindGaps().Concat(archive.Repair.FindWrittenOffHoles());
        if (span.Last <= archive.Range.Last && gaps.Any(gap => gap.Last >= span.First)) await fill(span, source, cancel);
        if (hadBatches) return ColdVerdict.Present;
        return archive.View.HasBatches(span.Channels, copy) ? ColdVerdict.Adopted : ColdVerdict.Blocked;
    }
}
