using System.IO.MemoryMappedFiles;
using System.Runtime.Versioning;
using System.Security.Cryptography;
using System.Text;
using Massif.Configuration;
using Massif.Mis.Edge.Inputs.Integrity;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Integrity;

[SupportedOSPlatform("linux")]
public sealed class IntegrityInputTests
{
    [Fact]
    public async Task Changes_are_reported_with_old_and_new_values_but_without_contents()
    {
        await using var tree = new WatchedTree();
        var passwd = tree.Write("etc/passwd", "old secret");
        File.SetUnixFileMode(passwd, (UnixFileMode)0b110_000_000);
        tree.Write("etc/gone");
        Assert.Empty(await tree.StartAsync());

        tree.Write("etc/passwd", "new secret");
        File.SetUnixFileMode(passwd, (UnixFileMode)0b110_100_100);
        tree.Write("etc/deep/.hidden");
        File.Delete(tree["etc/gone"]);
        var events = await tree.ScanAsync();

        Assert.Equal(
            ["file_created etc/deep", "file_created etc/deep/.hidden", "file_changed etc/passwd", "file_removed etc/gone"],
            tree.Summary(events));
        string[] labels = ["changes", "old_sha256", "sha256", "old_mode", "mode", "owner"];
        Assert.Equal(
            ["content mode", DigestOf("old secret"), DigestOf("new secret"), "0600", "0644", Environment.UserName],
            labels.Select(label => events[2][$"labels.{label}"]));
        Assert.DoesNotContain(tree.Sink.Texts, text => text.Contains("secret", StringComparison.Ordinal));
        tree.Write("etc/deep/.hidden", "a new directory has notifications too");
        Assert.Equal(["file_changed etc/deep/.hidden"], tree.Summary(await tree.ScanAsync()));
        Assert.Empty(await tree.StartAsync());
    }

    [Theory]
    [InlineData(100, "content")]
    [InlineData(1, "ctime")] // Too large for a digest.
    public async Task A_change_during_a_stop_is_found_although_size_and_time_are_restored(long bytesMax, string changes)
    {
        await using var tree = new WatchedTree();
        tree.Options = tree.Options with { FileBytesMax = bytesMax };
        var (file, written) = (tree.Write("etc/a", "one"), new DateTime(2026, 1, 1, 0, 0, 0, DateTimeKind.Utc));
        File.SetLastWriteTimeUtc(file, written);
        await tree.StartAsync();
        await tree.StopAsync();
        var before = OpenEntry.StatusOf(file)!.Stamp;
        await Wait.UntilAsync(() => // The clock of a file system can be coarse.
        {
            File.SetLastWriteTimeUtc(tree.Write("etc/a", "two"), written);
            return OpenEntry.StatusOf(file)!.Stamp != before;
        });
        Assert.Equal(changes, Assert.Single(await tree.StartAsync())["labels.changes"]);
    }

    [Fact]
    public async Task The_same_contents_are_no_change_and_overlapping_paths_report_once()
    {
        await using var tree = new WatchedTree("etc", "etc/a", "etc/*");
        tree.Write("etc/a", "one");
        await tree.StartAsync();
        File.Move(tree.Write("etc/a.new", "one"), tree["etc/a"], overwrite: true);
        Assert.Empty(await tree.ScanAsync());
        tree.Write("etc/a", "two");
        Assert.Equal(["file_changed etc/a"], tree.Summary(await tree.ScanAsync()));
    }

    [Fact]
    public async Task A_path_that_does_not_exist_yet_is_watched()
    {
        await using var tree = new WatchedTree("home/*/.ssh/authorized_keys");
        await tree.StartAsync();
        tree.Write("home/bob/.ssh/authorized_keys");
        tree.Write("home/bob/.ssh/known_hosts");
        Assert.Equal(["file_created home/bob/.ssh/authorized_keys"], tree.Summary(await tree.ScanAsync()));
    }

    [Fact]
    public async Task A_write_without_a_notification_is_found_by_the_rescan()
    {
        await using var tree = new WatchedTree();
        var file = tree.Write("etc/a", "one");
        using var mapped = MemoryMappedFile.CreateFromFile(file);
        using var view = mapped.CreateViewAccessor();
        await tree.StartAsync();
        view.Write(0, (byte)'x');
        Assert.Empty(await tree.ScanAsync());
        Assert.Equal(["file_changed etc/a"], tree.Summary(await tree.ScanAsync(seconds: 300)));
    }

    [Fact]
    public async Task Other_settings_report_neither_the_files_that_they_add_nor_those_that_they_drop()
    {
        await using var tree = new WatchedTree("etc/a", "etc/b");
        Array.ForEach(["etc/a", "etc/c", "etc/d.swp"], name => tree.Write(name));
        await tree.StartAsync();
        await tree.StopAsync();
        tree.Write("etc/b");
        tree.Watch("etc");
        tree.Options = tree.Options with { Excluded = ["a", "*.swp"] };
        Assert.Equal(["file_created etc/b"], tree.Summary(await tree.StartAsync()));
        tree.Write("etc/d.swp", "excluded");
        Assert.Empty(await tree.ScanAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_lost_baseline_is_reported_once(bool isDeleted)
    {
        await using var tree = new WatchedTree();
        tree.Write("etc/a");
        await tree.StartAsync();
        await tree.StopAsync();
        if (isDeleted) Directory.Delete(tree.State, recursive: true);
        else await File.AppendAllTextAsync(Path.Combine(tree.State, "baseline"), "x");
        Assert.Equal("baseline_lost", Assert.Single(await tree.StartAsync())["event.action"]);
        Assert.Empty(await tree.StartAsync());
    }

    [Fact]
    public async Task A_report_that_was_not_durable_is_repeated_with_its_mark_even_if_the_change_was_undone()
    {
        await using var tree = new WatchedTree();
        await tree.StartAsync();
        await tree.StopAsync();
        tree.Write("etc/a");
        tree.Sink.HasMarks = false; // It would drop the repeat.
        tree.Sink.OnDurable = () => Task.FromCanceled(new(canceled: true));
        tree.Begin();
        await tree.Sink.WaitAsync(1);
        await tree.StopAsync();
        File.Delete(tree["etc/a"]);
        tree.Sink.OnDurable = () => Task.CompletedTask;

        Assert.Equal(["file_created etc/a", "file_created etc/a", "file_removed etc/a"], tree.Summary(await tree.StartAsync()));
        Assert.Equal((tree.Sink.Marks[0], tree.Sink.Texts[0]), (tree.Sink.Marks[1], tree.Sink.Texts[1]));
        Assert.NotEqual(tree.Sink.Marks[0].Origin, tree.Sink.Marks[2].Origin); // A restored state must not reuse a stored mark.
    }

    [Fact]
    public async Task Changes_are_reported_although_the_baseline_cannot_be_saved()
    {
        await using var tree = new WatchedTree();
        tree.Write("data/inputs/watch", "not a directory");
        await tree.StartAsync();
        tree.Write("etc/a");
        Assert.Equal(["file_created etc/a"], tree.Summary(await tree.ScanAsync()));
        Assert.StartsWith("cannot save the baseline", tree.Input.Warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("paths: [etc]", "is not a path that can be watched")]
    [InlineData("paths: [/etc/**/a]", "is not a path that can be watched")]
    [InlineData("paths: []", "has 0 items")]
    [InlineData("once: true", "each machine has its own files")]
    public void Wrong_settings_are_named(string setting, string expected)
    {
        var errors = new ConfigErrors();
        EdgeOptions.Read(YamlDocument.Parse("node.yaml", $"integrity: [{{name: a, {setting}}}]", errors)!);
        Assert.Contains(expected, Assert.Single(errors.Items).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void One_line_turns_it_on_for_an_agent()
    {
        using var directory = new TemporaryDirectory();
        var file = directory.Write("agent.yaml", "send_to: edge1.example:2514\ninputs:\n  integrity: [{name: integrity}]\n");
        var (options, errors) = Edge.Agent.AgentOptions.Load(file);
        Assert.Empty(errors);
        Assert.Contains("/etc/sudoers.d", Assert.IsType<IntegrityOptions>(Assert.Single(options!.Inputs)).Paths);
    }

    private static string DigestOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
