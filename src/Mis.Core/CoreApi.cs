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
using Massif.Telemetry;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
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

    private readonly CoreApiLimits _limits;
    private readonly ConnectionLimiter _door;
    private readonly ApiClients _clients;
    private readonly ConcurrentDictionary<string, long> _refused = new(StringComparer.Ordinal);
    private readonly OperatorCertificates? _operators;
    private WebApplication? _web;
    private ApiRouter? _router;
    private TaskCompletionSource? _resumed;

    internal CoreApi(DomainTrust trust, CoreApiLimits limits, OperatorCertificates? operators)
    {
        (_limits, _operators) = (limits, operators);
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

    /// <summary>Gets the endpoints whose requests the audit only counts.</summary>
    internal IReadOnlyList<ApiEndpoint> Polls { get; private set; } = [];

    /// <summary>Starts the API without a node, so that it serves only what the model, the archive and the audit queue provide.</summary>
    /// <exception cref="IOException">The address cannot be used, for example because another program uses the port.</exception>
    public static Task<CoreApi> StartAsync(
        IPEndPoint endpoint,
        NodeIdentity identity,
        DomainTrust trust,
        ICoreReadModel model,
        CoreApiLimits? limits = null,
        Func<EventArchive?>? archive = null,
        AuditQueue? audit = null,
        CancellationToken cancel = default)
    {
        var modules = CoreModules.Create();
        modules.OfType<SearchModule>().Single().Archive = archive;
        modules.OfType<AuditModule>().Single().Queue = audit;
        return new CoreApi(trust, limits ?? new(), null).OpenAsync(endpoint, identity, model, modules, cancel);
    }

    /// <summary>Adds the memory that clients can make the server use, apart from that of the features.</summary>
    internal static void AddMemory(MemoryBound bound, long batchBytes, int cores, int tenants)
    {
        var limits = new CoreApiLimits();
        bound.Add("API connections without a certificate", limits.NewcomersMax, NodeLimits.NewcomerBytes);
        var connections = limits.ConnectionsMax + (cores * limits.ConnectionsPerClientMax) + (tenants * limits.ReservedConnections);
        bound.Add("API connections of clients", connections, NodeLimits.WebConnectionBytes + ResponseLimiter.SmallBytes);
        bound.Add("API responses being created", limits.AnswersAtOnce + (cores * limits.AnswersPerClientAtOnce),
            (2 * (limits.AnswerBytesMax + (ApiAnswers.JsonOfBatch * batchBytes))) + (ApiAnswers.BatchesHeld * batchBytes));
        bound.Add("unread API responses", limits.AnswersWaitingBytesMax + (cores * limits.AnswersWaitingBytesPerClientMax));
    }

    /// <summary>Listens, and serves the routes of the modules.</summary>
    internal async Task<CoreApi> OpenAsync(
        IPEndPoint endpoint, NodeIdentity identity, ICoreReadModel model, CoreModule[] modules, CancellationToken cancel = default)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddRoutingCore();
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration().ConfigureKestrel(options =>
        {
            options.AddServerHeader = false;
            options.Limits.MaxRequestBodySize = 0;
            options.Limits.MaxRequestLineSize = RequestLineBytesMax;
            options.Limits.RequestHeadersTimeout = _limits.HandshakeTimeout;
            options.Limits.MinRequestBodyDataRate = SlowClients.MinimumRate;
            options.Listen(endpoint, listen =>
            {
                listen.Protocols = HttpProtocols.Http1;
                _door.Guard(listen);
                listen.UseHttps(Tls(identity)); // Checked below HTTP, so a refused client cannot send a request.
                ConnectionLimiter.Pass(listen);
                listen.Use(next => connection => _clients.ServeAsync(connection, next));
            });
        });
        _web = builder.Build();
        Polls = [.. modules.SelectMany(module => module.Polls)];
        var router = _router = new(_web, model, _clients.Trust, _limits, Refuse) { Polls = Polls };
        _web.Use(router.ReportFailuresAsync);
        foreach (var module in modules) module.Map(router);
        _web.MapFallback("{*path}", context => ApiAnswers.ErrorAsync(context, StatusCodes.Status404NotFound, "no such path"));
        Endpoints = router.Endpoints;
        try
        {
            await _web.StartAsync(cancel);
            return this;
        }
        catch (Exception failure) when (ListenFailure.Is(failure))
        {
            await _web.DisposeAsync();
            throw ListenFailure.Of("core.api_listen", endpoint, failure);
        }
    }

    /// <summary>Makes new requests wait until <see cref="Resume"/>.</summary>
    internal void Pause() => _router!.Ready = (_resumed = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    /// <summary>Serves the modules of the next epoch. Clients whose rights are unchanged stay connected.</summary>
    internal void Continue(DomainTrust trust, CoreModule[] modules)
    {
        _clients.Continue(trust);
        _router!.Trust = trust;
        foreach (var module in modules) module.Map(_router);
    }

    /// <summary>Serves the requests that wait.</summary>
    internal void Resume() => _resumed!.SetResult();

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
        var refusal = _clients.Trust.Check(certificate, isServer: false, out var who);
        var sendsReports = who?.Role == DomainTrust.GatewayRole && _clients.Trust.Has(Feature.ScheduledReports);
        if (refusal is null && who!.Role != "core" && !DomainTrust.MayOnlyRead(who.Role) && !sendsReports) refusal = LinkRefusal.WrongRole;
        if (refusal is null)
        {
            if (who is { Node: null, Role: not DomainTrust.WardenRole }) _operators?.Saw(who.Id, certificate!);
            return true;
        }

        Refuse(YamlMap.Word(refusal.Value));
        return false;
    }
}
