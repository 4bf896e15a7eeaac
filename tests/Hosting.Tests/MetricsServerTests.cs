using System.Net;
using System.Net.Sockets;
using Massif.Telemetry;

namespace Massif.Hosting.Tests;

public sealed class MetricsServerTests : IAsyncLifetime, IDisposable
{
    private static readonly MetricsServerLimits Patient = new() { AnswerTimeout = Wait.Hang, RequestTimeout = Wait.Hang };

    private readonly Source _source = new();
    private readonly HttpClient _http = new();
    private MetricsServer _server = null!;

    public async Task InitializeAsync()
    {
        _server = await MetricsServer.StartAsync(OwnAddress.AnyPort, _source, Patient);
        _http.BaseAddress = new($"http://{_server.Endpoint}");
    }

    public async Task DisposeAsync() => await _server.DisposeAsync();

    public void Dispose() => _http.Dispose();

    [Fact]
    public async Task Metrics_are_written_in_the_format_of_prometheus()
    {
        using var answer = await _http.GetAsync(new Uri("/metrics", UriKind.Relative));
        Assert.Equal(PrometheusText.ContentType, answer.Content.Headers.ContentType?.ToString());
        Assert.EndsWith("massif_up 1\n", await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_lives_but_does_not_work_is_healthy_and_not_ready()
    {
        Assert.Equal((HttpStatusCode.OK, "ok\n"), await GetAsync("/readyz"));
        _source.Health = new(false, "the disk is full");
        Assert.Equal((HttpStatusCode.OK, "the disk is full\n"), await GetAsync("/healthz"));
        Assert.Equal((HttpStatusCode.ServiceUnavailable, "the disk is full\n"), await GetAsync("/readyz"));
    }

    [Fact]
    public async Task A_warning_has_a_line_of_its_own_and_does_not_make_a_node_red()
    {
        _source.Health = new(true, "ok") { Warning = "no time source" };
        Assert.Equal((HttpStatusCode.OK, "ok\nWARNING: no time source\n"), await GetAsync("/readyz"));
        Assert.Equal((HttpStatusCode.OK, "ok\nWARNING: no time source\n"), await GetAsync("/healthz"));
    }

    [Fact]
    public async Task A_loop_that_hangs_is_seen()
    {
        _source.Hang = new TaskCompletionSource().Task;
        var limits = Patient with { AnswerTimeout = TimeSpan.FromMilliseconds(50) };
        await using var server = await MetricsServer.StartAsync(OwnAddress.AnyPort, _source, limits);
        using var answer = await _http.GetAsync(new Uri($"http://{server.Endpoint}/healthz"));
        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, "the node's main loop is not responding\n"),
            (answer.StatusCode, await answer.Content.ReadAsStringAsync()));
    }

    [Fact]
    public async Task A_node_can_have_other_pages() => Assert.Equal((HttpStatusCode.OK, "{}"), await GetAsync("/more"));

    [Fact]
    public async Task Anything_else_is_refused()
    {
        Assert.Equal(HttpStatusCode.NotFound, (await GetAsync("/")).Item1);
        using var answer = await _http.PostAsync(new Uri("/metrics", UriKind.Relative), null);
        Assert.Equal(HttpStatusCode.MethodNotAllowed, answer.StatusCode);
    }

    [Fact]
    public async Task Connections_that_say_nothing_or_stop_halfway_keep_nobody_out()
    {
        const int Others = 200;
        var others = new List<TcpClient>();
        for (var i = 0; i < Others; i++)
        {
            others.Add(new());
            try
            {
                await others[^1].ConnectAsync(_server.Endpoint);
                if (i % 2 == 0) await others[^1].GetStream().WriteAsync("GET /metr"u8.ToArray());
            }
            catch (Exception end) when (end is SocketException or IOException)
            {
                // Already closed to make room.
            }
        }

        // After this many evictions all connections have arrived, so none of them can close the next client before its first byte
        // is read.
        await Wait.UntilAsync(() => _server.Evicted == Others - MetricsServer.ConnectionsMax);
        Assert.Equal((HttpStatusCode.OK, "ok\n"), await GetAsync("/healthz"));
        foreach (var other in others) other.Dispose();
    }

    [Fact]
    public async Task A_port_in_use_is_an_error_that_says_so()
    {
        var error = await Assert.ThrowsAsync<IOException>(() => MetricsServer.StartAsync(_server.Endpoint, _source));
        Assert.Contains("address already in use", error.Message, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task A_core_that_lost_its_votes_is_ready_but_not_voting()
    {
        Assert.Equal(HttpStatusCode.OK, (await GetAsync("/readyz?voting")).Status);
        _source.Lost = 1;
        Assert.Equal(HttpStatusCode.OK, (await GetAsync("/readyz")).Status);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await GetAsync("/readyz?voting")).Status);
    }

    [Fact]
    public async Task Other_machines_get_only_health_and_metrics()
    {
        await using var monitor = (MetricsServer)await MetricsServer.StartMonitorAsync(OwnAddress.AnyPort, _source);
        _http.BaseAddress = new($"http://{monitor.Endpoint}");
        Assert.Equal(HttpStatusCode.OK, (await GetAsync("/metrics")).Status);
        Assert.Equal(HttpStatusCode.NotFound, (await GetAsync("/more")).Status);
    }

    private async Task<(HttpStatusCode Status, string Text)> GetAsync(string path)
    {
        using var answer = await _http.GetAsync(new Uri(path, UriKind.Relative));
        Assert.True(answer.Headers.ConnectionClose); // An open connection could be closed just before the next request.
        return (answer.StatusCode, await answer.Content.ReadAsStringAsync());
    }

    private sealed class Source : ITelemetrySource
    {
        public NodeHealth Health { get; set; } = new(true, "ok");

        public int Lost { get; set; }

        public Task Hang { get; set; } = Task.CompletedTask;

        public ValueTask<IReadOnlyList<Metric>> CollectAsync(CancellationToken cancel) =>
            ValueTask.FromResult<IReadOnlyList<Metric>>([Metric.Of("massif_replica_votes_lost", Lost), Metric.Of("massif_up", 1)]);

        public ValueTask<byte[]?> ReadPageAsync(string path, CancellationToken cancel) =>
            ValueTask.FromResult(path == "/more" ? "{}"u8.ToArray() : null);

        public async ValueTask<NodeHealth> CheckAsync(CancellationToken cancel)
        {
            await Hang; // Without the token, because a host that hangs does not react to it.
            return Health;
        }
    }
}
