using System.Diagnostics;
using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs.Files;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>Every line of a file becomes one message, whatever happens to the file or the edge.</summary>
public sealed class FilesInputTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("massif-files-").FullName;
    private readonly MessageSink _sink = new();

    private string Log => At("app.log");

    private FilesOptions Options => new("logs") { Paths = [new(At("*.log"))], Host = "web-1", App = "shop" };

    [Fact]
    public async Task A_line_is_a_message_when_its_line_break_is_there()
    {
        Append("first\r\n\nsecond\nthi");
        await using var input = Start();
        Assert.Equal(["first", "second"], await _sink.WaitAsync(2));
        Append("rd\n");
        Assert.Equal(["first", "second", "third"], await _sink.WaitAsync(3));

        var known = _sink.Messages[0].Known!;
        Assert.False(known.MayHaveHeader);
        Assert.Equal(("web-1", "shop"), (Text(known.Host), Text(known.App)));
        Assert.Equal([MessageLabel.Of("file", Log)], known.Labels, new SameLabel());
    }

    [Theory]
    [InlineData("shop", "web-1", "shop", "")]
    [InlineData("", "bastion", "sshd", "login")]
    public async Task Only_in_a_file_of_unknown_programs_a_line_names_its_host(string app, string host, string read, string action)
    {
        Append("Dec 24 08:26:00 bastion sshd[1]: Accepted password for root from 203.0.113.7 port 1 ssh2\n");
        await using var input = Start(Options with { App = app });
        await _sink.WaitAsync(1);
        var draft = new EventDraft();
        ParserSet.Standard.Translator.Translate(_sink.Messages[0].Bytes, new() { Known = _sink.Messages[0].Known }, draft);
        Assert.Equal((host, read), (Text(draft.Text(EventField.Host)), Text(draft.Text(EventField.App))));
        Assert.Equal(action, draft.Action?.Text ?? "");
    }

    [Fact]
    public async Task While_a_program_writes_and_its_file_is_renamed_every_line_comes_once_and_in_order()
    {
        const int Files = 8;
        const int Lines = 5_000;
        Append(Line(0) + "\n");
        await using var input = Start();
        await _sink.WaitAsync(1);
        for (var file = 0; file < Files; file++)
        {
            if (file > 0) await NextFileTimeAsync(At($"app.log.{file - 1}"));

            // As with logrotate, the program writes to the old file for a while after the new one is there.
            await using var writer = File.AppendText(Log);
            for (var line = 0; line < Lines; line++)
            {
                await writer.WriteLineAsync(Line((file * Lines) + line + 1));
                if (line == Lines / 2) File.Move(Log, At($"app.log.{file}"));
            }
        }

        await NextFileTimeAsync(At($"app.log.{Files - 1}"));
        Append(Line((Files * Lines) + 1) + "\n");
        Assert.Equal(Enumerable.Range(0, (Files * Lines) + 2).Select(Line), await _sink.WaitAsync((Files * Lines) + 2));
        Assert.Empty(input.Gaps.Texts());

        // The order of rotated files is that of their times, which have steps of some milliseconds.
        Task NextFileTimeAsync(string last) => Wait.UntilAsync(() =>
        {
            File.WriteAllText(At("clock"), "now");
            return File.GetLastWriteTimeUtc(At("clock")) > File.GetLastWriteTimeUtc(last);
        });
    }

    [Theory]
    [InlineData("*.log")]
    [InlineData("app*")] // The copy is followed too.
    public async Task After_copying_and_emptying_the_rest_comes_from_the_copy(string pattern)
    {
        var options = Options with { Paths = [new(At(pattern))] };
        Append("one\ntwo\n");
        await using (Start(options)) await _sink.WaitAsync(2);
        Append("three\nfour\n");
        File.Copy(Log, At("app.log.1"));
        File.WriteAllText(Log, "");
        Append("five, which is longer than everything before\n");
        await using var input = Start(options);
        Assert.Equal(["one", "two", "three", "four", "five, which is longer than everything before"], await _sink.WaitAsync(5));
        Append("six\n");
        Assert.Equal("six", (await _sink.WaitAsync(6))[^1]);
        await AssertNoMoreAsync(6);
        Assert.Empty(input.Gaps.Texts());
    }

    [ToolFact("logrotate")]
    [Trait(Tier.Name, Tier.System)]
    public Task Logrotate_that_renames_files_loses_and_repeats_no_line() => RotateAsync("create");

    [ToolFact("logrotate")]
    [Trait(Tier.Name, Tier.System)]
    public Task Logrotate_that_copies_files_loses_and_repeats_no_line() => RotateAsync("copytruncate");

    [Fact]
    public async Task What_was_emptied_unread_and_without_a_copy_is_a_loss()
    {
        Append("one\n");
        await using (Start()) await _sink.WaitAsync(1);
        Append("two\n");
        File.WriteAllText(Log, "three, in the same inode\n");
        await using var input = Start();
        Assert.Equal(["one", "three, in the same inode"], await _sink.WaitAsync(2));
        Assert.Single(input.Gaps.Texts());
    }

    [Fact]
    public async Task Copies_that_were_made_while_the_edge_did_not_run_are_read_even_if_the_first_one_is_gone()
    {
        Append("one\n");
        await using (Start()) await _sink.WaitAsync(1);
        foreach (var (text, copy) in new[] { ("two\n", "app.log.3"), ("three, which is longer\n", "app.log.2"), ("four\n", "app.log.1") })
        {
            Append(text);
            File.Copy(Log, At(copy));
            File.WriteAllText(Log, "");
        }

        File.Delete(At("app.log.3"));
        Append("five\n");
        await using var input = Start();
        Assert.Equal(["one", "three, which is longer", "four", "five"], await _sink.WaitAsync(4));
        Assert.Single(input.Gaps.Texts());
    }

    [Fact]
    public async Task Files_that_were_rotated_while_the_edge_did_not_run_are_read_before_the_new_one()
    {
        Append("one\n");
        await using (Start()) await _sink.WaitAsync(1);
        Append("two\n");
        File.Move(Log, At("app.log.2"));
        Append("three\n");
        File.Move(Log, At("app.log.1"));
        Append("four\n");
        await using var input = Start();
        Assert.Equal(["one", "two", "three", "four"], await _sink.WaitAsync(4));
        Assert.Empty(input.Gaps.Texts());
    }

    [Fact]
    public async Task The_last_line_of_a_rotated_file_needs_no_line_break()
    {
        var time = new ForwardTime();
        await using var input = new RunningInput(Options, _sink, At("state"), time);
        Append("one\ntwo");
        await _sink.WaitAsync(1);
        File.Move(Log, At("app.log.1"));
        Append("three\n");
        Assert.Equal(["one", "three"], await _sink.WaitAsync(2));
        time.Forward(TimeSpan.FromMinutes(2));
        Assert.Equal(["one", "three", "two"], await _sink.WaitAsync(3));
        // The program has not noticed the rotation.
        File.AppendAllText(At("app.log.1"), "\nfour\n");
        Assert.Equal(["one", "three", "two", "four"], await _sink.WaitAsync(4));
    }

    [Fact]
    public async Task A_rotated_file_that_was_read_can_be_deleted()
    {
        var time = new ForwardTime();
        await using (var input = new RunningInput(Options, _sink, At("state"), time))
        {
            Append("one\n");
            await _sink.WaitAsync(1);
            File.Move(Log, At("app.log.1"));
            Append("two\n");
            await _sink.WaitAsync(2);
            time.Forward(TimeSpan.FromMinutes(2));
            await Wait.UntilAsync(() => Saved().Any(file => file.IsDone));
        }

        File.Delete(At("app.log.1"));
        await using var next = Start();
        Append("three\n");
        Assert.Equal(["one", "two", "three"], await _sink.WaitAsync(3));
        await Wait.UntilAsync(() => Saved().Count == 1);
        Assert.Empty(next.Gaps.Texts());
    }

    [Fact]
    public async Task A_file_that_the_settings_leave_out_now_is_not_read_on()
    {
        Append("one\n");
        await using (Start()) await _sink.WaitAsync(1);
        Append("two\n");
        File.WriteAllText(At("other"), "three\n");
        await using var input = Start(Options with { Paths = [new(At("other"))] });
        Assert.Equal(["one", "three"], await _sink.WaitAsync(2));
        await Wait.UntilAsync(() => Saved().Single().Path == At("other"));
        Assert.Equal(["one", "three"], _sink.Texts);
    }

    [Fact]
    public async Task After_a_crash_only_messages_that_were_not_durable_come_again()
    {
        _sink.HasMarks = false;
        Append("one\n");
        await using (Start()) await _sink.WaitAsync(1);
        _sink.OnDurable = () => Task.FromCanceled(new(canceled: true)); // The edge ends before they are.
        Append("two\n");
        await using (Start()) await _sink.WaitAsync(2);
        await using var input = Start();
        Assert.Equal(["one", "two", "two"], await _sink.WaitAsync(3));
    }

    [Fact]
    public async Task The_position_is_saved_while_the_input_runs()
    {
        _sink.HasMarks = false;
        Append("one\n");
        await using var killed = Start();
        await _sink.WaitAsync(1);
        await Wait.UntilAsync(() => Saved().Any(file => file.Position.Offset == 4));
        await using var next = Start();
        Append("two\n"); // Both read it.
        await _sink.WaitAsync(3);
        Assert.Equal(["one", "two", "two"], _sink.Texts);
    }

    [Fact]
    public async Task While_the_position_cannot_be_written_reading_goes_on()
    {
        Append("one\n");
        File.WriteAllText(At("state"), "not a directory");
        await using var input = Start();
        await _sink.WaitAsync(1);
        Append("two\n");
        await _sink.WaitAsync(2);
        File.Delete(At("state"));
        Append("three\n");
        await _sink.WaitAsync(3);
        await Wait.UntilAsync(() => File.Exists(At("state", "position")));
    }

    [Fact]
    public async Task Any_bytes_are_passed_on_and_a_long_line_is_cut()
    {
        byte[] bytes = [0xff, 0, 0xc3, (byte)'x'];
        await using (var file = File.Create(Log))
        {
            file.Write([.. bytes, (byte)'\n']);
            file.Write(Enumerable.Repeat((byte)1, 1024 * 1024).ToArray());
            file.Write("\nlast\n"u8);
        }

        await using var input = Start();
        await _sink.WaitAsync(3);
        var cut = Enumerable.Repeat((byte)1, Options.Messages.BytesMax + 1).ToArray();
        Assert.Equal([bytes, cut, "last"u8.ToArray()], _sink.Messages.Select(message => message.Bytes));
        Assert.Equal(
            (1024 * 1024) - Options.Messages.BytesMax, // With the line break, without the byte that shows that it was longer.
            input.Input.Counters.Single(counter => counter.Name == "massif_listener_skipped_bytes_total").Value);
    }

    [Fact]
    public async Task Lines_that_belong_together_are_one_message()
    {
        Append("error\n  at a\n\n  at b\nnext\n  at c\n");
        await using var input = Start(Options with { Lines = new(Starts: null) });
        Assert.Equal(["error\n  at a\n\n  at b", "next\n  at c"], await _sink.WaitAsync(2)); // The last one after a second.
    }

    [Fact]
    public async Task From_the_end_only_new_lines_are_read_and_new_files_whole()
    {
        Append("old\nhalf");
        var options = Options with { From = FirstRead.End };
        await using (Start(options)) await Wait.UntilAsync(() => File.Exists(At("state", "position")));
        Append(" a line\nnew\n");
        File.WriteAllText(At("other.log"), "other\n");
        await using var input = Start(options);
        Assert.Equal(["new", "other"], (await _sink.WaitAsync(2)).Order());
    }

    [Fact]
    public async Task When_the_file_system_has_another_number_after_a_restart_the_files_go_on()
    {
        Append("one\n");
        await using (Start()) await _sink.WaitAsync(1);
        var saved = SavedFiles.Read(File.ReadAllBytes(At("state", "position")), "");
        saved = saved with { Files = [.. saved.Files.Select(file => file with { Device = file.Device + 1 })] };
        File.WriteAllBytes(At("state", "position"), saved.Write());
        Append("two\n");
        await using var input = Start();
        Assert.Equal(["one", "two"], await _sink.WaitAsync(2));
        await AssertNoMoreAsync(2);
        Assert.Empty(input.Gaps.Texts());
    }

    [Theory]
    [InlineData("copytruncate")]
    [InlineData("create")]
    public async Task A_rotated_file_with_the_number_of_a_deleted_one_is_read(string method)
    {
        Append("one\n");
        await using (Start()) await _sink.WaitAsync(1);
        Append("two\n");
        if (method == "create") File.Move(Log, At("app.log.2"));
        File.WriteAllText(At("app.log.1"), method == "create" ? "three\n" : "one\ntwo\nthree\n");
        File.WriteAllText(Log, "");
        Append("four\n");
        var (device, inode) = FileStatus.Of(At("app.log.1"))!.Value.Identity;
        var saved = SavedFiles.Read(File.ReadAllBytes(At("state", "position")), "");
        var deleted = saved.Files[0] with { Path = At("old.log"), Device = device, Inode = inode, Missing = DateTimeOffset.UtcNow };
        deleted = deleted with { Position = new(5, "of other contents", Skips: false) };
        File.WriteAllBytes(At("state", "position"), (saved with { Files = [.. saved.Files, deleted] }).Write());
        await using var input = Start();
        Assert.Equal(["one", "two", "three", "four"], await _sink.WaitAsync(4));
        Assert.Empty(input.Gaps.Texts());
    }

    [Fact]
    public async Task An_edge_that_stopped_after_a_rotation_reads_the_rotated_file_first()
    {
        Append("one\n");
        await using (Start()) await _sink.WaitAsync(1);
        File.WriteAllText(At("app.log.1"), "one\ntwo\n");
        File.WriteAllText(Log, "three\n");
        var saved = Saved()[0];
        var (device, inode) = FileStatus.Of(At("app.log.1"))!.Value.Identity;
        SavedFile[] files = [saved with { Position = FilePosition.Start }, saved with { Device = device, Inode = inode }];
        File.WriteAllBytes(At("state", "position"), new SavedFiles(SavedFiles.Current, files).Write());
        await using var input = Start();
        Assert.Equal(["one", "two", "three"], await _sink.WaitAsync(3));
    }

    [Fact]
    public async Task What_was_written_and_rotated_after_the_edge_had_stopped_at_an_empty_file_is_read()
    {
        Append("one\n");
        await using (Start()) await _sink.WaitAsync(1);
        var emptied = new DateTime(2026, 12, 1, 0, 0, 0, DateTimeKind.Utc);
        foreach (var (name, text, days) in new[] { ("app.log.2", "one\n", -1), ("app.log.1", "two\n", 1), ("app.log", "three\n", 2) })
        {
            File.WriteAllText(At(name), text);
            File.SetLastWriteTimeUtc(At(name), emptied.AddDays(days));
        }

        var saved = Saved()[0] with { Position = FilePosition.Start, Modified = (emptied - DateTime.UnixEpoch).Ticks * 100 };
        File.WriteAllBytes(At("state", "position"), new SavedFiles(SavedFiles.Current, [saved]).Write());
        await using var input = Start();
        Assert.Equal(["one", "two", "three"], await _sink.WaitAsync(3));
    }

    [Fact]
    public async Task The_same_lines_in_a_new_file_are_new_messages()
    {
        Append("backup begins\nbackup ends\n");
        await using var input = Start();
        await _sink.WaitAsync(2);
        File.Move(Log, At("app.log.1"));
        Append("backup begins\nbackup ends\n");
        Assert.Equal(["backup begins", "backup ends", "backup begins", "backup ends"], await _sink.WaitAsync(4));
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    /// <summary>The edge runs during most rotations. During some it does not.</summary>
    private async Task RotateAsync(string method)
    {
        const int Rotations = 8;
        const int Lines = 200;
        await File.WriteAllTextAsync(At("logrotate.conf"), $"{Log} {{\n  rotate 10\n  {method}\n}}\n");
        for (var rotation = 0; rotation < Rotations; rotation++)
        {
            var first = rotation * Lines;
            var input = rotation % 4 is 1 or 2 ? null : Start();
            Append(string.Concat(Enumerable.Range(first, Lines / 2).Select(line => Line(line) + "\n")));
            if (input is not null) await _sink.WaitAsync(first + (Lines / 2));
            Append(string.Concat(Enumerable.Range(first + (Lines / 2), Lines / 2).Select(line => Line(line) + "\n")));
            using var logrotate = Process.Start("/usr/sbin/logrotate", ["--force", "--state", At("logrotate.state"), At("logrotate.conf")]);
            await logrotate.WaitForExitAsync().WaitAsync(Wait.Hang);
            Assert.Equal(0, logrotate.ExitCode);
            if (input is not null) await input.DisposeAsync();
        }

        Append("end\n");
        await using var last = Start();
        var expected = Enumerable.Range(0, Rotations * Lines).Select(Line).Append("end").ToList();
        Assert.Equal(expected, await _sink.WaitAsync(expected.Count));
        Assert.Empty(last.Gaps.Texts());
    }

    private static string Line(int number) => string.Create(CultureInfo.InvariantCulture, $"line {number}");

    private static string Text(ReadOnlyMemory<byte> bytes) => Text(bytes.Span);

    private static string Text(ReadOnlySpan<byte> bytes) => Encoding.UTF8.GetString(bytes);

    private string At(params string[] parts) => Path.Combine([_directory, .. parts]);

    private IReadOnlyList<SavedFile> Saved() => SavedFiles.Read(File.ReadAllBytes(At("state", "position")), "").Files;

    private void Append(string text) => File.AppendAllText(Log, text);

    private RunningInput Start(FilesOptions? options = null) => new(options ?? Options, _sink, At("state"));

    /// <summary>A line in a new file is read after everything else.</summary>
    private async Task AssertNoMoreAsync(int count)
    {
        await File.WriteAllTextAsync(At("zzz.log"), "end\n");
        await File.WriteAllTextAsync(At("apps"), "end\n");
        var texts = await _sink.WaitAsync(count + 1);
        Assert.Equal("end", texts[count]);
    }

    private sealed class SameLabel : IEqualityComparer<MessageLabel>
    {
        public bool Equals(MessageLabel x, MessageLabel y) =>
            x.Name.Span.SequenceEqual(y.Name.Span) && x.Value.Span.SequenceEqual(y.Value.Span);

        public int GetHashCode(MessageLabel label) => label.Name.Length;
    }
}
