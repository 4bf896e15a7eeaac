using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using Massif.Contracts;
using Massif.Outputs.Destinations.Http;
using MimeKit;

namespace Massif.Outputs.Notifications.Mail;

/// <summary>A recipient whom a mail server has refused.</summary>
/// <param name="Address">The address.</param>
/// <param name="Code">The reply code.</param>
/// <param name="Reply">The text of the reply.</param>
internal sealed record RefusedRecipient(string Address, SmtpStatusCode Code, string Reply)
{
    /// <summary>Gets whether a later attempt may succeed. RFC 5321 section 4.5.3.1.10 counts 552 as such.</summary>
    public bool IsTemporary => (int)Code < 500 || (Code == SmtpStatusCode.ExceededStorageAllocation && !IsForSize);

    /// <summary>Gets whether the mail is too large for the mailbox or the system (RFC 3463).</summary>
    public bool IsForSize =>
        Reply.StartsWith("5.2.3 ", StringComparison.Ordinal) || Reply.StartsWith("5.3.4 ", StringComparison.Ordinal);

    public override string ToString() => HttpAnswer.Shown($"{Address}: {Reply}");
}

/// <summary>Sends mails. Each has a connection of its own, because there are few.</summary>
internal sealed class MailSender(MailOptions options, TimeProvider time, AddressLimit? limit = null)
{
    private const string XOAuth2 = "XOAUTH2";

    // RFC 5321 section 4.5.3.2.6: a slow server has usually taken the mail, so an earlier retry would repeat it.
    private static readonly TimeSpan DataTimeout = TimeSpan.FromMinutes(10);

    private readonly string _sender = MailNames.Sender(options, Dns.GetHostName());

    /// <summary>Gets the source of OAuth tokens, which can outlast this sender.</summary>
    public MailTokens Tokens { get; init; } = new(time, limit);

    /// <summary>Gets the domain of the sender's address.</summary>
    public string Host => MailNames.DomainOf(_sender);

    private string Server => $"{options.Server}:{options.Port}";

    /// <summary>Sends a mail. Returns why the server rejected it permanently; null if it was accepted.</summary>
    /// <param name="mail">The mail.</param>
    /// <param name="refused">An empty list, which gets the recipients whom the server refuses, also if the attempt fails.</param>
    /// <param name="cancel">Cancels the attempt.</param>
    /// <exception cref="DestinationException">The attempt failed, and a later one may succeed.</exception>
    public async Task<string?> SendAsync(MimeMessage mail, List<RefusedRecipient> refused, CancellationToken cancel)
    {
        using var timeout = new CancellationTokenSource(options.Timeout, time);
        var upload = new Upload(timeout);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        var server = new ServerCheck(options.Server, options.CaFile);
        using var client = new Client(isLimited: limit is not null)
        {
            CheckCertificateRevocation = false,
            Timeout = Timeout.Infinite, // Its default of two minutes would cut the limits here short.
        };
        client.ServerCertificateValidationCallback = (_, certificate, chain, errors) => server.Accept(certificate, chain, errors);
        try
        {
            await ConnectAsync(client, end.Token);
            if (options.UserName is { } user) await SignInAsync(client, user, end.Token);
            await client.SendAsync(new Request(mail, refused) { TransferProgress = upload }, end.Token);
        }
        catch (SmtpCommandException failure) when (failure.ErrorCode == SmtpErrorCode.RecipientNotAccepted)
        {
            var replies = HttpAnswer.Shown(string.Join("; ", refused));
            if (refused.TrueForAll(recipient => recipient.IsForSize)) return replies;
            throw new DestinationException($"{Server} rejected all recipients: {replies}", failure);
        }
        catch (SmtpCommandException failure) when (IsForContent(failure))
        {
            return HttpAnswer.Shown(failure.Message);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            var waited = upload.HasBegun ? DataTimeout : options.Timeout;
            throw new DestinationException($"{Server} did not respond within {waited.TotalSeconds:0} s.");
        }
        catch (Exception failure) when (ErrorOf(failure, server) is { } error)
        {
            throw new DestinationException($"{Server} {error}", failure);
        }

        timeout.CancelAfter(options.Timeout);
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

    // The command that names the sender also announces the size (RFC 1870 section 6.1).
    private static bool IsForContent(SmtpCommandException failure) => failure.ErrorCode == SmtpErrorCode.MessageNotAccepted
        ? (int)failure.StatusCode >= 500
        : failure is { ErrorCode: SmtpErrorCode.SenderNotAccepted, StatusCode: SmtpStatusCode.ExceededStorageAllocation };

    private static SecureSocketOptions SecurityOf(MailTls tls) => tls switch
    {
        MailTls.Starttls => SecureSocketOptions.StartTls,
        MailTls.Tls => SecureSocketOptions.SslOnConnect,
        _ => SecureSocketOptions.None,
    };

    private async Task ConnectAsync(Client client, CancellationToken cancel)
    {
        var host = options.Server.Trim('[', ']');
        var stream = (NetworkStream)await LimitedSockets.OpenAsync(host, options.Port, limit, cancel); // The client disposes of it.
        client.LocalDomain = MailNames.Greeting(Dns.GetHostName(), ((IPEndPoint)stream.Socket.LocalEndPoint!).Address);
        await client.ConnectAsync(stream, host, options.Port, SecurityOf(options.Tls), cancel);
    }

    private async Task SignInAsync(Client client, string user, CancellationToken cancel)
    {
        if (options.OAuth is not { } oauth)
        {
            if (client.AuthenticationMechanisms is { Count: > 0 } offered && offered.IsSubsetOf([XOAuth2, "OAUTHBEARER"]))
                throw new DestinationException($"{Server} accepts only OAuth, which needs client_secret_file or key_file.");
            await client.AuthenticateAsync(user, HttpSecrets.Read(options.PasswordFile!), cancel);
            return;
        }

        if (!client.AuthenticationMechanisms.Contains(XOAuth2))
            throw new DestinationException($"{Server} does not offer OAuth ({XOAuth2}) on this connection.");
        for (var kept = Tokens.Current; ; kept = null)
        {
            var token = kept ?? await Tokens.RenewAsync(oauth, user, options.Timeout, cancel);
            try
            {
                await client.AuthenticateAsync(new SaslMechanismOAuth2(user, token), cancel);
                return;
            }
            catch (AuthenticationException failure)
            {
                if (kept is not null) continue; // It may have been revoked, or predate a permission.
                var reply = HttpAnswer.Shown(MailTokens.Hide(failure.Message, token));
                throw new DestinationException($"{Server} rejected the OAuth token, so the application may not send as {user}: {reply}");
            }
        }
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

    /// <summary>Restarts the time limit with each block of the content.</summary>
    private sealed class Upload(CancellationTokenSource timeout) : ITransferProgress
    {
        public bool HasBegun { get; private set; }

        public void Report(long bytesTransferred, long totalSize) => Report(bytesTransferred);

        public void Report(long bytesTransferred)
        {
            HasBegun = true;
            timeout.CancelAfter(DataTimeout);
        }
    }

    private sealed class Client(bool isLimited) : SmtpClient
    {
        protected override SslClientAuthenticationOptions GetSslClientAuthenticationOptions(
            string host, RemoteCertificateValidationCallback remoteCertificateValidationCallback)
        {
            var tls = base.GetSslClientAuthenticationOptions(host, remoteCertificateValidationCallback);
            if (isLimited) tls.CertificateChainPolicy = ServerCheck.OfflinePolicy();
            return tls;
        }
    }

    /// <summary>One wrong address must not keep the mail from the others.</summary>
    private sealed class Request(MimeMessage mail, List<RefusedRecipient> refused) : SmtpSendRequest(mail)
    {
        public override void OnRecipientNotAccepted(MailboxAddress mailbox, SmtpResponse response) =>
            refused.Add(new(mailbox.Address, response.StatusCode, response.ResponseText));

        public override void OnNoRecipientsAccepted() =>
            throw new SmtpCommandException(SmtpErrorCode.RecipientNotAccepted, SmtpStatusCode.MailboxUnavailable, "no valid recipients");
    }
}
