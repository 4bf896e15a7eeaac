using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.SyslogUdp;

/// <summary>Creates a listener for syslog over UDP.</summary>
internal sealed class SyslogUdpFactory(SyslogUdpOptions options) : IInputFactory
{
    public long MemoryBytes => UdpCollector.MemoryBytes;

    public IInput Create(InputContext context) => new UdpInput(options.Address, options.AllowedSenders, context);
}
