using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core.Tests.Detection;

/// <summary>From feature level 2, a batch waits only until the order shows that no edge has an earlier one (T10).</summary>
public sealed class TimeOrderTests
{
    private const long Year = 365L * 24 * 3_600_000;
    private const int Mebibyte = 1024 * 1024;

    [Fact]
    public void The_only_edge_waits_for_nobody()
    {
        var rig = new TimeOrderRig(edges: 1);
        Assert.Equal("1@990 1@995", rig.Cut(1_000, new(1, 990), new(1, 995)));
        Assert.Null(rig.Order.Deadline);
    }

    [Fact]
    public void A_batch_waits_until_every_other_edge_has_a_later_one()
    {
        var rig = new TimeOrderRig(edges: 3);
        Assert.Equal("", rig.Cut(1_000, new(1, 990), new(2, 995)));
        Assert.Equal("3@980", rig.Cut(1_010, new Batch(3, 980)));
        Assert.Equal("1@990", rig.Cut(1_020, new Batch(3, 1_015)));
        Assert.Equal("2@995", rig.Cut(1_030, new Batch(1, 1_025)));
        Assert.Equal(0, rig.Order.Late);
    }

    [Fact]
    public void An_idle_edge_delays_the_others_by_150_ms()
    {
        var rig = new TimeOrderRig(edges: 2);
        Assert.Equal("", rig.Cut(1_000, new Batch(1, 990)));
        Assert.Equal(1_140 * TimeOrderRig.Millisecond, rig.Order.Deadline);
        Assert.Equal("", rig.Cut(1_139));
        Assert.Equal("1@990", rig.Cut(1_140));
        Assert.Null(rig.Order.Deadline);
    }

    [Fact]
    public void An_urgent_batch_is_no_watermark()
    {
        var rig = new TimeOrderRig(edges: 2);
        Assert.Equal("", rig.Cut(1_000, new(1, 990), new(2, 995, StreamClass.Urgent)));
        Assert.Equal("2@980", rig.Cut(1_010, new Batch(2, 980)));
    }

    [Fact]
    public void The_streams_of_one_edge_do_not_wait_for_each_other()
    {
        var rig = new TimeOrderRig(edges: 1);
        Assert.Equal("1@900", rig.Cut(1_000, new Batch(1, 900)));
        Assert.Equal("1@1005", rig.Cut(1_010, new Batch(1, 1_005, StreamClass.Urgent)));
        Assert.Equal("1@1015", rig.Cut(1_020, new Batch(1, 1_015)));
    }

    [Fact]
    public void Both_machines_of_a_paired_edge_count_until_one_is_silent_for_a_minute()
    {
        var rig = new TimeOrderRig(edges: 1);
        Assert.Equal("1@990", rig.Cut(1_000, new Batch(1, 990, Incarnation: 8)));
        Assert.Equal("", rig.Cut(30_000));
        Assert.Equal("", rig.Cut(50_000, new Batch(1, 49_995)));
        Assert.Equal("1@49990 1@49995", rig.Cut(50_010, new(1, 49_990, Incarnation: 8), new(1, 50_005, Incarnation: 8)));
        Assert.Equal("1@50005", rig.Cut(100_000));
        Assert.Equal("1@119995", rig.Cut(120_000, new Batch(1, 119_995)));
    }

    [Fact]
    public void An_edge_whose_clock_is_ahead_waits_at_most_150_ms_and_releases_nothing_of_others()
    {
        var rig = new TimeOrderRig(edges: 3);
        Assert.Equal("", rig.Cut(1_000, new(1, Year), new(2, 995)));
        Assert.Equal("3@990", rig.Cut(1_010, new Batch(3, 990)));
        Assert.Equal($"2@995 1@{Year}", rig.Cut(1_150));
        Assert.Equal(0, rig.Order.Late);
    }

    [Fact]
    public void An_edge_whose_clock_is_behind_is_late_alone()
    {
        var rig = new TimeOrderRig(edges: 2);
        Assert.Equal("", rig.Cut(10_000, new Batch(1, 9_990)));
        Assert.Equal("2@5000", rig.Cut(10_010, new Batch(2, 5_000)));
        Assert.Equal("1@9990", rig.Cut(10_140));
        Assert.Equal(1, rig.Order.Late);
    }

    [Fact]
    public void An_edge_that_floods_the_queue_loses_only_its_own_place()
    {
        var rig = new TimeOrderRig(edges: 3);
        Assert.Equal("", rig.Cut(1_000, new(1, 999, Bytes: 20 * Mebibyte), new(2, 990, Bytes: 8 * Mebibyte)));
        rig.Restore(withEdges: 3);
        Assert.Equal("1@999", rig.Cut(1_001, new Batch(1, 1_000, Bytes: 5 * Mebibyte)));
        Assert.Equal("3@980 2@990 1@1000", rig.Cut(1_150, new Batch(3, 980)));
    }

    [Fact]
    public void A_full_queue_releases_overdue_batches_in_time_order()
    {
        var rig = new TimeOrderRig(edges: 2);
        Assert.Equal("2@400 1@500", rig.Cut(1_000, new(1, 500, Bytes: 30 * Mebibyte), new(2, 400, Bytes: 3 * Mebibyte)));
    }

    [Fact]
    public void A_new_epoch_waits_for_the_edges_that_it_has()
    {
        var rig = new TimeOrderRig(edges: 1);
        rig.Restore(withEdges: 2);
        Assert.Equal("2@980", rig.Cut(1_000, new(1, 990), new(2, 980)));
        rig.Restore(withEdges: 1);
        Assert.Equal("1@990 1@1005", rig.Cut(1_010, new Batch(1, 1_005)));
    }

    [Fact]
    public void Batches_that_wait_at_level_1_are_released_after_the_upgrade()
    {
        var rig = new TimeOrderRig(edges: 1, FeatureLevels.Level1);
        Assert.Equal("", rig.Cut(1_000, new(1, 990), new(1, 1_100)));
        rig.Restore(withEdges: 1);
        Assert.Equal("1@990 1@1100 1@1005", rig.Cut(1_010, new Batch(1, 1_005)));
    }

    /// <summary>Edge 1 invents times, streams and incarnations. The others have correct clocks, and are ordered within 140 ms.</summary>
    [Fact]
    public void Correct_edges_stay_in_time_order_beside_a_liar_and_through_restores()
    {
        var early = 0;
        for (var seed = 0; seed < 100; seed++)
        {
            var (random, edges) = (new Random(seed), 2 + (seed % 3));
            var (rig, restored) = (new TimeOrderRig(edges), new TimeOrderRig(edges));
            var (last, added) = (new long[edges + 1], 0);
            for (var now = 1_000L; now < 3_000; now += random.Next(1, 40))
            {
                foreach (var one in (TimeOrderRig[])[rig, restored]) one.Order.BeginCut(now * TimeOrderRig.Millisecond);
                for (var left = random.Next(5); left > 0; left--, added++)
                {
                    var edge = (ushort)random.Next(1, edges + 1);
                    var batch = edge == 1
                        ? new Batch(1, now + random.Next(-300, 300), (StreamClass)random.Next(2), (ulong)random.Next(1, 3))
                        : new Batch(edge, last[edge] = Math.Max(last[edge], now - random.Next(140)));
                    rig.Add(batch);
                    restored.Add(batch);
                    if (random.Next(4) == 0) restored.Restore(edges);
                }

                var before = rig.Released.Count;
                rig.End();
                restored.End();
                early += rig.Released.Skip(before).Count(one => IsCorrect(one) && TimeOf(one) > now - 150);
                Assert.InRange((rig.Order.Deadline ?? (now + 1) * TimeOrderRig.Millisecond) / TimeOrderRig.Millisecond, now + 1, now + 150);
            }

            Assert.Equal(rig.Released, restored.Released);
            Assert.Equal(rig.Snapshot(), restored.Snapshot());
            rig.Cut(3_150);
            Assert.Equal(added, rig.Released.Count);
            var times = rig.Released.Where(IsCorrect).Select(TimeOf).ToList();
            Assert.Equal(times.Order(), times);
            Assert.All(
                rig.Released.GroupBy(one => one.Instance.Incarnation),
                stream => Assert.Equal(Enumerable.Range(1, stream.Count()), stream.Select(one => (int)one.Instance.Seq)));
        }

        Assert.True(early > 1_000, $"{early} batches were released by a watermark");

        static bool IsCorrect(Reb.Wire.BatchHeader header) => header.Instance.Stream.Source != 1;
        static long TimeOf(Reb.Wire.BatchHeader header) => header.WallNanoseconds / TimeOrderRig.Millisecond;
    }
}
