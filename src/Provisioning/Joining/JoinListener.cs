using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>Accepts TLS connections from joining machines, and reads their requests.</summary>
internal sealed class JoinListener : IAsyncDisposable
{
    public const string Foreign =
        "The token does not belong to the invitation that is waiting there. Its own invitation was used or has ended.";
    public const string Expired = "The token has expired.";
    public const string Used = "The token has already been used. If that was not you, tell the administrator at once.";
    public static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(20);

    private const int MaxConnections = 32;

    private readonly CancellationTokenSource _stop = new();
    private readonly TcpListener _listener;
    private readonly X509Certificate2 _certificate;
    private readonly CertificateAuthority _authority;
    private readonly HostPort _address;
    private readonly Action<string> _onRejected;
    private Task _accepting = Task.CompletedTask;

    public JoinListener(CertificateAuthority authority, HostPort address, string name, TimeProvider time, Action<string> onRejected)
    {
        _listener = new(address.Address ?? IPAddress.Any, address.Port);
        _listener.Start();
        (_authority, _onRejected, _address) = (authority, onRejected, address with { Port = ((IPEndPoint)_listener.LocalEndpoint).Port });
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var issued = authority.Issue(key.ExportSubjectPublicKeyInfo(), Invitation.CertificateRole, name, time.GetUtcNow(), days: 2);
        _certificate = issued.CopyWithPrivateKey(key);
    }

    public static bool IsConnectionError(Exception e) =>
        e is IOException or SocketException or AuthenticationException or OperationCanceledException;

    public JoinToken CreateToken(string role, string id, DateTimeOffset expires) => new(
        _address, role, id, DateTimeOffset.FromUnixTimeSeconds(expires.ToUnixTimeSeconds()),
        RandomNumberGenerator.GetBytes(JoinToken.SecretLength), JoinToken.PinOf(_authority.Certificate));

    /// <summary>Starts serving. The function returns the only response, or null if it takes over the connection.</summary>
    public void Start(Func<JoinMessage, SslStream, JoinMessage?> respond) => _accepting = AcceptAsync(respond);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _accepting;
        _listener.Dispose();
        _certificate.Dispose();
        _stop.Dispose();
    }

    // At the limit, further connections wait in the system's backlog.
    private async Task AcceptAsync(Func<JoinMessage, SslStream, JoinMessage?> respond)
    {
        var serving = new List<Task>();
        while (!_stop.IsCancellationRequested)
        {
            serving.RemoveAll(task => task.IsCompleted);
            try
            {
                if (serving.Count == MaxConnections) await Task.WhenAny(serving);
                else serving.Add(ServeAsync(await _listener.AcceptSocketAsync(_stop.Token), respond));
            }
            catch (Exception e) when (IsConnectionError(e))
            {
                // The invitation has ended, or a client left before it was accepted.
            }
        }

        await Task.WhenAll(serving);
    }

    private async Task ServeAsync(Socket socket, Func<JoinMessage, SslStream, JoinMessage?> respond)
    {
        var (from, stream) = (socket.RemoteEndPoint, new SslStream(new NetworkStream(socket, ownsSocket: true)));
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        timeout.CancelAfter(RequestTimeout);
        try
        {
            var options = new SslServerAuthenticationOptions
            {
                ServerCertificateContext = SslStreamCertificateContext.Create(_certificate, [], offline: true),
            };
            await stream.AuthenticateAsServerAsync(options, timeout.Token);
            await new JoinMessage(Authority: _authority.Certificate.RawData).WriteAsync(stream, timeout.Token);
            var request = await JoinMessage.ReadAsync(stream, JoinMessage.SmallBytes, timeout.Token);
            if (respond(request, stream) is not { } response) return;
            if (response.Error is { } reason) _onRejected($"Rejected a request from {from}: {reason.Split('.')[0]}.");
            await response.WriteAsync(stream, timeout.Token);
        }
        catch (Exception e) when (IsConnectionError(e))
        {
            // Not a joining machine. The token stays valid.
        }

        await stream.DisposeAsync();
    }
}
