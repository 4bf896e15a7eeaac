namespace Massif.Archive.Tests;

/// <summary>Three tenants share a directory store. With the same key and events, only the prefixes keep them apart.</summary>
public sealed class TenantColdExpiryTests : IDisposable
{
    private readonly string _root = Scratch.CreateDirectory("massif-tenant-expiry-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public async Task Expiry_and_a_hold_concern_only_the_objects_of_their_tenant()
    {
        using var store = new DirectoryStore(_root);
        using ColdCore provider = new(store), acme = new(PartOf("acme")), held = new(PartOf("acme-2"));
        held.Open.Held.Source = new OneHold(new(null, held.Now));
        foreach (var core in new[] { provider, acme, held })
        {
            core.Add(4);
            core.Offload();
        }

        var (count, events) = (held.Objects.Count, held.Events());
        Assert.Equal((3 * count, count), (CountFiles(""), CountFiles("tenants/acme")));

        Assert.Equal(count, await ExpireAsync(provider));
        Assert.Equal(2 * count, CountFiles(""));
        Assert.Equal(count, await ExpireAsync(acme));
        Assert.Equal(0, await ExpireAsync(held));
        Assert.Equal((count, count), (CountFiles(""), CountFiles("tenants/acme-2")));
        Assert.Equal(events, held.Events().Take(events.Count));

        TenantStore PartOf(string tenant) => new(store, tenant) { IsShared = true };
    }

    private static Task<int> ExpireAsync(ColdCore core)
    {
        core.Archive.Time.Pass(TimeSpan.FromDays(100));
        core.Add(1);
        core.Settle();
        return core.Tier.SweepAsync([], core.Now, default);
    }

    private int CountFiles(string part) => Directory.GetFiles(Path.Combine(_root, part), "*", SearchOption.AllDirectories).Length;

    private sealed record OneHold(HeldPeriod Hold) : IArchiveHolds
    {
        public IReadOnlyList<HeldPeriod> Current => [Hold];

        public bool Confirm() => true;
    }
}
