using System.Net.Sockets;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using Massif.Cep;
using Massif.Outputs.Destinations.Http;
using Microsoft.Extensions.Logging;
using MimeKit;

namespace Massif.Outputs.Notifications.Mail;

/// <summary>Sends mails. Each has a connection of its own, because there are few.</summary>
internal sealed partial class MailTransport(MailOptions options, DestinationContext context) : ITransport
{
    private readonly string _sender = options.Sender ?? $"massif@{Environment.MachineName}";

    private string Server => $"{options.Server}:{options.Port}";

    /// <inheritdoc />
    public async Task<string?> SendAsync(Notification message, CancellationToken cancel)
    {
        using var patience = new CancellationTokenSource(options.Timeout, context.Time);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel, patience.Token);
        var server = new ServerCheck(options.Server, options.CaFile);
        using var client = new Client { CheckCertificateRevocation = false };
        client.ServerCertificateValidationCallback = (_, certificate, chain, errors) => server.Accept(certificate, chain, errors);
        try
        {
            await client.ConnectAsync(options.Server.Trim('[', ']'), options.Port, SecurityOf(options.Tls), end.Token);
            if (options is { UserName: { } user, PasswordFile: { } file })
                await client.AuthenticateAsync(user, HttpSecrets.Read(file), end.Token);
            using var mail = MailOf(message);
            await client.SendAsync(mail, end.Token);
            foreach (var refused in client.Refused) LogRefused(context.Logger, context.Output, HttpAnswer.Shown(refused));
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
        catch (Exception failure) when (TroubleOf(failure, server) is { } trouble)
        {
            throw new DestinationException($"{Server} {trouble}", failure);
        }

        await CloseAsync(client, end.Token);
        return null;
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync() => default;

    /// <summary>Writes a mail in plain text, whose subject cannot begin another header.</summary>
    internal MimeMessage MailOf(Notification message)
    {
        var host = _sender[(_sender.IndexOf('@', StringComparison.Ordinal) + 1)..];
        var mail = new MimeMessage
        {
            Subject = $"[Massif] {message.Subject}",
            Date = context.Time.GetUtcNow(),
            MessageId = $"{message.Id}@{host}", // A mail that comes again has the same one, and many programs show only one of them.
            Importance = message.Severity >= AlarmSeverity.High ? MessageImportance.High : MessageImportance.Normal,
            Body = new TextPart("plain") { Text = message.Text + "\n" },
        };
        mail.From.Add(new MailboxAddress("Massif", _sender));
        foreach (var address in options.Addresses) mail.To.Add(new MailboxAddress("", address));
        mail.References.Add($"{message.Thread}.incident@{host}"); // So mail programs show the mails about one incident together.
        mail.Headers.Add("Auto-Submitted", "auto-generated"); // RFC 3834 section 5: no answer of somebody on holiday.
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

    private static string? TroubleOf(Exception failure, ServerCheck server) => failure switch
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

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: email sent, but some recipients were rejected: {Refused}")]
    private static partial void LogRefused(ILogger logger, string output, string refused);

    /// <summary>One wrong address must not keep the mail from the others.</summary>
    private sealed class Client : SmtpClient
    {
        public List<string> Refused { get; } = [];

        protected override void OnRecipientNotAccepted(MimeMessage message, MailboxAddress mailbox, SmtpResponse response) =>
            Refused.Add($"{mailbox.Address}: {response.Response}");

        protected override void OnNoRecipientsAccepted(MimeMessage message) =>
            throw new SmtpCommandException(SmtpErrorCode.RecipientNotAccepted, SmtpStatusCode.MailboxUnavailable, "no valid recipients");
    }
}
