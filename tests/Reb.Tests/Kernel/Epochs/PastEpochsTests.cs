using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocols.Epochs;

namespace Massif.Reb.Tests.Kernel;

/// <summary>What a replica reads from the journals of earlier epochs.</summary>
public sealed class PastEpochsTests : IDisposable
{
    private readonly HostWorld _world = new();

    /// <summary>The edge sent it again in the next epoch, and a faulty one perhaps with another payload.</summary>
    [Fact]
    public void What_an_epoch_delivered_and_did_not_order_is_not_read()
    {
        _world.StartAll(); // Without the total order, so nothing is ordered.
        _world.Source!.Publish("delivered");
        _world.Run();
        var replica = _world.Replicas[0]!;
        var incarnation = replica.Tip().Incarnation;
        Assert.True(replica.Host.TryRead(incarnation, 1, out _));

        var parts = _world.PartsOf(0, replica.Links, replica.Disk.Reopened(), new(), 64L * 1024 * 1024);
        var next = new ReplicaKernel(parts with { Domain = DomainEdit.Next(_world.Domain, _world.Domain.Channels) });
        Assert.False(new PastEpochs(next).TryRead(incarnation, 1, out _));
    }

    [Fact]
    public void The_next_epoch_adopts_the_journal_without_reading_it()
    {
        _world.StartAll();
        _world.Source!.Publish("delivered");
        _world.Run();
        var replica = _world.Replicas[0]!;
        var ended = new PastEpochs(replica.Host.Kernel);
        var parts = _world.PartsOf(0, replica.Links, replica.Disk, new(), 64L * 1024 * 1024);
        var before = replica.Disk.BytesRead;

        var next = new ReplicaKernel(parts with { Domain = DomainEdit.Next(_world.Domain, _world.Domain.Channels) });
        var adopted = ended.ContinueIn(next, replica.Host.Broadcast, replica.Host.Transfer);

        Assert.Equal(before, replica.Disk.BytesRead);
        Assert.Equal(replica.Host.JournalBytes, adopted.TotalBytes);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_start_reads_an_earlier_epoch_at_most_once(bool isAdopted)
    {
        _world.StartAll();
        for (var i = 0; i < 20; i++) _world.Source!.Publish(new string('x', 8000));
        _world.Run();
        var replica = _world.Replicas[0]!;
        var files = replica.Disk.Files.ToList();
        var opened = isAdopted
            ? new PastEpochs(replica.Host.Kernel).ContinueIn(Next(replica.Disk), replica.Host.Broadcast, replica.Host.Transfer)
            : new PastEpochs(Next(replica.Disk));
        Assert.Equal(files, replica.Disk.Files); // Other logs are still being opened.
        opened.Start(default);

        var disk = replica.Disk.Reopened();
        var past = new PastEpoch(Next(disk).Parts, 1);
        Assert.InRange(disk.BytesRead, 1, past.TotalBytes / 4);
        for (var seq = 1UL; seq <= 20; seq++) Assert.NotNull(past.Locate(replica.Tip().Incarnation, seq)?.Read());

        foreach (var file in disk.JournalFiles) disk.Delete(file); // As a release without indexes does.
        _ = new PastEpochs(Next(disk));
        Assert.Empty(disk.Files);

        ReplicaKernel Next(HostDisk on) => new(_world.PartsOf(0, replica.Links, on, new(), 64L * 1024 * 1024) with
        {
            Domain = DomainEdit.Next(_world.Domain, _world.Domain.Channels),
        });
    }

    public void Dispose() => _world.Dispose();
}
