using System.Net.Security;
using System.Net.Sockets;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using Massif.Contracts;
using Massif.Outputs.Destinations.Http;
using MimeKit;

namespace Massif.Outputs.Notifications.Mail;

/// <summary>Sends mails. Each has a connection of its own, because there are few.</summary>
internal sealed class MailSender(MailOptions options, TimeProvider time, AddressLimit? limit = null)
{
    private readonly string _sender = options.Sender ?? $"massif@{Environment.MachineName}";

    /// <summary>Gets the domain of the sender's address.</summary>
    public string Host => _sender[(_sender.IndexOf('@', StringComparison.Ordinal) + 1)..];

    private string Server => $"{options.Server}:{options.Port}";

    /// <summary>Sends a mail. Returns why the server rejected it permanently; null if it was accepted.</summary>
    /// <exception cref="DestinationException">The attempt failed, and a later one may succeed.</exception>
    public async Task<string?> SendAsync(MimeMessage mail, Action<string> onRejectedRecipient, CancellationToken cancel)
    {
        using var timeout = new CancellationTokenSource(options.Timeout, time);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        var server = new ServerCheck(options.Server, options.CaFile);
        using var client = new Client(isLimited: limit is not null) { CheckCertificateRevocation = false };
        client.ServerCertificateValidationCallback = (_, certificate, chain, errors) => server.Accept(certificate, chain, errors);
        try
        {
            await ConnectAsync(client, end.Token);
            if (options is { UserName: { } user, PasswordFile: { } file })
                await client.AuthenticateAsync(user, HttpSecrets.Read(file), end.Token);
            await client.SendAsync(mail, end.Token);
            foreach (var refused in client.Refused) onRejectedRecipient(HttpAnswer.Shown(refused));
        }
        catch (SmtpCommandException failure) when (client.Refused.Count == options.Addresses.Count)
        {
            var refused = HttpAnswer.Shown(string.Join("; ", client.Refused));
            throw new DestinationException($"{Server} rejected all recipients: {refused}", failure);
        }
        catch (SmtpCommandException failure) when (failure.ErrorCode == SmtpErrorCode.MessageNotAccepted && (int)failure.StatusCode >= 500)
        {
            return HttpAnswer.Shown(failure.Message);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new DestinationException($"{Server} did not respond within {options.Timeout.TotalSeconds:0} s.");
        }
        catch (Exception failure) when (ErrorOf(failure, server) is { } error)
        {
            throw new DestinationException($"{Server} {error}", failure);
        }

        await CloseAsync(client, end.Token);
        return null;
    }

    /// <summary>Creates a mail without a body. Its subject cannot begin another header.</summary>
    public MimeMessage Create(string subject)
    {
        var mail = new MimeMessage { Subject = $"[Massif] {subject}", Date = time.GetUtcNow() };
        mail.From.Add(new MailboxAddress("Massif", _sender));
        foreach (var address in options.Addresses) mail.To.Add(new MailboxAddress("", address));
        mail.Headers.Add("Auto-Submitted", "auto-generated"); // RFC 3834 section 5: no out-of-office replies.
        return mail;
    }

    private static async Task CloseAsync(Client client, CancellationToken cancel)
    {
        try
        {
            await client.DisconnectAsync(quit: true, cancel);
        }
        catch (Exception failure) when (failure is IOException or ProtocolException or SocketException or OperationCanceledException)
        {
            // The server has taken the mail already.
        }
    }

    private static SecureSocketOptions SecurityOf(MailTls tls) => tls switch
    {
        MailTls.Starttls => SecureSocketOptions.StartTls,
        MailTls.Tls => SecureSocketOptions.SslOnConnect,
        _ => SecureSocketOptions.None,
    };

    private async Task ConnectAsync(Client client, CancellationToken cancel)
    {
        var (host, security) = (options.Server.Trim('[', ']'), SecurityOf(options.Tls));
        if (limit is null)
        {
            await client.ConnectAsync(host, options.Port, security, cancel);
            return;
        }

        var stream = await LimitedSockets.OpenAsync(host, options.Port, limit, cancel); // The client disposes of it.
        await client.ConnectAsync(stream, host, options.Port, security, cancel);
    }

    private static string? ErrorOf(Exception failure, ServerCheck server) => failure switch
    {
        SslHandshakeException =>
            server.Refusal ?? $"failed the TLS handshake: {HttpAnswer.Shown(failure.GetBaseException().Message)}",
        AuthenticationException => $"rejected the user or password: {HttpAnswer.Shown(failure.Message)}",
        SmtpCommandException => $"rejected the message: {HttpAnswer.Shown(failure.Message)}",
        NotSupportedException => $"does not support the configured settings: {HttpAnswer.Shown(failure.Message)}",
        SocketException => $"cannot be reached: {HttpAnswer.Shown(failure.Message)}",
        IOException or ProtocolException => $"aborted the connection: {HttpAnswer.Shown(failure.Message)}",
        _ => null,
    };

    /// <summary>One wrong address must not keep the mail from the others.</summary>
    private sealed class Client(bool isLimited) : SmtpClient
    {
        public List<string> Refused { get; } = [];

        protected override SslClientAuthenticationOptions GetSslClientAuthenticationOptions(
            string host, RemoteCertificateValidationCallback remoteCertificateValidationCallback)
        {
            var tls = base.GetSslClientAuthenticationOptions(host, remoteCertificateValidationCallback);
            if (isLimited) tls.CertificateChainPolicy = ServerCheck.OfflinePolicy();
            return tls;
        }

        protected override void OnRecipientNotAccepted(MimeMessage message, MailboxAddress mailbox, SmtpResponse response) =>
            Refused.Add($"{mailbox.Address}: {response.Response}");

        protected override void OnNoRecipientsAccepted(MimeMessage message) =>
            throw new SmtpCommandException(SmtpErrorCode.RecipientNotAccepted, SmtpStatusCode.MailboxUnavailable, "no valid recipients");
    }
}
