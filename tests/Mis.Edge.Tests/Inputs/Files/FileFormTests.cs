using System.Text;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>The files input reads each line once across restarts, however the file stores it.</summary>
public sealed class FileFormTests : IDisposable
{
    private const string Time = "2026-12-01T10:00:00.000000000Z";

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-forms-").FullName;
    private readonly MessageSink _sink = new();
    private readonly ForwardTime _time = new();

    [Theory]
    [InlineData("utf-16", 0, "\uFEFF", "\r\n")]
    [InlineData("utf-16BE", 0, "", "\n")]
    [InlineData("utf-16BE", 600_000, "", "\r")]
    [InlineData("utf-8", 0, "\uFEFF", "\r")]
    [InlineData("utf-8", 600_001, "", "\n")]
    public async Task A_restart_inside_a_character_neither_loses_nor_repeats_a_line(string encoding, int hole, string start, string end)
    {
        var lines = Enumerable.Range(0, 30_000).Select(number => $"line {number} \u010A \U0001F600").ToList();
        var bytes = Encoding.GetEncoding(encoding).GetBytes(new string('\0', hole) + start + string.Join(end, lines) + end);
        Append("app.log", bytes[..^5]);
        await using (Start("*.log")) await _sink.WaitAsync(lines.Count - 1);
        Append("app.log", bytes[^5..]);
        await using (Start("*.log")) Assert.Equal(lines, await _sink.WaitAsync(lines.Count));
    }

    [Fact]
    public async Task An_EVTX_file_with_a_dated_name_is_continued_when_it_changes_in_place()
    {
        foreach (var count in new[] { 2, 5 })
        {
            await File.WriteAllBytesAsync(At("Security-2026-03-01.evtx"), EvtxWriter.FileOf([EvtxWriter.Logons(1, count)], isDirty: true));
            await using (Start("*.evtx")) await AdvanceUntilAsync(() => _sink.Messages.Count >= count);
        }

        Assert.Equal("12345", string.Concat(_sink.Texts.Select(text => text.Split(">user")[1][0])));
    }

    [Fact]
    public async Task Preallocated_space_is_read_when_it_is_written()
    {
        Append("app.log", [.. "one\n"u8, .. new byte[5000]]);
        await using (Start("*.log")) await _sink.WaitAsync(1);
        using (var file = File.OpenHandle(At("app.log"), FileMode.Open, FileAccess.Write)) RandomAccess.Write(file, "two\n"u8, 4);
        await using (Start("*.log")) Assert.Equal(["one", "two"], await _sink.WaitAsync(2));
    }

    [Fact]
    public async Task Joined_lines_are_not_repeated_after_a_restart()
    {
        Append("0.log", Cri("stdout P a", "stderr P x", "stdout F b"));
        await using (Start("*.log")) await _sink.WaitAsync(1);
        Append("0.log", Cri("stderr F y", "stdout F c"));
        await using var input = Start("*.log");
        Assert.Equal([$"{Time} stdout F ab", $"{Time} stderr F xy", $"{Time} stdout F c"], await _sink.WaitAsync(3));
    }

    [Fact]
    public async Task A_partial_line_without_a_rest_does_not_block_the_other_stream()
    {
        Append("0.log", Cri("stdout P a", "stderr F x"));
        await using var input = Start("*.log");
        await AdvanceUntilAsync(() => _sink.Messages.Count >= 2);
        Assert.Equal([$"{Time} stdout P a", $"{Time} stderr F x"], _sink.Texts);
    }

    [Fact]
    public async Task A_truncated_archive_is_reported_and_continued_when_it_is_complete()
    {
        var lines = Enumerable.Range(0, 50_000).Select(number => $"line {number}").ToList();
        var bytes = PackedLogs.GzipOf(string.Join('\n', lines) + '\n');
        Append("old.gz", bytes[..(bytes.Length / 2)]);
        await using (var input = Start("*.gz"))
        {
            await AdvanceUntilAsync(() => !input.Gaps.IsEmpty);
            Assert.Contains("truncated", Assert.Single(input.Gaps.Texts()), StringComparison.Ordinal);
            Assert.InRange(_sink.Messages.Count, 1, lines.Count - 1);
        }

        Append("old.gz", bytes[(bytes.Length / 2)..]);
        await using (Start("*.gz")) await AdvanceUntilAsync(() => _sink.Messages.Count >= lines.Count);
        Append("old.gz", PackedLogs.GzipOf("appended\n"));
        await using (Start("*.gz")) await AdvanceUntilAsync(() => _sink.Messages.Count > lines.Count);
        Assert.Equal([.. lines, "appended"], _sink.Texts);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private static byte[] Cri(params string[] lines) => Encoding.UTF8.GetBytes(string.Concat(lines.Select(line => $"{Time} {line}\n")));

    private Task AdvanceUntilAsync(Func<bool> isDone) => Wait.UntilAsync(
        () =>
        {
            _time.Forward(TimeSpan.FromSeconds(10));
            return Task.FromResult(isDone());
        },
        () => $"{_sink.Messages.Count} messages");

    private string At(string name) => Path.Combine(_directory, name);

    private void Append(string name, byte[] bytes) => File.AppendAllBytes(At(name), bytes);

    private RunningInput Start(params string[] patterns) => new(
        new FilesOptions("logs") { Paths = [.. patterns.Select(pattern => new FilePattern(At(pattern)))] }, _sink, At("state"), _time);
}
