using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Tests.Inputs;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>A feed behind a cursor, and what all pollers do with bad responses.</summary>
public sealed class OktaTests : IAsyncLifetime, IDisposable
{
    private readonly OktaMock _okta = new();
    private readonly PollerRig _rig;

    public OktaTests() => _rig = RigOf(_okta.Url);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _okta.DisposeAsync();

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData("")]
    [InlineData("/")]
    [InlineData("/api/v1/logs")]
    [InlineData("/api/v1/logs/?q=alice")]
    public async Task Late_and_repeated_records_arrive_once_across_a_restart(string path)
    {
        using var rig = RigOf(_okta.Url + path);
        _okta.Add("a", "b", "c");
        await rig.CatchUpAsync();
        Assert.Equal($"okta.system login failure alice@corp.example 203.0.113.9 {MockService.Iso(_okta.Now)}", rig.Parsed(0));

        rig.Kill();
        rig.Pass(TimeSpan.FromMinutes(5));
        _okta.Store(OktaMock.Login("late", _okta.Now.AddDays(-3)));
        _okta.Add("b", "d", "d");
        await rig.CatchUpAsync();
        Assert.Equal("a b c late d", rig.Values("uuid"));
        Assert.Empty(rig.Gaps.Texts());
    }

    [Fact]
    public async Task The_cursor_waits_until_the_records_are_durable()
    {
        _okta.Add("a");
        await _rig.CatchUpAsync();
        var saved = await File.ReadAllTextAsync(_rig.PositionFile);
        _okta.Add("b");
        using var crash = new CancellationTokenSource();
        _rig.Messages.OnDurable = () =>
        {
            crash.Cancel();
            return new TaskCompletionSource().Task;
        };
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _rig.RoundAsync(crash.Token));
        Assert.Equal(saved, await File.ReadAllTextAsync(_rig.PositionFile));

        _rig.Kill();
        _rig.Messages.OnDurable = () => Task.CompletedTask;
        await _rig.CatchUpAsync();
        Assert.Equal("a b b", _rig.Values("uuid"));
    }

    [Theory]
    [InlineData(400)]
    [InlineData(-400)]
    public async Task A_wrong_clock_of_the_edge_skips_nothing(int days)
    {
        _okta.Add("old");
        _okta.Now = _okta.Now.AddDays(2);
        _okta.Add("a");
        _rig.Time.Wall = _okta.Now.AddDays(days);
        await _rig.CatchUpAsync();
        Assert.Equal("a", _rig.Values("uuid"));
        Assert.Empty(_rig.Gaps.Texts());
    }

    [Fact]
    public async Task An_expired_cursor_is_reported_and_reading_resumes_by_time()
    {
        _okta.Add("a", "b");
        await _rig.CatchUpAsync();
        _rig.Pass(TimeSpan.FromMinutes(1));
        _okta.Add("c");
        _rig.Pass(TimeSpan.FromDays(3));
        _okta.ExpireCursors();
        await _rig.FailAsync(CollectorFailure.Response, "Invalid cursor");
        await _rig.CatchUpAsync();
        Assert.Equal("a b c", _rig.Values("uuid"));
        Assert.Contains("cursor has expired", Assert.Single(_rig.Gaps.Texts()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_outage_beyond_the_retention_is_reported_but_a_quiet_time_is_not()
    {
        _okta.Add("a");
        for (var month = 0; month < 5; month++)
        {
            await _rig.CatchUpAsync();
            _rig.Pass(TimeSpan.FromDays(30));
        }

        Assert.Empty(_rig.Gaps.Texts());
        _rig.Kill();
        _okta.Add("deleted");
        _rig.Pass(TimeSpan.FromDays(100));
        _okta.Add("b");
        await _rig.CatchUpAsync();
        Assert.Equal("a b", _rig.Values("uuid"));
        Assert.Matches("may be lost.*90 days", Assert.Single(_rig.Gaps.Texts()));
    }

    [Theory]
    [InlineData(null, "missing")]
    [InlineData("{\"version\":1,\"feeds\":", "corrupt")]
    [InlineData("{\"version\":1,\"feeds\":{\"system\":{\"items\":null}}}", "corrupt")]
    public async Task A_lost_position_is_reported_and_causes_repeats_instead_of_loss(string? text, string word)
    {
        _okta.Add("a");
        await _rig.CatchUpAsync();
        _rig.Kill();
        _okta.Add("b");
        _rig.Pass(TimeSpan.FromDays(3));
        if (text is null) File.Delete(_rig.PositionFile);
        else await File.WriteAllTextAsync(_rig.PositionFile, text);
        await _rig.CatchUpAsync();
        Assert.Equal("a a b", _rig.Values("uuid"));
        Assert.Contains(word, Assert.Single(_rig.Gaps.Texts()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_rejected_token_is_not_shown_and_a_new_one_needs_no_restart()
    {
        _okta.Add("a");
        _okta.Token = "00second-okta-secret";
        var failure = await _rig.FailAsync(CollectorFailure.Authentication, "HTTP 401: E0000011");
        Assert.DoesNotContain("okta-secret", failure.Message, StringComparison.Ordinal);
        await File.WriteAllTextAsync(_rig.SecretFile, $"{_okta.Token}\nX-Other: line");
        await _rig.FailAsync(CollectorFailure.Authentication, "must have one line");
        File.Delete(_rig.SecretFile);
        await _rig.FailAsync(CollectorFailure.Authentication, "cannot read the secret");

        await File.WriteAllTextAsync(_rig.SecretFile, $"\uFEFFSSWS {_okta.Token}\r\n");
        await _rig.CatchUpAsync();
        Assert.Equal("a", _rig.Values("uuid"));
    }

    [Fact]
    public async Task Rate_limits_count_by_the_clock_of_the_service()
    {
        _rig.Time.Wall = _okta.Now.AddHours(5);
        var reset = $"X-Rate-Limit-Reset: {_okta.Now.ToUnixTimeSeconds() + 40}";
        (string Header, int Seconds)[] limits = [(reset, 40), ("Retry-After: 7", 7), ($"Retry-After: {_okta.Now.AddSeconds(9):R}", 9)];
        foreach (var (header, seconds) in limits)
        {
            _okta.Fault = _ => new(429, "{}", header);
            Assert.Equal(seconds, (await _rig.FailAsync(CollectorFailure.Throttled, "429")).RetryAfter?.TotalSeconds);
        }

        _okta.Fault = _ => MockResponse.List([], reset, "X-Rate-Limit-Remaining: 0");
        await _rig.CatchUpAsync();
        _okta.Requests.Clear();
        Assert.Equal(40, (await _rig.FailAsync(CollectorFailure.Throttled, "quota")).RetryAfter?.TotalSeconds);
        Assert.Empty(_okta.Requests);
    }

    [Theory]
    [InlineData(200, "Link: <OTHER/api/v1/logs>; rel=\"next\"", "next-page link")]
    [InlineData(302, "Location: OTHER/api/v1/logs", "redirect")]
    public async Task Another_host_gets_no_request(int status, string header, string what)
    {
        await using var other = new MockService();
        _okta.Add("a", "b");
        _okta.Fault = _ => new(status, $"[{OktaMock.Login("a", _okta.Now)}]", header.Replace("OTHER", other.Url, StringComparison.Ordinal));
        await _rig.FailAsync(CollectorFailure.Response, $"{what} .* another host, {other.Url}");
        _rig.Kill();
        await _rig.FailAsync(CollectorFailure.Response, "another host");
        _okta.Fault = null;
        await _rig.CatchUpAsync();
        Assert.Equal("a b", _rig.Values("uuid"));
        Assert.Empty(other.Requests);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_page_that_repeats_forever_is_named_and_stored_once(bool hasNewLinks)
    {
        _okta.Fault = _ => MockResponse.List(
            [OktaMock.Login("a", _okta.Now)], $"Link: </api/v1/logs?after=0_0&n={(hasNewLinks ? _okta.Requests.Count : 0)}>; rel=next");
        await _rig.FailAsync(CollectorFailure.Response, "repeats the same page");
        Assert.InRange(_okta.Requests.Count, 2, 5);
        _okta.Fault = null;
        _okta.Add("a", "b");
        await _rig.CatchUpAsync();
        Assert.Equal("a b", _rig.Values("uuid"));
    }

    [Theory]
    [InlineData("<html>Maintenance</html>", "", "an HTML page with status 200")]
    [InlineData("[{\"uuid\":\"x\"},", "", "incomplete JSON")]
    [InlineData("[] []", "", "invalid")]
    [InlineData("", "", "an empty body")]
    [InlineData("{\"errorSummary\":\"busy\"}", "", "no list of records, but: busy")]
    [InlineData("[", "Content-Length: 1073741824", "too large: more than 32 MiB")]
    [InlineData("[", "X-Endless: yes", "too large: more than 32 MiB")]
    public async Task A_bad_page_is_named_and_does_not_move_the_cursor(string body, string header, string cause)
    {
        _okta.Add("a");
        await _rig.CatchUpAsync();
        _okta.Add("b", "c");
        string[] headers = [$"Link: <{_okta.Url}/api/v1/logs?after=0_3>; rel=\"next\"", header.Length > 0 ? header : "X-Endless: no"];
        _okta.Fault = _ => new(200, body, headers) { IsEndless = header.Length > 0 };
        await _rig.FailAsync(CollectorFailure.Response, cause);
        _okta.Fault = null;
        await _rig.CatchUpAsync();
        Assert.Equal("a b c", _rig.Values("uuid"));
    }

    [Fact]
    public async Task Odd_records_are_kept_and_do_not_hold_up_the_others()
    {
        var deep = $"{{\"uuid\":\"deep\",\"x\":{new string('[', 500)}{new string(']', 500)}}}";
        var large = $"{{\"uuid\":\"large\",\"x\":\"{new string('x', 200_000)}\"}}";
        string[] odd =
            [deep, large, "17", "{\"uuid\":\"\",\"n\":1}", "{\"uuid\":\"\",\"n\":2}", "{\"\\ud800\":1,\"published\":\"\\ud800\"}"];
        Array.ForEach(odd, _okta.Store);
        _okta.Add("a");
        await _rig.CatchUpAsync();
        Assert.Equal(odd.Select(text => text[..Math.Min(text.Length, (128 * 1024) + 1)]), _rig.Messages.Texts.SkipLast(1));
        Assert.StartsWith("okta.system login", _rig.Parsed(odd.Length), StringComparison.Ordinal);
        Assert.Contains("1 records were cut", Assert.Single(_rig.Gaps.Texts()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_proxy_tunnels_https_and_never_sees_the_token()
    {
        await using var proxy = new MockService();
        using var plain = RigOf(_okta.Url, $", proxy: '{proxy.Url}'");
        await plain.CatchUpAsync();
        Assert.Empty(proxy.Requests);

        using var secure = RigOf(_okta.Url.Replace("http:", "https:", StringComparison.Ordinal), $", proxy: '{proxy.Url}'");
        await secure.FailAsync(CollectorFailure.Connection, "proxy");
        Assert.Equal(("CONNECT", null), proxy.Requests.Select(request => (request.Method, request.Authorization)).Single());
    }

    private PollerRig RigOf(string url, string more = "") => new(_okta, $"type: okta, url: '{url}', token_file: secret{more}", _okta.Token);
}
