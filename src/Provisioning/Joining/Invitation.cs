using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>The inviter's side of joining: listens until one machine proves that it has the token, and rejects all others.</summary>
public sealed class Invitation : IAsyncDisposable
{
    /// <summary>The role in the inviter's certificate. No node or operator has it, so none can pose as an inviter.</summary>
    internal const string CertificateRole = "invitation";

    private const int MaxConnections = 32;
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(20);

    private readonly TaskCompletionSource<(SslStream Stream, JoinKeys Keys)> _joiner =
        new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _stop = new();
    private readonly TcpListener _listener;
    private readonly X509Certificate2 _certificate;
    private readonly byte[] _authority;
    private readonly TimeProvider _time;
    private readonly Action<string> _onRejected;
    private readonly Task _accepting;

    /// <summary>Starts listening.</summary>
    /// <param name="authority">The domain's CA.</param>
    /// <param name="address">Where the new machine connects; port 0 chooses a free one.</param>
    /// <param name="guest">The role and ID of the new member.</param>
    /// <param name="validity">How long the token is valid.</param>
    /// <param name="time">The clock.</param>
    /// <param name="onRejected">Gets a line for each rejected request.</param>
    /// <exception cref="SocketException">The address is in use, or is not this machine's.</exception>
    public Invitation(
        CertificateAuthority authority, HostPort address, (string Role, string Id) guest, TimeSpan validity, TimeProvider time,
        Action<string> onRejected)
    {
        ArgumentNullException.ThrowIfNull(authority);
        ArgumentNullException.ThrowIfNull(time);
        (_authority, _time, _onRejected) = (authority.Certificate.RawData, time, onRejected);
        _listener = new(address.Address ?? IPAddress.Any, address.Port);
        _listener.Start();
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var issued = authority.Issue(key.ExportSubjectPublicKeyInfo(), CertificateRole, guest.Id, time.GetUtcNow(), days: 2);
        _certificate = issued.CopyWithPrivateKey(key);
        Token = new(
            address with { Port = ((IPEndPoint)_listener.LocalEndpoint).Port }, guest.Role, guest.Id,
            DateTimeOffset.FromUnixTimeSeconds((time.GetUtcNow() + validity).ToUnixTimeSeconds()),
            RandomNumberGenerator.GetBytes(JoinToken.SecretLength), JoinToken.PinOf(authority.Certificate));
        _accepting = AcceptAsync();
    }

    /// <summary>Gets the token.</summary>
    public JoinToken Token { get; }

    /// <summary>Returns the public keys of the machine that used the token; null if it expired.</summary>
    public async Task<JoinKeys?> WaitAsync(CancellationToken cancel)
    {
        try
        {
            var left = Token.Expires - _time.GetUtcNow();
            return (await _joiner.Task.WaitAsync(left > TimeSpan.Zero ? left : TimeSpan.Zero, _time, cancel)).Keys;
        }
        catch (TimeoutException)
        {
            return null;
        }
    }

    /// <summary>Sends the machine its files. Returns whether it confirmed that it has stored them.</summary>
    public Task<bool> DeliverAsync(JoinFiles files) => SendAsync(new(Files: files), isConfirmed: true);

    /// <summary>Tells the machine why it cannot join.</summary>
    public Task RejectAsync(string reason) => SendAsync(new(Error: reason), isConfirmed: false);

    /// <summary>Tells the machine what became of the change.</summary>
    public Task FinishAsync(JoinOutcome outcome) => SendAsync(new(Outcome: outcome), isConfirmed: false);

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _accepting;
        _listener.Dispose();
        if (_joiner.Task.IsCompletedSuccessfully) await (await _joiner.Task).Stream.DisposeAsync();
        _certificate.Dispose();
        _stop.Dispose();
    }

    private static bool IsConnectionError(Exception e) =>
        e is IOException or SocketException or AuthenticationException or OperationCanceledException;

    private async Task<bool> SendAsync(JoinMessage message, bool isConfirmed)
    {
        var (stream, _) = await _joiner.Task;
        using var timeout = new CancellationTokenSource(3 * RequestTimeout);
        try
        {
            await message.WriteAsync(stream, timeout.Token);
            return !isConfirmed || (await JoinMessage.ReadAsync(stream, JoinMessage.SmallBytes, timeout.Token)).Error is null;
        }
        catch (Exception e) when (IsConnectionError(e))
        {
            return false;
        }
    }

    // At the limit, further connections wait in the system's backlog.
    private async Task AcceptAsync()
    {
        var serving = new List<Task>();
        while (!_stop.IsCancellationRequested)
        {
            serving.RemoveAll(task => task.IsCompleted);
            try
            {
                if (serving.Count == MaxConnections) await Task.WhenAny(serving);
                else serving.Add(ServeAsync(await _listener.AcceptSocketAsync(_stop.Token)));
            }
            catch (Exception e) when (IsConnectionError(e))
            {
                // The invitation has ended, or a client left before it was accepted.
            }
        }

        await Task.WhenAll(serving);
    }

    private async Task ServeAsync(Socket socket)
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
            await new JoinMessage(Authority: _authority).WriteAsync(stream, timeout.Token);
            var request = await JoinMessage.ReadAsync(stream, JoinMessage.SmallBytes, timeout.Token);
            var reason = request.Keys is not { } keys || !CryptographicOperations.FixedTimeEquals(Token.Prove(keys), request.Proof)
                ? "The token does not belong to the invitation that is waiting there. Its own invitation was used or has ended."
                : _time.GetUtcNow() > Token.Expires ? "The token has expired."
                : _joiner.TrySetResult((stream, keys)) ? null
                : "The token has already been used. If that was not you, tell the administrator at once.";
            if (reason is null) return;
            _onRejected($"Rejected a request from {from}: {reason.Split('.')[0]}.");
            await new JoinMessage(Error: reason).WriteAsync(stream, timeout.Token);
        }
        catch (Exception e) when (IsConnectionError(e))
        {
            // Not a joining machine. The token stays valid.
        }

        await stream.DisposeAsync();
    }
}
