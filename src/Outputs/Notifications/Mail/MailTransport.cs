using Massif.Cep;
using Microsoft.Extensions.Logging;
using MimeKit;

namespace Massif.Outputs.Notifications.Mail;

/// <summary>Sends notifications as mails in plain text.</summary>
internal sealed partial class MailTransport(MailOptions options, DestinationContext context) : ITransport
{
    private readonly MailTokens _tokens = new(context.Time, context.Limit);

    /// <inheritdoc />
    public (OutputRecord Record, string Reason)? Remainder { get; private set; }

    /// <inheritdoc />
    public Task<string?> SendAsync(Notification message, CancellationToken cancel) =>
        SendAsync(new PartialMail(message.Id, message.Thread, message.Severity, message.Subject, message.Text, []), cancel);

    /// <inheritdoc />
    public Task<string?> ResendAsync(OutputRecord remainder, CancellationToken cancel) => SendAsync(PartialMail.In(remainder), cancel);

    /// <inheritdoc />
    public ValueTask DisposeAsync() => default;

    /// <summary>Sends a mail to those who do not have it yet. Returns the reason if the server rejects its contents.</summary>
    /// <exception cref="DestinationException">Nobody got it.</exception>
    private async Task<string?> SendAsync(PartialMail message, CancellationToken cancel)
    {
        Remainder = null;
        var recipients = options.Addresses.Except(message.Reached).ToList();
        if (recipients.Count == 0) return null;

        var sender = new MailSender(options with { Addresses = recipients }, context.Time, context.Limit) { Tokens = _tokens };
        using var mail = sender.Create(message.Subject);
        mail.MessageId = $"{message.Id}@{sender.Host}"; // A repeated mail has the same ID, and many clients show only one of them.
        mail.Importance = message.Severity >= AlarmSeverity.High ? MessageImportance.High : MessageImportance.Normal;
        mail.Body = new TextPart("plain") { Text = message.Text + "\n" };
        mail.References.Add($"{message.Thread}.incident@{sender.Host}"); // So clients show the mails about one incident together.
        var rejections = new List<RefusedRecipient>();
        if (await sender.SendAsync(mail, rejections, cancel) is { } reason) return reason;
        if (rejections.Count == 0) return null;

        var rejected = string.Join("; ", rejections);
        LogRefused(context.Logger, context.Output, rejected);
        var reached = recipients.Except(rejections.Select(recipient => recipient.Address));
        var rest = message with { Reached = [.. message.Reached, .. reached] };
        Remainder = (rest.ToRecord(context.Time.GetUtcNow()), $"the mail server rejected some recipients: {rejected}");
        return null;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: email sent, but some recipients were rejected: {Refused}")]
    private static partial void LogRefused(ILogger logger, string output, string refused);
}
