using System.Buffers;
using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Massif.Outputs.Tests.Destinations;
using MimeKit;
using SmtpServer;
using SmtpServer.Authentication;
using SmtpServer.ComponentModel;
using SmtpServer.Mail;
using SmtpServer.Protocol;
using SmtpServer.Storage;

namespace Massif.Outputs.Tests.Notifications;

/// <summary>A mail server of a test on loopback, with STARTTLS and a password if it has a certificate.</summary>
internal sealed class MailServer : IAsyncDisposable
{
    public const string Password = "correct horse";

    private readonly CancellationTokenSource _stop = new();
    private readonly Task _run;

    private MailServer(X509Certificate2? certificate, bool isSecure)
    {
        using (var free = new ClosedPort()) Port = free.Number; // The address belongs to this process, so no other one takes the port.

        var options = new SmtpServerOptionsBuilder().ServerName("mail.test").Endpoint(endpoint =>
        {
            endpoint.Endpoint(new(OwnAddress.Value, Port)).IsSecure(isSecure);
            if (certificate is not null) endpoint.Certificate(certificate).AuthenticationRequired();
        }).Build();
        var services = new ServiceProvider();
        services.Add(new Store(this));
        services.Add(new Filter(this));
        services.Add(new Authenticator());
        _run = new SmtpServer.SmtpServer(options, services).StartAsync(_stop.Token);
    }

    public int Port { get; }

    /// <summary>Gets the mails that it took, with their receivers.</summary>
    public ConcurrentQueue<(MimeMessage Mail, IReadOnlyList<string> To)> Mails { get; } = [];

    /// <summary>Gets or sets whether it takes a mail.</summary>
    public Func<MimeMessage, bool> Takes { get; set; } = static _ => true;

    /// <summary>Gets or sets the users whose mail it refuses.</summary>
    public IReadOnlyList<string> Unknown { get; set; } = [];

    /// <summary>Gets or sets the users whose mail it refuses for the moment.</summary>
    public IReadOnlyList<string> Deferred { get; set; } = [];

    /// <summary>Gets or sets whether it refuses every mail for the size that the client announces.</summary>
    public bool RefusesSize { get; set; }

    /// <summary>Runs after the server has accepted a mail, and before it replies.</summary>
    public Action? BeforeReply { get; set; }

    public static async Task<MailServer> StartAsync(X509Certificate2? certificate = null, bool isSecure = false)
    {
        var server = new MailServer(certificate, isSecure);
        await Wait.UntilAsync(() =>
        {
            using var client = new TcpClient();
            try
            {
                client.Connect(OwnAddress.Value, server.Port);
                return true;
            }
            catch (SocketException)
            {
                return false;
            }
        });
        return server;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        try
        {
            await _run;
        }
        catch (OperationCanceledException)
        {
            // So it ends.
        }

        _stop.Dispose();
    }

    private sealed class Store(MailServer server) : MessageStore
    {
        public override async Task<SmtpResponse> SaveAsync(
            ISessionContext context, IMessageTransaction transaction, ReadOnlySequence<byte> buffer, CancellationToken cancellationToken)
        {
            using var stream = new MemoryStream(buffer.ToArray());
            var mail = await MimeMessage.LoadAsync(stream, cancellationToken);
            if (!server.Takes(mail)) return new(SmtpReplyCode.TransactionFailed, "5.7.1 looks like spam");
            server.Mails.Enqueue((mail, [.. transaction.To.Select(to => $"{to.User}@{to.Host}")]));
            server.BeforeReply?.Invoke();
            return SmtpResponse.Ok;
        }
    }

    private sealed class Filter(MailServer server) : MailboxFilter
    {
        public override Task<bool> CanAcceptFromAsync(
            ISessionContext context, IMailbox from, int size, CancellationToken cancellationToken) => server.RefusesSize
            ? throw new SmtpResponseException(new(SmtpReplyCode.SizeLimitExceeded, "5.3.4 too large"))
            : Task.FromResult(true);

        public override Task<bool> CanDeliverToAsync(
            ISessionContext context, IMailbox to, IMailbox from, CancellationToken cancellationToken) =>
            server.Deferred.Contains(to.User)
                ? throw new SmtpResponseException(new(SmtpReplyCode.Aborted, "4.7.1 greylisted"))
                : Task.FromResult(!server.Unknown.Contains(to.User));
    }

    private sealed class Authenticator : UserAuthenticator
    {
        public override Task<bool> AuthenticateAsync(
            ISessionContext context, string user, string password, CancellationToken cancellationToken) =>
            Task.FromResult((user, password) == ("massif", Password));
    }
}
