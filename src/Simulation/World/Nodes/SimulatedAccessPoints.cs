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
    public void Offer(MessageBundle bundle)
    {
        if (_late is not null) _accessPoint.Read(_late);
        var most = BundleMessages - (_offers++ % (BundleMessages + 1));
        _late = most == 0 ? bundle : null;
        if (most > 0) _accessPoint.Read(bundle, most);
    }
}
