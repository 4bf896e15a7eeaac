using System.Buffers;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Detection;

namespace Massif.Mis.Core.Tests.Detection;

/// <summary>At feature level 1, every batch waits for the full delay, and batches are released in time order (T10).</summary>
public sealed class Level1TimeOrderTests
{
    private const long Millisecond = 1_000_000;
    private const long Second = 1_000 * Millisecond;
    private static readonly DomainDescription Level1Domain = TimeOrderRig.DomainOf(edges: 6, FeatureLevels.Level1);
    private readonly List<string> _handedOn = [];
    private readonly List<(BatchHeader Header, ReadOnlyMemory<byte> Payload)> _ofCut = [];

    [Fact]
    public void Batches_wait_until_earlier_ones_of_other_edges_are_here()
    {
        var order = new TimeOrder(Level1Domain);
        Add(edge: 5, seq: 1, 10 * Second);
        End(order, 10 * Second);
        Assert.Empty(_handedOn);
        Assert.Equal((10 * Second) + TimeOrder.DelayNanoseconds, order.Deadline);

        Add(edge: 4, seq: 1, (10 * Second) - (20 * Millisecond));
        Add(edge: 4, seq: 2, (10 * Second) + (20 * Millisecond));
        End(order, (10 * Second) + (50 * Millisecond));
        End(order, (10 * Second) + (200 * Millisecond));
        Assert.Equal(["4/1", "5/1", "4/2"], _handedOn);
        Assert.Equal((0L, null), (order.Late, order.Deadline));
    }

    [Fact]
    public void A_late_batch_goes_at_once_and_is_counted()
    {
        var order = new TimeOrder(Level1Domain);
        End(order, 10 * Second);
        Add(edge: 4, seq: 1, 9 * Second);
        End(order, (10 * Second) + Millisecond);
        Assert.Equal(["4/1"], _handedOn);
        Assert.Equal(1, order.Late);
    }

    [Fact]
    public void An_edge_whose_clock_is_a_year_ahead_delays_nobody_and_waits_twice_the_delay_itself()
    {
        var order = new TimeOrder(Level1Domain);
        Add(edge: 4, seq: 1, 400L * 24 * 3600 * Second);
        Add(edge: 5, seq: 1, 10 * Second);
        End(order, 10 * Second);
        End(order, (10 * Second) + TimeOrder.DelayNanoseconds);
        Assert.Equal(["5/1"], _handedOn);
        Add(edge: 4, seq: 2, 10 * Second); // Its clock was set right: its batches stay in their order.
        End(order, (10 * Second) + (2 * TimeOrder.DelayNanoseconds));
        Assert.Equal(["5/1", "4/1", "4/2"], _handedOn);
    }

    /// <summary>
    /// Too many bytes are handed on early; a restart must still know the time that the next batch of that edge may not precede.
    /// </summary>
    [Fact]
    public void A_snapshot_of_a_full_order_goes_on_equally_when_a_clock_goes_back()
    {
        var order = new TimeOrder(Level1Domain);
        const int Bytes = 20 * 1024 * 1024;
        Add(edge: 4, seq: 1, 10 * Second, Bytes);
        Add(edge: 5, seq: 1, (10 * Second) + Millisecond, Bytes);
        End(order, 10 * Second);
        Assert.Equal(["4/1"], _handedOn);
        var bytes = new ArrayBufferWriter<byte>();
        order.Snapshot(bytes);
        var restored = new TimeOrder(Level1Domain);
        restored.Restore(bytes.WrittenSpan);

        foreach (var one in (TimeOrder[])[order, restored])
        {
            _handedOn.Clear();
            Add(edge: 4, seq: 2, 9 * Second);
            Add(edge: 6, seq: 1, (10 * Second) - Millisecond);
            End(one, (10 * Second) + Millisecond);
            End(one, 11 * Second);
            Assert.Equal(["6/1", "4/2", "5/1"], _handedOn);
        }
    }

    /// <summary>Adds a batch to the next cut.</summary>
    private void Add(ushort edge, ulong seq, long time, int bytes = 1)
    {
        var instance = new InstanceId(1, new(edge, StreamClass.Bulk), 7, seq);
        _ofCut.Add((new(instance, 0, bytes, bytes, Digest.Of([1]), time, 0, Guid.Empty), new byte[bytes]));
    }

    private void End(TimeOrder order, long time)
    {
        order.BeginCut(time);
        foreach (var (header, payload) in _ofCut) order.Add(header, payload, HandOn);
        _ofCut.Clear();
        order.EndCut(HandOn);
    }

    private void HandOn(BatchHeader header, ReadOnlyMemory<byte> payload) =>
        _handedOn.Add($"{header.Instance.Stream.Source}/{header.Instance.Seq}");
}
