using System.Buffers.Binary;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Massif.Configuration;

namespace Massif.Outputs.Tests.Destinations;

/// <summary>The first steps of a Kafka broker: TLS, its versions, and a login with SASL that always fails.</summary>
/// <remarks>The broker inside librdkafka has neither. The numbers are those of the protocol guide of Apache Kafka.</remarks>
internal sealed class KafkaLogin : IAsyncDisposable
{
    private const short ApiVersions = 18;
    private const short SaslHandshake = 17;
    private const short SaslAuthenticate = 36;
    private const short UnsupportedVersion = 35;
    private const short SaslAuthenticationFailed = 58;

    private readonly TcpListener _listener = new(OwnAddress.AnyPort);
    private readonly CancellationTokenSource _stop = new();
    private readonly X509Certificate2 _certificate;
    private readonly Task _serving;

    public KafkaLogin(ServerCertificates certificates)
    {
        using var pem = X509Certificate2.CreateFromPemFile(certificates.ServerFile, certificates.KeyFile);
        _certificate = X509CertificateLoader.LoadPkcs12(pem.Export(X509ContentType.Pfx), null);
        _listener.Start();
        _serving = ServeAsync();
    }

    public HostPort Address => new(OwnAddress.Value.ToString(), ((System.Net.IPEndPoint)_listener.LocalEndpoint).Port);

    /// <summary>Gets what the last client sent as its proof.</summary>
    public string? Proof { get; private set; }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _serving;
        _listener.Dispose();
        _stop.Dispose();
        _certificate.Dispose();
    }

    private async Task ServeAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                using var client = await _listener.AcceptTcpClientAsync(_stop.Token);
                await using var stream = new SslStream(client.GetStream());
                var tls = new SslServerAuthenticationOptions { ServerCertificate = _certificate };
                await stream.AuthenticateAsServerAsync(tls, _stop.Token);
                while (await AnswerAsync(stream, _stop.Token)) { }
            }
            catch (Exception failure) when (failure is OperationCanceledException or IOException or AuthenticationException)
            {
                // The test has ended, or the client has left.
            }
        }
    }

    // A request: length, key, version, number of the request, name of the client, body.
    private async Task<bool> AnswerAsync(SslStream stream, CancellationToken cancel)
    {
        var length = new byte[4];
        if (await stream.ReadAtLeastAsync(length, length.Length, throwOnEndOfStream: false, cancel) < length.Length) return false;
        var request = new byte[BinaryPrimitives.ReadInt32BigEndian(length)];
        await stream.ReadExactlyAsync(request, cancel);
        var (key, version) = (BinaryPrimitives.ReadInt16BigEndian(request), BinaryPrimitives.ReadInt16BigEndian(request.AsSpan(2)));
        var body = request.AsMemory(10 + BinaryPrimitives.ReadInt16BigEndian(request.AsSpan(8)));

        var answer = new MemoryStream();
        answer.Write(request.AsSpan(4, 4));
        switch (key)
        {
            case ApiVersions:
                Write(answer, version == 0 ? (short)0 : UnsupportedVersion, 0, 3);
                Write(answer, ApiVersions, 0, 0, SaslHandshake, 0, 1, SaslAuthenticate, 0, 0);
                break;
            case SaslHandshake:
                Write(answer, 0, 0, 1, 5);
                answer.Write("PLAIN"u8);
                break;
            case SaslAuthenticate:
                Proof = Encoding.UTF8.GetString(body.Span[4..]);
                Write(answer, SaslAuthenticationFailed, 12);
                answer.Write("wrong \u001b[31m!"u8);
                Write(answer, 0, 0);
                break;
            default:
                throw new InvalidDataException($"A client sent the request {key} before its login.");
        }

        BinaryPrimitives.WriteInt32BigEndian(length, (int)answer.Length);
        await stream.WriteAsync(length, cancel);
        await stream.WriteAsync(answer.ToArray(), cancel);
        return true;
    }

    private static void Write(MemoryStream answer, params ReadOnlySpan<short> numbers)
    {
        foreach (var number in numbers)
        {
            answer.WriteByte((byte)(number >> 8));
            answer.WriteByte((byte)number);
        }
    }
}
