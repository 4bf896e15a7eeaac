using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Reb.Wire;
using Massif.Storage;
using Massif.Storage.Marks;
using Massif.Telemetry;

namespace Massif.Reb.Tests.Source;

/// <summary>The spool never uses a seq twice, loses no synced batch, and releases memory and files.</summary>
public sealed class SpoolTests
{
    private readonly Counters _counters = new();
    private readonly SyncTickets _syncs = new();

    [Fact]
    public void What_is_synced_is_there_after_a_restart_and_goes_on_behind_it()
    {
        var disk = new HostDisk();
        var spool = Open(disk);
        Append(spool, 3);
        spool.EndTurn();
        Assert.Equal(3UL, spool.OnSynced(disk.Answer()!.Value));
        var again = Open(disk = disk.Reopened());
        Assert.Equal((spool.Incarnation, 1UL, 3UL, 103L), (again.Incarnation, again.Oldest, again.Newest, again.LastWallNanoseconds));
        Assert.Equal(Initial(2, 100), again.Read(2).ToArray());
        Append(again, 1);
        Assert.Equal(4UL, again.Newest);
    }

    [Fact]
    public void A_batch_that_the_disk_changed_is_not_sent_and_the_file_is_named()
    {
        var disk = new HostDisk();
        var spool = Open(disk);
        Append(spool, 2);
        spool.EndTurn();
        spool.OnSynced(disk.Answer()!.Value);
        var again = Open(disk = disk.Reopened());
        disk.Medium.Flip(disk.Files[0], (int)disk.LengthOf(disk.Files[0]) - 1);
        var failure = Assert.Throws<DiskFailedException>(() => { again.Read(2); });
        Assert.Contains("Corrupt record", failure.Message, StringComparison.Ordinal);
        Assert.Contains($"{disk.Files[0]}, byte ", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_seq_is_not_used_again_after_all_was_released_and_the_files_went()
    {
        var disk = new HostDisk();
        var spool = Open(disk);
        for (var i = 0; i < 40; i++)
        {
            Append(spool, 1, length: 30_000);
            spool.EndTurn();
            spool.OnSynced(disk.Answer()!.Value);
            spool.Release(spool.Newest);
        }

        Assert.Single(disk.Files);
        Assert.Equal(41UL, spool.Oldest);
        var again = Open(disk.Reopened());
        Assert.Equal((40UL, spool.Incarnation), (again.Newest, again.Incarnation));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void From_any_crash_point_every_synced_batch_that_is_not_released_is_there(int seed)
    {
        var random = new Random(seed);
        var disk = new HostDisk();
        var spool = Open(disk);
        ulong durable = 0, released = 0, incarnation = 0;
        for (var step = 0; step < 1500; step++)
        {
            switch (random.Next(8))
            {
                case < 4: Append(spool, 1, random.Next(10, 20_000)); break;
                case 4: spool.EndTurn(); break;
                case 5 when disk.Asked > 0:
                    (durable, incarnation) = (Math.Max(durable, spool.OnSynced(disk.Answer()!.Value)), spool.Incarnation);
                    break;
                case 6 when durable > released:
                    released = (ulong)random.NextInt64((long)released + 1, (long)durable + 1);
                    spool.Release(released);
                    break;
                case 7 when random.Next(10) == 0:
                    spool = Open(disk = disk.Crash(random));
                    if (durable > 0) Assert.Equal(incarnation, spool.Incarnation);
                    Assert.True(spool.Newest >= durable, $"{spool.Newest} < {durable}");
                    Assert.True(spool.Oldest <= released + 1);
                    for (var seq = spool.Oldest; seq <= spool.Newest; seq++)
                    {
                        Assert.True(InitialMessage.TryRead(spool.Read(seq).Span, out var message));
                        Assert.Equal(seq, message.Header.Instance.Seq);
                    }

                    (durable, incarnation) = (spool.Newest, spool.Incarnation); // Everything found at the start is durable.
                    break;
                default: break;
            }
        }
    }

    [Fact]
    public void Damage_begins_a_new_incarnation_and_leaves_the_old_files_for_people()
    {
        var disk = new HostDisk();
        var spool = Open(disk);
        Append(spool, 3, length: 1000);
        spool.EndTurn();
        spool.OnSynced(disk.Answer()!.Value);
        disk = disk.Reopened();
        var file = Assert.Single(disk.Files);
        var before = disk.Medium.Content(file);
        disk.Medium.Flip(file, before.Length / 2);
        var again = Open(disk);
        Assert.True(again.Incarnation > spool.Incarnation);
        Assert.NotNull(again.Damage);
        Assert.Equal((0UL, 1UL), (again.Newest, again.Oldest));
        Assert.Equal(103L, again.LastWallNanoseconds); // A clock that was set back is noticed in this case too.
        Assert.Equal(before.Length, disk.Medium.Content(file).Length);
        Assert.Equal(2, disk.Files.Count);
        Assert.Equal(1, _counters.Of("massif_spool_damaged_total{stream=\"bulk\"}").Value);

        Append(again, 1);
        again.EndTurn();
        disk.Answer();
        var third = Open(disk.Reopened());
        Assert.Equal(again.Incarnation, third.Incarnation);
        Assert.Null(third.Damage);
    }

    [Fact]
    public void A_spool_without_a_batch_may_be_an_old_copy_so_each_start_begins_a_new_incarnation()
    {
        var disk = new HostDisk();
        var spool = Open(disk);
        disk.Answer();
        var again = Open(disk = disk.Reopened());
        Assert.True(again.Incarnation > spool.Incarnation);
        Assert.Null(again.Damage);
        disk.Answer();
        Assert.Single(disk.Files);
    }

    [Fact]
    public void A_crash_before_batches_moved_to_a_new_incarnation_leaves_them_in_the_old_one()
    {
        var disk = new HostDisk();
        var spool = Open(disk);
        Append(spool, 3);
        spool.EndTurn();
        spool.OnSynced(disk.Answer()!.Value);
        var next = new Spool(
            disk, "bulk", new(64 * 1024 * 1024, 5), new(spool.Incarnation, spool.Incarnation + 5, _syncs), _counters);
        disk.Answer();
        var again = Open(disk.Reopened());
        Assert.Equal((spool.Incarnation, 3UL), (again.Incarnation, again.Newest));
        Assert.True(next.Incarnation > spool.Incarnation);
    }

    [Fact]
    public void It_is_full_by_bytes_by_error_by_free_space_and_by_a_disk_that_does_not_keep_up()
    {
        var disk = new HostDisk();
        var spool = Open(disk, limit: 1024 * 1024);
        Assert.False(EndTurn(spool));
        disk.Medium.Error = "no space";
        Assert.True(EndTurn(spool));
        disk.Medium.Error = null;
        (disk.Medium.TotalBytes, disk.Medium.FreeBytes) = (1_000_000_000, 49_999_999);
        Assert.True(EndTurn(spool));
        disk.Medium.FreeBytes = 50_000_000;
        Assert.False(EndTurn(spool));
        (disk.Medium.TotalBytes, disk.Medium.FreeBytes) = (50_000_000, Spool.TurnBytes - 1); // More than 5 %, too little for a turn.
        Assert.True(EndTurn(spool));
        disk.Medium.FreeBytes = Spool.TurnBytes;
        Assert.False(EndTurn(spool));

        Append(spool, 9, length: 120_000);
        Assert.True(EndTurn(spool));
        spool.OnSynced(disk.Answer()!.Value);
        Assert.True(EndTurn(spool));
        spool.Release(9);
        Assert.False(EndTurn(spool));

        var slow = Open(new HostDisk(), limit: long.MaxValue);
        for (var i = 0; i < 33; i++)
        {
            Append(slow, 4, length: 255 * 1024);
            slow.EndTurn();
        }

        Assert.True(slow.IsFull);
    }

    [Fact]
    public void On_a_small_file_system_released_batches_make_room_while_newer_ones_wait_for_it()
    {
        var disk = new HostDisk();
        disk.Medium.TotalBytes = 12 * 1024 * 1024;
        var spool = Open(disk, limit: long.MaxValue);
        for (var i = 0; i < 30; i++)
        {
            Append(spool, 1, length: 255 * 1024);
            spool.EndTurn();
            spool.OnSynced(disk.Answer()!.Value);
        }

        Append(spool, 1, length: 255 * 1024);
        spool.EndTurn(); // No answer: there is no room for it.
        spool.Release(30);
        Assert.InRange(spool.Bytes, 255 * 1024, 1024 * 1024);
    }

    [Fact]
    public void Above_its_memory_bound_synced_batches_are_read_back_from_the_disk()
    {
        var disk = new HostDisk();
        var spool = Open(disk, limit: long.MaxValue);
        for (var i = 0; i < 140; i++)
        {
            Append(spool, 1, length: 255 * 1024);
            spool.EndTurn();
            spool.OnSynced(disk.Answer()!.Value);
        }

        Assert.True(spool.MemoryBytes <= Spool.MemoryBytesMax);
        Assert.Equal(Initial(1, 255 * 1024), spool.Read(1).ToArray());
        Assert.Equal(Initial(140, 255 * 1024), spool.Read(140).ToArray());
        spool.Release(140);
        Assert.Equal(0, spool.MemoryBytes);
    }

    [Fact]
    public void An_ended_incarnation_is_purged_although_no_batch_follows()
    {
        var disk = new HostDisk();
        var ended = Open(disk);
        Append(ended, 1);
        var next = new Spool(disk, "bulk", new(long.MaxValue, 5), new(ended.Incarnation, 6, _syncs), _counters);
        next.Purges.EndTurn(default);
        Assert.Equal([ended.Incarnation, next.Incarnation], Spool.IncarnationsOf(disk, "bulk"));

        next.Purges.EndTurn(next.Purges.NextDeadline!.Value);

        Assert.Equal([next.Incarnation], Spool.IncarnationsOf(disk, "bulk"));
    }

    [Fact]
    public void A_record_of_another_version_is_refused_with_what_to_do()
    {
        var disk = new HostDisk();
        var log = RecordLog.Open(disk, "spool_bulk_0000000000000005", 64 * 1024);
        log.Append(9, new byte[] { 1 });
        disk.Answer();
        Assert.Throws<StorageFormatException>(() => Open(disk.Reopened()));
    }

    [Fact]
    public void Marks_outlast_the_files_of_their_batches()
    {
        var disk = new HostDisk();
        var spool = Open(disk);
        spool.Append(1, Initial(1, 100), 101, [new(7, 70), new(8, 80)]);
        spool.Adopt([new(9, 90)]);
        Append(spool, 10, length: 30_000);
        spool.Append(12, Initial(12, 100), 112, [new(8, 81)]);
        spool.EndTurn();
        spool.OnSynced(disk.Answer()!.Value);
        spool.Release(11);

        var again = Open(disk.Reopened());

        Assert.Single(disk.Files);
        Assert.Equal([new(7, 70), new(9, 90), new(8, 81)], again.Marks.ToArray());
        Assert.Equal(Initial(12, 100), again.Read(12).ToArray());
        Assert.Equal([new SourceMark(8, 81)], again.ReadWithMarks(12).Marks);
    }

    [Fact]
    public void Marks_that_a_crash_cut_off_the_start_of_a_file_are_written_again()
    {
        var disk = new HostDisk();
        var spool = Open(disk);
        spool.Append(1, Initial(1, 200_000), 101, [new(7, 70)]);
        Append(spool, 1);
        disk = disk.Reopened();
        var newest = disk.Files.Max(StringComparer.Ordinal)!;
        disk.Truncate(newest, disk.LengthOf(newest) - Initial(2, 100).Length - RecordLog.RecordOverheadBytes - 1);

        Open(disk = disk.Reopened()).Release(1);

        Assert.Single(disk.Files);
        Assert.Equal(70, Open(disk.Reopened()).Marks.NumberOf(7));
    }

    [Fact]
    public void A_damaged_spool_forgets_its_marks_so_that_its_lines_can_be_read_again()
    {
        var disk = new HostDisk();
        var spool = Open(disk);
        Append(spool, 1, length: 200_000);
        spool.Append(2, Initial(2, 100), 102, [new(7, 70)]);
        disk = disk.Reopened();
        disk.Medium.Flip(disk.Files.Min(StringComparer.Ordinal)!, 1_000);

        var again = Open(disk);

        Assert.NotNull(again.Damage);
        Assert.Equal(0, again.Marks.Count);
    }

    private static bool EndTurn(Spool spool)
    {
        spool.EndTurn();
        return spool.IsFull;
    }

    [Fact]
    public void A_quiet_spool_deletes_its_released_batches_after_three_minutes_and_then_rests()
    {
        var disk = new HostDisk();
        var spool = Open(disk);
        SourceMark[] marks = [new(7, 1)];
        spool.Append(1, Initial(1, 100), 101, marks);
        spool.Release(1);
        var first = Assert.Single(disk.Files);
        Turn(spool, disk, seconds: 0);
        Turn(spool, disk, seconds: 179);
        Assert.Equal([first], disk.Files);

        Turn(spool, disk, seconds: 181);

        Assert.NotEqual(first, Assert.Single(disk.Files));
        Turn(spool, disk, seconds: 182);
        Assert.Null(spool.Purges.NextDeadline);
        var again = Open(disk.Reopened());
        Assert.Equal((spool.Incarnation, 2UL, 1UL), (again.Incarnation, again.Oldest, again.Newest));
        Assert.Equal(marks, again.DeletedMarks);
    }

    [Fact]
    public void A_purge_keeps_open_parts_until_their_batch_is_released()
    {
        var disk = new HostDisk();
        var spool = Open(disk);
        Append(spool, 1);
        spool.Release(1);
        spool.AppendPart([1, 2, 3], 102);
        var first = Assert.Single(disk.Files);
        Assert.False(spool.Purges.Request(default, default));
        Turn(spool, disk, seconds: 0);
        Assert.Equal([first], disk.Files);
        Assert.False(spool.Purges.Request(default, default));

        Append(spool, 1);
        spool.Release(2);
        Turn(spool, disk, seconds: 1);

        Assert.DoesNotContain(first, disk.Files);
        Assert.True(spool.Purges.Request(default, default));
    }

    private static void Turn(Spool spool, HostDisk disk, int seconds)
    {
        spool.Purges.EndTurn(default(Instant).PlusMilliseconds(seconds * 1_000));
        spool.EndTurn();
        while (disk.Answer() is { } ticket) spool.OnSynced(ticket);
    }

    private static void Append(Spool spool, int count, int length = 100)
    {
        for (; count > 0; count--) spool.Append(spool.Newest + 1, Initial(spool.Newest + 1, length), 100 + (long)spool.Newest + 1);
    }

    private static byte[] Initial(ulong seq, int length)
    {
        var payload = new byte[length];
        payload[0] = (byte)seq;
        var header = new BatchHeader(
            new(1, new(6, StreamClass.Bulk), 5, seq), 0, length, length, Digest.Of(payload), 100 + (long)seq, 0, Guid.Empty);
        return InitialMessage.Build(header, 4, payload, (ReplicaId _, in Digest _, Span<byte> mac) => mac.Clear());
    }

    private Spool Open(HostDisk disk, long limit = 2 * 1024 * 1024) => new(disk, "bulk", new(limit, 5), new(0, 5, _syncs), _counters);
}
