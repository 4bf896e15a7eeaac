using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Tests;

/// <summary>Who gets an answer from the console.</summary>
public sealed class AccessTests : IAsyncLifetime, IDisposable
{
    private readonly SignInKey _key = SignInKey.Create();
    private readonly HttpClient _http = new(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false, UseProxy = false });
    private TestReplicas _replicas = null!;
    private ConsoleServer _console = null!;

    public async Task InitializeAsync()
    {
        _replicas = await TestReplicas.StartAsync();
        _console = await ConsoleServer.StartAsync(new(_replicas.Options, OwnAddress.AnyPort, _key), default);
    }

    public async Task DisposeAsync()
    {
        await _console.DisposeAsync();
        await _replicas.DisposeAsync();
    }

    public void Dispose() => _http.Dispose();

    [Fact]
    public async Task The_address_with_the_key_signs_in_and_leads_to_one_without()
    {
        using var first = await GetAsync("/alarms?key=" + _key.Text + "&severity=high");
        Assert.Equal((HttpStatusCode.Redirect, "/alarms?severity=high"), (first.StatusCode, first.Headers.Location!.ToString()));
        var cookie = Assert.Single(first.Headers.GetValues("Set-Cookie"));
        Assert.EndsWith("; path=/; samesite=strict; httponly", cookie, StringComparison.Ordinal);
        Assert.DoesNotContain(_key.Text, cookie, StringComparison.Ordinal);
        using var second = await GetAsync("/", ("Cookie", cookie.Split(';')[0]));
        Assert.Equal(HttpStatusCode.OK, second.StatusCode);
        using var elsewhere = await GetAsync("//example.org/?key=" + _key.Text);
        Assert.Equal("/example.org/", elsewhere.Headers.Location!.ToString());
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/?key=")]
    [InlineData("/?key=00")]
    [InlineData("/session")]
    [InlineData("/export")]
    [InlineData("/_blazor")]
    [InlineData("/assets/console.js")]
    public async Task Nobody_else_gets_more_than_how_to_sign_in(string path)
    {
        using var answer = await GetAsync(path, ("Cookie", $"massif-console-{_console.Address.Port}=00"));
        Assert.Equal(HttpStatusCode.Unauthorized, answer.StatusCode);
        var page = await answer.Content.ReadAsStringAsync();
        Assert.Contains("Open the URL that the console printed", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Health_needs_no_session()
    {
        using var answer = await GetAsync("/healthz");
        Assert.Equal((HttpStatusCode.OK, "ok\n"), (answer.StatusCode, await answer.Content.ReadAsStringAsync()));
    }

    [Theory]
    [InlineData("Host", "rebound.example.org", HttpStatusCode.MisdirectedRequest)]
    [InlineData("Host", "127.0.0.1:1", HttpStatusCode.MisdirectedRequest)]
    [InlineData("Origin", "http://example.org", HttpStatusCode.Forbidden)]
    [InlineData("Origin", "null", HttpStatusCode.Forbidden)]
    [InlineData("Sec-Fetch-Site", "cross-site", HttpStatusCode.Forbidden)]
    [InlineData("Sec-Fetch-Site", "same-site", HttpStatusCode.Forbidden)]
    public async Task A_page_of_somebody_else_gets_nothing_even_with_the_key(string header, string value, HttpStatusCode refusal)
    {
        using var answer = await GetAsync("/?key=" + _key.Text, (header, value));
        Assert.Equal(refusal, answer.StatusCode);
        Assert.False(answer.Headers.Contains("Set-Cookie"));
    }

    [Fact]
    public async Task No_answer_may_be_framed_kept_or_extended_with_scripts()
    {
        using var answer = await GetAsync("/");
        var policy = Assert.Single(answer.Headers.GetValues("Content-Security-Policy"));
        Assert.Contains("script-src 'self';", policy, StringComparison.Ordinal);
        Assert.Contains("frame-ancestors 'none'", policy, StringComparison.Ordinal);
        Assert.Equal("DENY", Assert.Single(answer.Headers.GetValues("X-Frame-Options")));
        Assert.True(answer.Headers.CacheControl!.NoStore);
    }

    [Fact]
    public async Task It_listens_on_this_machine_only()
    {
        var refusal = await Assert.ThrowsAsync<ArgumentException>(() =>
            ConsoleServer.StartAsync(new(_replicas.Options, new(IPAddress.Any, 0), _key), default));
        Assert.Contains("listens on this machine only", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_console_that_stops_by_itself_says_why_and_tells_whoever_runs_it()
    {
        var (clock, log) = (new BreakableClock(), new ConcurrentQueue<string>());
        await using var console = await ConsoleServer.StartAsync(
            new(_replicas.Options, OwnAddress.AnyPort, _key) { Time = clock, Log = log.Enqueue, PollPause = TimeSpan.FromMilliseconds(1) },
            default);
        var ends = console.EpochEndsAsync(default);
        Assert.False(ends.IsCompleted);
        clock.IsBroken = true;
        Assert.False(await ends.WaitAsync(Wait.Hang));
        Assert.Contains(log, line => line.Contains("the clock is broken", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Idle_connections_lock_nobody_out()
    {
        const int most = 32;
        var log = new ConcurrentQueue<string>();
        await using var console = await ConsoleServer.StartAsync(
            new(_replicas.Options, OwnAddress.AnyPort, _key) { ConnectionsMax = most, Log = log.Enqueue }, default);
        var address = new IPEndPoint(IPAddress.Parse(console.Address.Host), console.Address.Port);
        var opened = 0;
        using var person = new HttpClient(new SocketsHttpHandler
        {
            UseProxy = false,
            ConnectCallback = async (_, cancel) =>
            {
                opened++;
                var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
                await socket.ConnectAsync(address, cancel);
                return new NetworkStream(socket, ownsSocket: true);
            },
        });
        Assert.NotEmpty(await person.GetStringAsync(console.SignInAddress));

        using var idle = new IdleConnections();
        await idle.OpenAsync(address, 2 * most);
        await Wait.UntilAsync(() => idle.Closed >= (2 * most) - (most / 16)); // What is left from one address.
        using var newcomer = await _http.GetAsync(new Uri(console.Address, "/healthz"));
        Assert.Equal(HttpStatusCode.OK, newcomer.StatusCode);
        Assert.Equal("signed in\n", await person.GetStringAsync(new Uri(console.Address, "/session")));
        Assert.Equal(1, opened);
        // On a busy machine the web server warns that its own timer is late.
        Assert.All(log, line => Assert.Contains("the heartbeat has been running", line, StringComparison.Ordinal));
    }

    private async Task<HttpResponseMessage> GetAsync(string path, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, $"{_console.Address.GetLeftPart(UriPartial.Authority)}{path}");
        foreach (var (name, value) in headers) request.Headers.TryAddWithoutValidation(name, value);
        return await _http.SendAsync(request);
    }

    /// <summary>Connections on which nothing is sent.</summary>
    private sealed class IdleConnections : IDisposable
    {
        private readonly List<Socket> _sockets = [];
        private int _closed;

        public int Closed => Volatile.Read(ref _closed);

        public async Task OpenAsync(IPEndPoint address, int count)
        {
            for (var i = 0; i < count; i++)
            {
                var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
                _sockets.Add(socket);
                try
                {
                    await socket.ConnectAsync(address);
                    _ = ReadAsync(socket);
                }
                catch (SocketException reset) when (reset.SocketErrorCode != SocketError.ConnectionRefused)
                {
                    Interlocked.Increment(ref _closed); // The console has taken it and closed it before this thread went on.
                }
            }
        }

        public void Dispose()
        {
            foreach (var socket in _sockets) socket.Dispose();
        }

        private async Task ReadAsync(Socket socket)
        {
            try
            {
                await socket.ReceiveAsync(new byte[1]);
            }
            catch (SocketException)
            {
                // The console has closed it without a farewell.
            }

            Interlocked.Increment(ref _closed);
        }
    }

    private sealed class BreakableClock : TimeProvider
    {
        public volatile bool IsBroken;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            IsBroken ? throw new InvalidOperationException("the clock is broken") : base.CreateTimer(callback, state, dueTime, period);
    }
}
