using Massif.Domain;
using Massif.Reb.Kernel;

namespace Massif.Reb.Tests.Kernel;

public sealed class EpochEndTests : IDisposable
{
    private const int JournalLimit = 256 * 1024;
    private readonly HostWorld _world = new() { HasOrder = static _ => true };

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void The_cut_that_ends_an_epoch_outlasts_the_retention_of_the_journal()
    {
        var kernels = new List<ReplicaKernel>();
        using var admin = NodeKeys.Create();
        _world.Add = kernels.Add;
        _world.SetOperator(new("admin", OperatorRole.Admin, admin.Public.Signature));
        _world.StartAll(JournalLimit, padding: JournalLimit / 8);
        var next = DomainText.Of(DomainEdit.Next(_world.Domain, _world.Domain.Channels));
        var decision = SignedText.Sign(_world.Domain, DecisionKind.Domain, "admin", admin.Signature, DateTimeOffset.UnixEpoch, next);
        foreach (var replica in _world.Replicas) Assert.Null(replica!.Host.Order!.Submit(decision.ToBytes()));
        _world.Pass(1_000);
        Assert.Equal(next, _world.Replicas[0]!.Host.Order!.Epoch.Next?.Text);

        for (var i = 0; i < 1_000; i++) // Snapshots share an unchanged state, so only many exceed the limit.
        {
            kernels.ForEach(kernel => kernel.Journal.RequestSnapshot());
            _world.Run();
        }

        var disks = Array.ConvertAll(_world.Replicas, replica => replica!.Disk.Reopened());
        for (var i = 0; i < disks.Length; i++) _world.Kill(i);
        for (var i = 0; i < disks.Length; i++) _world.Start(i, disks[i], JournalLimit, padding: JournalLimit / 8);
        _world.Pass(3_000);
        Assert.Equal(next, _world.Replicas[0]!.Host.Order!.Epoch.Next?.Text);
    }

    public void Dispose() => _world.Dispose();
}
