using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Get.Framing;
using Massif.Get.Parsers;
using Massif.Get.Recognition;

namespace Massif.Benchmarks;

/// <summary>Complete lines that are sent with one write.</summary>
/// <param name="Bytes">The lines with their line ends.</param>
/// <param name="Lines">The number of lines.</param>
internal readonly record struct LineBlock(ReadOnlyMemory<byte> Bytes, int Lines);

/// <summary>A batch as published by an edge.</summary>
/// <param name="Batch">Its bytes.</param>
/// <param name="Events">The number of its events.</param>
internal readonly record struct PublishedBatch(PackedBatch Batch, int Events);

/// <summary>The traffic of most benchmarks: lines of a real sshd from <c>samples/sshd-*.log</c>, in order, repeated without end.</summary>
internal static class SyslogLines
{
    private const int BlockBytesMax = 32 * 1024;
    private const int BatchCount = 16;
    private const long TrustedNanoseconds = 1_796_000_000_000_000_000; // Fixed, so that every run sends the same batches.

    private static readonly byte[] Text = ReadSamples();

    /// <summary>Gets the lines, in blocks of at most 32 KiB.</summary>
    public static IReadOnlyList<LineBlock> Blocks { get; } = Cut(Text);

    /// <summary>Gets the lines without their ends.</summary>
    public static IReadOnlyList<string> All { get; } = Encoding.UTF8.GetString(Text).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Gets the mean length of a line with its end, in bytes.</summary>
    public static double LineBytes { get; } = (double)Text.Length / Text.Count((byte)'\n');

    /// <summary>Gets full batches of these lines.</summary>
    public static IReadOnlyList<PublishedBatch> Batches { get; } = [.. MakeBatches().Take(BatchCount)];

    /// <summary>Gets the mean length of an event in a packed batch, in bytes.</summary>
    public static double PackedBytes { get; } = (double)Batches.Sum(made => made.Batch.Bytes.Length) / Batches.Sum(made => made.Events);

    /// <summary>Returns the lines with the current time. With their own, an edge would take them for a backlog.</summary>
    public static IEnumerable<string> Current()
    {
        const string Rfc5424 = "<38>1 ";
        var now = TimeProvider.System.GetUtcNow();
        var iso = now.ToString("s", CultureInfo.InvariantCulture);
        var bsd = string.Create(CultureInfo.InvariantCulture, $"{now.ToLocalTime():MMM} {now.ToLocalTime().Day,2} {now.ToLocalTime():T}");
        return All.Select(line => line[0] == '<'
            ? string.Concat(line.AsSpan(0, Rfc5424.Length), iso, line.AsSpan(Rfc5424.Length + iso.Length))
            : string.Concat(bsd, line.AsSpan(bsd.Length)));
    }

    /// <summary>Returns a function that gives the next block, with times that are at most a second old.</summary>
    public static Func<LineBlock> Live()
    {
        var (blocks, second, index) = (Blocks, 0L, 0);
        return () =>
        {
            if (TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() is var now && now != second)
                (blocks, second) = (Cut(Encoding.UTF8.GetBytes(string.Join('\n', Current().Append("")))), now);
            return blocks[index++ % blocks.Count];
        };
    }

    /// <summary>Returns lines that raise one alarm for an address.</summary>
    public static byte[] FailedLogins(string address, int count) => Encoding.ASCII.GetBytes(string.Concat(Enumerable.Range(0, count).Select(
        i => string.Create(
            CultureInfo.InvariantCulture,
            $"<38>1 - web-1 sshd {10_000 + i} - - Failed password for root from {address} port {40_000 + i} ssh2\n"))));

    private static byte[] ReadSamples()
    {
        var assembly = typeof(SyslogLines).Assembly;
        using var all = new MemoryStream();
        foreach (var name in assembly.GetManifestResourceNames().Where(name => name.EndsWith(".log", StringComparison.Ordinal)).Order())
        {
            using var log = assembly.GetManifestResourceStream(name)!;
            log.CopyTo(all);
        }

        return all.ToArray();
    }

    /// <summary>Cuts complete lines into blocks of at most 32 KiB.</summary>
    public static List<LineBlock> Cut(byte[] text)
    {
        var blocks = new List<LineBlock>();
        for (var start = 0; start < text.Length;)
        {
            var most = text.AsSpan(start, Math.Min(BlockBytesMax, text.Length - start));
            var length = most.LastIndexOf((byte)'\n') + 1;
            blocks.Add(new(text.AsMemory(start, length), most[..length].Count((byte)'\n')));
            start += length;
        }

        return blocks;
    }

    private static IEnumerable<PublishedBatch> MakeBatches()
    {
        var framing = new SyslogFraming(8192, overTls: false);
        var context = new ReceiveContext
        {
            ReceivedWallNanoseconds = TrustedNanoseconds,
            Trusted = new() { Nanoseconds = TrustedNanoseconds },
        };
        var draft = new EventDraft();
        var builder = new BatchBuilder();
        while (true)
        {
            framing.Push(Text);
            while (framing.TryRead(out var frame))
            {
                EventTranslator.Standard.Translate(frame.Bytes, context, draft, frame.Flags);
                if (builder.TryAdd(draft)) continue;
                yield return Published(builder);
                builder.Reset();
                builder.TryAdd(draft);
            }
        }
    }

    [ThreadStatic]
    private static BatchPacker? _packer;

    /// <summary>Returns what an edge would publish.</summary>
    internal static PublishedBatch Published(BatchBuilder builder)
    {
        var batch = builder.Build();
        return new(new((_packer ??= new()).Pack(batch, allowsColumns: true, allowsShapes: true).ToArray(), batch.Length), builder.Count);
    }
}
