using Massif.Ledger;
using Massif.Mis.Core.Healing;

namespace Massif.Mis.Core.Tests;

/// <summary>Each of 1,000 seals covers one position. The even ones are acme's, the odd ones beta's, and 500 has no body.</summary>
public sealed class SealCacheTests
{
    private const ulong Seals = 1_000, Missing = 500;

    private int _read;

    [Fact]
    public void All_tenants_together_read_each_seal_once_and_get_what_they_would_alone()
    {
        var cache = new SealCache();
        foreach (var tenant in new[] { "acme", "beta", "idle" })
        {
            Assert.Equal(Describe(Generate(700), tenant, 700), Read(cache, tenant, 700));
            Assert.Equal(Describe(Generate(1), tenant, 1), Read(cache, tenant, 1));
        }

        Assert.Equal((int)Seals + 2, _read); // A missing body may have come since, so each tenant asks for it.
    }

    [Fact]
    public void Beyond_its_limit_only_tenants_with_batches_read_again()
    {
        var cache = new SealCache(maxBatches: 10);
        Read(cache, "acme", 1);
        _read = 0;
        Assert.Equal(Describe(Generate(1), "idle", 1), Read(cache, "idle", 1));
        Assert.Equal(1, _read);
        Assert.Equal(Describe(Generate(1), "beta", 1), Read(cache, "beta", 1));
    }

    [Fact]
    public void Another_origin_is_read_again()
    {
        var cache = new SealCache();
        Read(cache, "acme", 1);
        Assert.Empty(cache.Read("restored", 1, "acme", _ => []));
    }

    private static IEnumerable<SealedRange> Generate(ulong first)
    {
        for (var position = first; position <= Seals; position++)
        {
            var batch = new SealedBatch(position, 0, new("edge", 0, position, 0), 0, []) { Tenant = position % 2 == 0 ? "acme" : "beta" };
            yield return new(position, position, position == Missing ? null : [batch]);
        }
    }

    /// <summary>Returns a character for each position: whether it is unknown, the tenant's, or not.</summary>
    private static string Describe(IEnumerable<SealedRange> ranges, string tenant, ulong first) => string.Concat(
        from range in ranges
        from position in Enumerable.Range((int)range.First, (int)(range.Last + 1 - range.First)).Select(number => (ulong)number)
        where position >= first
        select range.Batches is null ? '?' : range.Batches.Any(one => one.Position == position && one.Tenant == tenant) ? 'x' : '.');

    private string Read(SealCache cache, string tenant, ulong first) =>
        Describe(cache.Read("origin", first, tenant, from => Generate(from).Where(_ => ++_read > 0)), tenant, first);
}
