using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Tests.Inputs;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>A feed that needs a subscription, and whose items name content.</summary>
public sealed class Microsoft365Tests : IAsyncLifetime, IDisposable
{
    private readonly MicrosoftMock _microsoft = new();
    private readonly PollerRig _rig;

    public Microsoft365Tests() => _rig = new(_microsoft, $"type: m365, {_microsoft.Keys}", _microsoft.Secret);

    private DateTimeOffset JustNow => _microsoft.Now.AddSeconds(-1);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _microsoft.DisposeAsync();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task It_subscribes_and_reads_each_record_once_in_windows_of_a_day()
    {
        var first = JustNow;
        _microsoft.Publish("1", first, "a", "b");
        _microsoft.Publish("2", first, "b", "c");
        _microsoft.Publish("3", first, "d");
        await _rig.CatchUpAsync();
        Assert.Equal(4, _microsoft.Subscriptions.Count);
        Assert.Equal($"m365.audit login failure alice@corp.example 203.0.113.9 {MockService.Iso(first)}", _rig.Parsed(0));

        _rig.Kill();
        _microsoft.Publish("late", first.AddHours(-3), "e", "a");
        _microsoft.Publish("4", first.AddDays(2), "f");
        _rig.Pass(TimeSpan.FromDays(5));
        await _rig.CatchUpAsync();
        Assert.Equal("a b c d e f", _rig.Values("Id"));
        Assert.Single(_microsoft.Requests, request => request.Url.Segments[^1] == "1");
        Assert.Empty(_rig.Gaps.Texts());
    }

    [Fact]
    public async Task Failures_and_a_success_raise_the_alarm_in_whatever_order_the_content_has_them()
    {
        var logins = Enumerable.Range(1, 8).Select(i => MicrosoftMock.Login($"{i}", JustNow.AddSeconds(-i))).ToList();
        _microsoft.PublishRecords("1", JustNow, [MicrosoftMock.Login("in", JustNow, "UserLoggedIn"), .. logins[..4]]);
        _microsoft.PublishRecords("2", JustNow, logins[4..]);
        await _rig.CatchUpAsync();
        Assert.Equal(["live"], _rig.GuessingAlarms());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(60)]
    public async Task Content_that_does_not_exist_becomes_a_gap_and_holds_up_nothing(int count)
    {
        _microsoft.PageSize = 100;
        for (var i = 0; i < count; i++) _microsoft.Publish($"missing{i}", JustNow, $"{i}");
        _microsoft.Publish("good", JustNow, "a");
        _microsoft.Fault = request => request.Url.Segments[^1].StartsWith("missing", StringComparison.Ordinal)
            ? new(404, """{"error":{"code":"AF20050"}}""")
            : null;
        _rig.Options = _rig.Options with { Feeds = [_rig.Options.Feeds[^1]] };
        await _rig.FailAsync(CollectorFailure.Response, "AF20050");
        Assert.Equal("a", _rig.Values("Id"));
        Assert.Equal(count > 50, _rig.Gaps.Texts().Count > 0);

        for (var round = 0; await Record.ExceptionAsync(_rig.CatchUpAsync) is CollectorException; round++) Assert.InRange(round, 0, 100);
        Assert.Contains(_rig.Gaps.Texts(), text => text.Contains("are lost", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("AF20022")]
    [InlineData("AF20023")]
    public async Task An_outage_of_more_than_a_week_and_a_stopped_subscription_are_reported(string code)
    {
        _rig.Options = _rig.Options with { Feeds = [_rig.Options.Feeds[^1]] };
        await _rig.CatchUpAsync();
        _rig.Pass(TimeSpan.FromDays(9));
        _microsoft.Publish("1", _microsoft.Now.AddDays(-6.9), "a");
        await _rig.CatchUpAsync();
        Assert.Equal("a", _rig.Values("Id"));
        Assert.Matches("Audit.General.*may be lost.*7 days", Assert.Single(_rig.Gaps.Texts()));

        _microsoft.Subscriptions.Clear();
        _microsoft.NotSubscribedCode = code;
        await _rig.CatchUpAsync();
        Assert.Contains("subscription had been stopped", Assert.Single(_rig.Gaps.Texts()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Content_that_fails_is_tried_again_until_it_expires_and_holds_up_nothing()
    {
        _microsoft.Publish("slow", JustNow, "a");
        _microsoft.Publish("broken", JustNow, "b");
        _microsoft.Publish("good", JustNow, "c");
        string[] failing = ["slow", "broken"];
        _microsoft.Fault = request => failing.Contains(request.Url.Segments[^1]) ? new(200, "<html>") : null;
        await _rig.FailAsync(CollectorFailure.Response, "HTML");
        Assert.Equal("c", _rig.Values("Id"));

        _rig.Kill();
        _rig.Pass(TimeSpan.FromDays(2));
        failing = ["broken"];
        await _rig.FailAsync(CollectorFailure.Response, "broken returned an HTML page");
        Assert.Equal("c a", _rig.Values("Id"));
        Assert.Empty(_rig.Gaps.Texts());

        _rig.Pass(TimeSpan.FromDays(6));
        await _rig.CatchUpAsync();
        Assert.Matches("are lost.*broken", Assert.Single(_rig.Gaps.Texts()));
    }

    [Fact]
    public async Task Content_at_another_host_is_not_requested()
    {
        await using var other = new MockService();
        _microsoft.Store("Audit.General", JustNow, $$"""{"contentId":"x","contentUri":"{{other.Url}}/x"}""");
        await _rig.FailAsync(CollectorFailure.Response, "another host");
        Assert.Empty(other.Requests);
    }

    [Fact]
    public async Task Tokens_are_renewed_and_an_expired_secret_is_named_but_not_shown()
    {
        await _rig.CatchUpAsync();
        Assert.Equal(1, _microsoft.IssuedTokens);
        _rig.Pass(TimeSpan.FromMinutes(55));
        await _rig.CatchUpAsync();
        _microsoft.RevokeTokens();
        await _rig.CatchUpAsync();
        Assert.Equal(3, _microsoft.IssuedTokens);

        _microsoft.RevokeTokens();
        _microsoft.Secret = "another";
        await _rig.FailAsync(CollectorFailure.Authentication, @"AADSTS7000222.*client_secret=\*\*\*\)");
        await File.WriteAllTextAsync(_rig.SecretFile, "another\n");
        await _rig.CatchUpAsync();
    }

    [Fact]
    public async Task A_trial_starts_no_subscription()
    {
        Assert.Null(await CollectorTrial.RunAsync(_rig.Options, Assert.Fail, default));
        Assert.Empty(_microsoft.Subscriptions);
    }
}
