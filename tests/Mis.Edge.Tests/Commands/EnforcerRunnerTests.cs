using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Enforcement.Enforcers.Decisions;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Enforcers.Decisions;
using Massif.Telemetry;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>Several enforcers of one edge: what the host learns of them, and that none holds up another.</summary>
public sealed class EnforcerRunnerTests : IAsyncLifetime, IDisposable
{
    private static readonly Block Bad =
        new(AddressRange.Parse("192.0.2.7", out _)!.Value, DateTimeOffset.MaxValue, "00000000000000a1", "");

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-enforcers-").FullName;
    private readonly FakeTimeProvider _time = new();
    private readonly Counters _counters = new();
    private readonly ConcurrentQueue<EnforcementResult> _results = [];
    private readonly ConcurrentQueue<FetchedBlocks> _fetched = [];
    private readonly ConcurrentQueue<DeliveredBlocks> _delivered = [];
    private readonly CancellationTokenSource _stop = new();
    private readonly TestEnforcer _fast = new("fast");
    private readonly TestEnforcer _slow = new("slow") { IsOpen = false };
    private EnforcerRunner? _runner;
    private Task _services = Task.CompletedTask;

    private EnforcementResult Last => _results.Last();

    [Fact]
    public async Task A_list_is_late_only_when_its_time_is_over()
    {
        await StartAsync(_fast, _slow);
        _runner!.Enforce(1, [Bad], RestrictionList.None);
        await Wait.UntilAsync(() => _fast.Calls == 1 && !_results.IsEmpty);
        Assert.Equal((0, 0), (Last.Number, Last.LateNumber));
        _time.Advance(TimeSpan.FromSeconds(6));
        await Wait.UntilAsync(() => Last.LateNumber == 1);
        Assert.Equal((0, "slow: not finished yet"), (Last.Number, Last.Late));
        _runner.Enforce(2, [Bad], RestrictionList.None); // It is not late, although the one before is.
        await Wait.UntilAsync(() => _fast.Calls == 2);
        Assert.Equal(1, Last.LateNumber);
        _slow.Open();
        await Wait.UntilAsync(() => Last.Number == 2);
        Assert.Empty(Last.Failures);
        Assert.Equal("fast, slow", Last.AppliedBy);
    }

    [Fact]
    public async Task An_enforcer_that_cannot_be_opened_is_tried_again_and_the_others_work()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var address = (IPEndPoint)taken.LocalEndpoint;
        await StartAsync(new DecisionsOptions(address, Path.Combine(_directory, "keys")), _fast);
        _runner!.Enforce(1, [Bad], RestrictionList.None);
        await Wait.UntilAsync(() => _fast.Calls == 1 && Last.Number == 1);
        Assert.Contains($"decisions: ", Last.Error, StringComparison.Ordinal);
        Assert.Contains("in use", Last.Error, StringComparison.Ordinal);
        Assert.Contains("in use", Last.Failures[Bad.Command], StringComparison.Ordinal);
        Assert.Equal(1, _counters.Of("massif_enforcer_stuck{enforcer=\"decisions\"}").Value);
        taken.Stop();
        await Wait.UntilAsync(() => Last.Error is null);
        Assert.Empty(Last.Failures);
        Assert.Equal(0, _counters.Of("massif_enforcer_stuck{enforcer=\"decisions\"}").Value);
        using var client = new TcpClient();
        await client.ConnectAsync(address);
    }

    [Fact]
    public async Task What_an_enforcer_has_not_finished_does_not_hold_up_the_next_list()
    {
        _fast.Unfinished = [Bad.Command];
        await StartAsync(_fast);
        _runner!.Enforce(1, [Bad], RestrictionList.None);
        await Wait.UntilAsync(() => !_results.IsEmpty && Last.Number == 1);
        Assert.Equal($"{Bad.Command} fast: not finished yet", string.Join(' ', Last.Unfinished.Select(one => $"{one.Key} {one.Value}")));
        _runner.Enforce(2, [], RestrictionList.None);
        await Wait.UntilAsync(() => Last.Number == 2);
        _fast.Unfinished = [];
        await Wait.UntilAsync(() => Last.Unfinished.Count == 0);
        Assert.InRange(_results.Count, 2, 3); // Each only when something changed.
    }

    [Fact]
    public async Task An_enforcer_that_wants_to_try_again_is_called_without_a_new_list()
    {
        var repeating = new TestEnforcer("router") { CallAgainAfter = TimeSpan.FromMilliseconds(10) };
        await StartAsync(repeating);
        _runner!.Enforce(1, [], RestrictionList.None);
        await Wait.UntilAsync(() => repeating.Calls >= 2);
    }

    [Fact]
    public async Task An_edge_without_an_enforcer_does_not_say_that_it_blocks()
    {
        await StartAsync();
        _runner!.Enforce(1, [Bad], RestrictionList.None);
        Assert.Contains("no enforcer is configured", Last.Failures[Bad.Command], StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_host_learns_when_a_component_has_fetched_a_block()
    {
        var options = new DecisionsOptions(OwnAddress.AnyPort, Path.Combine(_directory, "keys"));
        RunningDecisions.WriteKeys(options.KeyFile, $"fw {RunningDecisions.Key}\n");
        var watched = new WatchedOptions(options);
        await StartAsync(watched);
        _runner!.Enforce(1, [Bad], RestrictionList.None);
        await Wait.UntilAsync(() => !_results.IsEmpty && Last.Number == 1);
        Assert.Empty(_fetched);
        using var client = new HttpClient { DefaultRequestHeaders = { { "X-Api-Key", RunningDecisions.Key } } };
        await client.GetStringAsync(new Uri($"http://{watched.EndPoint}/v1/decisions/stream"));
        await Wait.UntilAsync(() => !_fetched.IsEmpty);
        Assert.Equal([Bad.Command], Assert.Single(_fetched).Commands);
    }

    [Theory]
    [InlineData("/v1/decisions/stream?startup=true")]
    [InlineData("/v1/decisions")]
    [InlineData("/v1/decisions?ip=192.0.2.7")]
    public async Task A_block_is_delivered_once_a_response_contains_it_and_until_it_leaves_the_list(string path)
    {
        var options = new DecisionsOptions(OwnAddress.AnyPort, Path.Combine(_directory, "keys"));
        RunningDecisions.WriteKeys(options.KeyFile, $"other {RunningDecisions.Key}0\nfw {RunningDecisions.Key}\n");
        var watched = new WatchedOptions(options);
        await StartAsync(watched);
        _runner!.Enforce(1, [Bad], RestrictionList.None);
        await Wait.UntilAsync(() => !_results.IsEmpty && Last.Number == 1);
        Assert.Null(Last.AppliedBy);

        using var other = new HttpClient { DefaultRequestHeaders = { { "X-Api-Key", $"{RunningDecisions.Key}0" } } };
        foreach (var filtered in (string[])["?ip=192.0.2.8", "/stream?origins=cscli", "/stream?startup=true&scopes=range", "?type=captcha"])
            await other.GetStringAsync(new Uri($"http://{watched.EndPoint}/v1/decisions{filtered}"));
        using var client = new HttpClient { DefaultRequestHeaders = { { "X-Api-Key", RunningDecisions.Key } } };
        for (var i = 0; i < 2; i++) await client.GetStringAsync(new Uri($"http://{watched.EndPoint}{path}"));
        await Wait.UntilAsync(() => !_delivered.IsEmpty);
        Assert.StartsWith("bouncer 'fw' at 127.", Assert.Single(_delivered).Firewalls[Bad], StringComparison.Ordinal);

        _runner.Enforce(2, [], RestrictionList.None);
        await Wait.UntilAsync(() => Last.Number == 2);
        Assert.Empty(_delivered.Last().Firewalls);
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        _slow.Open();
        await _stop.CancelAsync();
        await _services.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_runner is not null) await _runner.DisposeAsync();
    }

    public void Dispose()
    {
        _stop.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    private async Task StartAsync(params EnforcerOptions[] options)
    {
        _runner = new(options, _directory, _counters, _results.Enqueue, NullLogger.Instance, _time)
        {
            Fetched = _fetched.Enqueue,
            Delivered = _delivered.Enqueue,
        };
        await _runner.OpenAsync();
        _services = Task.WhenAll(_runner.Services.Select(service => service.RunAsync(_stop.Token)));
    }

    /// <summary>The real list for components, which tells the test its port.</summary>
    private sealed record WatchedOptions(DecisionsOptions Real) : EnforcerOptions(Real.Name), IEnforcerFactory
    {
        public IPEndPoint? EndPoint { get; private set; }

        public override bool IsPolled => Real.IsPolled;

        public async Task<IEnforcer> OpenAsync(EnforcerContext context)
        {
            var enforcer = await DecisionsEnforcer.OpenAsync(Real, context, TimeProvider.System);
            EndPoint = enforcer.EndPoint;
            return enforcer;
        }
    }

    /// <summary>An enforcer that waits until the test lets it work.</summary>
    private sealed record TestEnforcer(string Name) : EnforcerOptions(Name), IEnforcerFactory, IEnforcer
    {
        private readonly TaskCompletionSource _open = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private volatile IReadOnlyCollection<string> _unfinished = [];
        private int _calls;

        public bool IsOpen { get; init; } = true;

        public TimeSpan? CallAgainAfter { get; init; }

        public int Calls => Volatile.Read(ref _calls);

        public IReadOnlyCollection<string> Unfinished
        {
            get => _unfinished;
            set => _unfinished = value;
        }

        public void Open() => _open.TrySetResult();

        public Task<IEnforcer> OpenAsync(EnforcerContext context) => Task.FromResult<IEnforcer>(this);

        public async Task<IReadOnlyList<EnforcerFailure>> ApplyAsync(IReadOnlyList<Block> blocks, CancellationToken cancel)
        {
            if (!IsOpen) await _open.Task.WaitAsync(cancel);
            await Task.Yield();
            Interlocked.Increment(ref _calls);
            return [];
        }

        public ValueTask DisposeAsync() => default;
    }
}
