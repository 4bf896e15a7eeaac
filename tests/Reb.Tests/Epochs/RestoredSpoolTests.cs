using System.Buffers;
using System.Text;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Tests.Kernel;

namespace Massif.Reb.Tests.Epochs;

/// <summary>An edge starts with an old spool, whose batches the cores have delivered in an earlier epoch (R0).</summary>
public sealed class RestoredSpoolTests : IDisposable
{
    private readonly HostWorld _world = new() { HasOrder = static _ => true };
    private readonly NodeKeys _admin = NodeKeys.Create();

    [Theory]
    [InlineData(true, "new")]
    [InlineData(false, "old new")] // Without a backup, it may be a second machine's own batch under the same seq.
    public void A_backup_repeats_no_batch_that_the_cores_have_delivered_and_forgotten(bool isFromBackup, string expected)
    {
        _world.SetFeatureLevel(FeatureLevels.Level4);
        _world.SetOperator(new("admin", OperatorRole.Admin, _admin.Public.Signature));
        _world.StartAll();
        Order("old");
        var (backup, incarnation) = (_world.Source!.Disk.Reopened(), _world.Source.Host.Incarnation.Number);
        Order("later");

        var saved = new ArrayBufferWriter<byte>();
        _world.Replicas[0]!.Host.Order!.Epoch.WriteStateForRestart(saved);
        var state = Digest.Of(saved.WrittenSpan);
        _world.Enter(DomainEdit.Restart(_world.Domain, _world.Domain.Nodes, state, "admin"));
        for (var core = 0; core < 4; core++) Assert.True(_world.Start(core).Host.Order!.Epoch.BeginWith(saved.WrittenMemory));
        _world.Source = new(_world, backup, restoredUpTo: isFromBackup ? incarnation : 0);
        Order("new");

        var delivered = _world.Replicas[0]!.Application.Payloads.Select(Encoding.UTF8.GetString);
        Assert.Equal(expected, string.Join(' ', delivered));
    }

    public void Dispose()
    {
        _world.Dispose();
        _admin.Dispose();
    }

    private void Order(string payload)
    {
        _world.Source!.Publish(payload);
        _world.Pass(4_000);
    }
}
