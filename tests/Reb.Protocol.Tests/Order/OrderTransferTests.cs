namespace Massif.Reb.Protocol.Tests.Order;

/// <summary>From whom a replica that is behind fetches a checkpoint (T11).</summary>
public sealed class OrderTransferTests : IOrderTransferEffects
{
    private static readonly CheckpointOffer Chosen = new(10, default, default, 100);

    private readonly List<int> _asked = [];

    [Theory]
    [InlineData(1, 11, 2)]
    [InlineData(1, 10, 1)] // The response to the query was duplicated.
    [InlineData(3, 11, 1)]
    public void Only_a_source_that_has_replaced_the_checkpoint_is_left_at_once(byte offering, ulong seq, int askedNext)
    {
        var (transfer, now) = (new OrderTransfer(new(0), Quorums.ForGroupOf(4)), default(Instant));
        transfer.Begin(now, this);
        transfer.OnOffer(new(1), Chosen);
        transfer.OnOffer(new(2), Chosen);
        transfer.OnDeadline(now.PlusMilliseconds(1_000), this);
        transfer.OnOffer(new(offering), Chosen with { Seq = seq });
        transfer.OnDeadline(now.PlusMilliseconds(2_000), this);
        Assert.Equal([1, askedNext], _asked);
    }

    void IOrderTransferEffects.SendCheckpointQuery(ReplicaSet to)
    {
    }

    void IOrderTransferEffects.SendCheckpointFetch(ReplicaId to, in CheckpointOffer checkpoint, int offset) => _asked.Add(to.Index);
}
