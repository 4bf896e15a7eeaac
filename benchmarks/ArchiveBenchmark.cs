using System.Buffers;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Massif.Archive;
using Massif.Archive.Search;
using Massif.Cep;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;

namespace Massif.Benchmarks;

/// <summary>The archive of one replica: storing and packing events, and searches in them.</summary>
internal static class ArchiveBenchmark
{
    private const int EventsPerSecondOfRun = 1_000_000;
    private const int Different = 500_000; // Events that are made before, because that takes longer than to store them.
    private const int EventsPerCommit = 400_000;
    private const int BatchesPerRare = 5_000; // In one of ten million events, about.
    private const int Searches = 5;

    /// <summary>Measures. The value of the first row is events per second of CPU time.</summary>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var directory = Directory.CreateTempSubdirectory("massif-bench-archive-").FullName;
        try
        {
            using var archive = new EventArchive(new(directory, Days: 30));
            return Task.FromResult(Run(run, archive, cancel));
        }
        finally
        {
            Directory.Delete(directory, recursive: true);
        }
    }

    private static IReadOnlyList<BenchRow> Run(BenchRun run, EventArchive archive, CancellationToken cancel)
    {
        var events = run.Slices * EventsPerSecondOfRun;
        run.Request.Progress(Text($"archive: {events / 1_000_000} million events, stored, compressed and searched"));
        var batches = MakeBatches(run.Request.ArchiveLines ?? SyslogLines.All).ToList();
        var rare = MakeBatches(["Dec 24 04:00:00 web-1 kernel: mimikatz.exe: not an executable"]).First();
        var before = Environment.CpuUsage.TotalTime;
        for (var (position, stored) = (1UL, 0); archive.Range.Events + stored < events; position++)
        {
            cancel.ThrowIfCancellationRequested();
            var batch = position % BatchesPerRare == 0 ? rare : batches[(int)(position % (ulong)batches.Count)];
            archive.Add(new(position, 0, "edge1", 1, position, batch.Batch));
            stored += batch.Events;
            if (stored < EventsPerCommit) continue;
            archive.Commit(position + 1);
            stored = 0;
            if (archive.HasFullFile) archive.Tidy(DateTimeOffset.UnixEpoch, long.MaxValue);
        }

        archive.Tidy(DateTimeOffset.UnixEpoch, long.MaxValue);
        var (range, cpu) = (archive.Range, (Environment.CpuUsage.TotalTime - before).TotalMicroseconds / archive.Range.Events);
        var copied = run.Machine.MemoryCopy / SyslogLines.LineBytes;
        var million = Text($"in {range.Events / 1e6:0} million events");
        var all = new SearchQuestion(1, range.Last) { Result = SearchResult.Count, NewestFirst = true };
        return
        [
            BenchRow.OfEvents("archive", 1e6 / cpu, cpu, copied, "memory copy of the lines") with
            {
                DiskBytesPerEvent = Math.Round(range.Bytes / (double)range.Events, 1),
            },
            Count($"an address {million}", "source.ip == 203.0.113.7"),
            Count($"a value of a field {million}", "event.outcome == failure"),
            Count($"a rare word {million}", "message contains mimikatz"),
            Count($"count a frequent word {million}", "message contains password"),
            Count($"count a number that most blocks have {million}", "message contains 4711"),
            Search("the newest 100 events with a frequent word", "message contains password", all with { Result = SearchResult.Events }),
            Search(
                Text($"count a frequent word in a thirtieth of them"),
                "message contains password",
                all with { First = range.Last - (range.Last / 30) }),
        ];

        BenchRow Count(FormattableString name, string where) => Search(Text(name), where, all);

        BenchRow Search(string name, string where, SearchQuestion question) =>
            ArchiveBenchmark.Search(archive, $"archive: {name}", where, question, cancel);
    }

    private static BenchRow Search(EventArchive archive, string name, string where, SearchQuestion question, CancellationToken cancel)
    {
        if (!EventFilter.TryParse(where, out var filter, out var error)) throw new BenchException(error);
        var times = new List<double>();
        for (var i = 0; i < Searches; i++)
        {
            var began = Stopwatch.GetTimestamp();
            using var json = new Utf8JsonWriter(new ArrayBufferWriter<byte>());
            archive.Search(json, question with { Where = filter }, () => false, cancel);
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        }

        return BenchRow.OfTime(name, Measurement.Median(times));
    }

    /// <summary>
    /// Makes batches of lines, but with other numbers in each line: repeated lines would take hardly any room.
    /// </summary>
    private static IEnumerable<PublishedBatch> MakeBatches(IReadOnlyList<string> lines)
    {
        var random = new Random(1);
        var (draft, builder, time) = (new EventDraft(), new BatchBuilder(), 1_796_000_000_000_000_000);
        for (var i = 0; i < Different; i++)
        {
            time += random.Next(1_000, 5_000_000);
            var context = new ReceiveContext { ReceivedWallNanoseconds = time, Trusted = new() { Nanoseconds = time } };
            EventTranslator.Standard.Translate(WithOtherNumbers(lines[i % lines.Count], random), context, draft);
            if (builder.TryAdd(draft)) continue;
            yield return SyslogLines.Published(builder);
            builder.Reset();
            builder.TryAdd(draft);
        }
    }

    // Process ids and ports have four or five digits. Shorter numbers are parts of times, addresses and words.
    private static byte[] WithOtherNumbers(string line, Random random)
    {
        var text = new StringBuilder(line.Length);
        for (var at = 0; at < line.Length;)
        {
            var end = at;
            while (end < line.Length && char.IsAsciiDigit(line[end])) end++;
            if (end - at is 4 or 5 && at > 20) text.Append(random.Next(10_000, 60_000));
            else text.Append(line, at, Math.Max(1, end - at));
            at = Math.Max(at + 1, end);
        }

        return Encoding.UTF8.GetBytes(text.ToString());
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
