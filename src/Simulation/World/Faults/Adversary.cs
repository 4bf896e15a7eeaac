using System.Runtime.InteropServices;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Simulation;

/// <summary>What all Byzantine nodes of a run know and plan together.</summary>
internal sealed class Adversary(DomainWorld world, Prng prng)
{
    private const int DigestsPerInstance = 4;
    private const int RecentInstances = 24;

    private readonly Dictionary<InstanceId, List<Digest>> _digests = [];
    private readonly List<InstanceId> _instances = [];
    private readonly HashSet<InstanceId> _planned = [];

    /// <summary>Gets the plans so far, the latest last.</summary>
    public List<EquivocationPlan> Plans { get; } = [];

    /// <summary>A Byzantine edge has made two batches for one instance: everybody gets a part to play.</summary>
    public EquivocationPlan Begin(in InstanceId instance, in Digest one, in Digest other)
    {
        var plan = EquivocationPlan.Draw(instance, one, other, world.Plan, world.Domain.Quorums, prng);
        Plans.Add(plan);
        Know(instance, one);
        Know(instance, other);
        if (!world.Plan.Uses(Tactics.Split)) return plan;
        _planned.Add(instance);
        foreach (var replica in world.ByzantineCores) replica.Follow(Plans.Count - 1);
        return plan;
    }

    /// <summary>Returns whether a plan says what Byzantine replicas say of an instance; they say nothing else then.</summary>
    public bool IsPlanned(in InstanceId instance) => _planned.Contains(instance);

    /// <summary>Remembers what the votes of an instance name.</summary>
    public void Know(in InstanceId instance, in Digest digest)
    {
        ref var known = ref CollectionsMarshal.GetValueRefOrAddDefault(_digests, instance, out var exists);
        known ??= [];
        if (!exists) _instances.Add(instance);
        if (known.Count < DigestsPerInstance && !known.Contains(digest)) known.Add(digest);
    }

    /// <summary>Returns a frame that no correct replica would send, by one of the tactics of this run; null when none applies.</summary>
    public ReadOnlyMemory<byte>? Invent(ReplicaId self, StatementSigner signer)
    {
        Span<Tactics> choices =
        [
            Tactics.ForgeStatus, Tactics.FalseGone, Tactics.FalseStarts, Tactics.FarVotes, Tactics.EarlyVotes, Tactics.FalseDone,
            Tactics.Garbage,
        ];
        prng.Shuffle(choices);
        foreach (var choice in choices)
            if (world.Plan.Uses(choice)) return Invent(choice, self, signer);
        return null;
    }

    /// <summary>Returns STATUS with numbers that are wrong.</summary>
    public StreamStatus Forged(in StreamStatus status) => prng.Below(6) switch
    {
        0 => status with { Low = status.Low + (ulong)prng.Below(40), Durable = status.Durable + (ulong)prng.Below(40) },
        1 => status with { Durable = long.MaxValue, Low = long.MaxValue },
        2 => status with { Low = 1, High = 2, Durable = 0 },
        3 => status with { High = ulong.MaxValue },
        4 => status with { StartCounter = status.StartCounter + (ulong)prng.Below(3) },
        _ => status with { Incarnation = status.Incarnation with { Number = status.Incarnation.Number + (ulong)prng.Below(2) } },
    };

    /// <summary>Returns a digest that somebody named for an instance, or a new one.</summary>
    public Digest AnyDigest(in InstanceId instance) =>
        prng.OneIn(3) || !_digests.TryGetValue(instance, out var known) ? new(prng.Next(), 0, 0, 0) : prng.Pick(known);

    private ReadOnlyMemory<byte> Invent(Tactics tactic, ReplicaId self, StatementSigner signer)
    {
        var instance = AnyInstance();
        switch (tactic)
        {
            case Tactics.ForgeStatus: return StatusFrame.Build([InventedStatus(instance)]);
            case Tactics.FalseGone: return ReplicaFrames.BuildGone(instance with { Seq = instance.Seq + (ulong)prng.Below(40) });
            case Tactics.FalseStarts: return FalseStart(self, signer);
            case Tactics.FarVotes: return VotesFrame.Build([new(AnyVote(), FarFrom(instance), AnyDigest(instance))]);
            case Tactics.EarlyVotes:
                var early = instance with { Seq = instance.Seq + (ulong)prng.Below(world.Plan.Constants.Window) };
                return VotesFrame.Build([new(AnyVote(), early, AnyDigest(early))]);
            case Tactics.Garbage: return Garbage();
            default: return VotesFrame.Build([new(VoteKind.Done, instance, AnyDigest(instance))]);
        }
    }

    private byte[] Garbage()
    {
        var body = new byte[prng.Below(300)];
        for (var i = 0; i < body.Length; i++) body[i] = (byte)prng.Next();
        return Reb.Links.Frames.Make((byte)prng.Between(Reb.Links.Frames.FirstOpaque, 40), body);
    }

    private StreamStatus InventedStatus(in InstanceId instance)
    {
        var low = (ulong)Math.Max(1, (long)instance.Seq + prng.Between(-20, 20));
        var have = default(HaveBits);
        for (var i = 0; i < world.Plan.Constants.Window; i++)
            if (prng.Chance(50)) have.Set(i);
        var high = prng.OneIn(8) ? ulong.MaxValue : low + (ulong)prng.Below(3 * world.Plan.Constants.Window); // An empty window, too.
        var durable = prng.Chance(50) ? low - 1 : low + (ulong)prng.Below(50);
        return new((ulong)prng.Below(6), instance.Incarnation, low, high, durable, have);
    }

    private byte[] FalseStart(ReplicaId self, StatementSigner signer)
    {
        var mark = new StartMark((ulong)prng.Below(20), prng.Next());
        Span<byte> statement = stackalloc byte[StartFrames.StatementLength];
        StartFrames.WriteStatement(self, mark, statement);
        return StartFrames.BuildStart(mark, signer.Sign(statement));
    }

    private InstanceId FarFrom(in InstanceId instance) => prng.Below(5) switch
    {
        0 => instance with { Seq = instance.Seq + (ulong)prng.Between(world.Plan.Constants.Window, 1 << 20) },
        1 => instance with { Seq = ulong.MaxValue - (ulong)prng.Below(3) },
        2 => instance with { IncarnationNumber = instance.IncarnationNumber + (prng.Next() % 1_000) },
        3 => instance with { Stream = instance.Stream with { Source = (ushort)prng.Below(ushort.MaxValue + 1) } },
        _ => instance with { Seq = 0 },
    };

    private VoteKind AnyVote() => (VoteKind)prng.Below(3);

    private InstanceId AnyInstance()
    {
        var lastEdge = (ushort)(world.Kit.Replicas + world.Kit.Relays + world.Kit.Edges - 1);
        if (_instances.Count == 0) return new(world.Domain.Epoch, new(lastEdge, StreamClass.Bulk), 1, 1);
        return _instances[_instances.Count - 1 - prng.Below(Math.Min(_instances.Count, RecentInstances))];
    }
}
