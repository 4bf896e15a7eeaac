using System.Buffers;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Tests.Kernel;

/// <summary>The total order at replicas with their journals: what it hands on, and what it says when it cannot.</summary>
public sealed class OrderProtocolTests : IDisposable
{
    private readonly HostWorld _world = new(constants: new() { Window = 16, DigestMemory = 256, CheckpointInterval = 16 });
    private readonly Dictionary<ReplicaId, Sequence> _sequences = [];

    public OrderProtocolTests() => _world.Add = kernel => kernel.Add(_sequences[kernel.Self] = new());

    public void Dispose() => _world.Dispose();

    [Fact]
    public void A_replica_that_starts_again_goes_on_where_it_was()
    {
        _world.HasOrder = static _ => true;
        _world.StartAll();
        Publish(40);
        var disk = _world.Replicas[0]!.Disk.Reopened();
        _world.Kill(0);
        Publish(40);
        _world.Start(0, disk);
        _world.Pass(3_000);
        Assert.All(_sequences.Values, sequence => Assert.Equal(Enumerable.Range(1, 80).Select(seq => (ulong)seq), sequence.Seqs));
        Assert.All(_world.Replicas, replica => Assert.Null(replica!.Host.Order!.Error));
    }

    [Fact]
    public void A_replica_that_postpones_a_batch_still_votes_and_later_hands_on_all_in_order()
    {
        _world.HasOrder = static _ => true;
        _world.StartAll();
        _world.Kill(3); // The others need the votes of the first.
        var order = _world.Replicas[0]!.Host.Order!.Core;
        order.Postpones = static (_, seq) => seq == 3;
        Publish(5);
        _world.Pass(3_000);
        Publish(5);
        _world.Pass(1_000);
        Assert.Equal((2, 10), (_sequences[new(0)].Seqs.Count, _sequences[new(1)].Seqs.Count));
        order.Postpones = null;
        _world.Pass(3_000);
        Assert.Equal(_sequences[new(1)].Seqs, _sequences[new(0)].Seqs);
    }

    [Fact]
    public void The_time_until_a_batch_is_in_order_is_measured_once()
    {
        _world.HasOrder = static _ => true;
        _world.StartAll();
        Publish(20);
        _world.Pass(500);
        Assert.Equal((20, 20), Delays(0)); // In this world a message takes less than 10 ms, and a cut at most 25 ms more.
        var disk = _world.Replicas[0]!.Disk.Reopened();
        _world.Kill(0);
        _world.Start(0, disk);
        _world.Pass(3_000);
        Assert.Equal((0, 0), Delays(0)); // The batches of the journal come again.
        Publish(5);
        _world.Pass(500);
        Assert.Equal((5, 5), Delays(0));
    }

    [Fact]
    public void An_order_that_stands_still_is_told_after_five_seconds()
    {
        _world.HasOrder = static index => index == 0; // The others deliver, and take no part in the order.
        _world.StartAll();
        Publish(1);
        Assert.Null(_world.Replicas[0]!.Host.Order!.Error);
        _world.Pass(6_000);
        Assert.Equal(
            "correlation is stalled: the replicas do not agree on the order of the batches", _world.Replicas[0]!.Host.Order!.Error);
    }

    [Fact]
    public void What_some_replicas_have_evidence_of_all_hear_at_the_same_place()
    {
        _world.HasOrder = static _ => true;
        _world.StartAll();
        Contradict(0);
        Publish(8); // A cut has the reports of three replicas, so it can take some until that of one is in.
        AssertHeard("edge1 source_equivocation, core1, False");
        Contradict(1);
        Publish(8);
        AssertHeard("edge1 source_equivocation, core1, False", "edge1 source_equivocation, core1 core2, True");

        var disk = _world.Replicas[0]!.Disk.Reopened();
        _world.Kill(0);
        _world.Start(0, disk);
        _world.Pass(3_000);
        Contradict(0);
        Publish(8);
        AssertHeard("edge1 source_equivocation, core1, False", "edge1 source_equivocation, core1 core2, True"); // It is known already.
    }

    /// <summary>A checkpoint of another kind that is older must not be taken again and again.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_replica_that_was_away_for_long_gets_back_while_events_flow()
    {
        const long JournalLimit = 512 * 1024;
        _world.HasOrder = static _ => true;
        _world.StartAll(JournalLimit);
        Publish(10);
        var query = TransferFrames.BuildQuery(new(1, new(ushort.MaxValue, StreamClass.Bulk), 0, 1), FrameType.OrderCheckpointQuery);
        for (var i = 0; i < 2; i++, _world.Pass(1_100)) // Where the order rests, they make a checkpoint for a peer that asks.
            foreach (var peer in _world.Replicas[..3]) peer!.Take(HostWorld.Core(3), query);
        _world.Kill(3);
        Publish(400); // The others have deleted the first cuts then.
        _world.Start(3, new HostDisk(), JournalLimit);
        Publish(100);
        var (here, there) = (_world.Replicas[3]!.Host.Order!.Core, _world.Replicas[0]!.Host.Order!.Core);
        Assert.InRange(here.BatchesHandedOn, there.BatchesHandedOn - 4, there.BatchesHandedOn);
        Assert.Equal(1, _world.Replicas[3]!.Count("massif_order_state_transfers_total"));
    }

    [Fact]
    public void Where_the_order_never_rests_a_peer_that_keeps_asking_is_offered_one_checkpoint_by_all()
    {
        _world.HasOrder = static _ => true;
        _world.StartAll();
        var offers = new Dictionary<NodeIndex, byte[]>();
        _world.Loses = (from, _, frame) =>
        {
            if (Frames.TypeOf(frame) == (byte)FrameType.OrderCheckpointOffer) offers.TryAdd(from, frame);
            return false;
        };

        // Five queries, and then a period of ten seconds. The batches are too few for a regular checkpoint.
        var query = TransferFrames.BuildQuery(new(1, new(ushort.MaxValue, StreamClass.Bulk), 0, 1), FrameType.OrderCheckpointQuery);
        for (var second = 0; second < 17; second++)
        {
            Publish(1);
            _world.Pass(950);
            foreach (var peer in _world.Replicas[..3]) peer!.Take(HostWorld.Core(3), query);
        }

        Assert.Equal(3, offers.Count);
        Assert.All(offers.Values, offer => Assert.Equal(offers[HostWorld.Core(0)], offer));
    }

    /// <summary>Replica 0 lets only replica 2 decide a batch, tells the others that it is gone, and falls silent.</summary>
    [Fact]
    public void A_false_GONE_and_a_broken_link_make_nobody_skip_a_batch()
    {
        _world.HasOrder = static _ => true;
        _world.StartAll();
        Publish(3);
        _world.Pass(500);
        _world.Cut(HostWorld.Core(1), HostWorld.Core(3));
        _world.Cut(HostWorld.Core(3), HostWorld.Core(1));
        var votes = new Vote[VotesFrame.MaxVotes];
        _world.Loses = (from, to, frame) => from.Value == 0 && Frames.TypeOf(frame) == (byte)FrameType.Votes && (to.Value == 3
            || (to.Value == 1 && votes.Take(VotesFrame.Read(Frames.BodyOf(frame), votes)).Any(vote => vote.Kind != VoteKind.Echo)));
        Publish(1);
        var incarnation = _world.Source!.Host.Incarnation;
        var gone = ReplicaFrames.BuildGone(new(1, incarnation.Stream, incarnation.Number, 9));
        Assert.Equal([4UL, 3UL, 4UL, 3UL], _world.Replicas.Select(replica => replica!.Tip().Delivered));
        for (var i = 0; i < 20; i++, _world.Pass(500))
            foreach (var victim in (int[])[1, 3]) _world.Replicas[victim]!.Take(HostWorld.Core(0), gone);
        Assert.All(_world.Replicas, replica => Assert.True(replica!.Host.TryRead(incarnation, 4, out _)));

        _world.Kill(0);
        _world.Heal();
        Publish(5);
        _world.Pass(10_000);
        Assert.All(_world.Replicas[1..], replica => Assert.Empty(replica!.Host.Gaps));
        Assert.All(_sequences.Where(one => one.Key.Index > 0), one => Assert.Equal([1UL, 2, 3, 4, 5, 6, 7, 8, 9], one.Value.Seqs));
    }

    private void AssertHeard(params string[] faults)
    {
        var heard = _sequences[new(1)].Faults;
        Assert.Equal(faults, heard.Select(fault => fault.Text));
        Assert.All(_sequences.Where(one => one.Key.Index > 0), one => Assert.Equal(heard, one.Value.Faults));
    }

    /// <summary>The edge sends two batches with the same number to one replica.</summary>
    private void Contradict(int replica)
    {
        foreach (byte payload in (byte[])[1, 2])
            _world.Replicas[replica]!.Take(HostWorld.Edge, _world.InitialFor(replica, 1, [payload], incarnation: 7));
    }

    /// <summary>Returns how many times were measured at a replica, and how many of them took at most 100 ms.</summary>
    private (double All, double Short) Delays(int replica)
    {
        var histograms = _world.Replicas[replica]!.Counters.Histograms();
        var metric = Assert.Single(histograms, one => one.Name == "massif_order_delay_seconds").ToMetric();
        return (metric.Samples[^1].Value, metric.Samples.Single(sample => sample.Labels.Any(label => label.Value == "0.1")).Value);
    }

    private void Publish(int batches)
    {
        for (var i = 0; i < batches; i++)
        {
            _world.Source!.Publish("batch");
            _world.Pass(50);
        }
    }

    /// <summary>Keeps the seqs in the order in which they come.</summary>
    private sealed class Sequence : IOrderedApplication
    {
        public List<ulong> Seqs { get; } = [];

        public string Name => "sequence";

        public byte Version => 1;

        public void BeginCut(long time)
        {
        }

        /// <summary>Gets the faults, each with the number of batches before it.</summary>
        public List<(int Place, string Text)> Faults { get; } = [];

        public void Accuse(NodeFault fault) =>
            Faults.Add((Seqs.Count, $"{fault.Node} {fault.Kind}, {string.Join(' ', fault.ReportedBy)}, {fault.IsProved}"));

        public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload) => Seqs.Add(header.Instance.Seq);

        public void EndCut()
        {
        }

        public void Snapshot(IBufferWriter<byte> destination)
        {
            foreach (var seq in Seqs) destination.Write(BitConverter.GetBytes(seq));
        }

        public void Restore(ReadOnlySpan<byte> state)
        {
            Seqs.Clear();
            for (; !state.IsEmpty; state = state[sizeof(ulong)..]) Seqs.Add(BitConverter.ToUInt64(state));
        }
    }
}
