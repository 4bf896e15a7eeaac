using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Creates an HTTP listener.</summary>
internal sealed class HttpFactory(HttpOptions options) : IInputFactory
{
    private const int RequestBytes = HttpInput.WindowBytes + (HttpInput.StreamsMax * 32 * 1024); // With headers and state, per connection.

    public long MemoryBytes =>
        StreamMemory.Of(options) + ((long)options.MaxConnections * RequestBytes) + new BodyMemory(options.RequestMebibytesMax).BytesMax;

    public IInput Create(InputContext context) => new HttpInput(options, context);
}
