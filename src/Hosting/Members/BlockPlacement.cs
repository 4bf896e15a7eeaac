using System.Collections.Immutable;
using System.Globalization;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Massif.Domain;
using Massif.Hosting.Clustering;
using Allocations = System.Collections.Immutable.IImmutableDictionary<
    Akka.Actor.IActorRef, System.Collections.Immutable.IImmutableList<string>>;

namespace Massif.Hosting.Members;

/// <summary>Cluster Sharding for new blocks: Akka's least-shard strategy, restricted to the members that can store.</summary>
/// <remarks>An entity has no state, so moving a shard moves no data. The node is the oldest machine, and hosts the coordinator.</remarks>
/// <param name="canStore">Returns whether the machine at an address can get new blocks.</param>
internal sealed class BlockPlacement(Func<Address, bool> canStore) : IActorSystemDependentAllocationStrategy
{
    private const int Shards = 2 * MemberList.Most;

    private readonly IShardAllocationStrategy _least = ShardAllocationStrategy.LeastShardAllocationStrategy(Shards, 1.0);
    private ImmutableArray<(Address Address, bool HasShards)> _regions = [];
    private int _allocations;

    /// <summary>Gets how often it has allocated a shard. Thread-safe.</summary>
    public int AllocationCount => Volatile.Read(ref _allocations);

    /// <summary>Gets whether a request would reach a member that can store. Thread-safe.</summary>
    public bool IsReady => _regions is var regions && regions.Any(region => canStore(region.Address))
        && regions.All(region => !region.HasShards || canStore(region.Address));

    /// <summary>Starts the shard region of a machine.</summary>
    /// <param name="system">Its actor system.</param>
    /// <param name="store">The actor that gets the requests of the entities on this machine.</param>
    public Task<IActorRef> StartRegionAsync(ActorSystem system, IActorRef store) => ClusterSharding.Get(system).StartAsync(
        "blocks",
        Props.Create(() => new Entity(store)),
        ClusterShardingSettings.Create(system),
        new Extractor(),
        this,
        PoisonPill.Instance);

    /// <inheritdoc />
    public void Start(ActorSystem system) => ((IActorSystemDependentAllocationStrategy)_least).Start(system);

    /// <inheritdoc />
    public async Task<IActorRef> AllocateShard(IActorRef requester, string shardId, Allocations currentShardAllocations)
    {
        var usable = Usable(currentShardAllocations);
        if (usable.Count == 0) throw new InvalidOperationException("No member can store blocks."); // The region asks again.
        Interlocked.Increment(ref _allocations);
        var region = await _least.AllocateShard(requester, shardId, usable);
        _regions = [.. currentShardAllocations.Select(one => (one.Key.Path.Address, one.Value.Count > 0 || one.Key.Equals(region)))];
        return region;
    }

    /// <inheritdoc />
    public Task<IImmutableSet<string>> Rebalance(Allocations currentShardAllocations, IImmutableSet<string> rebalanceInProgress)
    {
        _regions = [.. currentShardAllocations.Select(one => (one.Key.Path.Address, one.Value.Count > 0))];
        var usable = Usable(currentShardAllocations);
        var misplaced = currentShardAllocations.Where(one => !usable.ContainsKey(one.Key))
            .SelectMany(one => one.Value).ToImmutableHashSet();
        return misplaced.IsEmpty && usable.Count > 0
            ? _least.Rebalance(usable, rebalanceInProgress)
            : Task.FromResult<IImmutableSet<string>>(misplaced.Except(rebalanceInProgress));
    }

    private ImmutableDictionary<IActorRef, IImmutableList<string>> Usable(Allocations all) =>
        all.Where(one => canStore(one.Key.Path.Address)).ToImmutableDictionary();

    private sealed class Entity : ReceiveActor
    {
        public Entity(IActorRef store) => Receive<WorkMessage>(store.Forward);
    }

    private sealed class Extractor() : HashCodeMessageExtractor(Shards)
    {
        public override string? EntityId(object message) =>
            message is WorkMessage request ? (request.Tag % Shards).ToString(CultureInfo.InvariantCulture) : null;

        public override string ShardId(string entityId, object? messageHint = null) => entityId;
    }
}
