namespace Massif.Archive.Tests;

/// <summary>With a cold tier, a search is right or names what it lacks, and nothing local goes before it is safe.</summary>
public sealed class ColdTierTests : IDisposable
{
    private const int Batches = 45;

    private readonly MemoryStore _store = new();
    private readonly ColdCore _core, _peer;

    public ColdTierTests()
    {
        (_core, _peer) = (new(_store), new(_store));
        _core.Add(Batches);
    }

    public void Dispose()
    {
        _core.Dispose();
        _peer.Dispose();
        _store.Dispose();
    }

    [Fact]
    public void Offloaded_events_are_searched_and_read_after_a_restart()
    {
        Assert.True(_core.Offload() is { LocalBytes: 0, Objects: > 3, Error: null });
        Assert.Empty(_core.Archive.Files);
        Assert.All(_store.Objects.Values, bytes => Assert.Equal(-1, bytes.AsSpan().IndexOf("MBLK"u8)));
        _core.Archive.Reopen();
        Assert.Empty(_core.Archive.Events(_core.Archive.All() with { Until = TestArchive.Received }));
        Assert.Equal(Batches * 12, _core.Open.View.Extents(1, Batches, long.MinValue, long.MaxValue).Sum(piece => piece.Events));
        Assert.Equal(0, _core.Tier.Status.Requests);
        Assert.Equal(12, _core.Open.View.Read(3).Sum(part => part.Batch.Count));
        Assert.Equal(1UL, _core.Open.View.FirstStored);
        _core.Add(3);
        _core.AssertComplete();
    }

    [Fact]
    public void Cores_share_all_objects_whatever_their_commits_restarts_and_members()
    {
        using var members = new FakeMembers();
        _peer.Archive.Reopen(members, packedFileBytes: 9_000);
        _core.Offload();
        _core.Add(9);
        _core.Offload();
        for (var i = 1; i <= Batches + 9; i++)
        {
            _peer.Add(1);
            if (i % 7 == 0 && i < 40) _peer.Archive.Reopen();
            if (i == Batches - 2) Assert.Null(_peer.Tier.Offload(Batches));
            if (i == Batches + 9) _peer.Tier.Offload(Batches + 9);
            for (var round = 0; round < 2; round++)
            {
                _peer.Open.Exchange(_peer.Now);
                while (members.InFlight > 0) members.Deliver();
            }

            _peer.Settle();
        }

        Assert.Equal(0, _peer.Offload().LocalBytes);
        Assert.Equal(_core.Objects, _peer.Objects);
        Assert.Equal(_core.Objects.Count, _store.Objects.Count);
        _peer.AssertComplete();
    }

    [Fact]
    public void An_absent_address_costs_a_segment_two_small_requests()
    {
        var random = new Random(1);
        _peer.Archive.ReopenWith(options => options with { FileBytes = long.MaxValue, Channels = [] });
        for (var batch = 0; batch < 64; batch++)
        {
            _peer.Archive.With([.. Enumerable.Range(0, 1_024).Select(_ => FormattableString.Invariant(
                $"<38>1 - gate sshd {random.Next()} - - Failed password for u{random.Next()} from {Address()} port 22 ssh2"))]);
        }

        Assert.True(_peer.Open.HasFullFile);
        var stored = _peer.Offload().Bytes;
        Assert.Empty(_peer.Archive.Events(_peer.Archive.All("source.ip == 100.1.2.3")));
        Assert.InRange(_peer.Tier.Status.Requests, 2, 3);
        Assert.InRange(_peer.Tier.Status.FetchedBytes, 1, stored / 100);

        System.Net.IPAddress Address() => new(random.Next());
    }

    [Fact]
    public void A_segment_ends_at_its_last_batch_wherever_the_commit_was()
    {
        _core.Archive.Add(Samples.Batch(TestArchive.Received, ["last"u8.ToArray()]));
        _core.Open.Commit(Batches + 20);
        Assert.Equal(Batches + 1UL, _core.Open.Blocks[^1].Head.Last);
    }

    [Fact]
    public void Recent_segments_stay_local_within_the_limit()
    {
        var all = _core.Settle().LocalBytes;
        _core.AssertComplete();
        Assert.True(_core.Tier.Status is { Objects: > 0, Requests: 0 });
        Assert.InRange(_core.Settle(all - 1).LocalBytes, all / 3, all - 1);
        _core.AssertComplete();
        _core.Archive.Time.Pass(TimeSpan.FromHours(1));
        Assert.Equal(0, _core.Settle().PendingBytes);
    }

    [Theory]
    [InlineData("is down")]
    [InlineData("could not be read back")]
    [InlineData("has ignored the lock")]
    [InlineData("deletes locked objects")]
    public void Nothing_is_dropped_while_the_store_fails(string error)
    {
        _core.Configure(cold => cold with { ObjectLock = true });
        (_store.IsDown, _store.AltersUploads, _store.DropsLocks) = (error[0] == 'i', error[0] == 'c', error[0] == 'h');
        _store.LockError = error[0] == 'd' ? error : null;
        _core.Offload();
        _core.Archive.Time.Pass(TimeSpan.FromDays(1));
        _core.Add(5);
        Assert.Contains(error, _core.Settle(limitBytes: 1).Error, StringComparison.Ordinal);
        Assert.Empty(_core.Objects);
        _core.AssertComplete();

        (_store.IsDown, _store.AltersUploads, _store.DropsLocks, _store.LockError) = (false, false, false, null);
        _core.Archive.Time.Pass(TimeSpan.FromHours(1));
        Assert.True(_core.Offload() is { LocalBytes: 0, Error: null }, _core.Tier.Status.Error);
        Assert.All(_core.Objects, entry => Assert.True(
            _store.Locks[entry.Name] > ColdObject.TimeOf(entry.Ordered).AddDays(entry.Channel == "payments" ? 90 : 30)));
        _core.AssertComplete();
    }

    [Fact]
    public void Garbage_under_a_name_costs_one_more_copy_for_all_cores()
    {
        var objects = _core.Offload().Objects;
        _store.Objects[_core.Objects[0].Name].AsSpan()[^20] ^= 1;
        _peer.Add(Batches);
        _peer.Offload();
        _peer.AssertComplete();
        Assert.Throws<IOException>(() => _core.Open.View.Read(Batches));
        Assert.Null(_core.Settle().Error);
        _core.AssertComplete();
        Assert.Equal(objects + 1, _store.Objects.Count);
    }

    [Fact]
    public async Task Garbage_and_delete_markers_hide_an_object_neither_from_a_new_core_nor_from_deletion()
    {
        _core.Offload();
        foreach (var entry in _core.Objects)
        {
            _store.Objects[entry.AsCopy(99).Name] = _store.Objects[entry.Name + "x"] = _store.Objects[entry.Name];
            _store.Hidden.Add(entry.AsCopy(99).Name);
            for (var copy = 0; copy < 30; copy++) _store.Objects[entry.AsCopy(copy).Name] = new byte[entry.Length];
        }

        await _peer.AdoptFromAsync(_core);
        Assert.Equal(_core.Archive.Expected(), _peer.Events());
        Assert.All(_peer.Objects, entry => Assert.Contains(entry.Name, _store.Hidden));
        _core.Archive.Time.Pass(TimeSpan.FromDays(91));
        _core.Settle();
        await _core.Tier.SweepAsync([], _core.Now, default);
        Assert.All(_store.Objects.Keys, name => Assert.Equal('x', name[^1]));
    }

    [Theory]
    [InlineData("fresh")]
    [InlineData("packed")]
    [InlineData("uploading")]
    [InlineData("uploaded")]
    public void A_block_that_contradicts_its_seal_stays_reported_until_another_core_replaces_it(string state)
    {
        _peer.Add(Batches);
        if (state != "fresh") _core.Open.Tidy(_core.Now, long.MaxValue);
        if (state == "uploaded") _core.Settle();
        var wrong = _core.Open.Repair.ListStored().First(stored => stored.Span.Channels.Only is null);
        if (state == "uploading") _store.BeforeRead = ReportAsync;
        else wrong.Report(isIntact: false);
        Assert.True(_core.Offload() is { LocalBytes: > 0, Error: not null });
        Assert.DoesNotContain(_core.Tier.ListWithDamage("", Batches), entry => entry is { First: 1, IsDamaged: false });

        _store.BeforeRead = () => Task.CompletedTask;
        Assert.NotEqual(0, _core.HealFrom(_peer));
        Assert.True(_core.Offload() is { LocalBytes: 0, Error: null }, _core.Tier.Status.Error);
        _core.AssertComplete();

        Task ReportAsync()
        {
            if (_store.Objects.Keys.Any(name => ColdObject.ParseName(name)?.Tag == ColdObject.TagOf(""))) wrong.Report(isIntact: false);
            return Task.CompletedTask;
        }
    }

    [Fact]
    public void A_store_with_latency_gives_the_same_events()
    {
        _core.Offload();
        _store.BeforeRead = () => RealTime.PassAsync(TimeSpan.FromMilliseconds(4), because: "the store has latency");
        _core.AssertComplete();
    }

    [Fact]
    public async Task Small_cold_reads_overlap_beside_another_search_and_a_large_one_is_repeated_in_its_turn()
    {
        _core.Offload();
        var cold = _core.Open.View.BlocksFor(_core.Archive.All(), default).First(block => block.IsSegment);
        var (scheduler, offsets) = (new Search.SearchScheduler(new(2, 2, 2)), Enumerable.Range(0, 60).ToList());
        using var together = new CountdownEvent(8);
        await scheduler.RunAsync("one", null, RunBeside, default);

        bool RunBeside(Search.ISearchTurn first) => scheduler.RunAsync("other", null, Run, default).GetAwaiter().GetResult();

        bool Run(Search.ISearchTurn turn)
        {
            var thread = Environment.CurrentManagedThreadId;
            Assert.Equal(offsets, Search.ReadAhead.Each(offsets.Select(at => cold with { Offset = at }), Read, turn, default).ToList());
            return true;

            int Read(Blocks.ArchiveBlock block, CancellationToken cancel)
            {
                Search.ReadMeter.Current!.AddWait(TimeSpan.FromSeconds(1));
                if (block.Offset is >= 20 and < 28) Assert.True(together.Signal() || together.Wait(Wait.Hang, cancel));
                if (block.Offset == 40) block.File.Charge(Search.ReadMeter.MaxBytes);
                if (block.Offset == 59) turn.ReserveMemory();
                if (block.Offset is 40 or 59) Assert.Equal(thread, Environment.CurrentManagedThreadId);
                return (int)block.Offset;
            }
        }
    }

    [Fact]
    public void An_object_that_is_lost_after_its_upload_is_replaced_before_the_local_copy_goes()
    {
        Assert.NotEqual(0, _core.Settle().Objects);
        _store.Objects.Clear();
        Assert.True(_core.Offload() is { LocalBytes: 0, Error: null });
        Assert.NotEmpty(_store.Objects);
        Assert.All(_core.Objects, entry => Assert.Contains(entry.Name, _store.Objects.Keys));
        _core.AssertComplete();
    }

    [Fact]
    public void A_part_that_a_holder_of_the_key_has_forged_is_rejected()
    {
        _core.Offload();
        var entry = _core.Objects[1];
        var stored = _store.Objects[entry.Name].AsSpan(ObjectFormat.HeaderBytes, ObjectFormat.TableOf(entry).Length + ColdKey.Overhead);
        var table = new ColdKey(ColdCore.Key).Decrypt(stored, entry.Hash)!;
        (Blocks.BlockHead.Read(table)! with { Events = 0 }).Write(table);
        new ColdKey(ColdCore.Key).Encrypt(table, stored);
        Assert.Matches($"{entry.Name} .* events from 2026-11-20.*altered", Assert.Throws<IOException>(_core.Events).Message);
    }

    [Fact]
    public void Scrubbing_finds_lost_objects_and_another_core_replaces_them()
    {
        _peer.Add(Batches);
        _core.Offload();
        Assert.True(_store.Objects.TryRemove(_core.Objects[1].Name, out _) & _store.Objects.TryRemove(_core.Objects[^1].Name, out _));
        for (var i = 0; i < (2 * _core.Objects.Count) + 2; i++)
        {
            _core.Archive.Time.Pass(TimeSpan.FromSeconds(15));
            _core.Settle();
        }

        Assert.Equal(2, _core.Tier.Status.Damaged);
        Assert.Equal(_core.Objects[1].Name, Assert.Single(_core.Tier.ListWithDamage("", Batches), entry => entry.IsDamaged).Name);
        _core.HealFrom(_peer);
        Assert.True(_core.Offload() is { LocalBytes: 0, Error: null });
        _core.AssertComplete();
    }

    [Fact]
    public void A_wrong_key_or_a_removed_setting_is_named_and_a_rotated_key_works()
    {
        _core.Offload();
        _core.Configure(cold => cold with { ReadKeys = () => [ColdCore.OtherKey] });
        AssertFails(new ColdKey(ColdCore.Key).Id + " is missing");
        _core.Configure(cold => cold with { ReadKeys = () => [ColdCore.OtherKey, ColdCore.Key] });
        _core.Add(5);
        Assert.Null(_core.Offload().Error);
        _core.AssertComplete();
        _core.Configure(_ => null);
        AssertFails("core.archive.cold is not configured");

        void AssertFails(string cause)
        {
            Assert.Contains(cause, Assert.Throws<IOException>(_core.Events).Message, StringComparison.Ordinal);
            Assert.Contains(cause, _core.Settle().Error, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task A_new_core_adopts_the_history_whichever_channels_it_keeps_apart(bool wasApart, bool isApart)
    {
        using ColdCore old = new(_store, wasApart), added = new(_store, isApart);
        old.Add(Batches);
        var stored = old.Offload().Bytes;
        await added.AdoptFromAsync(old);
        Assert.InRange(added.Tier.Status.VerifiedBytes, 1, stored / 4);
        Assert.Equal(isApart, added.HealFrom(old) == 0);
        Assert.Equal(old.Archive.Expected(), added.Events());
        added.Offload();
        added.Archive.Reopen();
        Assert.Equal(old.Archive.Expected(), added.Events());
    }

    [Fact]
    public async Task An_object_is_not_adopted_where_the_archive_has_events()
    {
        _core.Offload();
        _peer.Add(Batches);
        _peer.Open.Tidy(_peer.Now, long.MaxValue);
        await _peer.AdoptFromAsync(_core);
        Assert.Empty(_peer.Objects);
        _peer.AssertComplete();
    }

    [Fact]
    public void A_lost_object_is_replaced_with_another_copy_in_the_store()
    {
        _core.Offload();
        var entry = _core.Objects[0];
        Assert.True(_store.Objects.TryRemove(entry.Name, out var bytes));
        _store.Objects[entry.AsCopy(1).Name] = bytes;
        _core.Archive.Time.Pass(TimeSpan.FromHours(2));
        Assert.Equal(0, _core.Settle().Damaged);
        _core.AssertComplete();
    }

    [Fact]
    public async Task A_lost_object_does_not_hide_older_ones_from_a_new_core_and_another_store_adopts_nothing()
    {
        _core.Offload();
        _store.Objects.TryRemove(_core.Objects[0].Name, out _);
        await _peer.AdoptFromAsync(_core);
        Assert.Equal((1UL, 1), (_peer.Open.Range.First, _peer.Tier.Status.Damaged));
        using var empty = new MemoryStore();
        using var apart = new ColdCore(empty);
        await apart.AdoptFromAsync(_core);
        Assert.Empty(apart.Objects);
    }

    [Fact]
    public async Task Objects_expire_by_channel_and_are_deleted_once_no_core_needs_them()
    {
        var objects = _core.Offload().Objects;
        await _peer.AdoptFromAsync(_core);
        _core.Archive.Time.Wall += TimeSpan.FromDays(400);
        _core.Archive.Time.Elapsed += TimeSpan.FromHours(1);
        Assert.Equal(objects, _core.Settle().Objects);
        Assert.Equal(0, await _core.Tier.SweepAsync([], _core.Now, default));

        _core.Archive.Time.Wall -= TimeSpan.FromDays(400);
        _core.Archive.Time.Pass(TimeSpan.FromDays(31));
        _core.Settle();
        Assert.Equal(0, await _core.Tier.SweepAsync([_peer.Tier.Needs(_core.Now)], _core.Now, default));
        await _core.Tier.SweepAsync([], _core.Now, default);
        Assert.Equal(_core.Objects.Count, _store.Objects.Count);
        Assert.Equal(_core.Archive.Expected("host.name == \"host2\""), _core.Events());
    }

    [Fact]
    public void A_recovery_cuts_the_cold_history_within_an_object()
    {
        _core.Offload();
        _core.Open.Rewind(2, 23);
        _core.Archive.Reopen();
        Assert.Equal(_core.Archive.Expected().Take(23 * 12), _core.Events());
        Assert.Equal(23 * 12, _core.Offload().Events);
    }

    [Fact]
    public void The_catalog_reads_only_the_pages_that_a_range_needs()
    {
        _core.Offload();
        var (sample, directory) = (_core.Objects[0], _peer.Archive.Directory);
        List<ColdObject> all = [.. Enumerable.Range(1, 1_500).Select(i => sample with { First = (ulong)i, Last = (ulong)i })];
        var catalog = all.Chunk(250).Reverse().Aggregate(ColdCatalog.Open(directory), (state, page) => state.Change("", null, page));
        catalog.Change("", new(0, 600)).DeleteObsolete();
        Assert.Equal(all[600..], ColdCatalog.Open(directory).Find("", 0, 2_000).Reverse());

        catalog = ColdCatalog.Open(directory);
        File.AppendAllText(Path.Combine(directory, "cold", catalog.Pages[""].First().Hash + CatalogPage.Extension), " ");
        Assert.Equal([all[^1]], catalog.Find("", 1_500, 2_000));
        Assert.Throws<IOException>(() => catalog.Find("", 0, 2_000).ToList());
    }
}
