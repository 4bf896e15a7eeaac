using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using Massif.Hosting;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Refuses connections by the address of their sender, and by TLS.</summary>
internal sealed class ConnectionFilter
{
    private static readonly TimeSpan FirstByteTimeout = TimeSpan.FromMinutes(1);

    private static readonly (CloseReason Reason, string Word, string Who)[] Reasons =
    [
        (CloseReason.NotAllowed, "sender_not_allowed", RefusedSenders.NotAllowed),
        (CloseReason.NotTls, "not_tls", "plaintext connections to a TLS port"),
        (CloseReason.UnexpectedTls, "unexpected_tls", "TLS connections to a plaintext port"),
        (CloseReason.HandshakeFailed, "tls_handshake", "connections that failed the TLS handshake"),
    ];

    private readonly HttpOptions _options;
    private readonly TlsServer? _tls;
    private readonly ConnectionLimiter _limiter;
    private readonly long[] _closed = new long[Reasons.Length];
    private long _accepted;

    public ConnectionFilter(HttpOptions options, TlsServer? tls)
    {
        (_options, _tls) = (options, tls);
        // A flood from one address reaches its own limit first, and so leaves room for others.
        _limiter = new(options.MaxConnections, Math.Max(1, options.MaxConnections / 4 * 3), FirstByteTimeout);
    }

    public IReadOnlyList<RefusedSenders> Refused { get; } = [.. Reasons.Select(one => new RefusedSenders(one.Who))];

    public IEnumerable<InputCounter> Counters
    {
        get
        {
            const string Name = "massif_listener_connections_refused_total";
            yield return new("massif_listener_connections_total", Interlocked.Read(ref _accepted));
            for (var i = 0; i < Reasons.Length; i++) yield return new(Name, Interlocked.Read(ref _closed[i]), Reasons[i].Word);
            yield return new(Name, _limiter.Evicted, "made_room");
            yield return new(Name, _limiter.Silent, "silent");
        }
    }

    /// <summary>Adds the checks to a listener.</summary>
    public void Guard(ListenOptions listen)
    {
        listen.Protocols = HttpProtocols.Http1AndHttp2;
        listen.Use(next => connection => AdmitAsync(connection, next));
        _limiter.Guard(listen);
        listen.Use(next => connection => CheckStartAsync(connection, next));
        if (_tls is null) return;
        listen.UseHttps(new TlsHandshakeCallbackOptions
        {
            HandshakeTimeout = ConnectionStart.Longest,
            OnConnection = handshake => ValueTask.FromResult(_tls.Options(
                reason => handshake.Connection.Items[typeof(Handshake)] = new Handshake(reason))),
        });
        listen.Use(next => connection =>
        {
            connection.Items[typeof(Handshake)] = Handshake.Made;
            return next(connection);
        });
    }

    private static IPAddress AddressOf(ConnectionContext connection) =>
        AllowedSenders.Unmapped((connection.RemoteEndPoint as IPEndPoint)?.Address ?? IPAddress.None);

    private Task AdmitAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        if (!_options.AllowedSenders.Contains(AddressOf(connection))) return Refuse(connection, CloseReason.NotAllowed);
        Interlocked.Increment(ref _accepted);
        return next(connection);
    }

    private async Task CheckStartAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        var isTls = await BeginsWithAsync(connection.Transport.Input, [ConnectionStart.TlsHandshake]);
        if (isTls != _tls is not null)
        {
            await Refuse(connection, isTls ? CloseReason.UnexpectedTls : CloseReason.NotTls);
            return;
        }

        if (await BeginsWithAsync(connection.Transport.Input, [.. "PRI "u8]))
        {
            connection.Features.Set<ITlsConnectionFeature>(new TlsConnectionFeature());
            connection.Features.Set<ITlsApplicationProtocolFeature>(new PriorKnowledge());
        }

        await next(connection);
        var handshake = connection.Items.TryGetValue(typeof(Handshake), out var item) ? (Handshake)item! : null;
        if (isTls && handshake != Handshake.Made) await Refuse(connection, CloseReason.HandshakeFailed, handshake?.Refusal);
    }

    private static async Task<bool> BeginsWithAsync(PipeReader input, byte[] start)
    {
        using var timeout = new CancellationTokenSource(FirstByteTimeout);
        var bytes = (await input.ReadAtLeastAsync(start.Length, timeout.Token)).Buffer;
        var isMatch = new SequenceReader<byte>(bytes).IsNext(start);
        input.AdvanceTo(bytes.Start);
        return isMatch;
    }

    private Task Refuse(ConnectionContext connection, CloseReason reason, string? detail = null)
    {
        var index = Array.FindIndex(Reasons, one => one.Reason == reason);
        Interlocked.Increment(ref _closed[index]);
        Refused[index].Add(AddressOf(connection), detail);
        return Task.CompletedTask;
    }

    /// <summary>On a port with both versions, Kestrel selects HTTP/2 only by ALPN. This stands in for it after a plain preface.</summary>
    private sealed class PriorKnowledge : ITlsApplicationProtocolFeature
    {
        public ReadOnlyMemory<byte> ApplicationProtocol { get; } = "h2"u8.ToArray();
    }

    /// <summary>How the handshake of a connection ended.</summary>
    private sealed record Handshake(string? Refusal)
    {
        public static Handshake Made { get; } = new(Refusal: null);
    }
}
