using System.Diagnostics;
using Massif.Archive;
using Massif.Mis.Core.Cold;

namespace Massif.Mis.Core.Tests.Cold;

public sealed class DirectoryStoreTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("massif-store-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public Task It_meets_the_contract() => ColdStoreContract.CheckAsync(Open);

    [Fact]
    public async Task An_unmounted_store_is_an_outage_also_after_a_restart()
    {
        using var store = Open();
        await store.GetAsync("a", 0, 1).FailsAsync("not mounted");
        await store.PutAsync("a", [7]);
        Directory.Move(At("cold"), At("away"));
        await store.IsOutageAsync("not mounted");
        Directory.CreateDirectory(At("cold"));
        using var restarted = Open();
        await restarted.IsOutageAsync("not mounted");

        Directory.Delete(At("cold")); // This fails if anything was written to the mount point.
        Directory.Move(At("away"), At("cold"));
        Assert.Equal([7], await restarted.GetAsync("a", 0, 1));
    }

    [Fact]
    public async Task Only_abandoned_uploads_are_deleted()
    {
        using var store = Open();
        Directory.CreateDirectory(At("cold/.massif"));
        var crashed = WriteOld($"cold/.massif/{Guid.NewGuid():N}");
        var foreign = WriteOld("cold/.massif/notes");
        var running = At($"cold/.massif/{Guid.NewGuid():N}");
        await File.WriteAllTextAsync(running, "x");
        await store.PutAsync("a", [1]);
        Assert.False(File.Exists(crashed));
        Assert.Equal([running, foreign], Directory.GetFiles(At("cold/.massif")).Order(StringComparer.Ordinal));
        Assert.Equal(["a"], await store.ListAsync("", default).ToListAsync());
    }

    [Fact]
    public async Task A_name_cannot_leave_the_store()
    {
        using var store = Open();
        await store.PutAsync("../a", [1]).FailsAsync("invalid object name");
        await store.PutAsync(At("a"), [1]).FailsAsync("invalid object name");
    }

    [Fact]
    public async Task A_link_in_place_of_the_staging_directory_stops_only_uploads()
    {
        using var store = Open();
        await store.PutAsync("a", [1]);
        var own = WriteOld($"own/{Guid.NewGuid():N}");
        Directory.Delete(At("cold/.massif"));
        Directory.CreateSymbolicLink(At("cold/.massif"), At("own"));
        await store.PutAsync("b", [1]).FailsAsync("cold/.massif is not a directory");
        Assert.Equal([own], Directory.GetFileSystemEntries(At("own")));
        Assert.Equal([1], await store.GetAsync("a", 0, 1));
    }

    [Fact]
    public async Task A_link_in_place_of_a_directory_is_not_followed()
    {
        using var store = Open();
        await store.PutAsync("key/a", [1]);
        var own = WriteOld("own/file");
        Directory.CreateSymbolicLink(At("cold/key/day"), At("own"));
        const string Cause = "cold/key/day is not a directory";
        await store.FindAsync("key/day/file", null, default).FailsAsync(Cause);
        await store.GetAsync("key/day/file", 0, 1).FailsAsync(Cause);
        await store.DeleteAsync("key/day/file", null, default).FailsAsync(Cause);
        await store.PutAsync("key/day/below/new", [1]).FailsAsync(Cause);
        Assert.Equal(["key/a"], await store.ListAsync("", default).ToListAsync());
        Assert.Empty(await store.ListAsync("key/day/", default).ToListAsync());
        Assert.Equal([own], Directory.GetFileSystemEntries(At("own")));
    }

    [Fact]
    public async Task A_link_in_place_of_an_object_is_a_damaged_object()
    {
        var own = WriteOld("own/file");
        await CheckIrregularObjectAsync(path => Task.FromResult(File.CreateSymbolicLink(path, own)));
        Assert.Equal("x", await File.ReadAllTextAsync(own));
    }

    [ToolFact("mkfifo")]
    [Trait(Tier.Name, Tier.System)]
    public Task A_pipe_in_place_of_an_object_is_a_damaged_object() => CheckIrregularObjectAsync(async path =>
    {
        using var mkfifo = Process.Start("mkfifo", [path]);
        await mkfifo.WaitForExitAsync();
    });

    [Fact]
    public async Task The_configured_path_may_be_a_link()
    {
        Directory.CreateSymbolicLink(At("cold"), Directory.CreateDirectory(At("mount")).FullName);
        using var store = Open();
        await store.PutAsync("a", [1]);
        Assert.True(File.Exists(At("mount/a")));
    }

    [Fact]
    public async Task A_listing_continues_after_pages_of_garbage()
    {
        using var store = Open();
        await store.PutAsync("day/a", [1]);
        for (var i = 0; i < 2_500; i++) await File.WriteAllBytesAsync(At($"cold/GARBAGE-{i}"), []);
        await store.PutAsync("z", [1]);
        Assert.Equal(["day/a", "z"], await store.ListAsync("", default).Order(StringComparer.Ordinal).ToListAsync());
    }

    [Fact]
    public async Task A_call_that_hangs_is_an_outage()
    {
        var release = new TaskCompletionSource();
        using var content = new HangingStream(release.Task);
        Directory.CreateDirectory(At("cold/.massif"));
        using var store = new DirectoryStore(At("cold")) { Timeout = TimeSpan.FromMilliseconds(100) };
        await store.CreateAsync("a", content, null, default).FailsAsync("did not respond");
        release.SetCanceled();
        await Wait.UntilAsync(() => Directory.GetFiles(At("cold/.massif")).Length == 0);
    }

    private async Task CheckIrregularObjectAsync(Func<string, Task> create)
    {
        using var store = Open();
        await store.PutAsync("a", [1]);
        await create(At("cold/b"));
        Assert.Equal(0, (await store.FindAsync("b", null, default))?.Length);
        Assert.Equal(0, (await store.PutAsync("b", [1, 2])).Length);
        await store.GetAsync("b", 0, 1).FailsAsync("is not a regular file", isLost: true);
        Assert.Equal(["a"], await store.ListAsync("", default).ToListAsync());
        await store.DeleteAsync("b", null, default);
        Assert.Null(await store.FindAsync("b", null, default));
    }

    private string WriteOld(string name)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(At(name))!);
        File.WriteAllText(At(name), "x");
        File.SetLastWriteTimeUtc(At(name), DateTime.UtcNow.AddDays(-1));
        return At(name);
    }

    private string At(string name) => Path.Combine(_root, name);

    private IColdStore Open() => ColdStores.Open(new($"file://{At("cold")}", "") { SeenFile = At("seen") });

    private sealed class HangingStream(Task release) : MemoryStream
    {
        public override long Length => 0;

        public override void CopyTo(Stream destination, int bufferSize) => release.Wait();
    }
}
