using System.Net;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Inputs.Sockets;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>The settings of a listener for HTTP, to which log shippers send.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Address">The address to listen on.</param>
public sealed record HttpOptions(string Name, IPEndPoint Address) : StreamOptions(Name, Address)
{
    private const int RequestBytes = 64 * 1024; // Measured for the buffers, the headers and the state of one request, rounded up.

    /// <summary>Gets the tokens of senders; null if they need none.</summary>
    public TokenSource? Token { get; init; }

    /// <inheritdoc />
    public override ListenAddress Listens => new($"edge.http {Name}", IsUdp: false, Address);

    /// <inheritdoc />
    public override long MemoryBytes => base.MemoryBytes + ((long)MaxConnections * RequestBytes) + BodyMemory.BytesMax;

    /// <summary>Reads an entry of <c>edge.http</c>.</summary>
    public static HttpOptions Read(string name, YamlMap entry)
    {
        ArgumentNullException.ThrowIfNull(entry);
        return new(name, entry.Listen("address"))
        {
            Messages = MessageOptions.Read(entry),
            AllowedSenders = AllowedSenders.Read(entry, "allowed_senders"),
            MaxConnections = (int)entry.Integer("max_connections", 1, 100_000, 1_000),
            Tls = TlsFiles.Read(entry, required: false),
            Token = TokenSource.Read(entry),
        };
    }

    /// <inheritdoc />
    public override IInput Create(InputContext context) => new HttpInput(this, context);
}
