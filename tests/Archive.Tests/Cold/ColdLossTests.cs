using Massif.Archive.Copies;

namespace Massif.Archive.Tests;

/// <summary>A loss is found without a search, stays known, and is skipped only while it is written off and cannot be read.</summary>
public sealed class ColdLossTests : IDisposable
{
    private const int Batches = 45, MaxSpans = 256;

    private readonly MemoryStore _store = new();
    private readonly ColdCore _core;

    public ColdLossTests()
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

    [Fact]
    public void A_loss_is_found_within_an_hour_outlasts_a_restart_and_clears_when_the_object_is_back()
    {
        _core.Offload();
        var (entry, bytes) = Lose(1);
        Assert.Equal(0, Pass(TimeSpan.FromMinutes(59)).Damaged);
        Assert.Equal(1, Pass(TimeSpan.FromMinutes(1)).Damaged);

        _core.Archive.Reopen();
        Assert.Equal(1, _core.Tier.Status.Damaged);
        var expected = new LostSpan("", entry.First, entry.Last) { Since = entry.FirstTime, Until = entry.LastTime, Events = entry.Events };
        Assert.Equal(expected, Assert.Single(Lost));

        _core.Settle();
        _store.Objects[entry.Name] = bytes;
        Assert.Null(Compare());
        Assert.True(_core.Tier.Status is { Damaged: 0, Error: null });
        _core.Archive.Reopen();
        Assert.Empty(Lost);
    }

    [Fact]
    public async Task An_object_with_the_same_events_in_other_blocks_takes_the_place_of_a_lost_one()
    {
        using var core = new ColdCore(_store, keepsApart: false);
        using var other = new ColdCore(_store, keepsApart: false);
        other.Archive.ReopenWith(options => options with { FileBytes = 1 << 20 });
        foreach (var one in new[] { core, other })
        {
            one.Configure(cold => cold with { ObjectBytes = 1 << 20 });
            one.Add(20);
            one.Offload();
        }

        var (lost, substitute) = (core.Objects.MaxBy(entry => entry.Events)!, other.Objects.MaxBy(entry => entry.Events)!);
        Assert.NotEqual(lost.Hash, substitute.Hash);
        Assert.False(await core.Tier.SubstituteAsync(substitute, core.Now, default));
        Assert.True(_store.Objects.TryRemove(lost.Name, out _));
        Assert.Throws<IOException>(() => core.Open.View.Read(lost.Last));

        Assert.True(await core.Tier.SubstituteAsync(substitute, core.Now, default));
        Assert.Equal(0, core.Settle().Damaged);
        core.AssertComplete();
    }

    [Fact]
    public void A_loss_that_a_read_finds_outlasts_an_immediate_crash()
    {
        _core.Offload();
        var (entry, _) = Lose(1);
        Assert.Throws<IOException>(() => _core.Open.View.Read(entry.Last));
        _core.Archive.Reopen();
        Assert.Equal(1, _core.Tier.Status.Damaged);
    }

    [Fact]
    public void The_hourly_comparison_downloads_nothing_and_sees_a_wrong_length()
    {
        var verified = _core.Offload().VerifiedBytes;
        Assert.Equal(verified, Pass(TimeSpan.FromHours(1)).VerifiedBytes);
        _store.Objects[_core.Objects[1].Name] = [1, 2, 3];
        Assert.Null(Compare());
        Assert.Equal(_core.Objects[1].Last, Assert.Single(Lost).Last);
    }

    [Fact]
    public void A_requested_comparison_confirms_nothing_that_is_listed_but_cannot_be_read()
    {
        _core.Offload();
        _store.BeforeRead = () => throw new ColdStoreException("the key is disabled");
        Assert.Equal("the key is disabled", Compare());
        Assert.Equal(0, _core.Tier.Status.Damaged);
        _store.BeforeRead = () => throw new ColdStoreException("it is archived") { IsLost = true };
        Assert.Null(Compare());
        Assert.Equal(_core.Objects.Count, _core.Tier.Status.Damaged);
    }

    [Fact]
    public void An_outage_is_no_loss_and_confirms_nothing()
    {
        _core.Offload();
        _store.IsDown = true;
        Assert.Equal("the store is down", Compare());
        Assert.Equal(0, _core.Tier.Status.Damaged);
    }

    [Fact]
    public void The_count_is_right_when_more_objects_are_gone_than_are_repaired_at_a_time()
    {
        const int Objects = 3 * ColdDamages.MaxRepairs;
        _core.Offload();
        var sample = _core.Objects[0];
        var known = _core.Objects.Count;
        var more = Enumerable.Range(Batches + 1, Objects).Select(i => sample.AsCopy(i) with { First = (ulong)i, Last = (ulong)i });
        ColdCatalog.Open(_core.Archive.Directory).Change("", null, [.. more]);
        _core.Archive.Reopen();
        _store.Objects.Clear();
        var comparison = _core.Tier.RequestComparison();
        while (!comparison.IsCompleted) _core.Tier.Step(_core.Now, default);

        _core.Archive.Reopen();
        Assert.Equal(Objects + known, _core.Tier.Status.Damaged);
        Assert.All(_core.Tier.ListWithDamage("", long.MaxValue), entry => Assert.True(entry.IsDamaged));
        Assert.Equal(_core.Tier.Status.Events, Lost.Sum(span => span.Events));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void What_is_unreadable_of_a_written_off_object_is_skipped_until_it_can_be_read_again(bool isAltered)
    {
        _core.Configure(cold => cold with { ObjectBytes = 1 << 20 });
        _core.Open.Tidy(_core.Now, long.MaxValue);
        var local = _core.Open.Blocks;
        _core.Offload();
        var (entry, bytes) = Lose(1);
        var blocks = local.Where(block => block.File.Channel == "" && block.Head.First >= entry.First && block.Head.Last <= entry.Last)
            .ToList();
        if (isAltered) _store.Objects[entry.Name] = [.. bytes[..^20], (byte)(bytes[^20] ^ 1), .. bytes[^19..]];
        Assert.Throws<IOException>(() => _core.Open.View.Read(entry.Last));
        _core.Settle();

        _core.Open.SetWriteOffs([new(null, 1, Batches)]);
        Assert.True(blocks.Count > 1);
        Assert.Equal(_core.Archive.Expected().Count - (isAltered ? blocks[^1].Head.Events : entry.Events), _core.Events().Count);
        Assert.True(_core.Offload() is { Damaged: 0, WrittenOff: 1, Error: null });
        Assert.Equal(0, _core.Open.Repair.CountDamaged(_core.Now));
        Assert.Empty(Lost);

        _store.Objects[entry.Name] = bytes;
        if (isAltered) Assert.Null(Compare());
        _core.AssertComplete();
    }

    [Fact]
    public void A_written_off_object_is_readable_only_when_it_is_back()
    {
        _core.Offload();
        var (entry, bytes) = Lose(1);
        Assert.Null(Compare());
        LostSpan[] spans = [new("", entry.First, entry.Last), new("", entry.First, entry.Last - 1), new(null, 1, Batches)];
        _core.Open.SetWriteOffs(spans);
        Assert.All(spans, span => Assert.False(_core.Open.Losses.IsReadable(span, _core.Now)));

        _store.Objects[entry.Name] = bytes;
        Assert.Null(Compare());
        Assert.All(spans, span => Assert.True(_core.Open.Losses.IsReadable(span, _core.Now)));
    }

    [Fact]
    public async Task A_written_off_gap_is_readable_only_when_all_of_it_is_back_or_has_expired()
    {
        _core.Offload();
        using var added = new ColdCore(_store);
        var span = new LostSpan("", 1, Batches);
        added.Open.SkipTo(Batches + 1);
        added.Open.SetWriteOffs([span]);
        Assert.False(added.Open.Losses.IsReadable(span, added.Now));

        await added.Tier.AdoptAsync([_core.Objects[0]], added.Now, default);
        Assert.False(added.Open.Losses.IsReadable(span, added.Now));
        added.Archive.Time.Pass(TimeSpan.FromDays(29));
        Assert.True(added.Open.Losses.IsReadable(span, added.Now));
    }

    [Fact]
    public void A_write_off_hides_neither_an_outage_nor_another_loss()
    {
        _core.Offload();
        var (entry, _) = Lose(1);
        _core.Open.SetWriteOffs([new("", entry.First, entry.Last), new("payments", 1, Batches)]);
        Compare();
        _store.IsDown = true;
        Assert.Throws<IOException>(() => _core.Archive.Events(_core.Archive.All() with { First = entry.First, Last = entry.Last }));
        _store.IsDown = false;
        var (other, _) = Lose(0);
        Assert.Null(Compare());
        Assert.Equal((other.First, other.Last), Lost.Select(span => (span.First, span.Last)).Single());
    }

    // The other cores may have cut the same events differently, so that they have lost less.
    [Fact]
    public void An_object_of_which_only_the_end_is_written_off_stays_lost()
    {
        _core.Offload();
        var (entry, _) = Lose(1);
        Compare();

        _core.Open.SetWriteOffs([new("", entry.First + 1, entry.Last)]);

        Assert.True(_core.Tier.Status is { Damaged: 1, WrittenOff: 0, Error: not null });
        Assert.Equal((entry.First, entry.Last), Lost.Select(span => (span.First, span.Last)).Single());
    }

    [Fact]
    public void A_written_off_gap_does_not_hide_the_history_before_it_from_a_core_or_from_its_successor()
    {
        _core.Open.SkipTo(Batches + 11);
        var reported = _core.Open.Losses.ListGaps([], _core.Now, MaxSpans);
        Assert.Equal([("", 46UL, 55UL), ("payments", 46UL, 55UL)], reported.Select(span => (span.Channel!, span.First, span.Last)));
        Assert.All(reported, span => Assert.Equal(_core.Archive.Ordered, span.Since));

        _core.Open.SetWriteOffs([new(null, 47, 55)]);
        Assert.Equal(56UL, _core.Open.Range.First);
        _core.Open.SetWriteOffs(reported);
        Assert.Equal((1UL, 0), (_core.Open.Range.First, _core.Open.Range.Channels.Count));
        Assert.Empty(_core.Open.Losses.ListGaps([], _core.Now, MaxSpans));
        _core.AssertComplete();

        using var added = new ColdCore(_store);
        added.Open.SkipTo(Batches + 11);
        added.Open.SetWriteOffs(reported);
        added.HealFrom(_core);
        Assert.Equal(_core.Archive.Expected(), added.Events());
    }

    [Fact]
    public async Task A_lost_shared_object_keeps_no_successor_from_copying_a_channel_with_its_own_files()
    {
        var payments = new ChannelSelection("payments", []);
        _core.Offload();
        var expected = CountPayments(_core);
        var (lost, _) = Lose(1);
        Compare();

        // The successor has a hole in place of the lost object, and passes the channel on in its turn.
        using var successor = new ColdCore(_store);
        using var next = new ColdCore(_store);
        await SucceedAsync(successor, _core);
        await SucceedAsync(next, successor);
        Assert.NotEqual(0, expected);
        Assert.Equal(expected, CountPayments(next));

        async Task SucceedAsync(ColdCore added, ColdCore peer)
        {
            added.Open.SkipTo(Batches + 1);
            added.Open.SetWriteOffs([new("", lost.First, lost.Last)]);
            await added.Tier.AdoptAsync([.. _core.Tier.List("", long.MaxValue).Where(entry => entry != lost)], added.Now, default);
            added.HealFrom(peer);
        }

        int CountPayments(ColdCore core)
        {
            var count = 0;
            for (var last = (ulong)Batches; last > 0;)
            {
                var copy = core.Open.View.Copy(new(payments, 1, last))!;
                count += copy.Batches.Sum(part => part.Batch.Count);
                last = copy.First - 1;
            }

            return count;
        }
    }

    [Theory]
    [InlineData(-365)]
    [InlineData(365)]
    public void A_gap_without_events_gets_an_agreed_time_whatever_the_clock_says(int wrongDays)
    {
        _core.Open.SkipTo(Batches + 11);
        Assert.Null(_core.Open.Repair.BeginGap(_core.Open.View.Shared, _core.Now)); // It closes the open file, which is then packed.
        _core.Open.Tidy(_core.Now, long.MaxValue);
        var patch = _core.Open.Repair.BeginGap(_core.Open.View.Shared, _core.Now.AddDays(wrongDays));
        Assert.NotNull(patch);
        patch.Prepend(new(Batches + 1, []));
        Assert.True(_core.Open.Repair.Store(patch));
        Assert.Equal(_core.Archive.Ordered, _core.Open.Blocks.Single(block => block.Head.First == Batches + 1).Head.Ordered);
    }

    [Fact]
    public void A_written_off_hole_is_filled_when_its_events_are_available()
    {
        using var added = new ColdCore(_store, keepsApart: false);
        added.Open.SkipTo(Batches + 1);
        added.Open.SetWriteOffs([new(null, 1, Batches)]);
        Assert.Empty(added.Open.Repair.FindGaps());
        var patch = added.Open.Repair.BeginWrittenOffHole(Assert.Single(added.Open.Repair.FindWrittenOffHoles()), added.Now)!;
        while (patch.Wanted is { } span) patch.Prepend(_core.Open.View.Copy(span)!);
        Assert.True(added.Open.Repair.Store(patch));
        Assert.Equal(_core.Archive.Expected(), added.Events());
    }

    [Fact]
    public void What_a_core_has_skipped_before_its_oldest_block_is_lost_only_within_the_retention()
    {
        using var added = new ColdCore(_store);
        added.Open.SkipTo(11);
        added.Open.Add(new(11, TestArchive.Received, "edge1", 7, 11, Samples.Packed(TestArchive.Received, "first")));
        added.Open.Commit(12);
        Assert.Empty(added.Open.Losses.ListGaps([], added.Now, MaxSpans));
        Assert.Equal([("", 10UL), ("payments", 10UL)], Gaps());
        added.Archive.Time.Pass(TimeSpan.FromDays(29));
        Assert.Equal([("payments", 10UL)], Gaps());

        List<(string, ulong)> Gaps() =>
            [.. added.Open.Losses.ListGaps([(1, 10)], added.Now, MaxSpans).Select(span => (span.Channel!, span.Last))];
    }

    [Fact]
    public void A_core_vouches_only_for_expiry_and_still_does_after_its_retention_is_raised()
    {
        _core.Offload();
        Assert.Equal(0UL, Expired([]));
        Pass(TimeSpan.FromDays(31));
        _core.Archive.ReopenWith(options => options with { Days = 400 });
        Assert.Equal((ulong)Batches, Expired([]));
        Assert.Equal(0UL, _core.Open.Losses.ListExpired([])["payments"]);

        Assert.Equal(0UL, Expired([(1, Batches)]));
        _core.Open.SetWriteOffs([new("", 1, Batches)]);
        Assert.Equal(0UL, Expired([]));

        ulong Expired(List<(ulong, ulong)> skipped) => _core.Open.Losses.ListExpired(skipped)[""];
    }

    [Fact]
    public void What_a_size_limit_has_deleted_has_not_expired()
    {
        using var limited = new ColdCore(_store, keepsApart: false);
        limited.Configure(_ => null);
        limited.Add(Batches);
        limited.Open.Tidy(limited.Now, limited.Open.Range.Bytes / 4);
        Assert.True(limited.Open.Range.First > 1);
        Assert.Equal(0UL, limited.Open.Losses.ListExpired([])[""]);
    }

    [Fact]
    public void The_missing_beginning_of_a_channel_stays_lost_after_the_shared_files_have_expired()
    {
        using var added = new ColdCore(_store);
        var resumed = added.Now;
        added.Open.Losses.FindTimes = _ => (resumed.AddMinutes(-2), resumed);
        added.Open.SkipTo(11);
        added.Open.Add(new(11, TestArchive.Received, "edge1", 7, 11, Samples.Packed(TestArchive.Received, "first")));
        added.Open.Commit(12);
        added.Offload();
        added.Archive.Time.Pass(TimeSpan.FromDays(40));
        added.Settle();
        Assert.Equal(12UL, added.Open.Range.First);
        var gap = Assert.Single(added.Open.Losses.ListGaps([(1, 10)], added.Now, MaxSpans));
        Assert.Equal(("payments", 1UL, 10UL, TestArchive.Received / 100), (gap.Channel, gap.First, gap.Last, gap.Until / 100));
        Assert.Equal(TimeSpan.FromMinutes(2).Ticks, (gap.Until - gap.Since) / 100);

        added.Archive.Time.Pass(TimeSpan.FromDays(45)); // Into the last tenth of the channel's 90 days.
        Assert.Single(added.Open.Losses.ListGaps([(1, 10)], added.Now, MaxSpans));
        added.Archive.Time.Pass(TimeSpan.FromDays(6));
        Assert.Empty(added.Open.Losses.ListGaps([(1, 10)], added.Now, MaxSpans));
    }

    [Theory]
    [InlineData("")]
    [InlineData("payments")]
    public void A_damaged_block_stays_known_after_a_restart_and_its_write_off_lets_an_offload_end(string channel)
    {
        _core.Open.Tidy(_core.Now, long.MaxValue);
        var damaged = _core.Open.Blocks.Where(block => block.File.Channel == channel).ElementAt(1);
        damaged.File.MarkDamaged(damaged.Offset);
        Assert.Equal(1, _core.Open.Repair.CountDamaged(_core.Now));
        _core.Archive.Reopen();
        var reported = _core.Open.Losses.ListGaps([], _core.Now, MaxSpans);
        Assert.Equal(damaged.Head.Events, Assert.Single(reported).Events);

        _core.Open.SetWriteOffs(reported);
        Assert.False(_core.Open.Losses.IsReadable(reported[0], _core.Now));
        Assert.Null(_core.Offload().Error);
        Assert.Equal(0, _core.Tier.Offload(Batches));
        Assert.False(_core.Open.View.Cold.Overlaps(channel, damaged.Head.First, damaged.Head.Last));
        Assert.Equal(_core.Archive.Expected().Count - damaged.Head.Events, _core.Events().Count);
    }

    [Fact]
    public void Too_many_spans_are_listed_newest_first_and_never_joined_across_intact_history()
    {
        LostSpan[] spans = [new("", 1, 2), new("", 3, 4), new("", 6, 6), new("", 20, 21)];
        Assert.Equal([new("", 1, 4), new("", 6, 6), new("", 20, 21)], LostSpan.Condense(spans, 3).ToList());
        Assert.False(LostSpan.Condense(spans, 3).HasMore);

        _core.Offload();
        var newer = Lose(0).Entry;
        var older = Lose(2).Entry;
        Assert.Null(Compare());
        foreach (var entry in new[] { newer, older })
        {
            var listed = _core.Open.Losses.ListObjects(maxSpans: 1);
            Assert.Equal((entry.First, entry.Last, entry == newer), (listed.Single().First, listed.Single().Last, listed.HasMore));
            _core.Open.SetWriteOffs(listed);
        }
    }

    [Fact]
    public async Task An_object_that_a_wrong_time_has_named_in_the_future_is_deleted_with_the_objects_after_it()
    {
        _core.Offload();
        _core.Archive.Time.Wall += TimeSpan.FromDays(365);
        _core.Add(1);
        _core.Archive.Time.Wall -= TimeSpan.FromDays(365);
        _core.Offload();
        var future = _core.Objects[0];
        _core.Add(1);
        _core.Offload();
        var slower = _core.Tier.Needs(_core.Now);

        _core.Archive.Time.Pass(TimeSpan.FromDays(31));
        _core.Settle();
        Assert.DoesNotContain(future, _core.Objects);
        _core.Archive.Reopen();
        await _core.Tier.SweepAsync([slower], _core.Now, default);
        Assert.Contains(future.Name, _store.Objects.Keys);
        await _core.Tier.SweepAsync([], _core.Now, default);
        Assert.DoesNotContain(future.Name, _store.Objects.Keys);
    }

    private (ColdObject Entry, byte[] Bytes) Lose(int index)
    {
        var entry = _core.Objects[index];
        Assert.True(_store.Objects.TryRemove(entry.Name, out var bytes));
        return (entry, bytes);
    }

    private ColdStatus Pass(TimeSpan time)
    {
        _core.Archive.Time.Pass(time);
        return _core.Settle();
    }

    private string? Compare()
    {
        var comparison = _core.Tier.RequestComparison();
        _core.Settle();
        Assert.True(comparison.IsCompleted);
        return comparison.GetAwaiter().GetResult();
    }
}
