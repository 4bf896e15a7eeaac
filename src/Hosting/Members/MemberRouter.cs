using Akka.Actor;
using Akka.Cluster.Routing;
using Akka.Dispatch;
using Akka.Routing;
using Akka.Util;
using Massif.Domain;
using Massif.Hosting.Clustering;

namespace Massif.Hosting.Members;

/// <summary>A cluster-aware router. Akka keeps its routees equal to the reachable members, and a function chooses among them.</summary>
internal sealed class MemberRouter : Group
{
    private static readonly string[] EntrancePath = [$"/user/{ClusterSystem.Entrance}"];
    private readonly Logic _logic;

    private MemberRouter(Logic logic)
        : base(EntrancePath, Dispatchers.DefaultDispatcherId) => _logic = logic;

    /// <summary>Starts the router.</summary>
    /// <param name="system">The actor system of the node.</param>
    /// <param name="choose">Returns one of the addresses for a request; null to drop it.</param>
    public static IActorRef Start(ActorSystem system, Func<WorkMessage, IReadOnlyCollection<Address>, Address?> choose)
    {
        var settings = new ClusterRouterGroupSettings(MemberList.Most, EntrancePath, allowLocalRoutees: false, nameof(EndpointRole.Member));
        return system.ActorOf(new ClusterRouterGroup(new MemberRouter(new(choose)), settings).Props(), "router");
    }

    /// <inheritdoc />
    public override IEnumerable<string> GetPaths(ActorSystem system) => EntrancePath;

    /// <inheritdoc />
    public override Router CreateRouter(ActorSystem system) => new(_logic);

    /// <inheritdoc />
    public override ISurrogate ToSurrogate(ActorSystem system) => throw new NotSupportedException("The router stays on its node.");

    private sealed class Logic(Func<WorkMessage, IReadOnlyCollection<Address>, Address?> choose) : RoutingLogic
    {
        public override Routee Select(object message, Routee[] routees)
        {
            var addresses = Array.ConvertAll(routees, routee => ((ActorSelectionRoutee)routee).Selection.Anchor.Path.Address);
            return choose((WorkMessage)message, addresses) is { } chosen ? routees[Array.IndexOf(addresses, chosen)] : Routee.NoRoutee;
        }
    }
}
