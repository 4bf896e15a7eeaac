using System.Buffers;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using MimeKit;
using SmtpServer;
using SmtpServer.ComponentModel;
using SmtpServer.Protocol;
using SmtpServer.Storage;

namespace Massif.Integration.Tests.Reports;

/// <summary>An SMTP server on the loopback address of this process.</summary>
internal sealed class Mailbox : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _run;

    public Mailbox()
    {
        using (var free = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp))
        {
            free.Bind(OwnAddress.AnyPort);
            Address = (IPEndPoint)free.LocalEndPoint!;
        }

        var options = new SmtpServerOptionsBuilder().ServerName("mail.test").Endpoint(endpoint => endpoint.Endpoint(Address)).Build();
        var services = new ServiceProvider();
        services.Add(new Store(this));
        _run = new SmtpServer.SmtpServer(options, services).StartAsync(_stop.Token);
    }

    public IPEndPoint Address { get; }

    public ConcurrentQueue<MimeMessage> Mails { get; } = [];

    /// <summary>Gets or sets whether it answers every mail with a temporary error.</summary>
    public bool IsDown { get; set; }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private sealed class Store(Mailbox mailbox) : MessageStore
    {
        public override async Task<SmtpResponse> SaveAsync(
            ISessionContext context, IMessageTransaction transaction, ReadOnlySequence<byte> buffer, CancellationToken cancellationToken)
        {
            if (mailbox.IsDown) return new(SmtpReplyCode.Aborted, "4.3.0 try again later");
            using var stream = new MemoryStream(buffer.ToArray());
            mailbox.Mails.Enqueue(await MimeMessage.LoadAsync(stream, cancellationToken));
            return SmtpResponse.Ok;
        }
    }
}
