using System.Security.Cryptography;
using Massif.Archive;

namespace Massif.Mis.Core.Tests.Cold;

/// <summary>What every cold store must do.</summary>
internal static class ColdStoreContract
{
    /// <param name="open">Opens the same store, which is empty at first, as another core would.</param>
    public static async Task CheckAsync(Func<IColdStore> open)
    {
        using var store = open();
        await ReadsRangesAsync(store);
        await ListsByPrefixAsync(store);
        await FirstWriterWinsAsync(open);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => store.FindAsync("a", null, new(canceled: true)));
    }

    public static Task<StoredObject> PutAsync(this IColdStore store, string name, byte[] bytes, DateTimeOffset? until = null) =>
        store.CreateAsync(name, new MemoryStream(bytes) { Position = bytes.Length }, until, default);

    public static async Task<byte[]> GetAsync(this IColdStore store, string name, long offset, long length, string? version = null)
    {
        var bytes = new byte[length];
        await store.ReadAsync(name, version, offset, bytes, default);
        return bytes;
    }

    public static async Task FailsAsync(this Task call, string cause, bool isLost = false)
    {
        var error = await Assert.ThrowsAsync<ColdStoreException>(() => call);
        Assert.True(error.Message.Contains(cause, StringComparison.Ordinal) && error.IsLost == isLost, error.Message);
    }

    /// <summary>Checks that every call fails, and that none reports a loss.</summary>
    public static async Task IsOutageAsync(this IColdStore store, string cause)
    {
        await store.FindAsync("a", null, default).FailsAsync(cause);
        await store.GetAsync("a", 0, 1).FailsAsync(cause);
        await store.PutAsync("b", [1]).FailsAsync(cause);
        await store.LockAsync("a", null, DateTimeOffset.UtcNow, default).FailsAsync(cause);
        await store.DeleteAsync("a", null, default).FailsAsync(cause);
        await store.ListAsync("", default).ToListAsync().AsTask().FailsAsync(cause);
    }

    private static async Task ReadsRangesAsync(IColdStore store)
    {
        const string Name = "ab/c-1.seg";
        Assert.Null(await store.FindAsync(Name, null, default));
        Assert.Empty(await store.ListAsync("", default).ToListAsync());
        var bytes = RandomNumberGenerator.GetBytes(5_000_000);
        var stored = await store.PutAsync(Name, bytes);
        Assert.Equal(new(bytes.Length, stored.Version, null) { Stamp = stored.Stamp }, stored);
        var listed = Assert.Single(await store.ListLengthsAsync(Name, default).ToListAsync());
        Assert.Equal(new(Name, stored.Version, bytes.Length) { Stamp = stored.Stamp }, listed);
        Assert.Equal(stored, await store.PutAsync(Name, [1]));
        Assert.Equal(stored, await store.FindAsync(Name, stored.Version, default));
        Assert.Equal(SHA256.HashData(bytes), SHA256.HashData(await store.GetAsync(Name, 0, bytes.Length)));
        Assert.Equal(bytes[^9..], await store.GetAsync(Name, bytes.Length - 9, 9, stored.Version));
        await store.GetAsync(Name, bytes.Length - 9, 10).FailsAsync("too short", isLost: true);
        await store.GetAsync(Name, bytes.Length, 1).FailsAsync("too short", isLost: true);

        await store.DeleteAsync(Name, null, default);
        Assert.Null(await store.FindAsync(Name, stored.Version, default));
        await store.DeleteAsync(Name, stored.Version, default);
        await store.GetAsync(Name, 0, 1, stored.Version).FailsAsync("missing", isLost: true);
        await store.LockAsync(Name, null, DateTimeOffset.UtcNow, default).FailsAsync("missing", isLost: true);
        var replaced = await store.PutAsync(Name, []);
        Assert.Equal(0, replaced.Length);
        Assert.NotNull(replaced.Stamp);
        await store.GetAsync(Name, 0, 1).FailsAsync("too short", isLost: true);
        await store.DeleteAsync(Name, null, default);
    }

    private static async Task ListsByPrefixAsync(IColdStore store)
    {
        string[] names = ["x/a/1", "x/ab", "x/b", "y"];
        foreach (var name in names) await store.PutAsync(name, [1]);
        foreach (var (prefix, count) in new[] { ("", 4), ("x/", 3), ("x/a", 2), ("x/a/", 1), ("z/", 0) })
            Assert.Equal(names[..count], await store.ListAsync(prefix, default).Order(StringComparer.Ordinal).ToListAsync());
        Assert.Equal([("x/b", 1L)], await store.ListLengthsAsync("x/b", default).Select(one => (one.Name, one.Length)).ToListAsync());
    }

    private static async Task FirstWriterWinsAsync(Func<IColdStore> open)
    {
        var results = await Task.WhenAll(Enumerable.Range(1, 8).Select(async length =>
        {
            using var store = open();
            var stored = await store.PutAsync("race", [.. Enumerable.Repeat((byte)length, length)]);
            Assert.All(await store.GetAsync("race", 0, stored.Length, stored.Version), one => Assert.Equal(stored.Length, one));
            return stored with { Stamp = null }; // That of a file changes when its temporary name is removed.
        }));
        Assert.Single(results.Distinct());
    }
}
