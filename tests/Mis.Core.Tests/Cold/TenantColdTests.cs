using Massif.Archive;
using Massif.Client;
using Massif.Domain;
using Massif.Mis.Core.Cold;
using NSec.Cryptography;

namespace Massif.Mis.Core.Tests;

/// <summary>The keys, signatures and objects of a tenant are its own.</summary>
public sealed class TenantColdTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly string _root = Directory.CreateTempSubdirectory("massif-tenant-cold-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void One_core_cannot_give_another_a_key_unless_too_few_are_older()
    {
        var (real, forged) = (TenantKey.Create("acme"), TenantKey.Create("beta"));
        CoreTenantKeys[] peers = [new("core1", [real, forged], null), new("core2", [real], null), new("core3", [], "down")];
        Assert.Equal([real], TenantKeyModule.Choose(peers, older: ["core1", "core2", "core3"], new(1)));
        Assert.Equal([real], TenantKeyModule.Choose(peers, older: ["core2"], new(1)));
        Assert.Equal([real, forged], TenantKeyModule.Choose(peers, older: ["core1"], new(1)));
    }

    [Fact]
    public void The_signature_of_a_tenants_object_vouches_for_no_other_tenant()
    {
        using var key = Key.Create(SignatureAlgorithm.Ed25519);
        var entry = new ColdObject("object-0", "", 1, 2, 0, 0, 0, Events: 1, 1, 1, 1, "");
        var signature = ColdSigning.Sign("acme/test", "origin", "core1", key, entry);
        var timeline = new ColdTimeline("test", null, [new(0, new HashSet<string> { signature.Key })]);
        Assert.True(timeline.For("acme").Knows(signature));
        Assert.False(timeline.For("beta").Knows(signature));
        Assert.False(timeline.For("default").Knows(signature with { Domain = "test" }));
    }

    [Fact]
    public async Task A_removal_deletes_only_the_tenants_objects_in_this_domain_and_counts_the_locked_ones()
    {
        const string Own = "0123456789abcdef-9f86d081"; // The tag of the domain "test".
        string[] staying =
            [$"{Own}/a", $"tenants/acme-2/{Own}/a", "tenants/acme/0123456789abcdef-00000000/a", $"tenants/acme/{Own}/locked"];
        using var whole = new DirectoryStore(_root);
        foreach (var name in staying.Append($"tenants/acme/{Own}/a")) await whole.CreateAsync(name, new MemoryStream([1]), null, default);

        using var store = new TenantStore(new LockingStore(whole), "acme");
        Assert.Equal(new(1, Now.AddDays(1)), await RemovedObjects.DeleteAsync(store, "test", Now, default));
        Assert.Equivalent(staying, await whole.ListAsync("", default).ToListAsync(), strict: true);
        Assert.Equal(new(0, null), await RemovedObjects.DeleteAsync(store, "test", Now.AddDays(2), default));
    }

    /// <summary>Reports a lock on each object with the name "locked".</summary>
    private sealed class LockingStore(IColdStore store) : IColdStore
    {
        public string Url => store.Url;

        public async Task<StoredObject?> FindAsync(string name, string? version, CancellationToken cancel) =>
            await store.FindAsync(name, version, cancel) is { } stored
                ? stored with { LockedUntil = name.EndsWith("locked", StringComparison.Ordinal) ? Now.AddDays(1) : null }
                : null;

        public Task DeleteAsync(string name, string? version, CancellationToken cancel) => store.DeleteAsync(name, version, cancel);

        public IAsyncEnumerable<string> ListAsync(string prefix, CancellationToken cancel) => store.ListAsync(prefix, cancel);

        public Task<StoredObject> CreateAsync(string name, Stream seekableContent, DateTimeOffset? lockUntil, CancellationToken cancel) =>
            throw new NotSupportedException();

        public Task ReadAsync(string name, string? version, long offset, Memory<byte> bytes, CancellationToken cancel) =>
            throw new NotSupportedException();

        public Task<StoredObject> LockAsync(string name, string? version, DateTimeOffset until, CancellationToken cancel) =>
            throw new NotSupportedException();

        public Task<string?> TestLockAsync(CancellationToken cancel) => throw new NotSupportedException();

        public void Dispose() => store.Dispose();
    }
}
