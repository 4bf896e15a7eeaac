using Massif.Hosting;

namespace Massif.Mis.Edge.AccessPoints;

/// <summary>The access points of a running edge: an actor for each. They get the bundles in turn.</summary>
internal sealed class AccessPointActors : IAccessPoints
{
    /// <summary>Most access points. Every event also passes the host, which limits what more could add.</summary>
    public const int Most = 4;

    private readonly Worker<MessageBundle>[] _workers;
    private int _next;

    private AccessPointActors(Worker<MessageBundle>[] workers) => _workers = workers;

    /// <inheritdoc />
    public int BundleMessages => MessageBundle.MessagesMax;

    /// <summary>Starts one for each processor besides that of the host. Returns null if there is no such processor.</summary>
    public static AccessPointActors? Start(NodeSupervisor actors, int processors)
    {
        var count = Math.Min(processors - 1, Most);
        return count == 0 ? null : new([.. Enumerable.Range(1, count).Select(number =>
        {
            var accessPoint = new AccessPoint();
            return actors.Start<MessageBundle>($"access-point-{number}", bundle => accessPoint.Read(bundle));
        })]);
    }

    /// <inheritdoc />
    public void Offer(MessageBundle bundle)
    {
        _workers[_next].Tell(bundle); // The mailbox has a limit, because the number of bundles has one.
        _next = (_next + 1) % _workers.Length;
    }
}
