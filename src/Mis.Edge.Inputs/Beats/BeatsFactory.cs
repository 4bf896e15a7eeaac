using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Beats;

/// <summary>Creates a Beats listener.</summary>
internal sealed class BeatsFactory(BeatsOptions options) : IInputFactory
{
    public long MemoryBytes =>
        StreamMemory.Of(options) + ((long)options.MaxConnections * BeatsSession.MemoryBytes) + BeatsEvents.MemoryBytes;

    public IInput Create(InputContext context)
    {
        var events = new BeatsEvents(context, options.Messages.BytesMax);
        return new SessionInput(options, context, new(context.Sink), link => new BeatsSession(events, context.Time, link));
    }
}
