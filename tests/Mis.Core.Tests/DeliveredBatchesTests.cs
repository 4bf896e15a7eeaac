using System.Buffers;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Mis.Core.Tests;

public sealed class DeliveredBatchesTests : IDisposable
{
    private static readonly StreamIncarnation Incarnation = new(new(4, StreamClass.Bulk), 7);
    private readonly ApiDomain _test = new();

    [Fact]
    public void The_chain_names_every_digest_and_only_the_last_ones_are_kept()
    {
        var deliveries = new DeliveredBatches(_test.Domain);
        var chain = default(Digest);
        for (ulong seq = 1; seq <= 600; seq++) chain = chain.Chain(Apply(deliveries, seq));
        Assert.Equal((600UL, chain), deliveries.RecentChain(Incarnation).Last());
        Assert.Equal(512, deliveries.RecentChain(Incarnation).Count);

        var bytes = new ArrayBufferWriter<byte>();
        deliveries.Snapshot(bytes);
        var restored = new DeliveredBatches(_test.Domain);
        restored.Restore(bytes.WrittenSpan);
        Assert.Equal(600UL, restored.Applied(Incarnation));
        Assert.Equal((600UL, chain), Assert.Single(restored.RecentChain(Incarnation))); // Its edge may never send again.
        Assert.Equal(Apply(deliveries, 601), Apply(restored, 601));
        Assert.Equal(deliveries.RecentChain(Incarnation).Last(), restored.RecentChain(Incarnation).Last());
    }

    [Fact]
    public void A_checkpoint_of_an_incarnation_passes_over_what_is_not_here()
    {
        var deliveries = new DeliveredBatches(_test.Domain);
        Apply(deliveries, 1);
        var chain = Digest.Of("chain"u8);
        Assert.False(deliveries.TryJump(Incarnation, 9, chain, [1]));
        Assert.Equal(1UL, deliveries.Applied(Incarnation));
        Assert.True(deliveries.TryJump(Incarnation, 9, chain, []));
        Assert.Equal((9UL, chain), Assert.Single(deliveries.RecentChain(Incarnation)));
    }

    [Fact]
    public void A_gap_is_this_programs_own_error()
    {
        var deliveries = new DeliveredBatches(_test.Domain);
        Apply(deliveries, 1);
        Assert.Throws<InvariantViolationException>(() => { Apply(deliveries, 3); });
    }

    public void Dispose() => _test.Dispose();

    private static Digest Apply(DeliveredBatches deliveries, ulong seq)
    {
        var payload = FakeReplica.Logins(1, 1);
        var instance = new InstanceId(1, Incarnation.Stream, Incarnation.Number, seq);
        var header = new BatchHeader(instance, 0, payload.Length, payload.Length, Digest.Of(payload), 0, 0, Guid.Empty);
        var bytes = new byte[BatchHeader.Length];
        header.Write(bytes);
        deliveries.Apply(header, Digest.Of(bytes), payload);
        return Digest.Of(bytes);
    }
}
