using System.Diagnostics;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Files;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>Who can write to a watched directory can neither stop the input nor make it read the files of others.</summary>
public sealed class HostileFilesTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("massif-files-").FullName;
    private readonly MessageSink _sink = new();

    [Fact]
    public async Task A_file_that_has_become_a_pipe_is_not_waited_for()
    {
        Run("echo one > a.log");
        using var file = new FollowedFile(At("a.log"), FileStatus.Of(At("a.log"))!.Value.Identity) { Origin = new("a") };
        Run("rm a.log; mkfifo a.log");
        Assert.False(await Task.Run(() => file.TryOpen(file.Path, guard: null)).WaitAsync(Wait.Hang));
    }

    [Fact]
    public async Task The_end_of_the_buffer_does_not_end_a_line_of_a_rotated_file()
    {
        var lines = Enumerable.Repeat(new string('a', 9_999), 40).ToList();
        await File.WriteAllLinesAsync(At("a.log"), lines);
        using var file = new FollowedFile(At("a.log"), FileStatus.Of(At("a.log"))!.Value.Identity) { Origin = new("a") };
        Assert.True(file.TryOpen(file.Path, guard: null));
        var context = new InputContext(0, _sink, TimeProvider.System);
        var reader = new FileReader(new("logs") { Paths = [] }, context, new("logs", context));
        Assert.Equal(ReadResult.More, await reader.ReadAsync(file, FileEnd.Final, CancellationToken.None));
        Assert.Equal(ReadResult.AtEnd, await reader.ReadAsync(file, FileEnd.Final, CancellationToken.None));
        Assert.Equal(lines, _sink.Texts);
    }

    [Fact]
    public async Task A_locked_file_is_read()
    {
        Run("echo one > a.log");
        using var locked = File.OpenHandle(At("a.log"), FileMode.Open, FileAccess.Write, FileShare.None); // As flock -x.
        await using var input = Start("*.log");
        Assert.Equal(["one"], await _sink.WaitAsync(1));
    }

    [Theory]
    [InlineData("*/*.log")]
    [InlineData("**/*.log")]
    public async Task A_name_that_is_not_UTF8_is_counted_once(string pattern)
    {
        Run(@"mkdir d $(printf '\376'); echo bad > d/$(printf '\377').log; echo one > d/a.log");
        await using var input = Start(pattern);
        await _sink.WaitAsync(1);
        Run("echo two > d/b.log"); // The next look finds it.
        Assert.Equal(["one", "two"], await _sink.WaitAsync(2));
        Assert.Equal(2, Refused(input, "name_not_utf8"));
    }

    [Fact]
    public async Task Own_links_are_followed()
    {
        Run("mkdir -p pods/a containers; echo one > pods/a/0; echo two > pods/a/1; ln -s \"$PWD/pods\" all");
        Run("ln -s ../all/a/0 containers/a.log; ln -s \"/proc/self/root$PWD/pods/a/1\" containers/b.log; ln -s c.log containers/c.log");
        await using var input = Start("containers/*.log");
        Assert.Equal(["one", "two"], (await _sink.WaitAsync(2)).Order());
        Assert.Throws<IOException>(() => FileOpener.Open(At("containers/c.log")));
    }

    [ToolFact("chown", asRoot: true)]
    [Trait(Tier.Name, Tier.System)]
    public async Task A_link_of_another_user_leads_only_to_files_of_this_user()
    {
        Run("""
            mkdir -p keys w/a; echo secret > keys/k.log; echo own > own; echo other > other; chown 1001 own other
            ln -s ../../keys/k.log w/a/file.log; ln -s ../keys w/directory; ln -s keys/k.log second; ln -s ../../second w/a/chain.log
            ln -s ../../own w/a/own.log; ln -s ../../other w/a/of-root.log
            chown -h 1001 w/a/file.log w/directory second w/a/own.log
            """);
        await using var input = Start("w/*/*.log");
        await _sink.WaitAsync(2);
        Run("echo last > w/a/last.log"); // The next look finds it.
        Assert.Equal(["last", "other", "own"], (await _sink.WaitAsync(3)).Order());
        Assert.Equal(3, Refused(input, "foreign_link"));
    }

    [ToolFact("chown", asRoot: true)]
    [Trait(Tier.Name, Tier.System)]
    public async Task A_refused_link_does_not_hide_the_file_to_which_it_leads()
    {
        Run("echo one > b.log; ln -s b.log a.log; chown -h 1001 a.log");
        await using var input = Start("a.log", "b.log");
        Assert.Equal(["one"], await _sink.WaitAsync(1));
        Assert.Equal(1, Refused(input, "foreign_link"));
    }

    [ToolFact("chown", asRoot: true)]
    [Trait(Tier.Name, Tier.System)]
    public async Task A_link_with_the_name_of_a_rotated_file_is_refused_too()
    {
        Run("echo one > a.log");
        await using (Start("*.log")) await _sink.WaitAsync(1);
        Run("mv a.log a.log.2; echo secret > key; ln -s key a.log.1; chown -h 1001 a.log.1; echo two > a.log");
        await using var input = Start("*.log");
        Assert.Equal(["one", "two"], await _sink.WaitAsync(2));
        Assert.Equal(1, Refused(input, "foreign_link"));
    }

    [ToolFact("chown", asRoot: true)]
    [Trait(Tier.Name, Tier.System)]
    public async Task Only_files_of_root_and_of_the_owners_of_a_log_are_its_rotated_files()
    {
        Run("echo one > a.log; chown 1001 a.log");
        await using (Start("a.log")) await _sink.WaitAsync(1);
        Run("""
            mv a.log a.log.5; echo earlier > a.log.4; echo root > a.log.3; echo owner > a.log.2; echo forged > a.log.1; echo two > a.log
            chown 1001 a.log.4; chown 1002 a.log.2 a.log; chown 1003 a.log.1
            for i in 4 3 2 1; do touch -d "+$((5 - i)) days" a.log.$i; done
            """);
        await using var input = Start("a.log");
        Assert.Equal(["one", "earlier", "root", "owner", "two"], await _sink.WaitAsync(5));
        Assert.Equal(1, Refused(input, "foreign_owner"));
    }

    [ToolFact("chown", asRoot: true)]
    [Trait(Tier.Name, Tier.System)]
    public async Task A_copy_of_another_user_does_not_continue_an_emptied_log()
    {
        Run("echo one > a.log");
        await using (Start("a.log")) await _sink.WaitAsync(1);
        Run("cp a.log a.log.1; echo forged >> a.log.1; chown 1001 a.log.1; echo two > a.log");
        await using var input = Start("a.log");
        Assert.Equal(["one", "two"], await _sink.WaitAsync(2));
        Assert.Single(input.Gaps.Texts());
    }

    [ToolFact("chown", asRoot: true)]
    [Trait(Tier.Name, Tier.System)]
    public async Task A_file_of_another_user_with_the_number_of_a_log_is_not_that_log()
    {
        Run("echo one > a.log");
        await using (Start("a.log")) await _sink.WaitAsync(1);
        Run("mv a.log other; echo forged >> other; chown 1001 other; echo two > a.log");
        await using var input = Start("a.log");
        Assert.Equal(["one", "two"], await _sink.WaitAsync(2));
        Assert.Single(input.Gaps.Texts());
    }

    [Fact]
    public async Task A_huge_rotated_file_does_not_keep_the_log_from_being_read()
    {
        Run("echo one > a.log");
        await using (Start("a.log")) await _sink.WaitAsync(1);
        Run("mv a.log a.log.1; truncate -s 1T a.log.1; echo two > a.log");
        await using var input = new RunningInput(new FilesOptions("logs") { Paths = [new(At("a.log"))] }, _sink, At("state"), new Hasty());
        Assert.Equal(["one", "two"], await _sink.WaitAsync(2));
    }

    public void Dispose() => Run("rm -r \"$PWD\""); // .NET cannot delete a name that is not UTF-8.

    private static long Refused(RunningInput input, string reason) => input.Input.Counters.Single(one => one.Reason == reason).Value;

    private string At(string name) => Path.Combine(_directory, name);

    private RunningInput Start(params string[] patterns) =>
        new(new FilesOptions("logs") { Paths = [.. patterns.Select(pattern => new FilePattern(At(pattern)))] }, _sink, At("state"));

    private void Run(string script)
    {
        using var shell = Process.Start(new ProcessStartInfo("/bin/sh", ["-ec", script]) { WorkingDirectory = _directory })!;
        Assert.True(shell.WaitForExit(Wait.Hang));
        Assert.Equal(0, shell.ExitCode);
    }

    /// <summary>A clock on which a minute passes in 60 ms.</summary>
    private sealed class Hasty : TimeProvider
    {
        public override long TimestampFrequency => System.TimestampFrequency / 1000;
    }
}
