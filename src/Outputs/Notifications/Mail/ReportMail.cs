using Massif.Configuration;
using Massif.Contracts;
using MimeKit;
using MimeKit.Utils;

namespace Massif.Outputs.Notifications.Mail;

/// <summary>A mail output that a gateway has opened.</summary>
/// <param name="Options">Its server and recipients.</param>
/// <param name="Limit">The addresses that it may connect to; null for all.</param>
internal sealed record MailOutput(MailOptions Options, AddressLimit? Limit)
{
    /// <summary>The run of its writer. An erasure ends it.</summary>
    public int Run { get; init; }
}

/// <summary>How far the email of a scheduled report has got.</summary>
/// <param name="Post">The outcome. While it is a failure, some recipients have the report and others wait.</param>
/// <param name="Reached">Who has it while others wait.</param>
/// <param name="Attempts">How often the server has deferred those.</param>
internal sealed record ReportDelivery(ReportPost Post, IReadOnlyList<string>? Reached = null, int Attempts = 0);

/// <summary>Sends a report as an email with an attachment.</summary>
public static class ReportMail
{
    // About four hours, which outlasts greylisting. A full mailbox must not hold up the next period for everybody.
    private const int MaxPartialAttempts = 30;

    /// <summary>Reads the recipients and the server from a YAML file. Returns null after adding errors.</summary>
    public static MailOptions? Load(string path, ConfigErrors errors)
    {
        if (YamlDocument.Load(path, errors) is not { } map) return null;
        var options = MailOptions.Read(map, _ => new());
        map.End();
        return errors.None ? options : null;
    }

    /// <summary>Makes one attempt. Returns the error; null if the server accepted the email for all recipients.</summary>
    /// <exception cref="DestinationException">The attempt failed, and a later one may succeed.</exception>
    public static async Task<string?> SendAsync(MailOptions options, RenderedReport report, string fileName, CancellationToken cancel)
    {
        var sender = new MailSender(options, TimeProvider.System);
        using var mail = Create(sender, report, fileName, MimeUtils.GenerateMessageId(sender.Host));
        var refused = new List<RefusedRecipient>();
        var reason = await sender.SendAsync(mail, refused, cancel);
        return reason is null ? DescribeRefusals(refused) : DescribeRejection(reason);
    }

    /// <summary>Returns the name of the attachment for a period that begins at a time.</summary>
    public static string FileNameOf(string report, DateTimeOffset since, ReportFormat format) =>
        FormattableString.Invariant($"{report}-{since.UtcDateTime:yyyy-MM-dd}.{YamlMap.Word(format)}");

    /// <summary>Makes one attempt for a scheduled report, for those whom an earlier attempt has not reached.</summary>
    /// <exception cref="DestinationException">The attempt failed, and a later one may succeed.</exception>
    internal static async Task<ReportDelivery> SendAsync(
        MailOutput output, DueReport due, RenderedReport report, ReportDelivery? earlier, TimeProvider time,
        CancellationToken cancel)
    {
        var addresses = due.Definition.To is { } to ? MailAddresses.Parse(to)! : output.Options.Addresses;
        var reached = earlier?.Reached ?? [];
        var attempts = (earlier?.Attempts ?? 0) + 1;
        var recipients = addresses.Except(reached, StringComparer.OrdinalIgnoreCase).ToList();
        if (recipients.Count == 0) return new(ReportPost.Of(due, ReportOutcome.Sent, null));

        var sender = new MailSender(output.Options with { Addresses = recipients }, time, output.Limit);
        using var mail = Create(sender, due, report);
        var refused = new List<RefusedRecipient>();
        try
        {
            if (await sender.SendAsync(mail, refused, cancel) is { } reason)
                return new(ReportPost.Of(due, ReportOutcome.Rejected, DescribeRejection(reason)));
        }
        catch (DestinationException) when (earlier is not null && refused.Count == recipients.Count)
        {
            // The others have the report, so this counts like the attempt that reached them.
        }

        if (attempts == MaxPartialAttempts || !refused.Exists(recipient => recipient.IsTemporary))
            return new(ReportPost.Of(due, ReportOutcome.Sent, DescribeRefusals(refused)));
        var waiting = ReportPost.Of(due, ReportOutcome.Failed, $"waiting for some recipients: {string.Join("; ", refused)}");
        return new(waiting, [.. reached, .. recipients.Except(refused.Select(recipient => recipient.Address))], attempts);
    }

    private static MimeMessage Create(MailSender sender, DueReport due, RenderedReport report)
    {
        var dropped = due.Skipped == 0
            ? ""
            : FormattableString.Invariant($"\nEarlier reports that could not be sent in time and were dropped: {due.Skipped}");
        report = report with { Subject = $"{due.QualifiedName()}: {report.Subject}", Summary = report.Summary + dropped };
        var fileName = FileNameOf(due.Definition.Name, due.Since, report.Format);
        return Create(sender, report, fileName, $"{due.Id}.report@{sender.Host}");
    }

    private static MimeMessage Create(MailSender sender, RenderedReport report, string fileName, string messageId)
    {
        // Excel reads a CSV file as UTF-8 only if it begins with a byte order mark.
        var content = report.Format == ReportFormat.Csv ? $"\uFEFF{report.Content}" : report.Content;
        var mail = sender.Create(report.Subject);
        mail.MessageId = messageId;
        mail.Body = new Multipart("mixed")
        {
            new TextPart("plain") { Text = $"{report.Summary}\n\nThe report is attached.\n" },
            new TextPart(YamlMap.Word(report.Format))
            {
                Text = content, FileName = fileName, IsAttachment = true, ContentTransferEncoding = ContentEncoding.Base64,
            },
        };
        return mail;
    }

    private static string DescribeRejection(string reason) => $"The mail server rejected the report: {reason}";

    private static string? DescribeRefusals(List<RefusedRecipient> refused)
    {
        var groups = refused.GroupBy(recipient => recipient.IsTemporary).Select(same =>
            $"some recipients were {(same.Key ? "only deferred, and are not tried again" : "rejected")}: {string.Join("; ", same)}");
        return refused.Count == 0 ? null : $"The report was sent, but {string.Join(", and ", groups)}";
    }
}
