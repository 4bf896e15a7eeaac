using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using Massif.Compatibility.Tests.Hostile;
using Massif.Compatibility.Tests.Replay;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Reb.Links;

namespace Massif.Compatibility.Tests.Fuzzing;

/// <summary>Valid inputs for the <see cref="Decoders"/>, mostly from the recordings of the last release.</summary>
internal static class Seeds
{
    /// <summary>Offsets in a columnar batch: the two lengths of each section, and the first section.</summary>
    public const int SectionsAt = 10, ColumnHeadBytes = 74;

    private static readonly string Release = Corpus.Releases.Last();

    private static readonly string[] Queries =
    [
        "event.outcome == failure and (source.ip in [10.0.0.0/8, \"::1\"] or not user.name exists) and source.port >= 1024",
        "message matches \"^Fail(ed|ure) [a-z]+\\\\d{1,3}.*$\" or host.name like \"web-*\" or message contains \"root\"",
        "user.name startswith adm and labels.took_ms > 1.5 and tags == a and message has password and source.ip in list(bad)",
        "failed \"for root\" user.name:ro* -host.name:web-1 NOT (source.port:>1024 OR source.ip:10.0.0.0/8) source.port:[1 TO 9]",
    ];

    public static string Rules => Steps.First(step => step.Op == "rules").Text!;

    public static string Description => HostileRun.AtLevel(Steps.First(step => step.Op == "epoch").Text!, FeatureLevels.Newest);

    private static IEnumerable<ReplayStep> Steps =>
        Directory.GetFiles(Corpus.PathOf(Release, "replay")).Order(StringComparer.Ordinal).SelectMany(ReplayStep.ReadAll);

    public static IEnumerable<byte[]> Of(string target) => target switch
    {
        "frames" => Corpus.Lines(Release, "frames.tsv").Select(line => Convert.FromHexString(line.Split('\t')[1]))
            .Concat(Steps.Where(step => step.Op == "batch").Take(1).Select(step => step.Data!))
            .SelectMany(frame => new[] { frame, frame[Math.Min(frame.Length, Frames.HeaderLength)..] })
            .Concat(Enumerable.Range(0, 200).Select(length => Enumerable.Repeat((byte)1, length).ToArray())),
        "shippers" => ShipperDecoders.Inputs,
        "batches" => Steps.Where(step => step.Op == "batch").Select(step => HostileRun.BatchOf(step, out _))
            .Concat(Columnar()).Concat(Columnar().Select(Uncompressed))
            .SelectMany(batch => new[] { WithLength(batch.UnpackedLength, batch.Bytes.Span), WithLength(0, batch.Unpack().Bytes.Span) }),
        "evtx" => Enumerable.Range(0, 44).Select(i => new EvtxWriter().Event(("A", (byte)((i / 2) + (i % 2 * 0x80)), new byte[16])).Chunk())
            .Append(EvtxWriter.Logons(1)).Append(new EvtxWriter().Cycle().Chunk()).Select(one => one[..BitConverter.ToInt32(one, 48)]),
        "zstd" => Enumerable.Range(0, 40).Select(i => Compressed(Batch(1 + (i * i / 8)), level: 1 + (i % 19), blockBytes: 500 << (i % 8))),
        "decisions" => Steps.Where(step => step.Op is "decide" or "offer").SelectMany(DecisionsOf),
        "queries" => Queries.Select(Encoding.UTF8.GetBytes),
        _ => Recorded("ledger.policy").Concat(Recorded("alarm.tlog-proof", "event.tlog-proof", "entry.tlog-proof").SelectMany(PartsOf)),
    };

    /// <summary>Returns files of the recorded domain.</summary>
    public static IEnumerable<byte[]> Recorded(params string[] names)
    {
        using var file = File.OpenRead(Corpus.PathOf(Release, "domain.tar.gz"));
        using var archive = new TarReader(new GZipStream(file, CompressionMode.Decompress));
        while (archive.GetNextEntry() is { } entry)
        {
            if (!names.Contains(entry.Name)) continue;
            var bytes = new byte[entry.Length];
            entry.DataStream!.ReadExactly(bytes);
            yield return bytes;
        }
    }

    public static byte[] Batch(int events)
    {
        var (draft, builder, random) = (new EventDraft(), new BatchBuilder(), new Random(events));
        for (var i = 0; i < events; i++)
        {
            draft.Reset(Encoding.UTF8.GetBytes(i % 3 == 0 ? $"Failed password from 10.0.0.{i}" : $"session {random.Next()} closed"));
            draft.SetText(EventField.Message, draft.Raw);
            draft.SetText(EventField.UserName, i % 2 == 0 ? "root"u8 : draft.Raw[..6]);
            draft.SetNumber(EventField.SourcePort, (uint)random.Next(65_536));
            draft.AddAttribute("took_ms"u8, i % 7);
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

    private static byte[] WithLength(int length, ReadOnlySpan<byte> bytes) => [(byte)length, (byte)(length >> 8), .. bytes];

    private static IEnumerable<PackedBatch> Columnar() => Enumerable.Range(1, 4).Select(i => Batch(i * i)).Select(batch =>
    {
        var encoder = new Events.Columns.ColumnEncoder(1);
        Assert.True(BatchReader.TryOpen(batch, out var events, out _) && encoder.TryAdd(batch, events));
        return new PackedBatch(encoder.Encode(), batch.Length);
    }).Concat(new[] { Batch(128), Batch(150) }.Select(batch =>
        new PackedBatch(new BatchPacker().Pack(batch, allowsColumns: true, allowsShapes: true).ToArray(), batch.Length)));

    /// <summary>Stores all sections without zstd, so that mutations reach the code behind it.</summary>
    private static PackedBatch Uncompressed(PackedBatch batch)
    {
        using var zstd = new ZstdSharp.Decompressor();
        var (bytes, rest) = (batch.Bytes[..ColumnHeadBytes].ToArray(), batch.Bytes[ColumnHeadBytes..]);
        for (var at = SectionsAt; !rest.IsEmpty; at += 8)
        {
            var (length, stored) = (BitConverter.ToInt32(bytes, at), BitConverter.ToInt32(bytes, at + 4));
            BitConverter.TryWriteBytes(bytes.AsSpan(at + 4), length);
            bytes = [.. bytes, .. stored == length ? rest.Span[..stored] : zstd.Unwrap(rest.Span[..stored])];
            rest = rest[stored..];
        }

        return batch with { Bytes = bytes };
    }

    private static byte[] Compressed(byte[] plain, int level, int blockBytes)
    {
        using var zstd = new ZstdSharp.Compressor(level);
        zstd.SetParameter(ZstdSharp.Unsafe.ZSTD_cParameter.ZSTD_c_targetCBlockSize, blockBytes);
        return WithLength(plain.Length, zstd.Wrap(plain));
    }

    private static byte[][] DecisionsOf(ReplayStep step) => SignedText.TryParse(step.ToBytes(), out var decision)
        ? [step.ToBytes(), Encoding.UTF8.GetBytes($"{decision.Kind}\n{decision.Text}")]
        : [];

    private static byte[][] PartsOf(byte[] file) => Proof.Parse(Encoding.UTF8.GetString(file)).Data is var data
        ? [file, data.ToBytes(), [.. data.Body.Span], Encoding.UTF8.GetBytes(data.Leaf), Encoding.UTF8.GetBytes(data.Sealed?.Item ?? "")]
        : [];
}
