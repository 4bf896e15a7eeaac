using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Gelf;

/// <summary>Creates a listener for GELF over TCP.</summary>
internal sealed class GelfTcpFactory(GelfTcpOptions options) : IInputFactory
{
    public long MemoryBytes =>
        StreamMemory.Of(options) + ((long)options.MaxConnections * GelfStreams.BytesPerConnection(options.Messages.BytesMax));

    public IInput Create(InputContext context) =>
        new StreamInput(options, context with { Sink = new GelfStreams(context, options.Messages.BytesMax) });
}
