using System.Security.Cryptography.X509Certificates;

namespace Massif.Integration.Tests.BadDays;

/// <summary>What the clients of a core notice of an epoch change.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class EpochChangeTests
{
    [Fact]
    public async Task A_tail_outlasts_epoch_changes_unless_its_operator_is_removed()
    {
        await using var it = new LiveDomain();
        await it.StartAllHereAsync();
        using var kept = new Client(it, "operator");
        using var tail = await kept.FollowAsync();
        await SendAsync(it, "first");
        Assert.True(await FindAsync(tail, "first"));

        await it.ChangeAsync("domain", "add", "operator", "guest", "--role", "analyst");
        using var guest = new Client(it, "guest");
        using var guestTail = await guest.FollowAsync();
        await guest.GetStatusAsync();
        await it.ChangeAsync("domain", "rotate");
        await SendAsync(it, "second");
        Assert.True(await FindAsync(tail, "second"));
        Assert.True(await FindAsync(guestTail, "second"));
        await guest.GetStatusAsync();
        Assert.Equal(2, guest.Handshakes);

        await it.ChangeAsync("domain", "remove", "guest");
        await SendAsync(it, "third");
        Assert.True(await FindAsync(tail, "third"));
        Assert.False(await FindAsync(guestTail, "third"));
        await Assert.ThrowsAsync<HttpRequestException>(guest.GetStatusAsync);

        using var again = await kept.FollowAsync(); // From the journals of three earlier epochs.
        foreach (var marker in new[] { "first", "second", "third" }) Assert.True(await FindAsync(again, marker));
    }

    private static Task SendAsync(LiveDomain it, string marker) => Senders.SendAsync(it.Listener("syslog-tcp"), [$"marker-{marker}"]);

    /// <summary>Reads up to an event; false if the stream ends before it.</summary>
    private static async Task<bool> FindAsync(StreamReader tail, string marker)
    {
        using var hang = new CancellationTokenSource(Wait.Hang);
        try
        {
            while (await tail.ReadLineAsync(hang.Token) is { } line)
                if (line.Contains($"marker-{marker}", StringComparison.Ordinal)) return true;
            return false;
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <summary>A client of the first core that never resumes a stream.</summary>
    private sealed class Client : IDisposable
    {
        private readonly X509Certificate2 _certificate;
        private readonly HttpClient _http;

        public Client(LiveDomain it, string name)
        {
            var (directory, core) = (Path.Combine(it.Home, "clients", name), it.Options.Replicas[0]);
            _certificate = X509Certificate2.CreateFromPemFile(Path.Combine(directory, "cert.pem"), Path.Combine(directory, "key.pem"));
            var handler = new SocketsHttpHandler { UseProxy = false, PooledConnectionIdleTimeout = Timeout.InfiniteTimeSpan };
            handler.SslOptions.ClientCertificates = [_certificate];
            handler.SslOptions.RemoteCertificateValidationCallback = (_, shown, _, _) =>
            {
                Handshakes++;
                return ((X509Certificate2)shown!).PublicKey.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(core.PublicKey.Span);
            };
            _http = new(handler) { BaseAddress = new($"https://{core.Host}:{core.Port}"), Timeout = Wait.Hang };
        }

        public int Handshakes { get; private set; }

        public async Task<StreamReader> FollowAsync() =>
            new(await _http.GetStreamAsync(new Uri("/v1/stream/feed?from=beginning", UriKind.Relative)));

        public Task<string> GetStatusAsync() => _http.GetStringAsync(new Uri("/v1/status", UriKind.Relative));

        public void Dispose()
        {
            _http.Dispose();
            _certificate.Dispose();
        }
    }
}
