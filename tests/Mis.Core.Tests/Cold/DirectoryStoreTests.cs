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
        await File.WriteAllTextAsync(At("cold/.massif/crashed"), "x");
        await File.WriteAllTextAsync(At("cold/.massif/running"), "x");
        File.SetLastWriteTimeUtc(At("cold/.massif/crashed"), DateTime.UtcNow.AddDays(-1));
        await store.PutAsync("a", [1]);
        Assert.Equal([At("cold/.massif/running")], Directory.GetFiles(At("cold/.massif")));
        Assert.Equal(["a"], await store.ListAsync("", default).ToListAsync());
    }

    [Fact]
    public async Task A_name_cannot_leave_the_store()
    {
        using var store = Open();
        await store.PutAsync("../a", [1]).FailsAsync("invalid object name");
        await store.PutAsync(At("a"), [1]).FailsAsync("invalid object name");
    }

    [ToolFact("mkfifo")]
    [Trait(Tier.Name, Tier.System)]
    public async Task A_system_call_that_hangs_is_an_outage()
    {
        using var mkfifo = Process.Start("mkfifo", [At("a")]);
        await mkfifo.WaitForExitAsync();
        using var store = new DirectoryStore(_root) { Timeout = TimeSpan.FromMilliseconds(100) };
        await store.GetAsync("a", 0, 1).FailsAsync("did not respond");
        File.OpenHandle(At("a"), FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite).Dispose(); // Releases the blocked thread.
    }

    private string At(string name) => Path.Combine(_root, name);

    private IColdStore Open() => ColdStores.Open(new($"file://{At("cold")}", "") { SeenFile = At("seen") });
}
