using Massif.Events;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Gateways;

/// <summary>Creates a listener for gateways.</summary>
internal sealed class GatewaysFactory(GatewaysOptions options) : IInputFactory
{
    private const long TlsBytes = 128 * 1024;

    public long MemoryBytes =>
        (GatewaysInput.HandshakesMax * TlsBytes) + (GatewaysInput.GatewaysMax * (TlsBytes + PublishedMessage.BundleBytesMax))
        + ((IBundleSink.QueuedMax + 1) * PublishedMessage.BundleBytesMax);

    public IInput Create(InputContext context) => context is { Sink: IBundleSink sink, Config: { } config }
        ? new GatewaysInput(options.Listens, context.Number, sink, config)
        : throw new ArgumentException("Only an edge accepts gateways.", nameof(context));
}
