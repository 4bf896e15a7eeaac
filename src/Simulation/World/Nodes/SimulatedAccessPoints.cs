using Massif.Mis.Edge.AccessPoints;

namespace Massif.Simulation;

/// <summary>The access point of production, with small bundles. In turn it reads a whole bundle, a part, or comes too late.</summary>
/// <remarks>It takes no random number, because the host has to make the same events whatever it does.</remarks>
internal sealed class SimulatedAccessPoints : IAccessPoints
{
    private readonly AccessPoint _accessPoint = new();
    private MessageBundle? _late;
    private int _offers;

    /// <inheritdoc />
    public int BundleMessages => 2;

    /// <inheritdoc />
    public bool AreAwaited => _offers / 5 % 2 == 1; // As when a host pauses its waiting.

    /// <inheritdoc />
    public void Await(MessageBundle bundle)
    {
        if (bundle != _late || _offers % 2 == 0) return;
        _accessPoint.Read(bundle);
        _late = null;
    }

    /// <inheritdoc />
    public void OfferProbes(BundleProbes probes)
    {
        if (_offers % 2 == 0) probes.RunNext();
    }

    /// <inheritdoc />
    public void AwaitProbes(MessageBundle bundle)
    {
    }

    /// <inheritdoc />
    public void Offer(MessageBundle bundle)
    {
        if (_late is not null) _accessPoint.Read(_late);
        var most = BundleMessages - (_offers++ % (BundleMessages + 1));
        _late = most == 0 ? bundle : null;
        if (most > 0) _accessPoint.Read(bundle, most);
    }
}
