using Massif.Hosting;

namespace Massif.Mis.Edge.AccessPoints;

/// <summary>The access points of a running edge: actors that get the bundles in turn, and one for the probes.</summary>
internal sealed class AccessPointActors : IAccessPoints
{
    /// <summary>Most access points. Every event also passes the host, which limits what more could add.</summary>
    public const int Most = 4;

    private const int AwaitedProcessorsMin = 8; // With fewer, the workers alone are slower than with the host's help.
    private const int WaitMilliseconds = 25; // A bundle takes about one, so a worker that needs longer has no processor.
    private const int PauseMilliseconds = 4 * WaitMilliseconds; // After such a wait. It limits the host's loss to a fifth.

    private readonly Worker<MessageBundle>[] _workers;
    private readonly WorkWaiter<MessageBundle> _waiter = new(bundle => !bundle.IsOffered);
    private readonly Worker<BundleProbes>? _prober; // Null if the host waits for no worker.
    private readonly WorkWaiter<MessageBundle> _probeWaiter = new(bundle => bundle.IsProbed);
    private int _hasProberMail; // 1 or 0, which limits its mailbox.
    private long _pausedUntil = long.MinValue;
    private int _next;

    private AccessPointActors(NodeSupervisor actors, int processors)
    {
        if (processors >= AwaitedProcessorsMin) _prober = actors.Start<BundleProbes>("probes", Probe);
        _workers = [.. Enumerable.Range(1, Math.Min(processors - 1, Most)).Select(number =>
        {
            var accessPoint = new AccessPoint();
            return actors.Start<MessageBundle>($"access-point-{number}", bundle => Read(bundle, accessPoint));
        })];
    }

    /// <inheritdoc />
    public int BundleMessages => MessageBundle.MessagesMax;

    /// <inheritdoc />
    public bool AreAwaited => _prober is not null && Environment.TickCount64 >= _pausedUntil;

    /// <summary>Starts one for each processor besides that of the host. Returns null if there is no such processor.</summary>
    public static AccessPointActors? Start(NodeSupervisor actors, int processors) =>
        processors > 1 ? new(actors, processors) : null;

    /// <inheritdoc />
    public void Offer(MessageBundle bundle)
    {
        _workers[_next].Tell(bundle); // The mailbox has a limit, because the number of bundles has one.
        _next = (_next + 1) % _workers.Length;
    }

    /// <inheritdoc />
    public void Await(MessageBundle bundle) => Await(_waiter, bundle);

    /// <inheritdoc />
    public void OfferProbes(BundleProbes probes)
    {
        if (Interlocked.Exchange(ref _hasProberMail, 1) == 0) _prober!.Tell(probes);
    }

    /// <inheritdoc />
    public void AwaitProbes(MessageBundle bundle) => Await(_probeWaiter, bundle);

    private void Await(WorkWaiter<MessageBundle> waiter, MessageBundle bundle)
    {
        if (!waiter.Wait(bundle, WaitMilliseconds)) _pausedUntil = Environment.TickCount64 + PauseMilliseconds;
    }

    private void Read(MessageBundle bundle, AccessPoint accessPoint)
    {
        accessPoint.Read(bundle);
        _waiter.OnDone(bundle);
    }

    private void Probe(BundleProbes probes)
    {
        Interlocked.Exchange(ref _hasProberMail, 0);
        while (probes.RunNext() is { } bundle) _probeWaiter.OnDone(bundle);
    }
}
