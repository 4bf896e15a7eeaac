using System.Net;
using System.Net.Sockets;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>A listener for HTTP.</summary>
internal sealed class HttpInput(HttpOptions options, InputContext context) : IInput
{
    /// <summary>The concurrent requests and the unread bytes of an HTTP/2 connection.</summary>
    public const int StreamsMax = 8, WindowBytes = 256 * 1024;

    private const int HeaderBytesMax = 16 * 1024;
    private static readonly TimeSpan HeaderTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan EndTimeout = TimeSpan.FromSeconds(5); // As for other connections.

    private Socket? _socket;
    private ConnectionFilter? _connections;
    private RequestHandler? _requests;

    public IReadOnlyList<RefusedSenders> Refused => _requests is null ? [] : [.. _connections!.Refused, .. _requests.Refused];

    public IReadOnlyList<InputCounter> Counters => _requests is null ? [] : [.. _connections!.Counters, .. _requests.Counters];

    /// <summary>Gets the address on which it listens, with the actual port.</summary>
    internal IPEndPoint EndPoint { get; private set; } = options.Address;

    public void Open()
    {
        _connections ??= new(options, options.Tls is { } files ? new(options.Name, files, context.Logger) : null);
        _requests ??= new(new(options.Token), options.Messages.BytesMax, new(options.RequestMebibytesMax), context)
        {
            Only = options.FromDomain is { } domain ? new DomainProtocol(domain) : null,
        };
        _requests.Reset();
        _socket = TcpListenerCollector.Listen(EndPoint);
        EndPoint = (IPEndPoint)_socket.LocalEndPoint!;
    }

    public async Task RunAsync(CancellationToken cancel)
    {
        await using var web = Build();
        await web.StartAsync(CancellationToken.None);
        await Task.WhenAny(_requests!.Failure, Task.Delay(Timeout.Infinite, cancel));
        // Answers the requests that have begun.
        using var late = new CancellationTokenSource(EndTimeout, context.Time);
        await web.StopAsync(late.Token);
        if (_requests.Failure.IsFaulted) await _requests.Failure;
    }

    public void Dispose() => _socket?.Dispose();

    /// <summary>Returns the web server, which does not run yet.</summary>
    internal WebApplication Build()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.Configure<SocketTransportOptions>(sockets => sockets.CreateBoundListenSocket = _ => _socket!);
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration().ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = options.RequestMebibytesMax * 1024L * 1024;
            kestrel.Limits.MaxRequestHeadersTotalSize = HeaderBytesMax;
            kestrel.Limits.MaxRequestBufferSize = 2 * HeaderBytesMax;
            kestrel.Limits.RequestHeadersTimeout = HeaderTimeout;
            kestrel.Limits.MinRequestBodyDataRate = null; // It would act before RateWatch.
            kestrel.Limits.Http2.MaxStreamsPerConnection = StreamsMax;
            kestrel.Limits.Http2.InitialConnectionWindowSize = kestrel.Limits.Http2.InitialStreamWindowSize = WindowBytes;
            kestrel.AllowAlternateSchemes = true; // See ConnectionFilter.PriorKnowledge.
            kestrel.Listen(EndPoint, _connections!.Guard);
        });
        var web = builder.Build();
        web.Run(_requests!.AnswerAsync);
        return web;
    }
}
