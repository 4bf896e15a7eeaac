using System.Buffers;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Notifications;
using Massif.Outputs.Notifications.Webhooks;
using Massif.Outputs.Tests.Destinations.Http;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Outputs.Tests.Notifications;

public sealed class NotifyingDestinationTests : IDisposable
{
    private readonly string _folder = Scratch.CreateDirectory("massif-notify-").FullName;
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UnixEpoch.AddTicks(Samples.Received / 100));
    private readonly ScriptedTransport _transport = new();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task People_are_told_once_although_the_alarm_comes_again_after_a_restart()
    {
        await using (var first = await OpenAsync())
        {
            await first.WriteAsync(Block(Samples.Alarm()), default);
            Assert.Equal(TimeSpan.FromSeconds(5), first.Pause);
        }

        await using (var second = await OpenAsync())
        {
            _time.Advance(second.Pause!.Value);
            Assert.Null(await second.ContinueAsync(default));
        }

        await using var third = await OpenAsync();
        await third.WriteAsync(Block(Samples.Alarm()), default);
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Null(await third.ContinueAsync(default));
        Assert.Null(third.Pause);
        Assert.Equal(NotificationKind.Incident, Assert.Single(_transport.Taken).Kind);
    }

    [Fact]
    public async Task While_nothing_can_be_sent_it_says_why_and_tries_again_and_takes_alarms()
    {
        await using var destination = await OpenAsync();
        _transport.Fails = "mail.example.org cannot be reached";
        await destination.WriteAsync(Block(Samples.Alarm()), default);
        _time.Advance(TimeSpan.FromSeconds(5));
        for (var attempt = 1; attempt <= 10; attempt++)
        {
            Assert.Equal(_transport.Fails, await destination.ContinueAsync(default));
            Assert.Equal(_transport.Fails, await destination.ContinueAsync(default)); // Not tried before the pause is over.
            // From the seventh on, it also tries without texts: perhaps they are the reason.
            Assert.Equal(attempt + Math.Max(0, attempt - 6), _transport.Attempts);
            Assert.InRange(destination.Pause!.Value, TimeSpan.FromSeconds(5), TimeSpan.FromMinutes(2));
            await destination.WriteAsync(Block(Samples.Alarm()), default);
            _time.Advance(destination.Pause.Value);
        }

        _transport.Fails = null;
        Assert.Null(await destination.ContinueAsync(default));
        Assert.Single(_transport.Taken);
        Assert.Null(destination.Pause);
    }

    [Fact]
    public async Task A_rate_limit_is_honored_and_never_costs_the_details()
    {
        var isLimited = true;
        await using var receiver = await HttpReceiver.StartAsync(_ => isLimited ? new(429, RetryAfter: "200") : new(200));
        var options = new WebhookOptions(new(), Destinations.Http.Block.To(receiver));
        await using var destination =
            (ITimedDestination)options.Create(new("night", DomainTenant.Default, _folder, _time, NullLogger.Instance));
        await destination.OpenAsync(default, default);
        await destination.WriteAsync(Block(Samples.Alarm()), default);
        _time.Advance(TimeSpan.FromSeconds(5));
        for (var attempt = 1; attempt <= 8; attempt++)
        {
            Assert.NotNull(await destination.ContinueAsync(default).WaitAsync(Wait.Hang));
            Assert.Equal((attempt, TimeSpan.FromSeconds(200)), (receiver.Requests.Count, destination.Pause));
            _time.Advance(TimeSpan.FromSeconds(200));
        }

        isLimited = false;
        Assert.Null(await destination.ContinueAsync(default));
        Assert.All(receiver.Requests, request => Assert.Contains("203.0.113.7", request.Body, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_message_that_is_refused_for_its_words_comes_without_the_words_of_events()
    {
        await using var destination = await OpenAsync();
        _transport.Refuses = message => message.Text.Contains("203.0.113.7", StringComparison.Ordinal) ? "spam" : null;
        await destination.WriteAsync(Block(Samples.Alarm()), default);
        _time.Advance(TimeSpan.FromSeconds(5));
        Assert.Null(await destination.ContinueAsync(default));
        var message = Assert.Single(_transport.Taken);
        Assert.Contains($"massif incident show {Samples.Alarm().Id}", message.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("203.0.113.7", System.Text.Encoding.UTF8.GetString(message.Json.Span), StringComparison.Ordinal);
    }

    [Fact]
    public async Task People_are_told_again_after_somebody_closed_the_alarm()
    {
        await using var destination = await OpenAsync();
        var alarm = Samples.Alarm();
        await destination.WriteAsync(Block(alarm), default);
        _time.Advance(TimeSpan.FromSeconds(5));
        Assert.Null(await destination.ContinueAsync(default));
        var before = DateTimeOffset.UnixEpoch.AddTicks((alarm.Last / 100) - 1);
        var close = new AlarmAction(AlarmVerb.Close) { Alarms = [alarm.Id.ToString()] };
        var decision = new PastDecision(1, before, before, "alice", "alarms", 1, [.. close.Changes()]);
        await destination.WriteAsync(Block((format, to) => format.Write(to, decision)), default);
        await destination.WriteAsync(Block(Samples.Alarm(logins: 50)), default);
        _time.Advance(TimeSpan.FromSeconds(5));
        Assert.Null(await destination.ContinueAsync(default));
        Assert.Equal(2, _transport.Taken.Count);
    }

    /// <summary>The gateway knows neither assets nor techniques, so its number would be another one than that of the console.</summary>
    [Fact]
    public void A_message_names_no_risk()
    {
        var message = Messages.About("alice");
        var json = System.Text.Encoding.UTF8.GetString(message.Json.Span);
        Assert.DoesNotContain("risk", message.Text + json, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData(null, "https://soc.example.org/", "https://soc.example.org/incidents/")]
    [InlineData("acme", "https://soc.example.org/", "https://soc.example.org/t/acme/incidents/")]
    [InlineData("acme", "https://soc.example.org/t/acme/", "https://soc.example.org/t/acme/incidents/")]
    public async Task A_link_opens_the_incident_in_its_tenant(string? tenant, string console, string link)
    {
        var options = new ScriptedOptions(_transport) { Settings = new() { Console = new(console) } };
        var owner = tenant is null ? DomainTenant.Default : new(1, tenant);
        var context = new DestinationContext("night", owner, _folder, _time, NullLogger.Instance);
        await using var destination = (ITimedDestination)options.Create(context);
        await destination.OpenAsync(default, default);
        await destination.WriteAsync(Block(Samples.Alarm()), default);
        _time.Advance(TimeSpan.FromSeconds(5));
        Assert.Null(await destination.ContinueAsync(default));
        Assert.Contains(link, Assert.Single(_transport.Taken).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_test_says_that_nothing_has_happened()
    {
        await using var destination = (NotifyingDestination)await OpenAsync();
        await destination.TestAsync(default);
        var message = Assert.Single(_transport.Taken);
        Assert.StartsWith("TEST", message.Subject, StringComparison.Ordinal);
        Assert.Contains("No action is required", message.Text, StringComparison.Ordinal);

        _transport.Refuses = static _ => "spam"; // Another message would say that something has happened.
        var refused = await Assert.ThrowsAsync<DestinationException>(() => destination.TestAsync(default));
        Assert.Equal(("a test rejected the message: spam", 2), (refused.Message, _transport.Attempts));
    }

    [Fact]
    public async Task A_summary_without_the_words_of_events_still_says_how_many_alarms_are_missing()
    {
        await using var destination = await OpenAsync();
        _transport.Refuses = message => message.Subject.EndsWith("details omitted", StringComparison.Ordinal) ? null : "spam";
        _time.Advance(TimeSpan.FromDays(2)); // The alarm is too old for a message of its own.
        await destination.WriteAsync(Block(Samples.Alarm()), default);
        _time.Advance(TimeSpan.FromHours(1));
        Assert.Null(await destination.ContinueAsync(default));
        var message = Assert.Single(_transport.Taken);
        Assert.StartsWith("1 more alarm, highest severity ", message.Subject, StringComparison.Ordinal);
        Assert.Contains("1 more alarm came too fast or too late to be listed: 1 ", message.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task People_are_told_if_the_file_with_the_waiting_alarms_is_lost(bool isCorrupt)
    {
        if (isCorrupt) await File.WriteAllTextAsync(Path.Combine(_folder, "night.notified.json"), "{");
        var context = new DestinationContext("night", DomainTenant.Default, _folder, _time, NullLogger.Instance) { HasRecords = true };
        for (var start = 0; start < 2; start++)
        {
            await using var destination = (ITimedDestination)new ScriptedOptions(_transport).Create(context);
            await destination.OpenAsync(default, default);
            _time.Advance(TimeSpan.FromSeconds(5));
            Assert.Null(await destination.ContinueAsync(default));
        }

        Assert.Equal("Alarms may be missing", Assert.Single(_transport.Taken).Subject);
    }

    private static OutputRecord[] Block(Alarm alarm) => Block((format, to) => format.Write(to, alarm));

    private static OutputRecord[] Block(Action<IOutputFormat, ArrayBufferWriter<byte>> write)
    {
        var bytes = new ArrayBufferWriter<byte>();
        write(new ScriptedOptions(new()).Wrap(new Massif.Outputs.Formats.EcsFormat()), bytes);
        return [new(new("record/1"), Samples.Received, bytes.WrittenMemory)];
    }

    private async Task<ITimedDestination> OpenAsync()
    {
        var options = new ScriptedOptions(_transport);
        var destination = (ITimedDestination)options.Create(new("night", DomainTenant.Default, _folder, _time, NullLogger.Instance));
        await destination.OpenAsync(default, default);
        return destination;
    }

    private sealed record ScriptedOptions(ScriptedTransport Transport) : NotificationOptions(new NotificationSettings())
    {
        public override string Target => "a test";

        internal override ITransport CreateTransport(DestinationContext context) => Transport;
    }

    private sealed class ScriptedTransport : ITransport
    {
        public List<Notification> Taken { get; } = [];

        public int Attempts { get; private set; }

        public string? Fails { get; set; }

        public Func<Notification, string?> Refuses { get; set; } = static _ => null;

        public Task<string?> SendAsync(Notification message, CancellationToken cancel)
        {
            Attempts++;
            if (Fails is { } error) throw new DestinationException(error);
            var reason = Refuses(message);
            if (reason is null) Taken.Add(message);
            return Task.FromResult(reason);
        }

        public ValueTask DisposeAsync() => default;
    }
}
