using System.Buffers;
using System.Diagnostics;
using System.Text.Json;
using Massif.Archive;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Query;
using Massif.Query.Stages;

namespace Massif.Benchmarks;

/// <summary>Searches of the last hour and day on both clocks, in 30 days of events of which 1 % are up to 30 days late.</summary>
internal static class LateEventsBenchmark
{
    private const long Events = 20_000_000, EventsPerCommit = 20_000, Second = 1_000_000_000, Hour = 3_600 * Second, Month = 720 * Hour;
    private const long End = 1_796_000_000 * Second;
    private const int Searches = 101;

    /// <summary>Measures. A run of fewer seconds than the default stores proportionally fewer events.</summary>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var events = Events * Math.Min(run.Slices, BenchRequest.SecondsDefault) / BenchRequest.SecondsDefault;
        run.Request.Progress(FormattableString.Invariant($"scale-late: {events / 1e6:0.##} million events, stored and searched"));
        var directory = Directory.CreateTempSubdirectory("massif-bench-late-");
        try
        {
            // Without the cache, because each search is repeated.
            using var archive =
                new EventArchive(new(directory.FullName, Days: 90) { IsColumnar = true, HasSegments = true, CacheBytes = 0 });
            Fill(archive, events, cancel);
            return Task.FromResult<IReadOnlyList<BenchRow>>(
                [.. Search(archive, "hour", Hour, cancel), .. Search(archive, "day", 24 * Hour, cancel)]);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    private static void Fill(EventArchive archive, long events, CancellationToken cancel)
    {
        var (lines, line, random) = (new VariedLines(seed: 1), new byte[VariedLines.LineBytesMax], new Random(1));
        var (draft, builder, position, uncommitted) = (new EventDraft(), new BatchBuilder(), 1UL, 0L);
        for (var left = events; left > 0; left--)
        {
            var arrival = End - (Month / events * left);
            var time = (arrival - (random.Next(100) == 0 ? random.NextInt64(Month) : 0)) / Second * Second;
            lines.Time = DateTimeOffset.UnixEpoch.AddSeconds(time / Second);
            var context = new ReceiveContext { ReceivedWallNanoseconds = arrival, Trusted = new() { Nanoseconds = arrival } };
            ParserSet.Standard.Translator.Translate(lines.Write(line, 1).Bytes.Span[..^1], context, draft);
            draft.Time = time;
            if (builder.TryAdd(draft)) continue;
            Store();
            builder.TryAdd(draft);
        }

        Store();
        archive.Commit(position);
        archive.Tidy(DateTimeOffset.UnixEpoch, long.MaxValue);

        void Store()
        {
            cancel.ThrowIfCancellationRequested();
            var batch = SyslogLines.Published(builder);
            archive.Add(new(position, 0, "edge1", 1, position, batch.Batch));
            builder.Reset();
            position++;
            if ((uncommitted += batch.Events) < EventsPerCommit) return;
            uncommitted = 0;
            archive.Commit(position);
            if (archive.HasFullFile) archive.Tidy(DateTimeOffset.UnixEpoch, long.MaxValue);
        }
    }

    private static IEnumerable<BenchRow> Search(EventArchive archive, string period, long length, CancellationToken cancel)
    {
        if (!EventFilter.TryParse("message contains password", out var word, out var error)) throw new BenchException(error);
        var all = new SearchQuestion(1, archive.Range.Last) { Since = End - length, NewestFirst = true };
        (string Name, SearchQuestion Question)[] searches =
        [
            ("newest 100", all),
            ("newest 100 with a word", all with { Where = word }),
            ("count", all with { Result = SearchResult.Count }),
            ("count a word", all with { Result = SearchResult.Count, Where = word }),
            ("chart", all with { Result = SearchResult.Times, Step = length / 60 }),
            ("stats by host", all with { Result = SearchResult.Table }),
        ];
        foreach (var (name, question) in searches)
        {
            foreach (var clock in (EventClock[])[EventClock.Arrival, EventClock.Event])
            {
                var context = new StageContext { IsByEventTime = clock != EventClock.Arrival };
                var stages = question.Result == SearchResult.Table ? StagePlan.Parse("stats count() by host.name", context) : null;
                var time = Time(archive, question with { Clock = clock, Stages = stages }, cancel);
                yield return BenchRow.OfTime($"scale-late: last {period}, {name}, {clock.ToString().ToLowerInvariant()} clock", time);
            }
        }
    }

    private static double Time(EventArchive archive, SearchQuestion question, CancellationToken cancel)
    {
        var times = new List<double>();
        while (times.Count < Searches && times.Sum() < 2_000)
        {
            var began = Stopwatch.GetTimestamp();
            using var json = new Utf8JsonWriter(new ArrayBufferWriter<byte>());
            archive.Search(json, question, () => false, cancel);
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        }

        return Measurement.Median(times);
    }
}
