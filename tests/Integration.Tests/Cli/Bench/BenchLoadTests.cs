using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Benchmarks;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Integration.Tests.Cli;

public sealed class BenchLoadTests
{
    private static readonly DateTimeOffset Now = new(2026, 12, 1, 10, 0, 0, TimeSpan.Zero);

    [Fact]
    public void The_seed_determines_the_lines()
    {
        Assert.Equal(Lines(seed: 1, 100), Lines(seed: 1, 100));
        Assert.Empty(Lines(seed: 1, 100).Intersect(Lines(seed: 2, 100)));
    }

    [Fact]
    public void Lines_do_not_repeat_and_have_a_typical_length()
    {
        var lines = Lines(seed: 1, 50_000);
        Assert.Equal(50_000, lines.Distinct().Count());
        Assert.InRange(lines.Average(line => line.Length + 1), 140, 165);
        Assert.Equal(VariedLines.Hosts, lines.DistinctBy(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[3]).Count());
        Assert.InRange(lines.Count(line => line.Contains(VariedLines.ScatteredWord, StringComparison.Ordinal)), 1, 15);
    }

    [Theory]
    [InlineData(nameof(LineFormat.Sshd), "sshd", "source.ip user.name source.port")]
    [InlineData(nameof(LineFormat.Nginx), "nginx.access", "source.ip user.name url.path http.response.status_code user_agent.original")]
    [InlineData(nameof(LineFormat.Firewall), "iptables", "source.ip destination.ip destination.port event.outcome")]
    [InlineData(nameof(LineFormat.Json), "generic", "labels.user labels.trace labels.duration_ms")]
    [InlineData(nameof(LineFormat.Sudo), "sudo", "user.name destination.user.name process.command_line")]
    [InlineData(nameof(LineFormat.Unparsed), "generic", "message")]
    public void The_shipped_parsers_read_each_format(string format, string dataset, string fields)
    {
        var (lines, line, draft) = (new VariedLines(seed: 1) { Time = Now }, new byte[VariedLines.LineBytesMax], new EventDraft());
        var time = Now.ToUnixTimeMilliseconds() * 1_000_000;
        var context = new ReceiveContext { ReceivedWallNanoseconds = time, Trusted = new() { Nanoseconds = time } };
        var builder = new BatchBuilder();
        for (var i = 0; i < 200; i++)
        {
            ParserSet.Standard.Translator.Translate(line.AsSpan(0, lines.Write(line, Enum.Parse<LineFormat>(format)) - 1), context, draft);
            Assert.True(builder.TryAdd(draft));
        }

        Assert.True(BatchReader.TryOpen(builder.Build(), out var batch, out _));
        foreach (var view in batch)
        {
            var json = new ArrayBufferWriter<byte>();
            new EventJsonWriter().Write(json, view, new("edge1", 1, 1, 0));
            var parsed = JsonElement.Parse(json.WrittenSpan);
            Assert.Equal(dataset, parsed.GetProperty("event.dataset").GetString());
            Assert.StartsWith("2026-12-01T10:00:00.", parsed.GetProperty("@timestamp").GetString(), StringComparison.Ordinal);
            Assert.All(fields.Split(' '), field => Assert.True(parsed.TryGetProperty(field, out _), $"{field} is missing in {parsed}"));
        }
    }

    [Fact]
    public void A_prepared_load_has_exactly_the_requested_lines_and_a_host_for_each_sender()
    {
        using var load = PreparedLoad.OfVariedLines(25, CancellationToken.None, linesPerBlock: 10, senders: 2);
        var blocks = load.Read().Select(block => Encoding.ASCII.GetString(block.Bytes.Span)).ToList();
        Assert.Equal((25, blocks.Sum(block => block.Length)), (load.Events, load.Bytes));
        Assert.Equal([10, 10, 5], blocks.Select(block => block.Count('\n')));
        Assert.Equal([10, 0, 5], blocks.Select(block => block.AsSpan().Count(" host0 ")));
    }

    [Fact]
    public void Growth_follows_the_trend_and_not_the_last_garbage_collection()
    {
        Assert.Equal(30, SoakBenchmark.Growth([(10, 100), (20, 110), (30, 120), (40, 130)]), tolerance: 1e-9);
        Assert.InRange(SoakBenchmark.Growth([.. Enumerable.Range(0, 90).Select(i => ((double)i, 100.0 + (i % 2 * 40)))]), 0, 2);
    }

    [Theory]
    [InlineData(1, 200_000)]
    [InlineData(16, 800_000)]
    public void A_prediction_divides_only_the_time_outside_the_host_among_the_processors(int processors, double rate) =>
        Assert.Equal(rate, ProcessorsBenchmark.Predict(host: 1, total: 5, processors), tolerance: 1e-6);

    private static string[] Lines(int seed, int count)
    {
        var block = new VariedLines(seed) { Time = Now }.Write(new byte[count * VariedLines.LineBytesMax], count);
        return Encoding.ASCII.GetString(block.Bytes.Span).Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
