using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Protocols.Transfer;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Tests.Kernel;

/// <summary>A start that takes the closed files of the journal from their index.</summary>
public sealed class JournalIndexTests : IDisposable
{
    private const long Limit = 1024 * 1024;

    private readonly HostWorld _world = new(constants: new() { CheckpointInterval = 16 });

    [Theory]
    [InlineData(14)]
    [InlineData(25)] // Retention has deleted files that the index covers.
    public void A_start_does_not_read_old_files_and_has_the_same_batches_and_checkpoints(int rounds)
    {
        var disk = Fill(rounds);
        var before = Contents();
        var replica = Restart(disk);
        Assert.DoesNotContain(disk.JournalFiles[^4], disk.ScannedFiles);
        Assert.Equal(before, Contents());
        Assert.False(replica.Host.EchoForbidden);
        Assert.Equal(_world.Replicas[1]!.Application.State, replica.Application.State);
        Assert.Equal(3, Indexes(disk).Count);
    }

    [Theory]
    [InlineData("missing")]
    [InlineData("damaged")]
    [InlineData("of another journal")]
    public void An_unusable_index_is_rebuilt(string fault)
    {
        var other = fault == "of another journal" ? FillAnother() : null;
        var disk = Fill(14);
        var before = Contents();
        foreach (var file in Indexes(disk))
        {
            if (fault == "damaged") disk.Medium.Flip(file, (int)disk.LengthOf(file) - 1);
            else if (other is null) disk.Delete(file);
            else disk.Replace(file, other.Medium.Content(file));
        }

        Assert.False(Restart(disk).Host.EchoForbidden);
        Assert.Contains(disk.JournalFiles[0], disk.ScannedFiles);
        Assert.Equal(before, Contents());

        for (var newest = disk.JournalFiles[^1]; disk.JournalFiles[^1] == newest;) Publish(_world, 1, 8000);
        (disk, before) = (disk.Reopened(), Contents());
        Restart(disk);
        Assert.DoesNotContain(disk.JournalFiles[^4], disk.ScannedFiles);
        Assert.Equal(before, Contents());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Damage_in_an_old_file_is_counted_when_it_is_read_and_the_next_start_reads_everything(bool isOnOtherThread)
    {
        var disk = Fill(14);
        DamagePayload(disk, header => header.Instance.Seq == 5);
        var replica = Restart(disk);
        Assert.Equal(0, replica.Count("massif_journal_damage_total"));

        var incarnation = replica.Tip().Incarnation;
        if (isOnOtherThread) Assert.Null(replica.Host.Broadcast.Payloads.Locate(incarnation, 5)!.Read());
        else Assert.False(replica.Host.Broadcast.Payloads.TryRead(incarnation, 5, out _));
        Publish(_world, 1, 10);
        Assert.Equal(1, replica.Count("massif_journal_damage_total"));
        Assert.True(Restart(disk.Reopened()).Host.EchoForbidden);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Damage_in_the_files_with_the_votes_is_noticed_at_the_start(int fromEnd)
    {
        var disk = Fill(14);
        disk.Medium.Flip(disk.JournalFiles[^fromEnd], 60);
        Assert.True(Restart(disk).Host.EchoForbidden);
    }

    [Fact]
    public void Damage_in_an_old_payload_with_an_open_vote_is_noticed_at_the_start()
    {
        _world.StartAll(journalLimit: 4 * Limit);
        _world.Replicas[0]!.Take(HostWorld.Edge, _world.InitialFor(0, 1, [1], incarnation: 9)); // No other replica gets it.
        while (_world.Replicas[0]!.Disk.JournalFiles.Count < 3) Publish(_world, 8, 8000);
        var disk = _world.Replicas[0]!.Disk.Reopened();
        DamagePayload(disk, header => header.Instance.Incarnation.Number == 9);
        Assert.True(Restart(disk).Host.EchoForbidden);
    }

    public void Dispose() => _world.Dispose();

    private static List<string> Indexes(HostDisk disk) => [.. disk.Files.Except(disk.JournalFiles)];

    private static void Publish(HostWorld world, int count, int length)
    {
        for (var i = 0; i < count; i++) world.Source!.Publish(new string((char)('a' + i), length));
        world.Pass(30);
    }

    private static void DamagePayload(HostDisk disk, Func<BatchHeader, bool> isIt)
    {
        var found = default(RecordAddress);
        RecordLog.Open(disk.Medium, "journal").Scan((address, kind, body) =>
        {
            if (kind == (byte)BroadcastRecord.Payload && ReplicaFrames.TryReadPayload(body, out var header) && isIt(header))
                found = address;
        });
        disk.Medium.Flip(LogFileFormat.FileName("journal", found.FileIndex), found.Offset + 20);
    }

    private static HostDisk FillAnother()
    {
        using var world = new HostWorld(constants: new() { CheckpointInterval = 16 });
        world.StartAll(journalLimit: Limit);
        for (var i = 0; i < 14; i++) Publish(world, 8, 7999);
        return world.Replicas[0]!.Disk.Reopened();
    }

    private HostDisk Fill(int rounds)
    {
        _world.StartAll(journalLimit: Limit);
        for (var i = 0; i < rounds; i++) Publish(_world, 8, 8000);
        return _world.Replicas[0]!.Disk.Reopened();
    }

    private ReplicaNode Restart(HostDisk disk)
    {
        _world.Kill(0);
        var replica = _world.Start(0, disk, journalLimit: Limit);
        _world.Pass(1500);
        return replica;
    }

    /// <summary>Lists the batches and checkpoints that the first replica can read.</summary>
    private List<string> Contents()
    {
        var (host, tip) = (_world.Replicas[0]!.Host, _world.Replicas[0]!.Tip());
        List<string> found = [.. host.Transfer.Checkpoints.All.Where(IsReadable).Select(kept => $"checkpoint {kept.Offer}").Order()];
        Assert.NotEmpty(found);
        for (var seq = 1UL; seq <= tip.Delivered; seq++)
            if (host.TryRead(tip.Incarnation, seq, out _)) found.Add($"batch {seq}");
        return found;

        bool IsReadable(KeptCheckpoint kept) => host.Transfer.Checkpoints.Read(kept) is not null;
    }
}
