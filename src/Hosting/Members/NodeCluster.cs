using System.Collections.Immutable;
using Akka.Actor;
using Akka.Cluster;
using Massif.Hosting.Clustering;

namespace Massif.Hosting.Members;

/// <summary>The cluster that a node founds for its members. The node downs those that it cannot reach, and nobody downs the node.</summary>
internal sealed class NodeCluster : IAsyncDisposable
{
    private const int DownAfterSeconds = 5; // A member has no state to lose, so downing it costs only a rejoin.
    private const int DownOnHearsayAfterSeconds = 30;
    private const int StuckAfterSeconds = 60;
    private const int AllocationsMax = 50_000; // Akka's in-memory journal never frees their records.

    private static readonly TimeSpan FoundingTimeout = TimeSpan.FromMinutes(1); // Then the service fails, and starts again.

    private readonly ActorSystem _system;
    private readonly Cluster _cluster;
    private readonly BlockPlacement _placement;
    private readonly IActorRef _entrance;
    private readonly IActorRef _router;
    private IActorRef _region = ActorRefs.Nobody;
    private Dictionary<UniqueAddress, int> _unreachableSeconds = [];
    private Dictionary<UniqueAddress, int> _suspectedSeconds = [];
    private int _stuckSeconds;

    private NodeCluster(PinnedEndpoint endpoint, IOwner owner)
    {
        endpoint.Cluster = Nonces.Next();
        _system = ClusterSystem.Start(endpoint, EndpointRole.Node);
        _cluster = Cluster.Get(_system);
        _placement = new(owner.CanStore);
        _entrance = _system.ActorOf(Props.Create(() => new Entrance(owner)), ClusterSystem.Entrance);
        _router = MemberRouter.Start(_system, owner.Choose);
    }

    /// <summary>What the cluster needs from its node. Called on any thread.</summary>
    public interface IOwner
    {
        /// <summary>Takes a reply or a status report.</summary>
        void Take(object message, Address from);

        /// <summary>Returns the member for a routed request; null if it has failed.</summary>
        Address? Choose(WorkMessage request, IReadOnlyCollection<Address> reachable);

        /// <summary>Returns whether a member can get new blocks.</summary>
        bool CanStore(Address member);
    }

    /// <summary>Gets whether Cluster Sharding leads to a member that can store.</summary>
    public bool CanPlace => _placement.IsReady;

    /// <summary>Gets why the node must found a new cluster; null if this one works.</summary>
    public string? Defect => _cluster.IsTerminated || _cluster.SelfMember.Status is not (MemberStatus.Up or MemberStatus.Joining)
        ? "a member has downed the node"
        : _stuckSeconds > StuckAfterSeconds ? "the shard coordinator places no blocks"
        : _placement.AllocationCount > AllocationsMax ? "the journal of the shard coordinator is full"
        : null;

    /// <summary>Founds the cluster.</summary>
    public static async Task<NodeCluster> StartAsync(PinnedEndpoint endpoint, IOwner owner, CancellationToken cancel)
    {
        var founded = new NodeCluster(endpoint, owner);
        try
        {
            await founded.FoundAsync(cancel).WaitAsync(FoundingTimeout, cancel);
            return founded;
        }
        catch
        {
            await founded.DisposeAsync();
            throw;
        }
    }

    /// <summary>Sends a request through the cluster-aware router.</summary>
    public void Route(WorkMessage request) => _router.Tell(request, _entrance);

    /// <summary>Sends a request through Cluster Sharding.</summary>
    public void Place(WorkMessage request) => _region.Tell(request, _entrance);

    /// <summary>Sends a message to one member.</summary>
    public void Send(MemberView member, WorkMessage message) =>
        ClusterSystem.EntranceOf(_system, member.Listed.Address).Tell(message, _entrance);

    /// <summary>Copies Akka's membership and reachability into the views.</summary>
    public void Update(ImmutableArray<MemberView> views)
    {
        var members = _cluster.State.Members;
        foreach (var view in views)
        {
            var up = members.FirstOrDefault(member => member.Address == view.Address && member.Status == MemberStatus.Up);
            var incarnation = up is null ? 0 : (1L << 32) | (uint)up.UniqueAddress.Uid;
            if (view.Incarnation != incarnation && view.Incarnation != 0) (view.Status, view.Sent) = (null, default);
            (view.Incarnation, view.IsReachable) = (incarnation, _cluster.FailureDetector.IsAvailable(view.Address));
        }
    }

    /// <summary>Downs the members that are no longer listed or have been unreachable too long. Called once a second.</summary>
    /// <returns>The members that were downed because other members cannot reach them, which blocks every change of the cluster.</returns>
    /// <remarks>Calls are counted instead of time, so that a node that was suspended first hears from its members again.</remarks>
    public List<MemberView> OnSecond(ImmutableArray<MemberView> views)
    {
        // Akka stops rebalancing for good if a region dies before it acknowledges a shard.
        _stuckSeconds = !CanPlace && views.Any(view => view.CanStore) ? _stuckSeconds + 1 : 0;
        var (state, cutOff) = (_cluster.State, new List<MemberView>());
        var others = state.Members.Where(one => one.Address != _cluster.SelfAddress && one.Status != MemberStatus.Down).ToList();
        _unreachableSeconds = Count(_unreachableSeconds, others.Where(one => !_cluster.FailureDetector.IsAvailable(one.Address)));
        _suspectedSeconds = Count(_suspectedSeconds, others.Where(state.Unreachable.Contains));
        foreach (var member in others)
        {
            var view = views.FirstOrDefault(one => one.Address == member.Address);
            var isLost = _unreachableSeconds.GetValueOrDefault(member.UniqueAddress) > DownAfterSeconds;
            var isCutOff = !isLost && _suspectedSeconds.GetValueOrDefault(member.UniqueAddress) > DownOnHearsayAfterSeconds;
            if (view is null || isLost || isCutOff) _cluster.Down(member.Address);
            if (isLost && view?.Peer is { Error: null } peer) peer.Error = Peer.Silent; // Until a connection succeeds.
            if (view is not null && isCutOff) cutOff.Add(view);
        }

        return cutOff;

        static Dictionary<UniqueAddress, int> Count(Dictionary<UniqueAddress, int> seconds, IEnumerable<Member> members) =>
            members.ToDictionary(member => member.UniqueAddress, member => seconds.GetValueOrDefault(member.UniqueAddress) + 1);
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync() => await _system.Terminate();

    private async Task FoundAsync(CancellationToken cancel)
    {
        _cluster.Join(_cluster.SelfAddress);
        _region = await _placement.StartRegionAsync(_system, _system.DeadLetters);
        while (_cluster.SelfMember.Status != MemberStatus.Up && !_cluster.IsTerminated) await Task.Delay(20, cancel);
    }

    private sealed class Entrance : ReceiveActor
    {
        public Entrance(IOwner owner) => ReceiveAny(message => owner.Take(message, Sender.Path.Address));
    }
}
