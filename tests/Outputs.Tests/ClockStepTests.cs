using Massif.Domain;
using Massif.Outputs.Destinations.Http;
using Massif.Outputs.Tests.Destinations.Http;
using Massif.Outputs.Tests.Tickets;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Outputs.Tests;

public sealed class ClockStepTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("massif-step-").FullName;
    private readonly SteppedTime _time = new();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_backward_step_delays_no_request()
    {
        await using var receiver = await HttpReceiver.StartAsync(_ => new(200));
        using var sender = new HttpSender(Block.To(receiver), "Bearer", _time);
        sender.Open();
        await sender.SendAsync(HttpMethod.Get, "", null, default);
        _time.Wall -= TimeSpan.FromDays(365);
        Assert.True((await sender.SendAsync(HttpMethod.Get, "", null, default)).IsSuccess);
    }

    [Fact]
    public async Task A_backward_step_delays_no_notification()
    {
        await using var receiver = await HttpReceiver.StartAsync(_ => new(200));
        var options = OutputSettings.Of(TicketRig.Read($"{{kind: webhook, url: '{receiver.Url}'}}").Output).Options;
        await using var destination =
            (ITimedDestination)options.Create(new("soc", DomainTenant.Default, _folder, _time, NullLogger.Instance));
        await destination.OpenAsync(default, default);
        await destination.WriteAsync([new(new("alarm/1"), Samples.Received, Samples.Alarm().ToBytes(isDescribed: true))], default);
        _time.Wall -= TimeSpan.FromMinutes(30);
        Assert.Equal(TimeSpan.FromSeconds(5), destination.Pause);
    }

    private sealed class SteppedTime : TimeProvider
    {
        public DateTimeOffset Wall { get; set; } = DateTimeOffset.UnixEpoch.AddTicks(Samples.Received / 100);

        public override DateTimeOffset GetUtcNow() => Wall;

        public override long GetTimestamp() => 0;
    }
}
