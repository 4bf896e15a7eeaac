using Massif.Mis.Edge.Inputs.Http;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Forward;

/// <summary>Creates a listener for the Forward protocol.</summary>
internal sealed class ForwardFactory(ForwardOptions options) : IInputFactory
{
    public long MemoryBytes =>
        StreamMemory.Of(options) + WaitingMemory.BoundOf(options.RequestMebibytesMax) + (options.MaxConnections * ConnectionBytes);

    // A read, its acknowledgments and a partial line.
    private long ConnectionBytes => (2L * TcpConnection.ChunkBytes) + options.Messages.BytesMax;

    public IInput Create(InputContext context)
    {
        var memory = new WaitingMemory(options.RequestMebibytesMax, context.Time);
        return new SessionInput(options, context, new(context.Sink), link => new ForwardSession(options, context, memory, link));
    }
}
