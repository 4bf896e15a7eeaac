using Massif.Mis.Edge.Inputs.Files;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>A file that is emptied without a copy while the edge runs is a loss, unless the edge has just seen its end.</summary>
public sealed class EmptiedFileTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("massif-emptied-").FullName;
    private readonly MessageSink _sink = new();
    private readonly StoppedTime _time = new();

    [Theory]
    [InlineData("other.log")]
    [InlineData("app.log")]
    public async Task What_is_written_and_emptied_while_the_input_waits_for_the_spool_is_a_loss(string waiting)
    {
        File.WriteAllText(At("app.log"), "one\n");
        File.WriteAllText(At("other.log"), "one\n");
        await using var input = Start();
        await _sink.WaitAsync(2);
        var room = _sink.Block("waits");
        File.AppendAllText(At(waiting), "waits\n");
        await _sink.WaitAsync(3);
        File.AppendAllText(At("app.log"), "lost\n");
        File.WriteAllText(At("app.log"), "in the same inode\n");
        _time.Forward(TimeSpan.FromSeconds(10));
        room.SetResult();
        Assert.Equal(["one", "one", "waits", "in the same inode"], await _sink.WaitAsync(4));
        Assert.Single(input.Gaps.Texts());
    }

    [Fact]
    public async Task A_file_that_was_just_read_to_its_end_can_be_emptied()
    {
        File.WriteAllText(At("app.log"), "one\n");
        await using var input = Start();
        await _sink.WaitAsync(1);
        File.WriteAllText(At("app.log"), "in the same inode\n");
        Assert.Equal(["one", "in the same inode"], await _sink.WaitAsync(2));
        Assert.Empty(input.Gaps.Texts());
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private string At(string name) => Path.Combine(_directory, name);

    private RunningInput Start() => new(new FilesOptions("logs") { Paths = [new(At("*.log"))] }, _sink, At("state"), _time);

    /// <summary>Its timers run, but no time passes unless the test says so.</summary>
    private sealed class StoppedTime : TimeProvider
    {
        private long _now;

        public override long GetTimestamp() => Interlocked.Read(ref _now);

        public void Forward(TimeSpan time) => Interlocked.Add(ref _now, (long)(time.TotalSeconds * TimestampFrequency));
    }
}
