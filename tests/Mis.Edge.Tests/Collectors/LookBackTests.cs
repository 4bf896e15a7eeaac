using System.Globalization;
using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Tests.Inputs;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>How a busy feed shares its requests between new and late records.</summary>
public sealed class LookBackTests : IAsyncLifetime, IDisposable
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private readonly BusyMock _service = new() { PageSize = 100 };
    private readonly PollerRig _rig;

    public LookBackTests() => _rig = new(
        _service,
        $"type: custom, url: '{_service.Url}/?from={{since}}&to={{until}}', token_file: secret, id: id, time: time, history: 1h",
        "token");

    private IEnumerable<string> Stored => _rig.Values("id").Split(' ');

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _service.DisposeAsync();

    public void Dispose() => _rig.Dispose();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task New_records_are_never_throttled_for_the_look_back_and_late_ones_arrive_once()
    {
        _service.Quota = 210; // New records need 120 an hour, and the look-back would like 700.
        for (var minute = 0; minute < 200; minute++)
        {
            _rig.Pass(Minute);
            var newest = minute < 120 ? _service.Add(50, Minute) : _service.Add(1, Minute);
            if (minute is > 60 and < 120) _service.Add(1, TimeSpan.FromMinutes(minute - 60));
            if (minute == 100) _rig.Kill();
            Assert.Null(await Record.ExceptionAsync(async () => Assert.True(await _rig.RoundAsync()))); // A used-up quota throws.
            Assert.Contains(_rig.Messages.Texts.TakeLast(100), text => text.Contains($"\"{newest}\"", StringComparison.Ordinal));
        }

        Assert.Equal(_service.Ids.Order(), Stored.Order());
        Assert.Empty(_rig.Gaps.Texts());
    }

    [Fact]
    public async Task A_throttled_look_back_is_no_failure_but_its_pause_is_obeyed()
    {
        await FillAsync();
        var late = _service.Add(1, 50 * Minute);
        _service.Fault = request => IsLookBack(request) ? new(429, "{}", "Retry-After: 100") : null;
        Assert.True(await _rig.RoundAsync());
        _rig.Pass(Minute);
        Assert.Equal(40, (await _rig.FailAsync(CollectorFailure.Throttled, "quota")).RetryAfter?.TotalSeconds);
        _rig.Pass(Minute);
        _service.Fault = null;
        await _rig.CatchUpAsync();
        Assert.Contains(late, Stored);
    }

    [Fact]
    public async Task A_failing_look_back_is_reported_and_delays_no_new_record()
    {
        await FillAsync();
        var (late, newest) = (_service.Add(1, 50 * Minute), _service.Add(1, TimeSpan.Zero));
        _service.Fault = request => IsLookBack(request) ? new(410, "{}") : null;
        await _rig.FailAsync(CollectorFailure.Response, "410");
        Assert.Equal(newest, Stored.Last());
        Assert.True(_rig.IsOnTime);
        _service.Fault = null;
        await _rig.CatchUpAsync();
        Assert.Equal(late, Stored.Last());
    }

    [Fact]
    public async Task A_slow_look_back_ends_before_the_next_poll_and_continues_after_it()
    {
        await FillAsync();
        var late = _service.Add(1, 20 * Minute);
        _service.Fault = Taking(TimeSpan.FromSeconds(20));
        Assert.True(await _rig.RoundAsync());
        Assert.Equal(Minute, _rig.PauseUsed);
        Assert.DoesNotContain(late, Stored);
        for (var round = 0; round < 8; round++) await _rig.CatchUpAsync();
        Assert.Equal(_service.Ids.Order(), Stored.Order());
    }

    [Fact]
    public async Task A_service_that_takes_over_a_minute_for_each_pass_is_not_behind()
    {
        await FillAsync();
        _service.Fault = request =>
        {
            if (request.Query["page"] is null) _service.Add(150, TimeSpan.FromSeconds(30));
            return Taking(TimeSpan.FromSeconds(40))(request);
        };
        Assert.True(await _rig.RoundAsync());
    }

    [Fact]
    public async Task The_backlog_of_an_outage_is_requested_once()
    {
        await FillAsync();
        _rig.Kill();
        _rig.Pass(TimeSpan.FromHours(30));
        _service.Add(2000, TimeSpan.FromHours(30));
        _service.Add(1, TimeSpan.FromHours(30.9));
        _service.Requests.Clear();
        await _rig.CatchUpAsync();
        Assert.Equal(_service.Ids.Order(), Stored.Order());
        Assert.InRange(_service.Requests.Count, 30, 33); // With the hour before it.
    }

    [Fact]
    public async Task Ids_that_are_displaced_during_a_look_back_cause_a_gap_and_no_repeats()
    {
        _rig.IdsMax = 1100;
        await FillAsync();
        _service.Fault = Taking(TimeSpan.FromSeconds(25));
        await _rig.RoundAsync();
        _service.Fault = null;
        _service.Add(700, TimeSpan.FromSeconds(30));
        await _rig.CatchUpAsync();
        Assert.Equal(_service.Ids.Order(), Stored.Order());
        Assert.Contains("appear late may be lost", Assert.Single(_rig.Gaps.Texts()), StringComparison.Ordinal);
    }

    private bool IsLookBack(MockRequest request) => _service.Now - MockService.ParseTime(request.Query["from"]) > 30 * Minute;

    private Func<MockRequest, MockResponse?> Taking(TimeSpan time) => _ =>
    {
        _rig.Pass(time);
        return null;
    };

    /// <summary>Reads an hour of ten pages, and waits until the whole look-back is due.</summary>
    private async Task FillAsync()
    {
        _service.Add(1000, 59 * Minute);
        await _rig.CatchUpAsync();
        _rig.Pass(5 * Minute);
    }

    private sealed class BusyMock : PeriodMock
    {
        private DateTimeOffset _resetAt;
        private int _used;

        public List<string> Ids { get; } = [];

        /// <summary>Gets or sets the requests of an hour; null for no limit.</summary>
        public int? Quota { get; set; }

        /// <summary>Spreads records from some time ago until now, and returns the last ID.</summary>
        public string Add(int count, TimeSpan age)
        {
            for (var i = 0; i < count; i++)
            {
                var time = Now - (age * (count - i) / count);
                Ids.Add(Ids.Count.ToString(CultureInfo.InvariantCulture));
                Store("", time, $$"""{"id":"{{Ids[^1]}}","time":"{{Iso(time)}}"}""");
            }

            return Ids[^1];
        }

        protected override MockResponse Respond(MockRequest request)
        {
            if (Now >= _resetAt) (_resetAt, _used) = (Now.AddHours(1), 0);
            if (++_used > Quota) return new(429, "{}");
            var (items, next) = Page("", request.Query["from"], request.Query["to"], request.Query["page"], isNewestFirst: false);
            string[] quota = [$"X-RateLimit-Remaining: {Quota - _used}", $"X-RateLimit-Reset: {_resetAt.ToUnixTimeSeconds()}"];
            string[] link = next is null ? [] : [$"Link: <{LinkWith(request, "page", next)}>; rel=next"];
            return MockResponse.List(items, Quota is null ? link : [.. link, .. quota]);
        }
    }
}
