using System.Buffers;
using Massif.Archive;
using Massif.Archive.Blocks;
using Massif.Archive.Copies;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Mis.Core.Healing;

namespace Massif.Backup;

/// <summary>Copies the archived events up to the state's position that a backup lacks, and verifies them as a core would.</summary>
internal sealed class EventSaver(
    BackupRun run, VotingClient client, DomainDescription domain, LedgerReader ledger, BackupOptions options, Action<string> warn)
{
    private const int Passes = 3, MaxChannels = 64;

    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(2), Pause = TimeSpan.FromMilliseconds(100);

    private ErasedSet _erased = ErasedSet.Empty;

    /// <summary>Gets the seals that it shares with the savers of other tenants; null without tenants.</summary>
    public SealCache? Seals { get; init; }

    private int Faults => domain.Quorums.Faults;

    /// <summary>Copies the events. What the cores have and cannot deliver becomes a gap.</summary>
    public async Task SaveAsync(CancellationToken cancel)
    {
        _erased = ErasedSet.Of(run.Redacted.EventsOf(run.Tenant));
        var seals = new SealCheck(() => ledger, run.Tenant) { ReadRedactions = () => run.Redacted }.With(Seals);
        var fetcher = new CopyFetcher(
            [.. CopySource.OfCores(client, domain)], Faults, seals,
            (core, reason) => warn($"WARNING: rejected a copy from {core}: {reason}."));
        var needsHistory = Faults > 0;
        await Task.Run(new EventEraser(run, _erased, Copy).Run, cancel);
        // Retention can overtake a long run, so the plan is made again.
        for (var pass = 0; await WaitForArchivesAsync(cancel) is { } ranges; pass++)
        {
            if (pass == 0 && domain.Has(Feature.ColdTier))
            {
                var writeOffs = await ReadWriteOffsAsync(cancel);
                await Task.Run(() => SkipWrittenOff(writeOffs, ChannelsIn(ranges), Copy), cancel);
                var cold = new ColdSaver(run, client, domain, options) { Copy = Copy, WriteOffs = writeOffs };
                if (run.Tenant.IsDefault) await cold.SaveAsync(channel => Offered(ranges, channel), cancel);
            }

            var (first, spans) = Plan(ranges);
            if (spans.Count == 0 || pass == Passes)
            {
                var firstOnCores = ChannelsIn(ranges).Select(channel => Offered(ranges, channel)).Append(first).Min();
                if (options.KeepDays is { } days) run.RemoveEventsOlderThan(days, firstOnCores);
                var saved = Coverage.EventsOf(run.Parts, null).Select(part => part.First);
                run.FirstPosition = saved.Append(first).Append(run.FirstPosition).Min();
                run.StartsAtGap = run.StartsAtGap && run.FirstPosition > 1 && await ReportsGapAsync(cancel);
                foreach (var channel in spans.Select(span => span.Channels.Only).OfType<string>().Distinct())
                    run.AddShortfall($"Events of the channel {channel} could not be fetched or verified.");
                if (!run.Tenant.IsDefault) JoinEmptyParts();
                return;
            }

            foreach (var span in spans) await Task.Run(() => CopyOrSkip(span, skipsExpired: true), cancel);
        }

        run.StartsAtGap = false;
        if (run.Tenant.IsDefault) warn("WARNING: the cores have no archive, so the backup has no events.");

        bool Copy(ArchiveSpan span) => CopyOrSkip(span, skipsExpired: false);

        bool CopyOrSkip(ArchiveSpan span, bool skipsExpired)
        {
            if (needsHistory) fetcher.ReadHistory(cancel);
            needsHistory = false;
            while (Save(fetcher, span, cancel) is var first && first > span.First)
            {
                if (!skipsExpired || fetcher.ExpiredFrom is not { } expired) return false;
                SaveExpired(span with { First = expired, Last = first - 1 });
                span = span with { Last = expired - 1 };
            }

            return true;
        }
    }

    // After a restore, it tells the cores that held events precede these positions. It has no count, so it is never joined.
    private void SaveExpired(ArchiveSpan span)
    {
        var content = new ArrayBufferWriter<byte>();
        new ArchiveCopy(span.First, []) { IsExpired = true }.Write(content);
        var part = new Part(Part.Events, (long)span.First, (long)span.Last)
        {
            Only = span.Channels.Only,
            Except = span.Channels.Except is [] ? null : span.Channels.Except,
        };
        run.Add(part, content.WrittenSpan);
    }

    // Otherwise each run would add a line to the manifest for each idle tenant.
    private void JoinEmptyParts()
    {
        var shared = run.PartsOf(Part.Events).Where(part => part.Only is null).OrderBy(part => part.First).ToList();
        if (shared is not [.., var older, var newer]) return;
        var areAlike = (older.Except ?? []).SequenceEqual(newer.Except ?? []);
        if (older.Count != 0 || newer.Count != 0 || older.Last + 1 != newer.First || !areAlike) return;
        var (joined, content) = (older with { Last = newer.Last }, new ArrayBufferWriter<byte>());
        new ArchiveCopy((ulong)joined.First, []).Write(content);
        run.Remove(part => part == older || part == newer);
        run.Add(joined with { Redacted = EventEraser.CountIn(_erased, joined) }, content.WrittenSpan);
    }

    private async Task<WriteOffsResponse> ReadWriteOffsAsync(CancellationToken cancel) => domain.Has(Feature.WriteOffs)
        ? await client.QueryAsync(LossApi.WriteOffs, Empty.Value, cancel)
            ?? throw new BackupException("fewer than f + 1 cores report the same write-offs. See: massif status")
        : new([], 0);

    /// <summary>Marks the written-off positions that the backup lacks, so that they are no gap, and no later copy ends at them.</summary>
    private void SkipWrittenOff(WriteOffsResponse writeOffs, List<string> channels, Func<ArchiveSpan, bool> copy)
    {
        foreach (var loss in writeOffs.WriteOffs.Select(one => one.Loss).Where(loss => loss.Last > 0))
        {
            var only = loss.Channel is "" or HistoryLoss.AllChannels ? null : loss.Channel;
            var end = Math.Min((long)loss.Last, run.Point.Position);
            var settled = run.Parts.Where(part => part.Kind is Part.Events or Part.WrittenOff);
            foreach (var (first, last) in Coverage.Holes(Coverage.EventsOf(settled, only), (long)loss.First, end))
            {
                // Other channels may have lost nothing, and a restore may have brought the events back.
                foreach (var channel in only is null ? channels.Append("") : [only])
                {
                    foreach (var hole in new CopiedRanges(run.Parts).FindHoles(channel, first, last))
                        copy(new(channel.Length == 0 ? new(null, channels) : new(channel, []), (ulong)hole.First, (ulong)hole.Last));
                }

                run.Add(new(Part.WrittenOff, first, last) { Only = only }, Part.NoContent);
            }
        }
    }

    /// <summary>Returns the channels with a retention of their own, which begin at other positions.</summary>
    private List<string> ChannelsIn(IReadOnlyList<ArchiveResponse> ranges) =>
        [.. new Votes(Faults).Items(ranges.Select(range => range.Channels?.Keys.Where(Person.IsChannel))).Take(MaxChannels)
            .Order(StringComparer.Ordinal)];

    // An archive begins after its newest gap, just as it would after expiry. Only the status tells the two apart.
    private async Task<bool> ReportsGapAsync(CancellationToken cancel) => (await client.GetStatusAsync(cancel)).Replicas
        .Count(core => core.Report?.Archive?.Gaps?.Any(gap => gap.First < (ulong)run.FirstPosition) != false) >= client.Options.AllCorrect;

    /// <summary>Returns the ranges of the archives once f + 1 have reached the state; null if the cores keep none.</summary>
    private async Task<IReadOnlyList<ArchiveResponse>?> WaitForArchivesAsync(CancellationToken cancel)
    {
        var cores = new BackupClient(client);
        for (var began = TimeProvider.System.GetTimestamp(); ; await Task.Delay(Pause, cancel))
        {
            var responses = await Task.WhenAll(domain.Replicas.Select(core => cores.GetAsync(core.Id, SearchApi.Archive.Path, cancel)));
            if (responses.Count(one => one.Status == System.Net.HttpStatusCode.NotFound) >= domain.Replicas.Count - Faults) return null;
            var ranges = responses.Select(one => one.As<ArchiveResponse>()).OfType<ArchiveResponse>().ToList();
            if (ranges.Count(range => range.Last >= (ulong)run.Point.Position) > Faults) return ranges;
            if (TimeProvider.System.GetElapsedTime(began) > Longest)
                throw new BackupException("fewer than f + 1 cores have archived the newest events. See: massif status");
        }
    }

    /// <summary>Returns the first position that f + 1 cores have, and the spans that the backup lacks from there, newest first.</summary>
    private (long First, List<ArchiveSpan> Spans) Plan(IReadOnlyList<ArchiveResponse> ranges)
    {
        var (first, last, spans) = (Offered(ranges, null), run.Point.Position, new List<ArchiveSpan>());
        var starts = ChannelsIn(ranges)
            .Union(run.PartsOf(Part.Cold).SelectMany(part => part.Only is { } only ? [only] : part.Except ?? []))
            .ToDictionary(name => name, name => Offered(ranges, name));
        // Where an earlier run has saved a channel alone, the shared parts leave it out.
        // So they do up to the last hole, because each channel has its own.
        var afterHoles = 1 + Math.Min(last, (long)ranges.Max(range => ExpiredRanges.Parse(range.Expired ?? "")?.Last ?? 0));
        var shared = starts.ToDictionary(one => one.Key, one => run.Parts.Where(part => part.Only == one.Key)
            .Select(part => part.Last + 1).Append(one.Value).Append(afterHoles).Max());
        foreach (var (low, high) in Coverage.Holes(Coverage.EventsOf(run.Parts, null), first, last).AsEnumerable().Reverse())
        {
            for (var end = high; end >= low;)
            {
                var start = shared.Values.Where(position => position <= end).Append(low).Max();
                string[] expired = [.. shared.Where(one => one.Value > end).Select(one => one.Key).Order(StringComparer.Ordinal)];
                spans.Add(new(new(null, expired), (ulong)start, (ulong)end));
                end = start - 1;
            }
        }

        foreach (var (channel, start) in starts)
        {
            var planned = spans.Where(span => span.Channels.Has(channel))
                .Select(span => new Part(Part.Events, (long)span.First, (long)span.Last));
            spans.AddRange(Coverage.Holes(Coverage.EventsOf(run.Parts, channel).Concat(planned), start, last)
                .Select(hole => new ArchiveSpan(new(channel, []), (ulong)hole.First, (ulong)hole.Last)));
        }

        return (first, spans);
    }

    private long Offered(IReadOnlyList<ArchiveResponse> ranges, string? channel) => Math.Max(1, long.CreateSaturating(
        new Votes(Faults).Lowest(ranges.Select(range => range.Channels?.GetValueOrDefault(channel ?? "", range.First) ?? range.First))));

    /// <summary>Copies the end of a span, and returns the first position that it has got.</summary>
    private ulong Save(CopyFetcher fetcher, ArchiveSpan span, CancellationToken cancel)
    {
        var (batches, first, last) = (new List<PlacedBatch>(), span.Last + 1, span.Last);
        var (bytes, unpacked, singleCore) = (0L, 0L, 0UL);
        while (first > span.First && fetcher.Fetch(span with { Last = first - 1 }, cancel) is { } copy)
        {
            var size = copy.Batches.Sum(batch => (long)batch.Batch.UnpackedLength);
            if (bytes >= Part.TargetBytes || unpacked + size > ArchiveCopy.UnpackedBytesMax) Close();
            batches.InsertRange(0, copy.Batches);
            bytes += copy.Batches.Sum(batch => 64L + batch.Batch.Bytes.Length + (2 * batch.Numbers.Length));
            (first, unpacked, singleCore) = (copy.First, unpacked + size, Math.Max(singleCore, copy.SingleCoreUntil));
        }

        Close();
        return first;

        void Close()
        {
            if (first > last) return;
            var content = new ArrayBufferWriter<byte>((int)bytes + 16);
            new ArchiveCopy(first, batches) { SingleCoreUntil = singleCore }.Write(content);
            var part = new Part(Part.Events, (long)first, (long)last)
            {
                Count = batches.Sum(batch => (long)batch.Batch.Count),
                Newest = batches.Count == 0 ? null : Part.TimeOf(batches.Max(batch => batch.Time)),
                Only = span.Channels.Only,
                Except = span.Channels.Except is [] ? null : span.Channels.Except,
            };
            run.Add(part with { Redacted = EventEraser.CountIn(_erased, part) }, content.WrittenSpan);
            (batches, last, bytes, unpacked, singleCore) = ([], first - 1, 0, 0, 0);
        }
    }
}
