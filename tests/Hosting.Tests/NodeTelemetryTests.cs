using Massif.Telemetry;

namespace Massif.Hosting.Tests;

/// <summary>The metrics and health of the services beside the host.</summary>
public sealed class NodeTelemetryTests
{
    private static readonly ServiceStatus[] Services =
    [
        new("bus", Restarts: 0, Error: null, ShowsInHealth: true),
        new("link-core2", Restarts: 12, Error: "gone", ShowsInHealth: false),
        new("listener-tcp", Restarts: 3, Error: "127.0.0.1:514: in use", ShowsInHealth: true),
    ];

    [Fact]
    public async Task A_listener_that_keeps_failing_shows_in_the_health_and_a_link_does_not()
    {
        Assert.Equal(
            new(false, "listener-tcp failed and will be restarted: 127.0.0.1:514: in use"),
            await Of(Services).CheckAsync(CancellationToken.None));
        Assert.Equal(new(true, "ok"), await Of(Services[..2]).CheckAsync(CancellationToken.None));
    }

    [Fact]
    public async Task Restarts_are_counted_by_service_and_the_mailbox_by_sender()
    {
        var inbox = new HostHandle<int>().AddInbox("core1", 2);
        for (var i = 0; i < 3; i++) inbox.TryPost(i);
        var metrics = await Of(Services, inbox.Counters).CollectAsync(CancellationToken.None);
        var text = MetricsText.Parse(PrometheusText.Write(metrics));
        Assert.Equal(12, text.Sum("massif_restarts_total", ("service", "link-core2")));
        Assert.Equal(15, text.Sum("massif_restarts_total"));
        Assert.Equal(2, text.Sum("massif_mailbox_depth", ("sender", "core1")));
        Assert.Equal(1, text.Sum("massif_mailbox_refused_total", ("sender", "core1")));
    }

    private static NodeTelemetry Of(ServiceStatus[] services, params InboxCounters[] inboxes) => new(
        new(),
        turn: static _ => ValueTask.CompletedTask,
        services: _ => Task.FromResult(services),
        more: () => ServiceTelemetry.Of(inboxes),
        health: static () => new(true, "ok"));
}
