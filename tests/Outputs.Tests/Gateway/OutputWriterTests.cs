using System.Collections.Concurrent;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Gateway;
using Massif.Outputs.Tests.Sorting;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Outputs.Tests.Gateway;

public sealed class OutputWriterTests : IDisposable
{
    private readonly string _folder = Scratch.CreateDirectory("massif-writer-").FullName;
    private readonly BlockingCollection<(OutputProgress? Progress, string Error)> _reports = [];

    private string Path => System.IO.Path.Combine(_folder, "out", "events.jsonl");

    public void Dispose()
    {
        _reports.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task A_destination_that_fails_is_tried_again_and_gets_everything()
    {
        await File.WriteAllTextAsync(System.IO.Path.Combine(_folder, "out"), "a file in place of the folder");
        await using var writer = Start("");
        writer.Write(Events(3, "a"));
        Assert.NotEqual("", _reports.Take().Error);
        File.Delete(System.IO.Path.Combine(_folder, "out"));
        var progress = Written();
        Assert.Equal((3UL, 1UL, 0UL), (progress.Position, progress.Records, progress.Refused));
        Assert.Single(await File.ReadAllLinesAsync(Path));
    }

    [Fact]
    public async Task Everything_is_written_in_order_although_the_next_block_is_made_while_one_is_written()
    {
        const int Items = 3_000;
        await using var writer = Start("");
        for (var i = 1; i <= Items; i++) writer.Write(Events((ulong)i, $"message {i}."));
        while (Written().Position < Items)
        {
            // The writer takes what is there.
        }

        var lines = await File.ReadAllLinesAsync(Path);
        Assert.Equal(Items, lines.Length);
        for (var i = 0; i < Items; i++) Assert.Contains($"message {i + 1}.", lines[i], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Positions_with_nothing_for_the_output_count_as_written()
    {
        await using var writer = Start("");
        writer.Write(new(9, null, default));
        Assert.Equal(9UL, Written().Position);
        Assert.False(File.Exists(Path));
    }

    [Fact]
    public async Task A_gap_and_what_waited_too_long_are_reported_in_their_place()
    {
        var begin = new TaskCompletionSource(); // Neighbours in different blocks would have a record each.
        await using var writer = Start("wait_max: 1m", begin.Task);
        writer.Write(new(20, null, default, GapFrom: 11));
        writer.Write(Events(21, "old", age: TimeSpan.FromMinutes(2)));
        writer.Write(Events(22, "old", age: TimeSpan.FromMinutes(2)));
        writer.Write(new(23, null, default));
        writer.Write(Events(24, "old", age: TimeSpan.FromMinutes(2)));
        writer.Write(Events(25, "new"));
        begin.SetResult();
        var progress = Written();
        while (progress.Position < 25) progress = Written();

        Assert.Equal(2u, progress.Counts.Gaps);
        var lines = await File.ReadAllLinesAsync(Path);
        Assert.Equal(3, lines.Length);
        Assert.Contains("gap/11/20", lines[0], StringComparison.Ordinal);
        Assert.Contains("gap/21/24", lines[1], StringComparison.Ordinal);
        Assert.Contains("new", lines[2], StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_record_is_too_old_unless_somebody_says_so()
    {
        await using var writer = Start("");
        writer.Write(Events(1, "old", age: TimeSpan.FromDays(300)));
        Assert.Equal(0u, Written().Counts.Gaps);
    }

    [Fact]
    public async Task A_clock_step_skips_nothing()
    {
        var time = new ManualTime { Wall = DateTimeOffset.UtcNow };
        await using var writer = Start("wait_max: 1h", time: time);
        time.Wall += TimeSpan.FromDays(365);
        writer.Write(Events(1, "within its time"));
        Assert.Equal(1UL, Written().Position);
        Assert.Contains("within its time", await File.ReadAllTextAsync(Path), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("none")]
    [InlineData("zstd")]
    public async Task A_sorted_file_is_the_same_after_a_restart_from_any_block_even_without_its_mark(string compress)
    {
        const int Batches = 10, PerBatch = 2_000;
        var feed = new SampleFeed((DateTimeOffset.UtcNow - DateTimeOffset.UnixEpoch).Ticks * 100);
        for (var i = 0; i < Batches; i++) feed.Batch(2_000, (ushort)(i % 2), Enumerable.Range(0, PerBatch).Select(time => (long)time));
        feed.Batch(2_100, edge: 0, -500).Frontier(5_000);

        var reports = await RunAsync(OutputProgress.Behind(0));
        var expected = await File.ReadAllBytesAsync(Path);
        Assert.Equal((Batches * PerBatch) + 1UL, reports[^1].Records);
        var midway = reports.Last(progress => progress.Position < Batches);
        Assert.InRange(midway.Records, (ulong)Delivery.RecordsMax, reports[^1].Records - 1);
        foreach (var from in (OutputProgress[])[midway, midway with { Mark = default }])
        {
            await RunAsync(from);
            Assert.True(expected.AsSpan().SequenceEqual(File.ReadAllBytes(Path)));
        }

        const string Late = "\"massif.order\":\"late\"";
        if (compress == "none") Assert.Single(File.ReadLines(Path), line => line.Contains(Late, StringComparison.Ordinal));

        async Task<List<OutputProgress>> RunAsync(OutputProgress from)
        {
            await using var writer = Start("order: time", from: from, to: $"compress: {compress}");
            foreach (var item in feed.Items.Skip((int)from.Position)) writer.Write(item);
            List<OutputProgress> written = [Written()];
            while (written[^1].Position < feed.Items[^1].Position) written.Add(Written());
            return written;
        }
    }

    private OutputProgress Written()
    {
        while (true)
            if (_reports.Take().Progress is { } progress) return progress;
    }

    private OutputWriter Start(string setting, Task? after = null, TimeProvider? time = null, OutputProgress? from = null, string to = "")
    {
        var errors = new ConfigErrors();
        var text = $"outputs:\n  - name: siem\n    gateway: gateway1\n    {setting}\n    to:\n      kind: file\n      path: {Path}\n";
        var outputs = OutputList.Parse("outputs", $"{text}      {to}\n", errors);
        Assert.Empty(errors.Items);
        var definition = outputs!.Outputs[0].In(DomainTenant.Default);
        return new(
            after ?? Task.CompletedTask, TestNodes.Domain(), definition, OutputSettings.Of(definition), from ?? OutputProgress.Behind(0),
            _folder, time ?? TimeProvider.System, new(_folder + "/clock", TimeProvider.System), NullLogger.Instance, (progress, error) =>
            {
                _reports.Add((progress, error));
                return ValueTask.CompletedTask;
            });
    }

    private static WriterItem Events(ulong position, string message, TimeSpan age = default)
    {
        var batch = Samples.Batch($"<13>{message}");
        var time = (DateTimeOffset.UtcNow - age - DateTimeOffset.UnixEpoch).Ticks * 100;
        var head = new OutputItemHead(
            OutputItemKind.Batch, time, new(new(0, StreamClass.Bulk), 7), position, batch.Length, Digest.Of(batch));
        return new(position, head, batch);
    }
}
