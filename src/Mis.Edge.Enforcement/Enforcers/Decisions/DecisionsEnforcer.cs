using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Massif.Hosting;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Decisions;

/// <summary>A list of blocks that remediation components of CrowdSec poll.</summary>
internal sealed partial class DecisionsEnforcer : IEnforcer
{
    // With one request at a time on each connection, this also limits the answers at a time. Each needs some 64 KiB.
    private const int StrangersMax = 64;
    private const int ComponentsMax = 256;

    private const int HeaderBytesMax = 16 * 1024;
    private static readonly TimeSpan FirstByteTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan HeaderTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan SilenceCheck = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan EndTimeout = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly ConnectionLimiter _limiter =
        new(StrangersMax, StrangersMax / 4 * 3, FirstByteTimeout) { PassedMax = ComponentsMax };

    private readonly TimeProvider _time;
    private readonly ComponentCounters _counters;
    private readonly StateFile _file;
    private readonly DecisionList _list;
    private readonly TlsServer? _tls;
    private readonly Socket _socket;
    private readonly WebApplication _web;
    private readonly Action<ImmutableDictionary<Block, string>> _publish;
    private readonly BouncerDeliveries _deliveries = new();
    private readonly ITimer _silence;
    private DecisionState _saved;

    private DecisionsEnforcer(DecisionsOptions options, EnforcerContext context, TimeProvider time)
    {
        (_time, _publish) = (time, context.Delivered);
        _counters = new(context.Counters, _limiter);
        _file = new(context.Directory, "decisions.json");
        _list = new(Restored(context.Logger));
        _saved = _list.State;
        var api = new DecisionsApi(
            new(options.KeyFile, context.Logger), Look, context.Fetched, OnDelivered, time, _counters, context.Logger);
        _tls = options.Tls is { } files ? new(options.Name, files, context.Logger) : null;
        _socket = TcpListenerCollector.Listen(options.Address);
        EndPoint = (IPEndPoint)_socket.LocalEndPoint!;
        _web = Build(api);
        _silence = time.CreateTimer(_ => Publish(), null, SilenceCheck, SilenceCheck);
    }

    /// <summary>Gets the address on which it listens, with the actual port.</summary>
    internal IPEndPoint EndPoint { get; }

    /// <summary>Opens it.</summary>
    /// <exception cref="IOException">The address, the file of the keys or a certificate is not available.</exception>
    public static async Task<DecisionsEnforcer> OpenAsync(DecisionsOptions options, EnforcerContext context, TimeProvider time)
    {
        var enforcer = new DecisionsEnforcer(options, context, time);
        try
        {
            await enforcer._web.StartAsync();
            return enforcer;
        }
        catch
        {
            await enforcer.DisposeAsync(); // The next attempt needs the address.
            throw;
        }
    }

    /// <inheritdoc />
    public async Task<IReadOnlyList<EnforcerFailure>> ApplyAsync(IReadOnlyList<Block> blocks, CancellationToken cancel)
    {
        IReadOnlyList<EnforcerFailure> failures;
        DecisionState state;
        lock (_gate)
        {
            failures = _list.Replace(blocks, _time.GetUtcNow());
            state = _list.State;
            _deliveries.Remove(block => state.InForce.GetValueOrDefault(block.Range)?.Block != block);
            Publish();
        }

        _counters.InForce(state.InForce.Count);
        if (state == _saved) return failures;
        await Task.Run(() => _file.Write(SavedDecisions.Write(state)), cancel);
        _saved = state;
        return failures;
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await _silence.DisposeAsync();
        using var late = new CancellationTokenSource(EndTimeout);
        await _web.StopAsync(late.Token);
        await _web.DisposeAsync();
        _socket.Dispose();
    }

    private DecisionState? Restored(ILogger logger)
    {
        try
        {
            return _file.Read() is { } bytes ? SavedDecisions.Read(bytes) : null;
        }
        catch (JsonException damage)
        {
            LogDamage(logger, _file.Path, damage.Message); // The next list is whole anyway.
            return null;
        }
    }

    private DecisionState Look()
    {
        lock (_gate)
        {
            _list.Expire(_time.GetUtcNow());
            return _list.State;
        }
    }

    private void OnDelivered(IReadOnlyList<Decision> decisions, string firewall)
    {
        lock (_gate)
        {
            // The list may have changed while the response was being sent.
            var listed = decisions.Where(one => _list.State.InForce.GetValueOrDefault(one.Block.Range) == one);
            _deliveries.Add(firewall, listed.Select(one => one.Block), _time.GetUtcNow());
            Publish();
        }
    }

    /// <summary>Publishes the deliveries if they have changed. The lock keeps the snapshots in order.</summary>
    private void Publish()
    {
        lock (_gate)
        {
            if (_deliveries.TakeChange(_time.GetUtcNow()) is { } fetched) _publish(fetched);
        }
    }

    private WebApplication Build(DecisionsApi api)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.Configure<SocketTransportOptions>(sockets => sockets.CreateBoundListenSocket = _ => _socket);
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration().ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = 0;
            kestrel.Limits.MaxRequestHeadersTotalSize = HeaderBytesMax;
            kestrel.Limits.MaxRequestBufferSize = 2 * HeaderBytesMax;
            kestrel.Limits.RequestHeadersTimeout = HeaderTimeout;
            kestrel.Listen(EndPoint, listen =>
            {
                listen.Protocols = HttpProtocols.Http1;
                _limiter.Guard(listen);
                if (_tls is not null) UseTls(listen, _tls);
            });
        });
        var web = builder.Build();
        web.Run(api.AnswerAsync);
        return web;
    }

    private void UseTls(ListenOptions listen, TlsServer tls)
    {
        listen.Use(next => async connection =>
        {
            await next(connection);
            if (!connection.Items.ContainsKey(typeof(TlsServer))) _counters.Refused(ComponentRefusal.TlsHandshake);
        });
        listen.UseHttps(new TlsHandshakeCallbackOptions
        {
            HandshakeTimeout = ConnectionStart.Longest,
            OnConnection = _ => ValueTask.FromResult(tls.Options(refused: _ => { })),
        });
        listen.Use(next => connection =>
        {
            connection.Items[typeof(TlsServer)] = true; // The handshake is made.
            return next(connection);
        });
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{File} is corrupt and will be rewritten: {Reason}")]
    private static partial void LogDamage(ILogger logger, string file, string reason);
}
