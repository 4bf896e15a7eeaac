using System.Net;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of a listener for HTTP, to which log shippers send.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Address">The address to listen on.</param>
public sealed record HttpOptions(string Name, IPEndPoint Address) : StreamOptions(Name, Address)
{
    /// <summary>The default size limit of a request in MiB, as the OTLP specification recommends.</summary>
    public const int RequestMebibytesDefault = 64;

    private const int RequestMebibytesLimit = 128; // Half of what the records of a request may expand to.

    /// <summary>Gets the maximum size of a request in MiB, before and after decompression.</summary>
    public int RequestMebibytesMax { get; init; } = RequestMebibytesDefault;

    /// <summary>Gets the tokens of senders; null if they need none.</summary>
    public TokenSource? Token { get; init; }

    /// <summary>Gets the name of the domain whose gateway sends parsed events; null if log shippers send.</summary>
    public string? FromDomain { get; init; }

    /// <inheritdoc />
    public override ListenAddress Listens => new($"edge.http {Name}", IsUdp: false, Address);

    /// <summary>Reads an entry of <c>edge.http</c>.</summary>
    public static HttpOptions Read(string name, YamlMap entry)
    {
        var options = new HttpOptions(name, entry.Listen("address"))
        {
            Messages = MessageOptions.Read(entry),
            AllowedSenders = AllowedSenders.Read(entry, "allowed_senders"),
            MaxConnections = (int)entry.Integer("max_connections", 1, 100_000, 1_000),
            RequestMebibytesMax = ReadRequestLimit(entry),
            Tls = TlsFiles.Read(entry, required: false),
            Token = TokenSource.Read(entry),
            FromDomain = entry.Text("from_domain", "") is { Length: > 0 } domain ? domain : null,
        };
        if (options.FromDomain is not null && !DomainNames.IsValid(options.FromDomain))
            entry.Error("from_domain", "is not a valid name", DomainNames.Format);
        if (options is { FromDomain: not null, Token: null, Tls: null or { ClientCa: null } })
            entry.Error("from_domain", "requires token, token_file or client_ca, because the sender chooses the fields of its events");
        return options;
    }

    internal static int ReadRequestLimit(YamlMap entry) =>
        (int)entry.Integer("max_request_mib", 1, RequestMebibytesLimit, RequestMebibytesDefault);
}
