namespace Massif.Archive.Tests;

/// <summary>Events and seals are swept by the same code, which these tests reach through a shelf.</summary>
public sealed class SweepTests : IDisposable
{
    private const long Second = 1_000_000_000;

    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddYears(50);

    private readonly MemoryStore _store = new();
    private readonly ColdShelf _shelf;

    public SweepTests() => _shelf = new(new(_store, () => [new byte[32]]) { Domain = "test" }, days: 1);

    public void Dispose() => _store.Dispose();

    [Fact]
    public async Task An_object_on_hold_stops_no_other_deletion_and_is_counted_until_it_is_gone()
    {
        var held = (await PutExpiredAsync())[1];
        _store.BeforeDelete = name =>
        {
            if (name == held) throw new ColdStoreException("it has a legal hold");
        };
        Assert.Equal(4, await _shelf.SweepAsync(Now, Now, default));
        Assert.Equal([held], _store.Objects.Keys);
        Assert.Equal(new(1, $"{held}: it has a legal hold"), _shelf.Swept.Undeletable);

        _store.BeforeDelete = _ => { };
        await _shelf.SweepAsync(Now, Now, default);
        Assert.Equal((5, 0), (_shelf.Swept.Deleted, _shelf.Swept.Undeletable.Count));
    }

    [Fact]
    public async Task An_outage_ends_the_sweep_and_keeps_the_count_of_its_deletions()
    {
        var third = (await PutExpiredAsync())[2];
        _store.BeforeDelete = name =>
        {
            _store.IsDown = name == third;
            if (_store.IsDown) throw new ColdStoreException("the store is down");
        };
        await Assert.ThrowsAsync<ColdStoreException>(() => _shelf.SweepAsync(Now, Now, default));
        Assert.Equal((2, 0), (_shelf.Swept.Deleted, _shelf.Swept.Undeletable.Count));
    }

    private async Task<List<string>> PutExpiredAsync()
    {
        for (var i = 1; i <= 5; i++) await _shelf.PutAsync(($"0{i}", i * Second), new byte[i], _ => true, Now, default);
        return [.. _store.Objects.Keys.Order(StringComparer.Ordinal)];
    }
}
