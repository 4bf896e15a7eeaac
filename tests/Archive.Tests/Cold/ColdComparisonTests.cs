namespace Massif.Archive.Tests;

/// <summary>A comparison accepts an object only if it is the one that was verified, can be read, and has its lock.</summary>
public sealed class ColdComparisonTests : IDisposable
{
    private const int Batches = 45, MaxSpans = 256;

    private readonly MemoryStore _store = new();
    private readonly ColdCore _core;

    public ColdComparisonTests()
    {
        _core = new(_store);
        _core.Configure(cold => cold with { ScrubInterval = TimeSpan.FromDays(365) });
        _core.Add(Batches);
    }

    private LostSpanCollection Lost => _core.Open.Losses.ListObjects(MaxSpans);

    public void Dispose()
    {
        _core.Dispose();
        _store.Dispose();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_object_that_is_overwritten_with_its_length_is_lost_within_an_hour(bool isDownMeanwhile)
    {
        _core.Offload();
        var entry = _core.Objects[1];
        var forged = _store.Objects[entry.Name].ToArray();
        forged[^20] ^= 1;
        _store.Objects[entry.Name] = forged;
        if (isDownMeanwhile) _core.Archive.Reopen();
        Assert.Equal(1, PassAnHour().Damaged);
        Assert.Equal(entry.Last, Assert.Single(Lost).Last);
    }

    [Fact]
    public void A_store_that_was_copied_is_read_once_and_confirms_nothing_until_then()
    {
        _core.Offload();
        foreach (var (name, bytes) in _store.Objects) _store.Objects[name] = [.. bytes];
        var comparison = _core.Tier.RequestComparison();
        _store.BeforeRead = () =>
        {
            _core.Archive.Time.Pass(TimeSpan.FromHours(1));
            return Task.CompletedTask;
        };
        while (!comparison.IsCompleted) _core.Tier.Step(_core.Now, default);
        _store.BeforeRead = () => Task.CompletedTask;
        var status = _core.Settle();
        Assert.Contains("still being verified", ResultOf(comparison), StringComparison.Ordinal);
        Assert.Equal(0, status.Damaged);
        Assert.Equal(status.VerifiedBytes, PassAnHour().VerifiedBytes);
    }

    [Fact]
    public void An_archived_object_is_lost_although_it_is_listed()
    {
        _core.Offload();
        var entry = _core.Objects[1];
        _store.Archived.Add(entry.Name);
        Assert.Equal(1, PassAnHour().Damaged);
        Assert.Equal(entry.Last, Assert.Single(Lost).Last);
        _store.Archived.Clear();
        Assert.Equal(0, PassAnHour().Damaged);
    }

    [Fact]
    public void The_store_counts_as_locked_only_once_its_older_objects_are()
    {
        _core.Offload();
        _core.Configure(cold => cold with { ObjectLock = true });
        _store.DropsLocks = true;
        Assert.Null(Compare());
        Assert.False(_core.Tier.AreObjectsLocked);

        _store.DropsLocks = false;
        _store.Locks.Clear();
        Assert.Null(Compare());
        Assert.True(_core.Tier.AreObjectsLocked);
        Assert.All(_core.Objects, entry => Assert.True(
            _store.Locks.GetValueOrDefault(entry.Name) > ColdObject.TimeOf(entry.Ordered).AddDays(entry.Channel == "payments" ? 90 : 30)));
        Assert.Equal(_core.Tier.Status.VerifiedBytes, PassAnHour().VerifiedBytes);
    }

    [Fact]
    public async Task Objects_whose_key_is_lost_can_be_written_off_and_come_back_with_the_key()
    {
        var keyless = _core.Offload().Events;
        List<byte[]> keys = [ColdCore.OtherKey];
        _core.Configure(cold => cold with { ReadKeys = () => keys });
        _core.Add(5);
        _core.Offload();
        Assert.Null(Compare());
        Assert.Equal(keyless, Lost.Sum(span => span.Events));
        Assert.Contains(new ColdKey(ColdCore.Key).Id, _core.Tier.Status.Error, StringComparison.Ordinal);
        Assert.Empty(_core.Open.Repair.BeginDamaged(_core.Now));

        var writeOffs = Lost;
        _core.Open.SetWriteOffs(writeOffs);
        Assert.True(PassAnHour() is { Damaged: 0, Error: null }, _core.Tier.Status.Error);
        Assert.Equal(_core.Archive.Expected().Count - keyless, _core.Events().Count);

        using var added = new ColdCore(_store);
        added.Configure(cold => cold with { ReadKeys = () => [ColdCore.OtherKey] });
        added.Open.SetWriteOffs(writeOffs);
        await added.AdoptFromAsync(_core);
        Assert.True(added.Settle() is { Damaged: 0, Error: null }, added.Tier.Status.Error);
        Assert.Equal(_core.Objects, added.Objects);

        keys.Add(ColdCore.Key);
        _core.Archive.Time.Pass(TimeSpan.FromSeconds(1));
        Assert.Equal(0, _core.Settle().WrittenOff);
        _core.AssertComplete();
    }

    [Fact]
    public void Local_copies_of_objects_whose_key_is_lost_are_uploaded_again()
    {
        Assert.NotEqual(0, _core.Settle().Objects);
        _core.Configure(cold => cold with { ReadKeys = () => [ColdCore.OtherKey] });
        _core.Settle();
        _core.Archive.Time.Pass(TimeSpan.FromSeconds(1));
        Assert.True(_core.Offload() is { LocalBytes: 0, Damaged: 0, Error: null }, _core.Tier.Status.Error);
        _core.AssertComplete();
    }

    private static string? ResultOf(Task<string?> comparison)
    {
        Assert.True(comparison.IsCompleted);
        return comparison.GetAwaiter().GetResult();
    }

    private ColdStatus PassAnHour()
    {
        _core.Archive.Time.Pass(TimeSpan.FromHours(1));
        return _core.Settle();
    }

    private string? Compare()
    {
        var comparison = _core.Tier.RequestComparison();
        _core.Settle();
        return ResultOf(comparison);
    }
}
