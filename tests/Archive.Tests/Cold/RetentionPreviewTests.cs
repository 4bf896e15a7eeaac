namespace Massif.Archive.Tests;

public sealed class RetentionPreviewTests : IDisposable
{
    private const int Batches = 45, Events = Batches * 12;

    private readonly MemoryStore _store = new();
    private readonly ColdCore _core;

    public RetentionPreviewTests()
    {
        _core = new(_store);
        _core.Add(Batches);
    }

    public void Dispose()
    {
        _core.Dispose();
        _store.Dispose();
    }

    [Fact]
    public void Each_expired_event_is_counted_once_wherever_it_is()
    {
        Assert.Equal(Events, Expired(_ => DateTimeOffset.MaxValue));
        _core.Settle();
        Assert.Equal(Events, Expired(_ => DateTimeOffset.MaxValue));
        _core.Offload();
        Assert.Equal(Events, Expired(_ => DateTimeOffset.MaxValue));
        Assert.Equal(0, Expired(_ => DateTimeOffset.UnixEpoch));
        var payments = _core.Tier.List("payments", long.MaxValue).Sum(entry => entry.Events);
        Assert.InRange(payments, 1, Events - 1);
        Assert.Equal(payments, Expired(channel => channel == "payments" ? DateTimeOffset.MaxValue : null));
    }

    [Fact]
    public void A_shortening_counts_events_whose_deletion_is_only_delayed_by_downtime()
    {
        var afterDowntime = DateTimeOffset.UnixEpoch.AddYears(100);
        Assert.Equal(Events, Count(days: 7));
        Assert.Equal(0, Count(days: 400));

        long Count(int days) =>
            RetentionPreview.OfChange(_core.Open, _ => 400, _ => days, afterDowntime).FindExpired().Sum(piece => piece.Events);
    }

    [Fact]
    public async Task An_object_is_unreachable_without_its_key_or_a_copy_in_the_new_store()
    {
        _core.Offload();
        var preview = new RetentionPreview(_core.Open, _ => null);
        using var moved = new MemoryStore();
        foreach (var entry in _core.Objects.Skip(1)) moved.Objects[entry.AsCopy(7).Name] = new byte[entry.Length];
        moved.Objects[_core.Objects[0].AsCopy(8).Name] = [1]; // Like a signature, it has the object's stem.
        Assert.Equal(_core.Objects[0].Events, Assert.Single(await preview.FindUnreachableAsync(moved, true, _ => true, default)).Events);
        Assert.Empty(await preview.FindUnreachableAsync(_store, false, _ => true, default));
        Assert.Equal(Events, (await preview.FindUnreachableAsync(_store, false, _ => false, default)).Sum(piece => piece.Events));
        Assert.Equal(Events, (await preview.FindUnreachableAsync(null, true, _ => true, default)).Sum(piece => piece.Events));
    }

    [Fact]
    public async Task Older_objects_in_a_new_store_are_found_unless_the_catalog_has_them()
    {
        _core.Offload();
        using var empty = new ColdCore(_store);
        Assert.Equal(_core.Objects.Count, await CountAsync(empty, DateTimeOffset.MaxValue));
        Assert.Equal(0, await CountAsync(empty, DateTimeOffset.UnixEpoch));
        Assert.Equal(0, await CountAsync(_core, DateTimeOffset.MaxValue));
        Assert.NotNull(_core.Open.View.OldestOf("payments"));

        ValueTask<int> CountAsync(ColdCore core, DateTimeOffset cutoff) => new RetentionPreview(core.Open, _ => null).FindUncatalogedAsync(
            _store, "", [_core.Objects[0].KeyId], new Dictionary<string, DateTimeOffset> { [""] = cutoff }, default).CountAsync();
    }

    private long Expired(Func<string, DateTimeOffset?> cutoffOf) =>
        new RetentionPreview(_core.Open, cutoffOf).FindExpired().Sum(piece => piece.Events);
}
