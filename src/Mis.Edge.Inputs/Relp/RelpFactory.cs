using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Relp;

/// <summary>Creates a RELP listener.</summary>
internal sealed class RelpFactory(RelpOptions options) : IInputFactory
{
    public long MemoryBytes => StreamMemory.Of(options) + ((long)options.MaxConnections * RelpReplies.MemoryBytes);

    public IInput Create(InputContext context) =>
        options.IsForEnrolled ? new EnrolledInput(options, context) : new RelpInput(options, context);
}
