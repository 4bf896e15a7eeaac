using System.Buffers;
using System.Security.Cryptography;
using Massif.Admin.Imports.Reading;
using Massif.Contracts;
using Massif.Get.Recognition;
using Massif.Mis.Edge.Processing.Imports;

namespace Massif.Admin.Imports;

/// <summary>What one pass over a file finds before anything is sent.</summary>
/// <param name="Path">The file.</param>
/// <param name="Format">The name of its format.</param>
/// <param name="Sha256">The hash of its bytes.</param>
/// <param name="Written">Its modification time.</param>
/// <param name="Records">The number of its records.</param>
/// <param name="Digests">Their digests.</param>
/// <param name="Prefixes">The digests of its first records, for the counts that were asked for and that it reaches.</param>
/// <param name="Sample">Its dates, and the share that is parsed.</param>
/// <param name="StoredBytes">About how much room its events take in an archive, at most.</param>
internal sealed record FileSurvey(
    string Path, string Format, string Sha256, DateTime Written, long Records, RecordDigests Digests,
    IReadOnlyDictionary<long, string> Prefixes, RecordSampler Sample, long StoredBytes)
{
    private const int BlockBytes = 256 * 1024, MeasuredBlocks = 32; // One of so many is compressed.
    private const int StoredPerPacked = 2, StoredPerEvent = 4; // The fields and the index come on top of the compressed line.

    /// <inheritdoc cref="HistoryFile.Damage"/>
    public string? Damage { get; init; }

    /// <summary>Gets its own sample of runs, and which of the earlier imports' it has.</summary>
    public required RecordRuns Runs { get; init; }

    /// <summary>Reads a file to its end.</summary>
    /// <exception cref="IOException">It cannot be read, is damaged, or is no log.</exception>
    public static FileSurvey Of(
        string path, ImportOptions options, EventTranslator translator, IReadOnlyList<ImportedFile> known, CancellationToken cancel)
    {
        using var source = new RecordSource(path, options.Reading);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        using var packer = new ZstdSharp.Compressor(level: 1);
        var onDisk = Task.Run(() => HashAsync(path, cancel), cancel);
        var sample = new RecordSampler(translator, options);
        var runs = new RecordRuns(known.SelectMany(RecordRuns.HashesOf));
        HashSet<long> counts = [.. known.SelectMany(one => new[] { one.Records, one.Records - 1 })];
        var (prefixes, block) = (new Dictionary<long, string>(), new ArrayBufferWriter<byte>());
        var (blocks, bytes, measured, packed, lastAt) = (0L, 0L, 0L, 0L, 0);
        while (source.TryRead(out var record))
        {
            var before = source.Count - 1;
            var isAsked = counts.Contains(before);
            if (isAsked || block.WrittenCount >= BlockBytes) EndBlock(block.WrittenSpan);
            if (isAsked) prefixes[before] = RecordSource.DigestOf(hash.GetCurrentHash());
            lastAt = block.WrittenCount;
            ImportPart.Append(block, record);
            sample.Offer(before, record);
            runs.Add(record);
        }

        var last = block.WrittenSpan[lastAt..].ToArray();
        if (last.Length > 0) sample.Parse(source.Count - 1, last.AsSpan(sizeof(int)));
        EndBlock(block.WrittenSpan[..lastAt]);
        var allButLast = RecordSource.DigestOf(hash.GetCurrentHash());
        EndBlock(last);
        var all = prefixes[source.Count] = RecordSource.DigestOf(hash.GetCurrentHash());
        var stored = (long)((double)bytes * packed / Math.Max(1, measured) * StoredPerPacked) + (StoredPerEvent * source.Count);
        var digests = new RecordDigests(all, allButLast, RecordSource.HeadOf(path, options.Reading, source.Count));
        return new(
            path, source.Format, onDisk.GetAwaiter().GetResult(), File.GetLastWriteTimeUtc(path), source.Count, digests, prefixes, sample,
            stored)
        {
            Damage = source.Damage,
            Runs = runs,
        };

        void EndBlock(ReadOnlySpan<byte> records)
        {
            cancel.ThrowIfCancellationRequested();
            hash.AppendData(records);
            bytes += records.Length;
            if (measured < BlockBytes || ++blocks % MeasuredBlocks == 0)
                (measured, packed) = (measured + records.Length, packed + packer.Wrap(records).Length);
            block.ResetWrittenCount();
        }
    }

    /// <summary>Returns up to which of its records an import reaches; null if that is of another file.</summary>
    public long? CoveredBy(ImportedFile other) =>
        other.Sha256 == Sha256 && other.Records == Records ? Records
        : Prefixes.GetValueOrDefault(other.Records) == other.Digests.All ? other.Records
        : other.Records > 1 && Prefixes.GetValueOrDefault(other.Records - 1) == other.Digests.AllButLast ? other.Records - 1
        : null;

    /// <summary>Returns the first and the last of the sampled times; null if no record has one.</summary>
    /// <param name="year">The year of the first time without one; null if there is none.</param>
    public (DateTime First, DateTime Last)? Span(int? year)
    {
        var calendar = Sample.Calendar;
        (DateTime First, DateTime Last)?[] spans = [Sample.Dated, year is null || calendar.IsEmpty ? null : calendar.Span(year.Value)];
        return spans.Min(span => span?.First) is { } first ? (first, spans.Max(span => span?.Last)!.Value) : null;
    }

    private static async Task<string> HashAsync(string path, CancellationToken cancel)
    {
        await using var file = new BufferedStream(HistoryFile.OpenFile(path), BlockBytes);
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(file, cancel));
    }
}
