using System.Text;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Inputs;
using Massif.Mis.Edge.Tests.Inputs.Files;

namespace Massif.Mis.Edge.Tests.Marks;

/// <summary>The edge crashes when it has stored lines but not their position. No line comes twice, and no new line is hidden.</summary>
public sealed class FileMarksTests : IDisposable
{
    private readonly TemporaryDirectory _home = new();
    private readonly MessageSink _sink = new();
    private FilesOptions _options;

    public FileMarksTests() => _options = new("logs") { Paths = [new(Log)] };

    private string Log => _home["app.log"];

    public void Dispose() => _home.Dispose();

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public async Task A_file_that_the_position_does_not_know_yet_is_not_repeated(string encoding)
    {
        await SavePositionAsync(lines: 0);
        File.WriteAllText(Log, "one\ntwo ü\n", Encoding.GetEncoding(encoding));
        await CrashAfterAsync("two ü");

        File.AppendAllText(Log, "three\n", Encoding.GetEncoding(encoding));

        await CrashAfterAsync("three");
        Assert.Equal(["one", "two ü", "three"], _sink.Texts);
    }

    [Theory]
    [InlineData("rename", "")]
    [InlineData("rename", "saved\n")]
    [InlineData("copytruncate", "")]
    [InlineData("copytruncate", "saved\n")]
    public async Task A_rotation_while_the_edge_is_down_repeats_nothing(string rotation, string saved)
    {
        File.WriteAllText(Log, saved);
        File.SetLastWriteTimeUtc(Log, DateTime.UtcNow.AddMinutes(-1));
        await SavePositionAsync(lines: saved.Count('\n'));
        File.AppendAllText(Log, "stored\n");
        await CrashAfterAsync("stored");

        File.AppendAllText(Log, "unread\n");
        if (rotation == "rename") File.Move(Log, Log + ".1");
        else File.Copy(Log, Log + ".1");
        File.WriteAllText(Log, "stored\nnew\n");

        await CrashAfterAsync("new");
        File.AppendAllText(Log, "last\n");
        await CrashAfterAsync("last");
        Assert.Equal(["stored", "unread", "stored", "new", "last"], _sink.Texts.Where(line => line != "saved"));
    }

    [Theory]
    [InlineData("header\nnew\n")]
    [InlineData("header\nnew\nand more than the stored lines\n")]
    public async Task Lines_that_take_the_place_of_stored_ones_are_not_hidden(string afterPowerCut)
    {
        File.WriteAllText(Log, "header\n");
        await SavePositionAsync(lines: 1);
        File.AppendAllText(Log, "not on the disk yet\n");
        await CrashAfterAsync("not on the disk yet");

        File.WriteAllText(Log, afterPowerCut);

        await CrashAfterAsync("new");
        File.AppendAllText(Log, "last\n");
        await CrashAfterAsync("last");
        Assert.Single(_sink.Texts, "new");
    }

    [Fact]
    public async Task A_new_file_with_the_same_lines_is_read_even_if_it_gets_the_old_inode()
    {
        await SavePositionAsync(lines: 0);
        File.WriteAllText(Log, "same\n");
        await CrashAfterAsync("same");

        File.Delete(Log);
        File.WriteAllText(Log, "same\nlast\n");

        await CrashAfterAsync("last");
        Assert.Equal(["same", "same", "last"], _sink.Texts);
    }

    [Fact]
    public async Task A_file_that_is_emptied_can_get_the_same_lines_again()
    {
        File.WriteAllText(Log, "same\n");
        await SavePositionAsync(lines: 1);
        File.WriteAllText(Log, "");
        await using var input = Start();
        await Wait.UntilAsync(() => File.ReadAllText(_home["state/position"]).Contains("\"Offset\":0", StringComparison.Ordinal));

        File.WriteAllText(Log, "same\n");

        Assert.Equal(["same", "same"], await _sink.WaitAsync(2));
    }

    [Fact]
    public async Task A_compressed_file_is_not_repeated()
    {
        _options = _options with { Paths = [new(_home["*.gz"])] };
        await SavePositionAsync(lines: 0);
        File.WriteAllBytes(_home["a.gz"], PackedLogs.GzipOf("one\ntwo\n"));
        await CrashAfterAsync("two");

        await using (Start()) await Wait.UntilAsync(() => _sink.Repeats == 2);

        Assert.Equal(["one", "two"], _sink.Texts);
    }

    [Fact]
    public async Task A_container_message_that_has_grown_since_the_crash_loses_no_line()
    {
        const string Time = "2026-12-01T10:00:00.123456789Z";
        _options = _options with { Lines = LineRule.StackTraces };
        await SavePositionAsync(lines: 0);
        File.WriteAllText(Log, $"{Time} stdout F first\n{Time} stderr F other\n");
        await CrashAfterAsync($"{Time} stderr F other");

        File.AppendAllText(Log, $"{Time} stdout F  continued\n{Time} stdout F last\n");

        await CrashAfterAsync($"{Time} stdout F last");
        Assert.Contains($"{Time} stdout F first\n continued", _sink.Texts);
    }

    [Theory]
    [InlineData(FirstRead.Beginning)]
    [InlineData(FirstRead.End)]
    public async Task Without_its_position_an_input_reads_the_lines_again_or_reports_that_it_skips_them(FirstRead from)
    {
        File.WriteAllText(Log, "one\n");
        await SavePositionAsync(lines: 1);

        File.Delete(_home["state/position"]);
        _options = _options with { From = from };
        await using var input = Start();

        if (from == FirstRead.Beginning) Assert.Equal(["one", "one"], await _sink.WaitAsync(2));
        await Wait.UntilAsync(() => File.Exists(_home["state/position"]));
        Assert.Equal(from == FirstRead.End ? 1 : 0, input.Gaps.Texts().Count);
    }

    [Fact]
    public async Task An_edge_that_has_lost_its_data_directory_repeats_no_line()
    {
        File.WriteAllText(Log, "one\n");
        await SavePositionAsync(lines: 1);

        Directory.Delete(_home["state"], recursive: true);
        File.AppendAllText(Log, "two\n");

        await CrashAfterAsync("two");
        Assert.Equal(["one", "two"], _sink.Texts);
    }

    [Fact]
    public async Task Only_the_lines_that_a_restore_has_lost_are_read_again_and_only_once()
    {
        File.WriteAllText(Log, "restored\nlost 1\nlost 2\nresent\n");
        await SavePositionAsync(lines: 4);
        foreach (var mark in LostRange.Find(deleted: [_sink.Marks[2]], restored: [_sink.Marks[0]]).ToList()) _sink.Adopt(mark);

        File.AppendAllText(Log, "new\n");
        await CrashAfterAsync("new");
        File.AppendAllText(Log, "last\n");
        await CrashAfterAsync("last");

        Assert.Equal(["lost 1", "lost 2", "new", "last"], _sink.Texts.Skip(4));
    }

    private async Task SavePositionAsync(int lines)
    {
        await using (Start()) await _sink.WaitAsync(lines);
    }

    private async Task CrashAfterAsync(string line)
    {
        _sink.KeepPositionsUnsaved();
        await using (Start()) await _sink.SeeAsync(line);
    }

    private RunningInput Start() => new(_options, _sink, _home["state"], hasCores: true);
}
