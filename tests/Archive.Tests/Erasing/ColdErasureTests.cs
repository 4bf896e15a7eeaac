namespace Massif.Archive.Tests;

/// <summary>Erasure in the cold store of two cores.</summary>
public sealed class ColdErasureTests : IDisposable
{
    private static readonly ErasedSet Erased = ErasedSet.Of([(3, 0), (3, 2), (4, 7), (25, 1)]);

    private readonly MemoryStore _store = new();
    private readonly ColdCore _one, _other;

    public ColdErasureTests()
    {
        _one = new(_store);
        _other = new(_store);
    }

    private List<string> Stems => [.. _store.Objects.Keys.Select(name => name[..(name.LastIndexOf('-') + 1)]).Distinct().Order()];

    public void Dispose()
    {
        _one.Dispose();
        _other.Dispose();
    }

    [Fact]
    public void Cores_build_equal_objects_and_delete_the_old_ones_when_none_needs_them()
    {
        var before = Offload(_one, _other);
        var old = before.Single(entry => entry.Channel.Length == 0 && entry.First <= 3 && entry.Last >= 3);
        _store.Objects[old.Stem + "2"] = _store.Objects[old.Name];
        _store.Objects[old.Stem + "9000000001"] = [1];

        _one.Open.Erasures.Set(Erased.Between(3, 3));
        Settle(_one);
        _one.Open.Erasures.Set(Erased);
        Assert.Equal(_one.Archive.Remaining(Erased), _one.Events());
        Settle(_one);
        Assert.Equal(_one.Archive.Remaining(Erased), _one.Events());
        Assert.All(Reasons(_one), reason => Assert.EndsWith("may still be needed by other", reason, StringComparison.Ordinal));
        Assert.NotEmpty(Reasons(_one));
        _other.AssertComplete();

        _other.Open.Erasures.Set(Erased);
        Settle(_other, _one);
        Assert.Equal(_one.Objects, _other.Objects);
        Assert.Equal(_one.Objects.Select(entry => entry.Stem).Order(), Stems);
        Assert.Empty(Reasons(_one).Concat(Reasons(_other)));
        Assert.Equal(_one.Archive.Remaining(Erased), _other.Events());
        Assert.Equal(3, before.Except(_one.Objects).Count()); // Two of the shared channels, and one of payments.
    }

    [Fact]
    public void Events_are_not_uploaded_after_their_erasure_and_the_objects_equal_those_of_a_late_core()
    {
        _one.Open.Erasures.Set(Erased);
        for (var batch = 0; batch < 40; batch++)
        {
            _one.Add(1);
            _one.Archive.Rewrite();
        }

        _one.Offload();
        Assert.DoesNotContain(_one.Objects, entry => entry.First <= 3);
        var uploaded = Stems;
        Settle(_one);
        Assert.Empty(Reasons(_one));
        Assert.Empty(uploaded.Except(Stems));

        Offload(_other);
        _other.Open.Erasures.Set(Erased);
        Settle(_other);
        Assert.Equal(_one.Objects, _other.Objects);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_locked_object_is_named_with_its_date_also_after_a_restart_and_is_deleted_then()
    {
        var old = Offload(_one).Single(entry => entry.First <= 25 && entry.Last >= 25 && entry.Channel.Length == 0);
        var until = _store.Locks[old.Name] = _one.Now.AddDays(7);
        var erased = Erased.Between(25, 25);
        _one.Open.Erasures.Set(erased);
        Settle(_one);
        _one.Archive.Reopen();
        Settle(_one);

        var remain = Assert.Single(_one.Open.Erasures.FindRemains(erased));
        Assert.Equal((ErasurePlace.Locked, until), (remain.Place, remain.LockedUntil));
        Assert.Contains(old.Name, remain.Reason, StringComparison.Ordinal);
        Assert.Contains(old.Name, _store.Objects.Keys);

        _one.Archive.Time.Pass(until!.Value - _one.Now);
        Settle(_one);
        Assert.DoesNotContain(old.Name, _store.Objects.Keys);
        Assert.Empty(_one.Open.Erasures.FindRemains(erased));
    }

    [Fact]
    public async Task A_core_that_adopts_old_objects_hides_the_events_and_replaces_the_objects()
    {
        Offload(_one);
        _other.Open.Erasures.Set(Erased);
        Settle(_other);
        await _other.AdoptFromAsync(_one);
        Assert.Equal(_one.Archive.Remaining(Erased), _other.Events());
        Assert.Contains(ErasurePlace.Cold, _other.Archive.Remains(Erased));

        Settle(_other);
        Assert.Equal(_one.Open.Range.Events - Erased.Count, _other.Open.Range.Events);
    }

    [Fact]
    public void An_object_that_no_catalog_replaces_is_reported_and_stays()
    {
        Offload(_one);
        var before = Stems;
        _other.Open.SkipTo(_one.Open.Next);
        _other.Open.Erasures.Set(Erased);
        _other.Tier.FindUsers = static (_, _) => [];
        Run(_other);
        Assert.Equal(before, Stems);
        Assert.Contains(Reasons(_other), reason => reason.Contains("has no replacement", StringComparison.Ordinal));
    }

    [Fact]
    public void An_outage_is_reported_and_an_altered_object_is_replaced_from_the_rewritten_local_copy()
    {
        _one.Add(40);
        _one.Open.EndObjectsAfter(40);
        _one.Settle();
        var old = _one.Objects.Single(entry => entry.First <= 25 && entry.Last >= 25 && entry.Channel.Length == 0);
        _store.IsDown = true;
        _one.Open.Erasures.Set(Erased);
        Settle(_one);
        Assert.Contains(Reasons(_one), reason => reason.Contains("the store is down", StringComparison.Ordinal));

        _store.IsDown = false;
        _store.Objects[old.Name][ObjectFormat.HeaderBytes + 20] ^= 1;
        _one.Archive.Reopen();
        Settle(_one);
        Assert.Empty(Reasons(_one));
        Assert.Equal(_one.Objects.Select(entry => entry.Stem).Order(), Stems);
        Assert.Equal(_one.Archive.Remaining(Erased), _one.Events());
    }

    [Fact]
    public void Index_pages_in_the_store_are_replaced()
    {
        using var archive = IndexRig.Create();
        archive.ReopenWith(options => options with { Cold = new(_store, () => [ColdCore.Key]) });
        foreach (var block in Enumerable.Range(0, 16))
            archive.AddBlock(Enumerable.Range(200 * block, 200).Select(i => $"<13>1 - web app - - - {IndexRig.Word(i)}"));
        archive.Open.Tidy(archive.Now(), long.MaxValue);
        const long LimitBytes = 96 * 1024;
        Assert.Equal(1, archive.BuildIndex(LimitBytes).ColdFiles);
        var old = _store.Objects.Keys.ToList();

        var erased = ErasedSet.Of([(4, 0)]);
        archive.Open.Erasures.Set(erased);
        archive.Rewrite();
        Assert.Contains(ErasurePlace.Index, archive.Remains(erased));
        Assert.Equal(0, archive.BuildIndex(LimitBytes).UnindexedEvents);
        Assert.DoesNotContain(ErasurePlace.Index, archive.Remains(erased));
        Assert.Empty(_store.Objects.Keys.Intersect(old));
    }

    [Fact]
    public async Task The_records_of_erasures_are_read_in_pages_from_a_time_on_and_are_no_objects()
    {
        var options = new ColdOptions(_store, () => [ColdCore.Key]);
        var files = new ErasureFiles(options);
        foreach (var second in Enumerable.Range(0, 600))
            await files.WriteAsync(DateTimeOffset.UnixEpoch.AddSeconds(second), BitConverter.GetBytes(second), _one.Now, default);

        var read = new List<int>();
        for (var after = default(string); read.Count == 0 || after is not null;)
        {
            (var page, after) = await files.ReadAsync(since: 50, after, default);
            read.AddRange(page.Select(file => BitConverter.ToInt32(file)));
        }

        Assert.Equal(Enumerable.Range(50, 550), read.Order());
        Assert.Empty(await new ColdInventory(options).ScanAsync(default).ToListAsync());
    }

    private static List<ColdObject> Offload(params ColdCore[] cores)
    {
        foreach (var core in cores)
        {
            core.Add(40);
            core.Offload();
            Assert.Empty(core.Archive.Files);
        }

        return cores[0].Objects;
    }

    private static List<string> Reasons(ColdCore core) =>
        [.. core.Open.Erasures.FindRemains(Erased).Select(remain => remain.Reason)];

    /// <summary>Lets enough time pass for every retry.</summary>
    private static void Run(ColdCore core)
    {
        for (var round = 0; round < 4; round++)
        {
            core.Archive.Time.Pass(TimeSpan.FromMinutes(10));
            core.Archive.Rewrite();
            core.Settle();
        }
    }

    private void Settle(params ColdCore[] cores)
    {
        foreach (var core in cores)
        {
            var peer = core == _one ? _other : _one;
            core.Tier.FindUsers = (entry, _) => peer.Objects.Exists(own => own.Stem == entry.Stem) ? ["other"] : [];
            Run(core);
        }
    }
}
