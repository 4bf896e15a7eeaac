using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Akka.Configuration;
using Akka.Pattern;
using Akka.TestKit.Xunit2;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Hosting.Tests;

/// <summary>Failing services in virtual time, so that long pauses take no real time.</summary>
public sealed class SupervisionTests : TestKit
{
    private static readonly Config VirtualTime =
        ConfigurationFactory.ParseString($"akka.scheduler.implementation = \"{typeof(ManualScheduler).AssemblyQualifiedName}\"");

    private readonly NodeSupervisor _node;

    public SupervisionTests()
        : base(VirtualTime.WithFallback(ActorSettings.Config)) => _node = new(Sys, "node", NullLogger.Instance);

    private ManualScheduler Time => (ManualScheduler)Sys.Scheduler;

    [Fact]
    public async Task A_worker_does_its_work_in_order_also_what_came_before_its_start_and_its_failure_ends_the_node()
    {
        var done = new List<string>();
        var worker = _node.Start<string>("worker", work => done.Add(work == "wrong" ? throw new InvalidDataException() : work));
        foreach (var work in (string[])["first", "second", "wrong", "late"]) worker.Tell(work);
        await Assert.ThrowsAsync<InvalidDataException>(() => _node.Completion.WaitAsync(Wait.Hang));
        Assert.Equal(["first", "second"], done);
    }

    [Fact]
    public async Task A_listener_whose_port_is_taken_for_a_minute_is_tried_again_and_the_health_shows_it_meanwhile()
    {
        using var other = new Socket(SocketType.Stream, ProtocolType.Tcp);
        other.Bind(OwnAddress.AnyPort);
        other.Listen();
        var address = (IPEndPoint)other.LocalEndPoint!;
        var tries = Channel.CreateUnbounded<bool>();
        _node.Start(new("listener", async cancel =>
        {
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            try
            {
                socket.Bind(address);
            }
            catch
            {
                tries.Writer.TryWrite(false);
                throw;
            }

            tries.Writer.TryWrite(true);
            await Task.Delay(Timeout.Infinite, cancel);
        }));

        var pauses = new List<TimeSpan>();
        for (var minute = TimeSpan.Zero; minute < TimeSpan.FromMinutes(1); minute += pauses[^1])
        {
            Assert.False(await Next(tries));
            var status = await StatusAsync(one => one.Error is not null);
            Assert.True(status.ShowsInHealth);
            Assert.Contains("in use", status.Error, StringComparison.OrdinalIgnoreCase);
            pauses.Add(await PauseAsync());
        }

        Assert.InRange(pauses[0].TotalMilliseconds, 100, 130);
        Assert.InRange(pauses[1].TotalMilliseconds, 200, 250);
        Assert.All(pauses[^5..], pause => Assert.InRange(pause.TotalSeconds, 5, 6.1));
        other.Dispose();
        while (!await Next(tries)) pauses.Add(await PauseAsync());
        var runs = await StatusAsync(one => one.Restarts == pauses.Count);
        Assert.NotNull(runs.Error); // It counts as failed until it has run for some time.
        Time.Advance(RestartPolicy.Default.WellAfter);
        await StatusAsync(one => one.Error is null);
        await _node.StopAsync().WaitAsync(Wait.Hang);
    }

    [Fact]
    public async Task A_link_that_flaps_is_made_again_after_growing_pauses_and_soon_again_after_it_held()
    {
        var runs = Channel.CreateUnbounded<TaskCompletionSource>();
        var policy = new RestartPolicy(TimeSpan.FromMilliseconds(50), TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(5));
        _node.Start(new("link", async cancel =>
        {
            var end = new TaskCompletionSource();
            runs.Writer.TryWrite(end);
            await end.Task.WaitAsync(cancel); // The end of a link is not a failure.
        })
        { Restart = policy, ShowsInHealth = false });

        var pauses = new List<TimeSpan>();
        for (var flap = 0; flap < 8; flap++)
        {
            (await Next(runs)).SetResult();
            pauses.Add(await PauseAsync());
        }

        Assert.InRange(pauses[0].TotalMilliseconds, 50, 70);
        Assert.InRange(pauses[^1].TotalMilliseconds, 1000, 1210);
        var held = await Next(runs);
        for (var flap = 0; flap < 8; flap++) await Time.NextAsync<BackoffSupervisor.ResetRestartCount>();
        Time.Advance(policy.WellAfter);
        held.SetResult();
        Assert.InRange((await PauseAsync()).TotalMilliseconds, 50, 70);
        await _node.StopAsync().WaitAsync(Wait.Hang);
    }

    [Fact]
    public async Task A_service_that_the_node_cannot_be_without_ends_it()
    {
        _node.Start(new("disk", _ => Task.FromException(new IOException("gone"))) { Restart = null });
        var failure = await Assert.ThrowsAsync<IOException>(() => _node.Completion.WaitAsync(Wait.Hang));
        Assert.Equal("gone", failure.Message);
        await _node.StopAsync().WaitAsync(Wait.Hang);
    }

    [Fact]
    public async Task Services_stop_in_the_reverse_order_of_their_start_and_the_node_waits_for_each()
    {
        var began = Channel.CreateUnbounded<string>();
        var ended = new List<string>();
        foreach (var name in new[] { "first", "second: with blanks/and more", "third" })
        {
            _node.Start(new(name, async cancel =>
            {
                began.Writer.TryWrite(name);
                await Task.Delay(Timeout.Infinite, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await Task.Yield();
                lock (ended) ended.Add(name);
            }));
        }

        for (var i = 0; i < 3; i++) await Next(began);
        await _node.StopAsync().WaitAsync(Wait.Hang);
        Assert.Equal(["third", "second: with blanks/and more", "first"], ended);
    }

    [Fact]
    public async Task A_service_that_waits_for_its_next_run_stops_at_once()
    {
        var runs = 0;
        _node.Start(new("listener", _ => Task.FromException(new IOException($"failure {++runs}"))));
        await StatusAsync(one => one.Error is not null);
        await _node.StopAsync().WaitAsync(Wait.Hang);
        Assert.Equal(1, runs);
    }

    [Fact]
    public async Task A_service_that_is_opened_at_the_start_is_opened_again_for_a_later_run_only()
    {
        var opened = 0;
        var runs = Channel.CreateUnbounded<(int Opened, TaskCompletionSource End)>();
        var service = await Service.OpenAsync("listener", () =>
        {
            var number = ++opened;
            return Task.FromResult<Func<CancellationToken, Task>>(cancel =>
            {
                var end = new TaskCompletionSource();
                runs.Writer.TryWrite((number, end));
                return end.Task.WaitAsync(cancel);
            });
        });
        Assert.Equal(1, opened);
        _node.Start(service);
        var first = await Next(runs);
        Assert.Equal((1, 1), (first.Opened, opened));
        first.End.SetException(new IOException("gone"));
        await PauseAsync();
        Assert.Equal(2, (await Next(runs)).Opened);
        await _node.StopAsync().WaitAsync(Wait.Hang);

        await Assert.ThrowsAsync<IOException>(() => Service.OpenAsync("listener", () => throw new IOException("port in use")));
    }

    private static Task<T> Next<T>(Channel<T> channel) => channel.Reader.ReadAsync().AsTask().WaitAsync(Wait.Hang);

    /// <summary>Waits until the next run is scheduled, advances the time to it, and returns the delay.</summary>
    private async Task<TimeSpan> PauseAsync()
    {
        var pause = await Time.NextAsync<BackoffSupervisor.StartChild>();
        Time.Advance(pause);
        return pause;
    }

    private async Task<ServiceStatus> StatusAsync(Func<ServiceStatus, bool> holds)
    {
        ServiceStatus? status = null;
        await Wait.UntilAsync(
            async () => holds(status = (await _node.StatusAsync(CancellationToken.None)).Single()),
            () => $"The status stays {status}.");
        return status!;
    }
}
