using System.Security.Cryptography.X509Certificates;
using Massif.Domain;
using Massif.Outputs.Gateway;
using Massif.Outputs.Notifications;
using Massif.Outputs.Notifications.Mail;
using Massif.Outputs.Tests.Destinations;
using Microsoft.Extensions.Logging.Abstractions;
using MimeKit;

namespace Massif.Outputs.Tests.Notifications;

public sealed class MailTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("massif-mail-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_mail_says_what_happened_in_plain_text_and_nothing_in_it_becomes_a_header_or_link()
    {
        await using var server = await MailServer.StartAsync();
        var evil = "x\r\nBcc: all@example.org\u001b[2J http://evil.example/ \u202Ecod";
        Assert.Null(await Messages.SendAsync(To(server), Messages.About(evil)));
        var (mail, to) = Assert.Single(server.Mails);
        Assert.Equal(["soc@example.org", "boss@example.org"], to);
        Assert.StartsWith("[Massif] CRITICAL: ", mail.Subject, StringComparison.Ordinal);
        Assert.Equal((0, MessageImportance.High), (mail.Bcc.Count, mail.Importance));
        Assert.Equal("auto-generated", mail.Headers["Auto-Submitted"]);
        Assert.Null(mail.HtmlBody);
        Assert.Contains("massif incident show", mail.TextBody, StringComparison.Ordinal);
        Assert.DoesNotContain("\u001b", mail.TextBody, StringComparison.Ordinal);
        Assert.DoesNotContain("\u202E", mail.TextBody, StringComparison.Ordinal);
        Assert.DoesNotContain("http://", mail.TextBody, StringComparison.Ordinal);
        Assert.DoesNotContain("evil.example", mail.TextBody, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(MailTls.Starttls)]
    [InlineData(MailTls.Tls)]
    public async Task It_checks_the_certificate_before_it_sends_the_password(MailTls tls)
    {
        var files = new ServerCertificates(_folder, OwnAddress.Value);
        using var pem = X509Certificate2.CreateFromPemFile(files.ServerFile, files.KeyFile);
        using var certificate = X509CertificateLoader.LoadPkcs12(pem.Export(X509ContentType.Pkcs12), null);
        await using var server = await MailServer.StartAsync(certificate, isSecure: tls == MailTls.Tls);
        var password = Path.Combine(_folder, "password");
        await File.WriteAllTextAsync(password, MailServer.Password + "\n");
        var options = To(server) with { Tls = tls, UserName = "massif", PasswordFile = password };

        var refusal = await Assert.ThrowsAsync<DestinationException>(() => Messages.SendAsync(options, Messages.About("a")));
        Assert.Contains("not signed by a CA", refusal.Message, StringComparison.Ordinal);
        options = options with { CaFile = files.AuthorityFile };
        Assert.Null(await Messages.SendAsync(options, Messages.About("a")));
        Assert.Single(server.Mails);

        await File.WriteAllTextAsync(password, "wrong");
        refusal = await Assert.ThrowsAsync<DestinationException>(() => Messages.SendAsync(options, Messages.About("a")));
        Assert.Contains("user or password", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_wrong_address_does_not_keep_the_mail_from_the_others()
    {
        await using var server = await MailServer.StartAsync();
        server.Unknown = ["boss"];
        Assert.Null(await Messages.SendAsync(To(server), Messages.About("a")));
        Assert.Equal(["soc@example.org"], Assert.Single(server.Mails).To);
        server.Unknown = ["boss", "soc"];
        var refusal = await Assert.ThrowsAsync<DestinationException>(() => Messages.SendAsync(To(server), Messages.About("a")));
        Assert.Contains("boss@example.org", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_rejected_recipient_is_counted_and_a_retry_goes_only_to_those_without_the_mail()
    {
        await using var server = await MailServer.StartAsync();
        server.Unknown = ["boss"];
        var options = To(server) with { Settings = new() { Wait = TimeSpan.Zero } };
        var context = new DestinationContext("night", DomainTenant.Default, _folder, TimeProvider.System, NullLogger.Instance);
        var now = (context.Time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100;
        var alarm = new OutputRecord(new("alarm/1"), now, Samples.Alarm().ToBytes(isDescribed: true));
        Assert.Equal(1UL, await DeliverAsync(retries: 0, alarm));
        Assert.Equal(1UL, await DeliverAsync(retries: 1));
        options = options with { Addresses = ["soc@example.org", "chief@example.org"] };
        Assert.Equal(0UL, await DeliverAsync(retries: 1));
        Assert.Equal(["soc@example.org", "chief@example.org"], server.Mails.Select(mail => Assert.Single(mail.To)));
        Assert.Single(server.Mails.Select(one => one.Mail.TextBody).Distinct());

        async Task<ulong> DeliverAsync(int retries, params OutputRecord[] records)
        {
            var progress = OutputProgress.Behind(0);
            var link = new DestinationLink(options, context, default, error => throw new IOException(error), default);
            var delivery = new Delivery(link, context, progress, (latest, _) =>
            {
                progress = latest!;
                return default;
            }, default);
            await delivery.StartAsync(retries);
            await delivery.WriteAsync(records, new(1));
            await link.CloseAsync();
            return progress.Refused;
        }
    }

    [Fact]
    public async Task The_output_test_names_a_rejected_recipient()
    {
        await using var server = await MailServer.StartAsync();
        server.Unknown = ["boss"];
        await using var output =
            (NotifyingDestination)To(server).Create(new("night", DomainTenant.Default, _folder, TimeProvider.System, NullLogger.Instance));
        var failure = await Assert.ThrowsAsync<DestinationException>(() => output.TestAsync(default));
        Assert.Contains("boss@example.org", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_mail_that_is_refused_for_its_words_is_no_failure_of_the_server()
    {
        await using var server = await MailServer.StartAsync();
        server.Takes = mail => mail.TextBody?.Contains("viagra", StringComparison.Ordinal) == false;
        Assert.Contains("spam", await Messages.SendAsync(To(server), Messages.About("viagra")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_server_that_is_away_is_named()
    {
        using var closed = new ClosedPort();
        var port = closed.Number;
        var options = new MailOptions(new(), ["soc@example.org"]) { Server = OwnAddress.Value.ToString(), Port = port };
        var refusal = await Assert.ThrowsAsync<DestinationException>(() => Messages.SendAsync(options, Messages.About("a")));
        Assert.Contains($"{OwnAddress.Value}:{port} cannot be reached", refusal.Message, StringComparison.Ordinal);
    }

    private static MailOptions To(MailServer server) => new(new(), ["soc@example.org", "boss@example.org"])
    {
        Server = OwnAddress.Value.ToString(),
        Port = server.Port,
        Sender = "massif@example.org",
        Timeout = Wait.Hang,
    };
}
