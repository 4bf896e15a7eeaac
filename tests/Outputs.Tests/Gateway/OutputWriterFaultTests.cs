using System.Collections.Concurrent;
using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Formats;
using Massif.Outputs.Gateway;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Outputs.Tests.Gateway;

public sealed class OutputWriterFaultTests : IDisposable
{
    private readonly string _folder = Scratch.CreateDirectory("massif-faults-").FullName;
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private readonly BlockingCollection<(OutputProgress? Progress, string Error)> _reports = [];
    private readonly ConcurrentQueue<string> _taken = new();

    private string RefusedFile => Path.Combine(_folder, "siem.refused.jsonl");

    private string RetryingFile => Path.Combine(_folder, "siem.retrying.jsonl");

    public void Dispose()
    {
        _reports.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task Refused_records_are_not_lost_when_the_gateway_ends_while_it_sends_them_again()
    {
        OutputProgress progress;
        await using (var first = Start(new(RefuseAll)))
        {
            first.Write(Event(1, "kept"));
            progress = Written();
            Assert.Equal(1UL, progress.Refused);
        }

        var reached = new TaskCompletionSource();
        await using (Start(new(async (_, cancel) =>
        {
            reached.SetResult();
            await Task.Delay(Timeout.Infinite, cancel);
            return [];
        }), progress, retries: 1))
        {
            await reached.Task.WaitAsync(Wait.Hang);
        }

        await using var third = Start(new(TakeAll), progress, retries: 1);
        progress = Written();
        Assert.Equal((0UL, 1UL, 1), (progress.Refused, progress.Records, progress.Retries));
        Assert.Contains("kept", Assert.Single(_taken), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(_folder));
    }

    [Fact]
    public async Task Records_that_are_refused_again_can_be_sent_a_third_time()
    {
        await File.WriteAllTextAsync(RefusedFile, "{\"id\":\"a\",\"time\":1,\"record\":\"x\"}\n");
        await using (Start(new(RefuseAll), retries: 1)) Assert.Equal(1UL, Written().Refused);
        Assert.False(File.Exists(RetryingFile));
        await using var second = Start(new(TakeAll), retries: 2);
        Assert.Equal(0UL, Written().Refused);
        Assert.Equal(["x"], _taken);
    }

    [Fact]
    public async Task A_block_is_not_sent_again_when_the_file_of_refused_records_cannot_be_written()
    {
        Directory.CreateDirectory(RefusedFile); // In place of the file.
        await using var writer = Start(new((texts, cancel) =>
        {
            _taken.Enqueue(texts[0]);
            return RefuseAll([texts[0]], cancel);
        }));
        writer.Write(Event(1, "bad", "good"));
        var (progress, error) = _reports.Take();
        Assert.Equal((1UL, 1UL), (progress?.Position, progress?.Refused));
        Assert.Contains("rejected records", error, StringComparison.Ordinal);

        Directory.Delete(RefusedFile);
        await Wait.UntilAsync(() =>
        {
            _time.Advance(TimeSpan.FromSeconds(10));
            return File.Exists(RefusedFile) && File.ReadAllText(RefusedFile).EndsWith('\n');
        });
        Assert.Contains("bad", await File.ReadAllTextAsync(RefusedFile), StringComparison.Ordinal);
        while (_reports.Take().Error.Length > 0)
        {
            // The trouble ends without another block.
        }

        Assert.Single(_taken);
    }

    [Fact]
    public async Task After_an_unexpected_exception_the_destination_is_made_anew_and_gets_the_block()
    {
        var failures = 0;
        var options = new ScriptedDestination((texts, cancel) =>
            failures++ == 0 ? throw new InvalidOperationException("handle is invalid") : TakeAll(texts, cancel))
        {
            Close = static () => throw new InvalidOperationException("cannot close"),
        };
        var writer = Start(options);
        writer.Write(Event(1, "a"));
        Assert.Equal((null, "handle is invalid"), _reports.Take());
        await Wait.UntilAsync(() =>
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            return _reports.Count > 0;
        });
        Assert.Equal(1UL, Written().Position);
        Assert.Equal(2, options.Made);
        await writer.DisposeAsync(); // The next writer waits for this.
    }

    [Fact]
    public void A_refused_record_that_is_not_utf8_comes_back_as_it_was()
    {
        byte[] line = [.. "<13>caf"u8, 0xE9, 0xFF, .. " \"x\""u8];
        var refused = new RefusedRecords(_folder, "siem");
        Assert.Null(refused.Add([new(new("a"), 1, line)], [new(0, "no")], DateTimeOffset.UnixEpoch));
        refused.BeginRetry();
        Assert.Equal(line, Assert.Single(refused.ReadRetried()).Bytes.ToArray());
    }

    [Fact]
    public void A_refused_record_after_a_torn_line_can_be_read()
    {
        var refused = new RefusedRecords(_folder, "siem");
        var records = new OutputRecord[] { new(new("a"), 1, "{\"x\":1}"u8.ToArray()), new(new("b"), 2, "{\"x\":\"\\u001b\"}"u8.ToArray()) };
        Assert.Null(refused.Add(records, [new(1, "mapper \u001b[31mfailed")], DateTimeOffset.UnixEpoch));
        Assert.DoesNotContain("\u001b", File.ReadAllText(RefusedFile), StringComparison.Ordinal);
        File.AppendAllText(RefusedFile, "{\"id\":\"torn");
        Assert.Null(refused.Add(records, [new(0, "no")], DateTimeOffset.UnixEpoch));
        refused.BeginRetry();
        Assert.Equal(
            [("b", 2L, "{\"x\":\"\\u001b\"}"), ("a", 1L, "{\"x\":1}")],
            refused.ReadRetried().Select(one => (one.Id.ToString(), one.Time, System.Text.Encoding.UTF8.GetString(one.Bytes.Span))));
    }

    [Fact]
    public void What_does_not_fit_into_memory_while_the_file_cannot_be_written_is_counted()
    {
        Directory.CreateDirectory(RefusedFile);
        var refused = new RefusedRecords(_folder, "siem");
        var large = new OutputRecord(new("a"), 1, new byte[RefusedRecords.WaitingBytesMax / 20]); // Six bytes for each in JSON.
        var error = refused.Add([large], [.. Enumerable.Repeat(new RefusedRecord(0, ""), 5)], default);
        Assert.Contains("2 rejected records were lost", error, StringComparison.Ordinal);
        Directory.Delete(RefusedFile);
        Assert.Null(refused.Store());
        Assert.Equal(3, File.ReadLines(RefusedFile).Count());
    }

    private static Task<IReadOnlyList<RefusedRecord>> RefuseAll(IReadOnlyList<string> texts, CancellationToken cancel) =>
        Task.FromResult<IReadOnlyList<RefusedRecord>>([.. texts.Select((_, index) => new RefusedRecord(index, "no"))]);

    private Task<IReadOnlyList<RefusedRecord>> TakeAll(IReadOnlyList<string> texts, CancellationToken cancel)
    {
        foreach (var text in texts) _taken.Enqueue(text);
        return Task.FromResult<IReadOnlyList<RefusedRecord>>([]);
    }

    private OutputProgress Written()
    {
        while (true)
            if (_reports.Take().Progress is { } progress) return progress;
    }

    private OutputWriter Start(ScriptedDestination options, OutputProgress? progress = null, int retries = 0)
    {
        var text = $"outputs:\n  - name: siem\n    gateway: gateway1\n    retries: {retries}\n    to:\n      kind: file\n      path: /x\n";
        var definition = OutputList.Parse("outputs", text, new())!.Outputs[0].In(DomainTenant.Default);
        return new(
            Task.CompletedTask, TestNodes.Domain(), definition, (options, new RawFormat()), progress ?? OutputProgress.Behind(0), _folder,
            _time, new(_folder + ".none/clock", _time), NullLogger.Instance, (written, error) =>
            {
                _reports.Add((written, error));
                return ValueTask.CompletedTask;
            });
    }

    private static WriterItem Event(ulong position, params string[] messages)
    {
        var batch = Samples.Batch([.. messages.Select(message => $"<13>{message}")]);
        var time = (DateTimeOffset.UtcNow - DateTimeOffset.UnixEpoch).Ticks * 100;
        var head = new OutputItemHead(
            OutputItemKind.Batch, time, new(new(0, StreamClass.Bulk), 7), position, batch.Length, Digest.Of(batch));
        return new(position, head, batch);
    }
}
