using System.Globalization;

namespace Massif.Mis.Edge.Tests.Inputs.Integrity;

/// <summary>Other users can create anything in a watched directory.</summary>
public sealed class HostileTreeTests
{
    [Fact]
    public async Task Links_are_reported_and_never_followed()
    {
        await using var tree = new WatchedTree("etc", "home/*/.ssh/authorized_keys");
        tree.Write("private/authorized_keys");
        tree.Write("home/bob/a");
        File.CreateSymbolicLink(tree["etc/link"], "../private");
        await tree.StartAsync();
        File.Delete(tree["etc/link"]);
        File.CreateSymbolicLink(tree["etc/link"], "../private/authorized_keys");
        File.CreateSymbolicLink(tree["home/bob/.ssh"], tree["private"]);

        var events = await tree.ScanAsync();
        Assert.Equal(["file_changed etc/link", "file_created home/bob/.ssh", "file_not_watched home/bob/.ssh"], tree.Summary(events));
        string[] labels = ["changes", "old_target", "target", "sha256"];
        Assert.Equal(["target", "../private", "../private/authorized_keys", ""], labels.Select(label => events[0][$"labels.{label}"]));
        tree.Write("private/authorized_keys", "changed");
        Assert.Empty(await tree.StartAsync());
    }

    [Fact]
    public async Task A_directory_that_systemd_hides_is_reported_instead_of_read_as_empty()
    {
        await using var tree = new WatchedTree("my home/*/.ssh/authorized_keys");
        var key = tree.Write("my home/bob/.ssh/authorized_keys");
        await tree.StartAsync();
        await tree.StopAsync();
        File.Delete(key);
        var home = tree["my home"].Replace(" ", @"\040", StringComparison.Ordinal);
        tree.Write("proc/self/mountinfo", $"""
            90 80 8:1 / / ro,relatime shared:1 - ext4 /dev/sda1 rw
            91 90 0:25 /systemd/inaccessible/dir {home} ro,nosuid,nodev,noexec shared:2 master:5 - tmpfs tmpfs rw,mode=755
            """);

        Assert.Equal(["file_not_watched my home"], tree.Summary(await tree.StartAsync()));
        await Wait.UntilAsync(() => Task.FromResult(tree.Input.Warning is not null), () => "no warning");
        Assert.Contains("ProtectHome=read-only", tree.Input.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pipes_huge_files_and_odd_names_are_reported()
    {
        await using var tree = new WatchedTree();
        await tree.StartAsync();
        await tree.RunAsync("""mkfifo etc/a; truncate -s 1T etc/b; printf x >"$(printf 'etc/c\377"')" """);
        var events = await tree.ScanAsync();
        Assert.Equal(["file_created etc/a", "file_created etc/b", "file_created etc/c\\xff\""], tree.Summary(events));
        Assert.Equal([("pipe", 0), ("file", 0), ("file", 64)], events.Select(one => (one["labels.type"], one["labels.sha256"].Length)));
        Assert.Empty(await tree.StartAsync());
        await tree.RunAsync("rm etc/c*"); // .NET cannot.
    }

    [Fact]
    public Task A_crowded_directory_is_named_and_hides_nothing_else() => CrowdAsync(filesMax: 100, files: 150);

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public Task A_directory_of_a_million_files_is_named_and_hides_nothing_else() => CrowdAsync(filesMax: 25_000, files: 1_000_000);

    [Fact]
    public async Task A_user_who_takes_all_places_does_not_hide_the_files_of_another()
    {
        await using var tree = new WatchedTree("home/*", "etc");
        tree.Options = tree.Options with { FilesMax = 100 };
        await tree.StartAsync();
        for (var i = 0; i < 150; i++) tree.Write($"home/eve/{i / 50}/{i}");
        var flood = tree.Summary(await tree.ScanAsync());
        Assert.Equal((101, "file_not_watched home/eve"), (flood.Count, flood[^1]));

        tree.Write("home/zoe/key");
        tree.Write("etc/a");
        Assert.Equal(["file_created home/zoe", "file_created home/zoe/key", "file_created etc/a"], tree.Summary(await tree.ScanAsync()));
    }

    [Fact]
    public async Task A_change_is_found_although_its_notification_was_lost_in_a_flood()
    {
        await using var tree = new WatchedTree("etc", "busy");
        string[] busy = [tree.Write("busy/a"), tree.Write("busy/b")];
        await tree.StartAsync();
        var queued = int.Parse(await File.ReadAllTextAsync("/proc/sys/fs/inotify/max_queued_events"), CultureInfo.InvariantCulture);
        for (var i = 0; i <= queued; i++) File.SetLastWriteTimeUtc(busy[i % 2], DateTime.UnixEpoch);
        tree.Write("etc/a");
        Assert.Equal(["file_created etc/a"], tree.Summary(await tree.ScanAsync()));
    }

    [Fact]
    public async Task What_a_guard_denies_is_named_and_is_not_new_when_it_is_allowed_later()
    {
        await using var tree = new WatchedTree();
        tree.Write("etc/keys/old");
        tree.Guard = path => path == tree["etc/keys"] ? "it belongs to Massif" : null;
        Assert.Equal("it belongs to Massif", Assert.Single(await tree.StartAsync())["event.reason"]);
        Assert.Empty(await tree.StartAsync());
        tree.Guard = null;
        Assert.Empty(await tree.StartAsync());
        Assert.Null(tree.Input.Warning);
    }

    [Fact]
    public async Task The_data_of_the_node_is_not_watched()
    {
        await using var tree = new WatchedTree("*");
        await tree.StartAsync();
        tree.Write("data/queue");
        Assert.Empty(await tree.ScanAsync(seconds: 300));
        tree.Watch("data/queue");
        Assert.Contains("cannot be watched", (await Assert.ThrowsAsync<IOException>(tree.StartAsync)).Message, StringComparison.Ordinal);
    }

    private static async Task CrowdAsync(int filesMax, int files)
    {
        await using var tree = new WatchedTree();
        tree.Options = tree.Options with { FilesMax = filesMax };
        tree.Write("etc/crowd/known");
        await tree.StartAsync();
        await tree.RunAsync($"cd etc/crowd; seq {files} | xargs touch; echo >known; touch planted ../other");
        Assert.Equal(
            ["file_changed etc/crowd/known", "file_created etc/other", "file_not_watched etc/crowd"], tree.Summary(await tree.ScanAsync()));
        Assert.Contains("etc/crowd can go unnoticed: it has more entries than", tree.Input.Warning, StringComparison.Ordinal);

        await tree.RunAsync($"cd etc/crowd; seq {files} | xargs rm");
        Assert.Equal(["file_created etc/crowd/planted"], tree.Summary(await tree.ScanAsync()));
    }
}
