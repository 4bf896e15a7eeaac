using System.IO.MemoryMappedFiles;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>
/// A file that gets other contents while the edge runs is read again. Without a copy that is a loss, unless the edge has just seen its end.
/// </summary>
public sealed class EmptiedFileTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("massif-emptied-").FullName;
    private readonly MessageSink _sink = new();
    private readonly StoppedTime _time = new();
    private int _looks;

    private List<string> Lines => [.. _sink.Texts.Where(text => !text.StartsWith("look ", StringComparison.Ordinal))];

    [Theory]
    [InlineData("other.log", "in the same inode")]
    [InlineData("app.log", "in the same inode")]
    [InlineData("other.log", "two")]
    public async Task What_is_written_and_emptied_while_the_input_waits_for_the_spool_is_a_loss(string waiting, string next)
    {
        File.WriteAllText(At("app.log"), "one\n");
        File.WriteAllText(At("other.log"), "one\n");
        await using var input = Start();
        await _sink.WaitAsync(2);
        var room = _sink.Block("waits");
        File.AppendAllText(At(waiting), "waits\n");
        await _sink.WaitAsync(3);
        File.AppendAllText(At("app.log"), "lost\n");
        File.WriteAllText(At("app.log"), next + "\n");
        _time.Forward(TimeSpan.FromSeconds(10));
        room.SetResult();
        Assert.Equal(["one", "one", "waits", next], await _sink.WaitAsync(4));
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

    [Theory]
    [InlineData("one\n", 0)]
    [InlineData("one\n", 600)] // With so many files the input closes them.
    [InlineData("part", 0)]
    public async Task A_file_with_other_contents_of_the_same_length_and_date_is_read_from_its_beginning(string old, int others)
    {
        for (var i = 0; i < others; i++) File.WriteAllText(At($"{i}.log"), "");
        File.WriteAllText(At("app.log"), old);
        var date = new DateTime(2026, 12, 1, 0, 0, 0, DateTimeKind.Utc);
        File.SetLastWriteTimeUtc(At("app.log"), date);
        await using var input = Start();
        await PassTurnsAsync();
        using (var file = File.OpenHandle(At("app.log"), FileMode.Open, FileAccess.Write, FileShare.ReadWrite))
        {
            RandomAccess.Write(file, "two\n"u8, 0); // The input cannot see it empty in between.
            File.SetLastWriteTimeUtc(file, date);
        }

        await PassTurnsAsync();
        Assert.Equal(old == "part" ? ["two"] : ["one", "two"], Lines);
    }

    [Fact]
    public async Task A_change_just_after_another_one_is_noticed_without_a_new_change_time()
    {
        // Only the first write to a mapped page sets the times.
        File.WriteAllText(At("app.log"), "----");
        using var map = MemoryMappedFile.CreateFromFile(At("app.log"));
        using var page = map.CreateViewAccessor();
        page.WriteArray(0, "one\n"u8.ToArray(), 0, 4);
        await using var input = Start();
        await _sink.WaitAsync(1);
        page.Write(0, BitConverter.ToInt32("two\n"u8));
        await PassTurnsAsync();
        Assert.Equal(["one", "two"], Lines);
    }

    [Fact]
    public async Task A_touch_repeats_nothing()
    {
        File.WriteAllText(At("app.log"), "one\n");
        await using var input = Start();
        await PassTurnsAsync();
        File.SetLastWriteTimeUtc(At("app.log"), DateTime.UtcNow);
        await PassTurnsAsync();
        Assert.Equal(["one"], Lines);
        Assert.Empty(input.Gaps.Texts());
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    /// <summary>Lets time pass until the input has looked at all files and read them. A line in a new file shows each look.</summary>
    private async Task PassTurnsAsync()
    {
        for (var i = 0; i < 3; i++)
        {
            var line = $"look {++_looks}";
            File.WriteAllText(At($"{line}.log"), line + "\n");
            await Wait.UntilAsync(
                () =>
                {
                    _time.Forward(TimeSpan.FromSeconds(3));
                    return Task.FromResult(_sink.Texts.Contains(line));
                },
                () => $"no {line}");
        }
    }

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
