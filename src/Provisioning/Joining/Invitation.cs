using System.Net.Security;
using System.Net.Sockets;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>The inviter's side of joining: listens until one machine proves that it has the token, and rejects all others.</summary>
public sealed class Invitation : IAsyncDisposable
{
    /// <summary>The role in the inviter's certificate. No node or operator has it, so none can pose as an inviter.</summary>
    internal const string CertificateRole = "invitation";

    private readonly TaskCompletionSource<(SslStream Stream, JoinKeys Keys)> _joiner =
        new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly JoinListener _listener;
    private readonly TimeProvider _time;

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
        (_listener, _time) = (new(authority, address, guest.Id, time, onRejected), time);
        Token = _listener.CreateToken(guest.Role, guest.Id, time.GetUtcNow() + validity);
        _listener.Start((request, stream) => !request.Proves(Token) ? new(Error: JoinListener.Foreign)
            : time.GetUtcNow() > Token.Expires ? new(Error: JoinListener.Expired)
            : _joiner.TrySetResult((stream, request.Keys!)) ? null
            : new(Error: JoinListener.Used));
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
        await _listener.DisposeAsync();
        if (_joiner.Task.IsCompletedSuccessfully) await (await _joiner.Task).Stream.DisposeAsync();
    }

    private async Task<bool> SendAsync(JoinMessage message, bool isConfirmed)
    {
        var (stream, _) = await _joiner.Task;
        using var timeout = new CancellationTokenSource(3 * JoinListener.RequestTimeout);
        try
        {
            await message.WriteAsync(stream, timeout.Token);
            return !isConfirmed || (await JoinMessage.ReadAsync(stream, JoinMessage.SmallBytes, timeout.Token)).Error is null;
        }
        catch (Exception e) when (JoinListener.IsConnectionError(e))
        {
            return false;
        }
    }
}
