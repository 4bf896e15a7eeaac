using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.SyslogTcp;

/// <summary>Creates a listener for syslog over TCP or TLS.</summary>
internal sealed class SyslogTcpFactory(SyslogTcpOptions options) : IInputFactory
{
    public long MemoryBytes => StreamMemory.Of(options);

    public IInput Create(InputContext context) => new StreamInput(options, context);
}
