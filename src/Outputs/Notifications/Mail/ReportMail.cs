using Massif.Configuration;
using Massif.Contracts;
using MimeKit;
using MimeKit.Utils;

namespace Massif.Outputs.Notifications.Mail;

/// <summary>A mail output that a gateway has opened.</summary>
/// <param name="Options">Its server and recipients.</param>
/// <param name="Limit">The addresses that it may connect to; null for all.</param>
internal sealed record MailOutput(MailOptions Options, AddressLimit? Limit);

/// <summary>Sends a report as an email with an attachment.</summary>
public static class ReportMail
{
    /// <summary>Reads the recipients and the server from a YAML file. Returns null after adding errors.</summary>
    public static MailOptions? Load(string path, ConfigErrors errors)
    {
        ArgumentNullException.ThrowIfNull(errors);
        if (YamlDocument.Load(path, errors) is not { } map) return null;
        var options = MailOptions.Read(map, _ => new());
        map.End();
        return errors.None ? options : null;
    }

    /// <summary>Makes one attempt. Returns the error; null if the server accepted the email for all recipients.</summary>
    /// <exception cref="DestinationException">The attempt failed, and a later one may succeed.</exception>
    public static async Task<string?> SendAsync(MailOptions options, RenderedReport report, string fileName, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(report);
        var sender = new MailSender(options, TimeProvider.System);
        return (await SendAsync(sender, report, fileName, MimeUtils.GenerateMessageId(sender.Host), cancel)).Error;
    }

    /// <summary>Returns the name of the attachment for a period that begins at a time.</summary>
    public static string FileNameOf(string report, DateTimeOffset since, ReportFormat format) =>
        FormattableString.Invariant($"{report}-{since.UtcDateTime:yyyy-MM-dd}.{YamlMap.Word(format)}");

    /// <summary>Makes one attempt for a scheduled report.</summary>
    /// <exception cref="DestinationException">The attempt failed, and a later one may succeed.</exception>
    internal static async Task<ReportPost> SendAsync(
        MailOutput output, DueReport due, RenderedReport report, TimeProvider time, CancellationToken cancel)
    {
        var options = due.Definition.To is { } to ? output.Options with { Addresses = MailAddresses.Parse(to)! } : output.Options;
        var sender = new MailSender(options, time, output.Limit);
        var dropped = due.Skipped == 0
            ? ""
            : FormattableString.Invariant($"\nEarlier reports that could not be sent in time and were dropped: {due.Skipped}");
        report = report with { Subject = $"{due.QualifiedName()}: {report.Subject}", Summary = report.Summary + dropped };
        var fileName = FileNameOf(due.Definition.Name, due.Since, report.Format);
        var (outcome, error) = await SendAsync(sender, report, fileName, $"{due.Id}.report@{sender.Host}", cancel);
        return ReportPost.Of(due, outcome, error);
    }

    private static async Task<(ReportOutcome Outcome, string? Error)> SendAsync(
        MailSender sender, RenderedReport report, string fileName, string messageId, CancellationToken cancel)
    {
        using var mail = sender.Create(report.Subject);
        mail.MessageId = messageId;
        mail.Body = new Multipart("mixed")
        {
            new TextPart("plain") { Text = $"{report.Summary}\n\nThe report is attached.\n" },
            new TextPart(YamlMap.Word(report.Format))
            {
                Text = report.Content, FileName = fileName, IsAttachment = true, ContentTransferEncoding = ContentEncoding.Base64,
            },
        };
        var rejected = new List<string>();
        if (await sender.SendAsync(mail, rejected.Add, cancel) is { } reason)
            return (ReportOutcome.Rejected, $"The mail server rejected the report: {reason}");
        if (rejected.Count == 0) return (ReportOutcome.Sent, null);
        return (ReportOutcome.Sent, $"The report was sent, but some recipients were rejected: {string.Join("; ", rejected)}");
    }
}
