using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Massif.Archive;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Backups;
using Massif.Mis.Core.Ledgers;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.Mis.Core;

/// <summary>The read API of a replica: JSON over HTTPS, for clients with a certificate of an operator or a core of this domain.</summary>
/// <remarks>
/// It only reads, and returns the data of this one replica. A client asks all replicas and accepts what f+1 report identically.
/// docs/reference/api.md explains it with examples, and docs/reference/openapi.yaml describes every path.
/// </remarks>
public sealed class CoreApi : IAsyncDisposable
{
    private const int RequestLineBytesMax = 96 * 1024; // The longest filter and SQL, percent-encoded.

    private readonly DomainTrust _trust;
    private readonly CoreApiLimits _limits;
    private readonly ConnectionLimiter _door;
    private readonly ApiClients _clients;
    private readonly ConcurrentDictionary<string, long> _refused = new(StringComparer.Ordinal);
    private readonly OperatorCertificates? _operators;
    private WebApplication? _web;

    private CoreApi(DomainTrust trust, CoreApiLimits limits, OperatorCertificates? operators)
    {
        (_trust, _limits, _operators) = (trust, limits, operators);
        _door = new(limits.NewcomersMax, limits.NewcomersPerAddressMax, limits.FirstByteTimeout);
        _clients = new(limits, Refuse, trust);
    }

    /// <summary>Gets the address on which it listens, with the actual port.</summary>
    public IPEndPoint Endpoint
    {
        get
        {
            var addresses = _web!.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!;
            return IPEndPoint.Parse(new Uri(addresses.Addresses.Single()).Authority);
        }
    }

    /// <summary>Gets how many clients were refused, by reason.</summary>
    public IReadOnlyDictionary<string, long> Refused =>
        new Dictionary<string, long>(_refused) { ["made_room"] = _door.Evicted, ["silent"] = _door.Silent };

    /// <summary>Gets the endpoints that it serves.</summary>
    public IReadOnlyList<ApiEndpoint> Endpoints { get; private set; } = [];

    /// <summary>Starts the API.</summary>
    /// <param name="endpoint">The address to listen on.</param>
    /// <param name="identity">The certificate of the replica with its key.</param>
    /// <param name="trust">Checks the certificates of clients.</param>
    /// <param name="model">The source of the data.</param>
    /// <param name="limits">Limits; null for the defaults.</param>
    /// <param name="operators">Notes when the certificates of operators end; null if nobody asks for it.</param>
    /// <param name="archive">Returns the archive, or null while it is not open; null for a replica without one.</param>
    /// <param name="ledger">The ledger; null at feature level 1.</param>
    /// <param name="audit">Takes the records of reads; null at feature level 1.</param>
    /// <param name="pieces">Reads the pieces of kept records; null at feature level 1.</param>
    /// <param name="backup">Serves backups and restores; null at feature level 1.</param>
    /// <param name="cancel">Ends the attempt.</param>
    /// <exception cref="IOException">The address cannot be used, for example because another program uses the port.</exception>
    public static async Task<CoreApi> StartAsync(
        IPEndPoint endpoint,
        NodeIdentity identity,
        DomainTrust trust,
        ICoreReadModel model,
        CoreApiLimits? limits = null,
        OperatorCertificates? operators = null,
        Func<EventArchive?>? archive = null,
        CoreLedger? ledger = null,
        AuditQueue? audit = null,
        PieceReader? pieces = null,
        IBackupHost? backup = null,
        CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(identity);
        limits ??= new();
        var api = new CoreApi(trust, limits, operators);
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddRoutingCore();
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration().ConfigureKestrel(options =>
        {
            options.AddServerHeader = false;
            options.Limits.MaxRequestBodySize = 0;
            options.Limits.MaxRequestLineSize = RequestLineBytesMax;
            options.Limits.RequestHeadersTimeout = limits.HandshakeTimeout;
            options.Listen(endpoint, listen =>
            {
                listen.Protocols = HttpProtocols.Http1;
                api._door.Guard(listen);
                listen.UseHttps(api.Tls(identity)); // Checked below HTTP, so a refused client cannot send a request.
                ConnectionLimiter.Pass(listen);
                listen.Use(next => connection => api._clients.ServeAsync(connection, next));
            });
        });
        api._web = builder.Build();
        var router = new ApiRouter(api._web, model, trust, limits, api.Refuse)
        {
            Audit = audit is null ? null : new(audit, TimeProvider.System),
        };
        ApiRoutes.Map(api._web, router, archive, ledger, pieces, backup);
        api.Endpoints = router.Endpoints;
        try
        {
            await api._web.StartAsync(cancel);
            return api;
        }
        catch (Exception failure) when (ListenFailure.Is(failure))
        {
            await api._web.DisposeAsync();
            throw ListenFailure.Of("core.api_listen", endpoint, failure);
        }
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        if (_web is null) return;
        // Live streams do not end by themselves, so there is no waiting for them.
        using var now = new CancellationTokenSource(TimeSpan.Zero);
        await _web.StopAsync(now.Token);
        await _web.DisposeAsync();
    }

    // Uses the options of TLS directly, because Kestrel does not call its own callback for a client without a certificate.
    private TlsHandshakeCallbackOptions Tls(NodeIdentity identity) => new()
    {
        OnConnection = _ => ValueTask.FromResult(new SslServerAuthenticationOptions
        {
            ServerCertificateContext = identity.ForTls, // The node may have renewed its certificate since the last connection.
            EnabledSslProtocols = SslProtocols.Tls13,
            ClientCertificateRequired = true,
            AllowTlsResume = false, // A resumed session would skip the check below.
            CertificateChainPolicy = DomainTrust.ChainPolicy(),
            RemoteCertificateValidationCallback = (_, shown, _, _) => MayRead(shown),
        }),
        HandshakeTimeout = _limits.HandshakeTimeout,
    };

    private void Refuse(string reason) => _refused.AddOrUpdate(reason, 1, static (_, count) => count + 1);

    // The check of the domain replaces that of the system.
    private bool MayRead(X509Certificate? shown)
    {
        using var certificate = shown is null ? null : X509CertificateLoader.LoadCertificate(shown.GetRawCertData());
        var refusal = _trust.Check(certificate, isServer: false, out var who);
        if (refusal is null && who!.Role != "core" && !DomainTrust.MayOnlyRead(who.Role)) refusal = LinkRefusal.WrongRole;
        if (refusal is null)
        {
            if (who is { Node: null, Role: not DomainTrust.WardenRole }) _operators?.Saw(who.Id, certificate!);
            return true;
        }

        Refuse(YamlMap.Word(refusal.Value));
        return false;
    }
}
