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
        Assert.Equal(new PastEpochs(next).TotalBytes, adopted.TotalBytes);
        Assert.True(replica.Disk.BytesRead >= before + adopted.TotalBytes); // A start reads all of it.
    }

    public void Dispose() => _world.Dispose();
}
