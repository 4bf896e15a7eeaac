using Massif.Mis.Core.Keeping;
using Massif.Mis.Core.Search;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Core.Tests;

public sealed class ArchiveKeeperTests
{
    [Fact]
    public async Task Events_can_be_searched_soon_after_they_were_agreed_on()
    {
        var replica = new FakeReplica("core1").Deliver(1, FakeReplica.Logins(0, 2));
        await using var kept = await KeptArchive.OfAsync(replica, last: 1);
        replica.Deliver(2, FakeReplica.Logins(10, 3));
        await Wait.UntilAsync(() => kept.Archive!.Range.Events == 5);
    }

    [Fact]
    public async Task What_the_replica_has_deleted_is_a_gap_and_the_rest_is_there()
    {
        var replica = new FakeReplica("core1").Deliver(1, FakeReplica.Logins(0, 2)).Deliver(2, FakeReplica.Logins(10, 3));
        replica.Forget(1);
        await using var kept = await KeptArchive.OfAsync(replica, last: 2);
        await Wait.UntilAsync(() => kept.Archive!.Range.Events == 3);
        var gap = Assert.Single(kept.Keeper.Gaps);
        Assert.Equal((1UL, 2L), (gap.First, gap.Events));
        Assert.Equal(gap.Last + 1, kept.Archive!.Range.First); // So searches do not claim to cover the gap.
        Assert.Equal([gap], new ArchiveGaps(kept.Home).All);
    }

    [Fact]
    public async Task A_gap_is_no_loss_once_enough_cores_say_that_it_has_expired()
    {
        var replica = new FakeReplica("core1").Deliver(1, FakeReplica.Logins(0, 2)).Deliver(2, FakeReplica.Logins(10, 3));
        replica.Forget(1);
        await using var kept = await KeptArchive.OfAsync(replica, last: 2);
        await Wait.UntilAsync(() => kept.Archive!.Range.Events == 3);
        var end = Assert.Single(kept.Keeper.Gaps).Last;
        var own = kept.Keeper.Archives.Find(tenant: 0)!;

        own.DropExpiredGaps(Claims(ulong.MaxValue, end - 1, 0));
        Assert.Single(Lost());
        Assert.Equal(0UL, own.ListExpired()[""]);

        own.DropExpiredGaps(Claims(end, end, 0));
        Assert.Empty(Lost());
        Assert.Empty(new ArchiveGaps(kept.Home).All);
        Assert.Equal(end, own.ListExpired()[""]); // So its own successor learns it too.

        static Client.ExpiredHistory Claims(params ulong[] positions) =>
            new(new(Faults: 1), [.. positions.Select(last => new Dictionary<string, ulong> { [""] = last })]);

        Archive.LostSpanCollection Lost() =>
            kept.Archive!.Losses.ListGaps(kept.Keeper.Gaps.Select(gap => (gap.First, gap.Last)), DateTimeOffset.UtcNow, 1);
    }

    [Fact]
    public async Task The_archive_stays_open_for_the_keeper_of_the_next_epoch_and_has_each_event_once()
    {
        var (directory, replica) = (Scratch.CreateDirectory("massif-epochs-").FullName, new FakeReplica("core1"));
        using (var shared = new OpenArchive())
        {
            var archives = new HashSet<Archive.EventArchive?>();
            for (var epoch = 1; epoch <= 3; epoch++)
            {
                replica.Deliver((ulong)epoch, FakeReplica.Logins(10 * epoch, 2));
                using var end = new CancellationTokenSource();
                var keeper = new ArchiveKeeper(replica, new(directory, 36_500, long.MaxValue), TimeProvider.System, NullLogger.Instance)
                {
                    Shared = shared,
                    IsLimiting = () => // It is asked between reading and committing.
                    {
                        end.Cancel();
                        return false;
                    },
                };
                await keeper.RunAsync(end.Token).WaitAsync(Wait.Hang);
                Assert.Equal(2 * epoch, keeper.Archive?.Range.Events);
                archives.Add(keeper.Archive);
            }

            Assert.Single(archives);
        }

        Directory.Delete(directory, recursive: true);
    }

    [Fact]
    public async Task An_archive_that_is_opened_again_continues_after_the_positions_without_events()
    {
        var (directory, replica) = (Scratch.CreateDirectory("massif-epochs-").FullName, new FakeReplica("core1"));
        using (var shared = new OpenArchive())
        {
            replica.Deliver(1, FakeReplica.Logins(0, 2));
            var first = await RunAsync(days: 36_500, until: 2);
            first.Commit(100);
            var second = await RunAsync(days: 36_000, until: 0);
            Assert.Equal((true, 1UL, 99UL, 2L), (first.IsFrozen, second.Range.First, second.Range.Last, second.Range.Events));

            async Task<Archive.EventArchive> RunAsync(int days, ulong until)
            {
                using var end = new CancellationTokenSource();
                var keeper = new ArchiveKeeper(replica, new(directory, days, long.MaxValue), TimeProvider.System, NullLogger.Instance)
                {
                    Shared = shared,
                    OnProgress = (next, _, _) => next >= until ? end.CancelAsync() : Task.CompletedTask,
                };
                await keeper.RunAsync(end.Token).WaitAsync(Wait.Hang);
                return keeper.Archive!;
            }
        }

        Directory.Delete(directory, recursive: true);
    }

    [Fact]
    public async Task After_a_repair_the_blocks_are_suspect_and_the_positions_after_them_are_read_again()
    {
        var replica = new FakeReplica("core1").Deliver(1, FakeReplica.Logins(0, 1));
        await using var kept = await KeptArchive.OfAsync(replica, last: 1);
        replica.LieInFeed = part => part with { Entries = [] }; // The wrong state has an alarm at that position.
        replica.Deliver(2, FakeReplica.Logins(10, 1));
        await Wait.UntilAsync(() => kept.Archive!.Range.Last >= 2);

        var wrong = kept.Archive!.Range.Last;
        replica.LieInFeed = part => part with { Generation = 7 };
        replica.Deliver(3, FakeReplica.Logins(20, 1));
        await Wait.UntilAsync(() => kept.Archive!.Range.Last > wrong);
        Assert.Equal(3, kept.Archive!.Range.Events);
        Assert.Equal([new(1, 1)], new Core.Healing.SuspectPositions(kept.Home, 4).Current.Runs);
    }

    [Fact]
    public void Gaps_are_merged_cut_bounded_and_expired()
    {
        var (directory, time) = (Scratch.CreateDirectory("massif-gaps-").FullName, DateTimeOffset.UnixEpoch);
        var gaps = new ArchiveGaps(directory);
        Assert.True(gaps.Add(new(1, 4, 40, time)));
        Assert.False(gaps.Add(new(1, 4, null, time)));
        Assert.True(gaps.Add(new(5, 6, 20, time)));
        Assert.True(gaps.Add(new(10, 19, 7, time)));
        gaps.CutFrom(15);
        Assert.Equal([new(1, 6, 60, time), new(10, 14, null, time)], new ArchiveGaps(directory).All);

        for (ulong i = 2; i <= ArchiveGaps.GapsMax; i++) gaps.Add(new(10 * i, 10 * i, 1, time.AddDays(1)));
        Assert.Equal((ArchiveGaps.GapsMax, new(1, 14, null, time)), (gaps.All.Count, gaps.All[0]));
        gaps.Expire(time.AddHours(1));
        Assert.Equal(20UL, new ArchiveGaps(directory).All[0].First);
        Directory.Delete(directory, recursive: true);
    }

    [Fact]
    public async Task An_archive_that_cannot_be_written_is_told()
    {
        var file = Path.GetTempFileName();
        var keeper = new ArchiveKeeper(
            new FakeReplica("core1"), new(Path.Combine(file, "archive"), 30, long.MaxValue), TimeProvider.System, NullLogger.Instance);
        await Assert.ThrowsAnyAsync<IOException>(() => keeper.RunAsync(default));
        Assert.Contains(file, keeper.Error, StringComparison.Ordinal);
        File.Delete(file);
    }
}
