using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Massif.Domain;
using Massif.Hosting;
using Massif.Reb.Links;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Broker.Network;

/// <summary>Takes new connections through the TLS handshake to the host, and limits those that have not authenticated.</summary>
internal sealed class ClientAdmission(int limit, Func<Action<IClientEvents>, ValueTask<bool>> post, Counters counters, ILogger logger)
{
    private const int LogPauseMilliseconds = 60_000;

    private readonly UnauthenticatedConnections _unauthenticated = new(limit, limit);
    private readonly Dictionary<string, long> _nextLog = []; // By reason.

    /// <summary>Gets the time limit of a handshake. It allows for a thousand handshakes at once on a small machine.</summary>
    public TimeSpan HandshakeTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Serves the connections of a listener until cancelled.</summary>
    public Task RunAsync(TcpAcceptor acceptor, TlsServer? tls, CancellationToken cancel) => acceptor.RunAsync(
        (stream, peer) => ServeAsync(stream, peer, tls, cancel), failure => Drop("accept_failed", failure.Message), cancel);

    private async Task ServeAsync(NetworkStream stream, IPEndPoint peer, TlsServer? server, CancellationToken cancel)
    {
        var visit = _unauthenticated.Enter(peer.Address);
        try
        {
            await Task.Yield();
            await using var tls = server is null ? null : new SslStream(stream);
            if (tls is not null && !await HandshakeAsync(tls, server!, peer, visit.Evicted, cancel)) return;
            using var link = new ClientLink(stream.Socket, tls ?? (Stream)stream, peer, visit, post);
            await link.RunAsync(cancel);
        }
        finally
        {
            visit.Leave();
            if (visit.IsEvicted) Drop("evicted", $"{peer} was the oldest of too many unauthenticated connections");
        }
    }

    [SuppressMessage("Security", "CA5359", Justification = "TLS proves possession of the key, and the host compares it with its pin.")]
    private async Task<bool> HandshakeAsync(
        SslStream tls, TlsServer server, IPEndPoint peer, CancellationToken evicted, CancellationToken cancel)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel, evicted);
        timeout.CancelAfter(HandshakeTimeout);
        var options = server.Options(static _ => { });
        options.ClientCertificateRequired = true; // Only requests one: the callback also accepts none.
        options.CertificateChainPolicy = DomainTrust.ChainPolicy();
        options.RemoteCertificateValidationCallback = static (_, _, _, _) => true;
        try
        {
            await tls.AuthenticateAsServerAsync(options, timeout.Token);
            return true;
        }
        catch (Exception failure) when (TcpAcceptor.IsConnectionError(failure))
        {
            if (cancel.IsCancellationRequested || evicted.IsCancellationRequested) return false;
            if (timeout.IsCancellationRequested) Drop("handshake_timeout", $"{peer} did not complete the TLS handshake");
            else Drop("tls_handshake", $"{peer}: {failure.GetBaseException().Message}");
            return false;
        }
    }

    private void Drop(string reason, string detail)
    {
        lock (_nextLog) // Also makes this the only writer of the counter.
        {
            counters.Of($"massif_mqtt_connections_dropped_total{{reason=\"{reason}\"}}").Add();
            if (Environment.TickCount64 < _nextLog.GetValueOrDefault(reason)) return;
            _nextLog[reason] = Environment.TickCount64 + LogPauseMilliseconds;
        }

        logger.LogWarning(new EventId(0, "mqtt_connection_dropped"), "dropped an MQTT connection ({Reason}): {Detail}", reason, detail);
    }
}
