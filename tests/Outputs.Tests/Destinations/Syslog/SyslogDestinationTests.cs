using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Massif.Domain;
using Massif.Outputs.Destinations.Syslog;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Outputs.Tests.Destinations.Syslog;

/// <summary>What happens to blocks when the receiver closes, dies, or is not the right one.</summary>
public sealed class SyslogDestinationTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("massif-syslog-").FullName;
    private readonly TcpListener _listener = new(OwnAddress.AnyPort);

    public SyslogDestinationTests() => _listener.Start();

    private SyslogDestinationOptions Tcp =>
        new(OwnAddress.Value.ToString(), ((IPEndPoint)_listener.LocalEndpoint).Port, SyslogProtocol.Tcp);

    public void Dispose()
    {
        _listener.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Theory]
    [InlineData(SyslogFraming.OctetCounting, "5 first8 and next")]
    [InlineData(SyslogFraming.Newline, "first\nand next\n")]
    public async Task A_receiver_can_find_the_ends_of_messages(SyslogFraming framing, string expected)
    {
        await using var destination = Create(Tcp with { Framing = framing });
        await destination.OpenAsync(default, default);
        using var receiver = await _listener.AcceptTcpClientAsync();
        await destination.WriteAsync(Block("first", "and next"), default);
        Assert.Equal(expected, await ReadAsync(receiver, expected.Length));
    }

    /// <summary>A receiver would divide it, and take its end for a message that somebody else has sent.</summary>
    [Theory]
    [InlineData(SyslogFraming.OctetCounting, "12 123456 [cut]5 short")]
    [InlineData(SyslogFraming.Newline, "123456 [cut]\nshort\n")]
    public async Task A_message_that_is_too_long_for_the_receiver_is_cut(SyslogFraming framing, string expected)
    {
        await using var destination = Create(Tcp with { Framing = framing, MessageBytesMax = 12 });
        await destination.OpenAsync(default, default);
        using var receiver = await _listener.AcceptTcpClientAsync();
        await destination.WriteAsync(Block("123456789<105>forged", "short"), default);
        Assert.Equal(expected, await ReadAsync(receiver, expected.Length));
    }

    [Fact]
    public async Task A_block_after_a_restart_of_the_receiver_arrives_whole_on_a_new_connection()
    {
        await using var destination = Create(Tcp with { Framing = SyslogFraming.Newline });
        await destination.OpenAsync(default, default);
        using (var first = await _listener.AcceptTcpClientAsync())
        {
            await destination.WriteAsync(Block("a"), default);
            Assert.Equal("a\n", await ReadAsync(first, 2));
        }

        // The end of the connection may reach the sender after it began the next block. Then this block fails and comes again.
        await Wait.UntilAsync(() => WritesAsync(destination, Block("b", "c")), () => "never written");
        using var second = await _listener.AcceptTcpClientAsync();
        Assert.Equal("b\nc\n", await ReadAsync(second, 4));
    }

    [Fact]
    public async Task A_block_fails_if_the_receiver_dies_before_its_system_has_confirmed_everything()
    {
        _listener.Server.ReceiveBufferSize = 4096; // The block fits into the buffers of the sender, and not into those of the receiver.
        await using var destination = Create(Tcp);
        await destination.OpenAsync(default, default);
        using var receiver = await _listener.AcceptTcpClientAsync();
        var writing = destination.WriteAsync(Block(new string('x', 200_000)), default);
        await Wait.UntilAsync(() => receiver.Available > 0);
        receiver.Client.Close(timeout: 0);
        await Assert.ThrowsAsync<DestinationException>(() => writing);
    }

    [Fact]
    public async Task Nobody_at_the_port_is_an_error_that_names_it()
    {
        using var closed = new ClosedPort();
        var options = Tcp with { Port = closed.Number };
        await using var destination = Create(options);
        var failure = await Assert.ThrowsAsync<DestinationException>(() => destination.OpenAsync(default, default));
        Assert.StartsWith($"tcp {options.Host}:{options.Port}: ", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_certificate_for_another_name_or_of_another_authority_is_refused_with_the_reason()
    {
        var (own, other) = (new TestCertificates(Path.Combine(_folder, "own")), new TestCertificates(Path.Combine(_folder, "other")));
        var tls = Tcp with { Protocol = SyslogProtocol.Tls, CaFile = own.Authority, ServerName = TestCertificates.ServerName };
        var (wrongName, wrongAuthority) = (tls with { ServerName = "wrong.example" }, tls with { CaFile = other.Authority });
        Assert.EndsWith("is not valid for wrong.example", await RefusalAsync(wrongName, own), StringComparison.Ordinal);
        Assert.Contains("is not signed by a CA in", await RefusalAsync(wrongAuthority, own), StringComparison.Ordinal);
        Assert.Null(await RefusalAsync(tls, own));
    }

    [Fact]
    public async Task A_receiver_that_refuses_the_certificate_of_the_gateway_is_an_error_that_says_so()
    {
        var own = new TestCertificates(Path.Combine(_folder, "own"));
        await using var destination = Create(
            Tcp with { Protocol = SyslogProtocol.Tls, CaFile = own.Authority, ServerName = TestCertificates.ServerName });
        var failure = await Assert.ThrowsAsync<DestinationException>(async () =>
        {
            while (true) // With TLS 1.3 the refusal may come only after the first bytes have arrived.
            {
                _ = ServeAsync(own, needsCertificate: true);
                await destination.WriteAsync(Block("a"), default);
            }
        });
        Assert.Contains("may be rejecting the gateway's certificate", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_that_is_missing_or_no_certificate_is_named()
    {
        var (own, other) = (new TestCertificates(Path.Combine(_folder, "own")), new TestCertificates(Path.Combine(_folder, "other")));
        var tls = Tcp with { Protocol = SyslogProtocol.Tls, CaFile = own.Authority, CertificateFile = own.Certificate("client") };
        Assert.StartsWith("/missing.pem cannot be used", await RefusalAsync(tls with { CaFile = "/missing.pem" }, own));
        Assert.StartsWith(own.Key("server"), await RefusalAsync(tls with { CaFile = own.Key("server") }, own));
        Assert.StartsWith(other.Key("client"), await RefusalAsync(tls with { KeyFile = other.Key("client") }, own));
    }

    [Fact]
    public async Task A_record_that_is_too_long_for_a_datagram_is_cut_between_characters_and_marked()
    {
        using var receiver = new UdpClient(OwnAddress.AnyPort);
        var port = ((IPEndPoint)receiver.Client.LocalEndPoint!).Port;
        await using var destination = Create(new(OwnAddress.Value.ToString(), port, SyslogProtocol.Udp) { MessageBytesMax = 12 });
        await destination.OpenAsync(default, default);
        await destination.WriteAsync(Block("exactly 12 b", "12345\u00fc and more"), default);
        Assert.Equal("exactly 12 b", Encoding.UTF8.GetString((await receiver.ReceiveAsync()).Buffer));
        Assert.Equal("12345 [cut]", Encoding.UTF8.GetString((await receiver.ReceiveAsync()).Buffer));
    }

    [Fact]
    public async Task A_datagram_that_no_program_takes_is_an_error_if_the_receivers_system_says_so()
    {
        await using var destination = Create(Tcp with { Protocol = SyslogProtocol.Udp }); // Nothing listens there for datagrams.
        await destination.OpenAsync(default, default);
        await Assert.ThrowsAsync<DestinationException>(() => destination.WriteAsync(Block("a", "b"), default));
    }

    private static IDestination Create(SyslogDestinationOptions options) =>
        options.Create(new("test", DomainTenant.Default, Path.GetTempPath(), TimeProvider.System, NullLogger.Instance));

    private static IReadOnlyList<OutputRecord> Block(params string[] texts) =>
        [.. texts.Select((text, i) => new OutputRecord(new($"{i}"), 0, Encoding.UTF8.GetBytes(text)))];

    private static async Task<bool> WritesAsync(IDestination destination, IReadOnlyList<OutputRecord> block)
    {
        try
        {
            await destination.WriteAsync(block, default);
            return true;
        }
        catch (DestinationException)
        {
            return false;
        }
    }

    private static async Task<string> ReadAsync(TcpClient receiver, int length)
    {
        var bytes = new byte[length];
        await receiver.GetStream().ReadExactlyAsync(bytes);
        return Encoding.UTF8.GetString(bytes);
    }

    // Returns why the destination does not open; null if it does.
    private async Task<string?> RefusalAsync(SyslogDestinationOptions options, TestCertificates certificates)
    {
        await using var destination = Create(options);
        var serving = ServeAsync(certificates);
        try
        {
            await destination.OpenAsync(default, default);
            return null;
        }
        catch (DestinationException failure)
        {
            return failure.Message;
        }
        finally
        {
            await serving;
        }
    }

    private async Task ServeAsync(TestCertificates certificates, bool needsCertificate = false)
    {
        using var receiver = await _listener.AcceptTcpClientAsync();
        await using var tls = new SslStream(receiver.GetStream());
        using var certificate = X509Certificate2.CreateFromPemFile(certificates.Certificate("server"), certificates.Key("server"));
        try
        {
            await tls.AuthenticateAsServerAsync(new SslServerAuthenticationOptions
            {
                ServerCertificate = certificate,
                ClientCertificateRequired = needsCertificate,
                RemoteCertificateValidationCallback = (_, shown, _, _) => shown is not null || !needsCertificate,
            });
        }
        catch (Exception failure) when (failure is IOException or System.Security.Authentication.AuthenticationException)
        {
            // The other side refused.
        }
    }
}
