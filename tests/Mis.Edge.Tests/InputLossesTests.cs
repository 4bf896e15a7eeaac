using System.Text;
using Massif.Mis.Edge.Inputs;

namespace Massif.Mis.Edge.Tests;

/// <summary>Each loss is reported once, also if the disk is full at the stop.</summary>
public sealed class InputLossesTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("massif-losses-").FullName;
    private readonly LogLines _log = [];

    [Fact]
    public async Task What_a_full_disk_does_not_take_is_logged_at_the_stop_and_reported_after_the_next_start()
    {
        await RunAsync(new() { IsFull = true, Datagrams = 2 }, lost: 3);
        Assert.Equal(
            [
                "Warning: listener udp lost 3 messages; the loss report could not be written before shutdown",
                "Warning: listener udp: up to 2 messages may be lost because they were not written to disk before shutdown",
            ],
            _log);
        await RunAsync(new() { IsFull = true }, lost: 0);
        await RunAsync(new() { IsFull = true }, lost: 1);
        Assert.Equal(
            ["4", "up to 2 messages may be lost: they were not written to disk before the last shutdown"], await RunAsync(new(), lost: 0));
        Assert.Empty(await RunAsync(new(), lost: 0));
    }

    [Fact]
    public async Task A_loss_that_is_durable_is_not_reported_again()
    {
        Assert.Equal(["3"], await RunAsync(new() { Datagrams = 2 }, lost: 3));
        Assert.Empty(await RunAsync(new(), lost: 0));
        Assert.Empty(_log);
    }

    [Fact]
    public void Gaps_wait_for_room_and_too_many_are_counted()
    {
        var gaps = new InputGaps();
        for (var i = 0; i < InputGaps.WaitingMax + 5; i++) gaps.Add(InputGap.OfFile($"/a\n{i}", "it is gone"));
        gaps.PassOn(_ => false);
        var texts = Inputs.GapTexts.Texts(gaps);
        Assert.Equal(InputGaps.WaitingMax + 1, texts.Count);
        Assert.Equal("an unknown number of lines of the file /a\\u000a0 may be lost: it is gone", texts[0]);
        Assert.Contains("5 more sources", texts[^1], StringComparison.Ordinal);
        Assert.True(gaps.IsEmpty);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private async Task<List<string>> RunAsync(Sink sink, long lost)
    {
        var losses = new InputLosses(0, "udp", sink, _directory, _log);
        using var input = new LosingInput(lost);
        losses.Restore();
        losses.Report(input);
        await losses.EndAsync(input, new(canceled: true));
        return sink.Posted;
    }

    private sealed class Sink : ILossSink
    {
        public bool IsFull { get; init; }

        public long Datagrams { get; init; }

        public List<string> Posted { get; } = [];

        public bool TryPostLoss(EdgeInput loss)
        {
            Posted.Add(loss.Kind == EdgeInputKind.Lost ? $"{loss.Count}" : Encoding.UTF8.GetString(loss.Bytes.Span));
            return true;
        }

        public long AcceptedDatagrams(int input) => Datagrams;

        public Task LossesDurable(int input) => IsFull ? new TaskCompletionSource().Task : Task.CompletedTask;
    }

    private sealed class LosingInput(long lost) : IInput
    {
        public long Lost => lost;

        public void Open()
        {
        }

        public Task RunAsync(CancellationToken cancel) => Task.CompletedTask;

        public void Dispose()
        {
        }
    }
}
