using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Gelf;

/// <summary>Creates a listener for GELF over UDP.</summary>
internal sealed class GelfUdpFactory(GelfUdpOptions options) : IInputFactory
{
    public long MemoryBytes => UdpCollector.MemoryBytes + GelfChunks.BytesMax + GelfPayload.BytesMax;

    public IInput Create(InputContext context)
    {
        var messages = new GelfDatagrams(context, options.Messages.BytesMax);
        return new GelfUdpInput(new UdpInput(options.Address, options.AllowedSenders, context with { Sink = messages }), messages);
    }
}
