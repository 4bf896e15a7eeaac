using Massif.Cep;
using Microsoft.Extensions.Logging;
using MimeKit;

namespace Massif.Outputs.Notifications.Mail;

/// <summary>Sends notifications as mails in plain text.</summary>
internal sealed partial class MailTransport(MailOptions options, DestinationContext context) : ITransport
{
    private readonly MailSender _sender = new(options, context.Time, context.Limit);

    /// <inheritdoc />
    public async Task<string?> SendAsync(Notification message, CancellationToken cancel)
    {
        using var mail = _sender.Create(message.Subject);
        mail.MessageId = $"{message.Id}@{_sender.Host}"; // A repeated mail has the same ID, and many clients show only one of them.
        mail.Importance = message.Severity >= AlarmSeverity.High ? MessageImportance.High : MessageImportance.Normal;
        mail.Body = new TextPart("plain") { Text = message.Text + "\n" };
        mail.References.Add($"{message.Thread}.incident@{_sender.Host}"); // So clients show the mails about one incident together.
        return await _sender.SendAsync(mail, refused => LogRefused(context.Logger, context.Output, refused), cancel);
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync() => default;

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: email sent, but some recipients were rejected: {Refused}")]
    private static partial void LogRefused(ILogger logger, string output, string refused);
}
