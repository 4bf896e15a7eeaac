using Massif.Contracts;
using Massif.Outputs.Notifications.Mail;
using MimeKit;

namespace Massif.Outputs.Tests.Notifications;

public sealed class ReportMailTests
{
    [Fact]
    public async Task A_report_arrives_as_an_attachment_and_every_rejection_is_an_error()
    {
        await using var server = await MailServer.StartAsync();
        var options = new MailOptions(new(), ["soc@example.org", "boss@example.org"])
        {
            Server = OwnAddress.Value.ToString(),
            Port = server.Port,
            Sender = "massif@example.org",
            Timeout = Wait.Hang,
        };
        var html = $"<p>{new string('é', 2_000)}</p>";

        Assert.Null(await SendAsync());
        var mail = Assert.Single(server.Mails).Mail;
        var attachment = Assert.IsType<TextPart>(Assert.Single(mail.Attachments));
        Assert.Equal(("web.html", html, "[Massif] Web"), (attachment.FileName, attachment.Text, mail.Subject));
        Assert.StartsWith("Requests: 3", mail.TextBody, StringComparison.Ordinal);
        server.Unknown = ["boss"];
        Assert.Contains("boss@example.org", await SendAsync(), StringComparison.Ordinal);
        server.Unknown = [];
        server.Deferred = ["boss"];
        Assert.Matches("^The report was sent, but .* only deferred.*: boss@example.org", await SendAsync());
        server.Takes = _ => false;
        Assert.Contains("rejected the report", await SendAsync(), StringComparison.Ordinal);

        Task<string?> SendAsync() =>
            ReportMail.SendAsync(options, new("Web", "Requests: 3", ReportFormat.Html, html, true, []), "web.html", default);
    }
}
