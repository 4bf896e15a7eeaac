using Massif.Mis.Edge.AccessPoints;

namespace Massif.Simulation;

/// <summary>The access point of production, with small blocks. In turn it reads a whole block, a part, or comes too late.</summary>
/// <remarks>It takes no random number, because the host has to make the same events whatever it does.</remarks>
internal sealed class SimulatedAccessPoints : IAccessPoints
{
    private readonly AccessPoint _accessPoint = new();
    private MessageBlock? _late;
    private int _offers;

    /// <inheritdoc />
    public int BlockMessages => 2;

    /// <inheritdoc />
    public void Offer(MessageBlock block)
    {
        if (_late is not null) _accessPoint.Read(_late);
        var most = BlockMessages - (_offers++ % (BlockMessages + 1));
        _late = most == 0 ? block : null;
        if (most > 0) _accessPoint.Read(block, most);
    }
}
