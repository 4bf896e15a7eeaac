using System.Text;
using System.Text.Json.Nodes;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>The files input reads each line of a rotated log once, whether it finds the line compressed or not.</summary>
public sealed class CompressedLogTests : IDisposable
{
    private readonly TemporaryDirectory _home = new();
    private readonly MessageSink _sink = new();
    private readonly ForwardTime _time = new();
    private int _ends;

    private IEnumerable<string> Lines => _sink.Texts.Where(text => !text.StartsWith("end ", StringComparison.Ordinal));

    public void Dispose() => _home.Dispose();

    [Theory]
    [InlineData(0, "app.log.10.gz", "app.log.2.gz", "app.log.1")]
    [InlineData(0, "app.log-20261201.gz", "app.log-20261202.gz", "app.log-20261203")]
    [InlineData(1, "app.log.1.gz", "app.log.2.gz", "app.log.3")]
    public async Task The_first_start_reads_the_oldest_file_first(int daysApart, params string[] rotated)
    {
        string[] names = [.. rotated, "app.log"];
        foreach (var (index, name) in names.Index().Reverse())
        {
            Write(name, $"line {index}\n");
            File.SetLastWriteTimeUtc(_home[name], DateTime.UnixEpoch.AddYears(50).AddDays(index * daysApart));
        }

        Assert.Empty(await ReadAllAsync());
        Assert.Equal(["line 0", "line 1", "line 2", "line 3"], Lines);
    }

    [Theory]
    [InlineData("utf-8", "app.log.1.gz")]
    [InlineData("utf-16", "app.log.1.gz")]
    [InlineData("utf-8", "app.log.old.gz")]
    public async Task Of_a_log_that_is_compressed_while_the_input_is_down_only_the_rest_is_read(string encoding, string copy)
    {
        var text = Encoding.GetEncoding(encoding);
        File.WriteAllBytes(_home["app.log"], text.GetBytes("read before\n"));
        await ReadAllAsync();
        File.WriteAllBytes(_home[copy], PackedLogs.GzipOf(text.GetBytes("read before\nnot read before\n")));
        using var deleted = File.OpenHandle(_home["app.log"]); // Otherwise the next marker file may get its number.
        File.Delete(_home["app.log"]);
        Assert.Empty(await ReadAllAsync());
        Assert.Empty(await ReadAllAsync());
        Assert.Equal(["read before", "not read before"], Lines);
    }

    [Theory]
    [InlineData("one\ntwo\n", 0)]
    [InlineData("six\ntwo\n", 1)]
    public async Task A_truncated_log_is_a_loss_only_if_no_compressed_file_continues_it(string copy, int losses)
    {
        Write("app.log", "one\n");
        await ReadAllAsync();
        Write("app.log.1.gz", copy);
        Write("app.log", "");
        Assert.Equal(losses, (await ReadAllAsync()).Count);
        Assert.Contains("two", Lines);
    }

    [Theory]
    [InlineData("app.log.1.gz", 2)]
    [InlineData("app.log.1.gz", 1000)]
    [InlineData("app.log.1", 2)]
    [InlineData("app.log.1", 1000)]
    public async Task A_copy_that_lacks_the_last_line_of_a_truncated_log_is_not_read(string copy, int count)
    {
        string[] lines = ["header", .. Enumerable.Range(0, count).Select(i => $"line {i}")];
        Write("app.log", string.Join('\n', lines) + "\n");
        await ReadAllAsync();
        Write(copy, string.Join('\n', lines[..^1]) + "\n");
        Write("app.log", "");
        await ReadAllAsync();
        Write("app.log.2.gz", "header\nother\n");
        await ReadAllAsync();
        Assert.Equal([.. lines, "header", "other"], Lines);
    }

    [Theory]
    [InlineData("app.log", "app.log.1.gz")]
    [InlineData("app.log.1.gz", "app.log.2.gz")]
    [InlineData("app.log.1.gz", "app.log.1")]
    public async Task A_later_copy_is_not_read_but_another_file_with_such_a_name_is(string first, string copy)
    {
        Write(first, "one\ntwo\n");
        await ReadAllAsync();
        Write(copy, "one\ntwo\n");
        Write("app.log.3.gz", "one\nsix\n");
        Assert.Empty(await ReadAllAsync());
        Assert.Equal(["one", "two", "one", "six"], Lines);
    }

    [Fact]
    public async Task A_copy_beside_its_log_is_not_read_at_the_first_start()
    {
        Write("app.log", "one\ntwo\n");
        Write("app.log.gz", "one\n");
        await ReadAllAsync();
        Assert.Equal(["one", "two"], Lines);
    }

    [Fact]
    public async Task Deleting_a_file_that_was_read_is_no_loss_but_a_corrupt_one_is()
    {
        Write("app.log.9.gz", "one\n");
        await ReadAllAsync();
        File.WriteAllBytes(_home["app.log.1.gz"], PackedLogs.GzipOf("two\n")[..12]);
        File.Move(_home["app.log.9.gz"], _home["state/gone"]);
        Assert.Contains("app.log.1.gz", Assert.Single(await ReadAllAsync(step: 60)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("first\n")]
    public async Task A_file_that_is_still_being_compressed_is_no_loss_and_is_read_once(string earlierMember)
    {
        string[] lines = [.. Enumerable.Range(0, 5_000).Select(i => $"line {i}")];
        var (start, bytes) = (earlierMember is "" ? [] : PackedLogs.GzipOf(earlierMember), PackedLogs.GzipOf(string.Join('\n', lines)));
        File.WriteAllBytes(_home["app.log.1.gz"], start);
        await ReadAllAsync();
        foreach (var part in bytes.Chunk((bytes.Length / 2) + 1))
        {
            File.AppendAllBytes(_home["app.log.1.gz"], part);
            Assert.Empty(await ReadAllAsync());
        }

        Assert.Equal(lines, Lines.Where(line => line != "first"));
    }

    [Fact]
    public async Task An_upgrade_does_not_repeat_what_was_read_before_it_was_compressed()
    {
        Write("app.log", "one\n");
        await ReadAllAsync();
        var position = JsonNode.Parse(File.ReadAllText(_home["state/position"]))!.AsObject();
        Assert.True(position.Remove("Former"));
        File.WriteAllText(_home["state/position"], position.ToJsonString());
        Write("app.log.2.gz", "read long ago\n");
        await ReadAllAsync();
        Write("app.log.3.gz", "new\n");
        await ReadAllAsync();
        Assert.Equal(["one", "new"], Lines);
    }

    private void Write(string name, string text) => File.WriteAllBytes(
        _home[name], name.EndsWith(".gz", StringComparison.Ordinal) ? PackedLogs.GzipOf(text) : Encoding.UTF8.GetBytes(text));

    /// <summary>Runs the input until it has come to the end of every file, and returns its gaps.</summary>
    private async Task<List<string>> ReadAllAsync(int step = 1)
    {
        var options = new FilesOptions("logs") { Paths = [new FilePattern(_home["app.log*"]), new FilePattern(_home["end*.gz"])] };
        await using var input = new RunningInput(options, _sink, _home["state"], _time);
        // Each of these files takes at least two turns, and in each turn every other file has one.
        for (var round = 0; round < 6; round++)
        {
            var end = $"end {++_ends}";
            File.WriteAllBytes(_home["next"], PackedLogs.GzipOf($"{end}\n"));
            File.Move(_home["next"], _home[$"end{_ends}.gz"]);
            await Wait.UntilAsync(() =>
            {
                _time.Forward(TimeSpan.FromSeconds(step));
                return _sink.Texts.Contains(end);
            });
        }

        return input.Gaps.Texts();
    }
}
