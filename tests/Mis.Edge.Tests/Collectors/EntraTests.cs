using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Collectors.Credentials;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Inputs;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>Feeds that are read by periods.</summary>
public sealed class EntraTests : IAsyncLifetime, IDisposable
{
    private readonly MicrosoftMock _graph = new();
    private readonly PollerRig _rig;

    public EntraTests() => _rig = new(_graph, $"type: entra, {_graph.Keys}", _graph.Secret);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _graph.DisposeAsync();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Both_logs_are_parsed()
    {
        _graph.SignIn("a", _graph.Now);
        _graph.DeleteUser("b", _graph.Now);
        await _rig.CatchUpAsync();
        var time = MockService.Iso(_graph.Now);
        Assert.Equal($"azure.signin login failure alice@corp.example 203.0.113.9 {time}", _rig.Parsed(0));
        Assert.Equal($"azure.audit user_removed success bob@corp.example 192.0.2.7 {time}", _rig.Parsed(1));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(40)]
    [InlineData(-100_000)]
    [InlineData(100_000)]
    public async Task Every_record_within_the_look_back_arrives_once_whatever_the_edges_clock_says(int secondsAhead)
    {
        _rig.Time.Wall = _graph.Now.AddSeconds(secondsAhead);
        var random = new Random(secondsAhead);
        const int Records = 40;
        for (var i = 0; i < Records; i++)
        {
            _graph.SignIn($"{i}", _graph.Now.AddSeconds(i % 3 == 0 ? -7_190 : -random.Next(7_190)));
            await _rig.CatchUpAsync();
            if (i % 7 == 0) _rig.Kill();
            _rig.Pass(TimeSpan.FromSeconds(random.Next(400)));
        }

        _rig.Pass(TimeSpan.FromMinutes(10));
        await _rig.CatchUpAsync();
        Assert.Equal(Enumerable.Range(0, Records).Select(i => $"{i}").Order(), _rig.Values("id").Split(' ').Order());
        Assert.Empty(_rig.Gaps.Texts());
    }

    [Fact]
    public async Task Failures_and_a_success_in_one_poll_raise_the_alarm()
    {
        for (var i = 0; i < 8; i++) _graph.SignIn($"{i}", _graph.Now.AddSeconds(i - 60));
        _graph.SignIn("in", _graph.Now, code: 0);
        await _rig.CatchUpAsync();
        Assert.Equal(["live"], _rig.GuessingAlarms());
    }

    [Fact]
    public async Task A_sign_in_arrives_again_when_its_status_changes()
    {
        _graph.SignIn("a", _graph.Now, code: 50074);
        await _rig.CatchUpAsync();
        _graph.SignIn("a", _graph.Now, code: 0);
        await _rig.CatchUpAsync();
        Assert.Equal("50074 0", _rig.Values("status.errorCode"));
    }

    [Fact]
    public async Task Sign_ins_without_a_person_are_read_on_request()
    {
        string[] types = ["interactiveUser", "nonInteractiveUser", "servicePrincipal", "managedIdentity"];
        foreach (var type in types) _graph.SignIn(type, _graph.Now, type: type);
        await _rig.CatchUpAsync();
        Assert.Equal(types[0], _rig.Values("id"));

        const string Logs = "logs: [signIns, nonInteractiveSignIns, servicePrincipalSignIns, managedIdentitySignIns]";
        using var all = new PollerRig(_graph, $"type: entra, {_graph.Keys}, {Logs}", _graph.Secret);
        await all.CatchUpAsync();
        Assert.Equal(string.Join(' ', types), all.Values("id"));
    }

    [Fact]
    public async Task A_shorter_retention_than_expected_is_a_gap_and_no_stall()
    {
        _rig.Options = _rig.Options with { Feeds = [_rig.Options.Feeds[1]] };
        await _rig.CatchUpAsync();
        _rig.Pass(TimeSpan.FromDays(10));
        _graph.KeptFrom = _graph.Now.AddDays(-7);
        _graph.DeleteUser("b", _graph.KeptFrom.AddHours(1));
        await _rig.CatchUpAsync();
        Assert.Equal("b", _rig.Values("id"));
        Assert.Matches("directoryAudits.*may be lost.* 7 days", Assert.Single(_rig.Gaps.Texts()));
    }

    [Fact]
    public async Task An_expired_page_link_restarts_its_period_without_loss()
    {
        for (var i = 0; i < 5; i++) _graph.SignIn($"{i}", _graph.Now.AddHours(-4 * i));
        _graph.Fault = request => request.Query["$skiptoken"] == "4" ? new(400, """{"error":{"message":"Skip token is null"}}""") : null;
        await _rig.FailAsync(CollectorFailure.Response, "Skip token");
        _rig.Kill();
        _graph.Fault = null;
        await _rig.CatchUpAsync();
        Assert.Equal("4 3 2 1 0", _rig.Values("id"));
    }

    [Fact]
    public async Task A_log_without_a_license_does_not_hold_up_the_other_and_fails_the_trial()
    {
        _graph.DeleteUser("b", _graph.Now);
        _graph.Fault = request => request.Url.Segments[^1] == "signIns" ? new(403, """{"error":{"message":"no premium license"}}""") : null;
        await _rig.FailAsync(CollectorFailure.Authorization, "signIns.*no premium license");
        Assert.Equal("b", _rig.Values("id"));
        var reversed = _rig.Options with { Feeds = [.. _rig.Options.Feeds.Reverse()] };
        await Assert.ThrowsAsync<CollectorException>(() => CollectorTrial.RunAsync(reversed, Assert.Fail, default));
    }

    [Fact]
    public async Task A_risk_that_is_rated_high_days_later_raises_the_alarm()
    {
        var detected = _graph.Now;
        _graph.DetectRisk("a", detected, "low");
        await _rig.CatchUpAsync();
        _rig.Pass(TimeSpan.FromDays(2));
        _graph.DetectRisk("a", detected, "high");
        await _rig.CatchUpAsync();
        await _rig.CatchUpAsync();
        Assert.Equal("low high", _rig.Values("riskLevel"));
        Assert.Single(ShippedRuleRun.AlarmsOf("entra.yaml", "entra-high-risk", _rig.Messages, _graph.Now));
    }

    [Fact]
    public async Task Throttled_risk_detections_hold_up_no_sign_in_and_are_reported_if_that_lasts()
    {
        _graph.Fault = request => request.Url.Segments[^1] == "riskDetections" ? new(429, "{}") : null;
        _graph.SignIn("in", _graph.Now);
        for (var poll = 0; poll < 3; poll++) Assert.True(await _rig.RoundAsync());
        Assert.Equal("in", _rig.Values("id"));
        await _rig.FailAsync(CollectorFailure.Throttled, "429");
    }

    [Fact]
    public async Task Refused_risk_detections_are_a_warning_until_they_have_worked_or_were_asked_for()
    {
        const string Cause = "riskDetections.*IdentityRiskEvent.Read.All.*P2.*not licensed";
        static MockResponse? Refuse(MockRequest request) =>
            request.Url.Segments[^1] == "riskDetections" ? new(403, """{"error":{"message":"not licensed"}}""") : null;
        _graph.Fault = Refuse;
        _graph.SignIn("in", _graph.Now);
        _graph.DetectRisk("risk", _graph.Now, "high");
        var warnings = new List<string>();
        Assert.NotNull(await CollectorTrial.RunAsync(_rig.Options, warnings.Add, default));
        Assert.Matches(Cause, Assert.Single(warnings));
        await _rig.CatchUpAsync();
        Assert.Equal("in", _rig.Values("id"));
        Assert.Empty(_rig.Gaps.Texts());

        using var named = new PollerRig(_graph, $"type: entra, {_graph.Keys}, logs: [riskDetections]", _graph.Secret);
        await named.FailAsync(CollectorFailure.Authorization, Cause);

        _graph.Fault = null;
        _rig.Pass(TimeSpan.FromMinutes(15));
        await _rig.CatchUpAsync();
        Assert.Equal("in risk", _rig.Values("id"));
        _graph.Fault = Refuse;
        await _rig.FailAsync(CollectorFailure.Authorization, Cause);
    }

    [Fact]
    public async Task Empty_pages_are_followed_but_not_forever()
    {
        _graph.SignIn("a", _graph.Now);
        var emptyPages = 3;
        _graph.Fault = request => request.Url.Segments[^1] == "signIns" && emptyPages-- > 0
            ? new(200, $$"""{"value":[],"@odata.nextLink":"{{request.Url.AbsoluteUri.Split("&n=")[0]}}&n={{emptyPages}}"}""")
            : null;
        await _rig.CatchUpAsync();
        Assert.Equal("a", _rig.Values("id"));
        emptyPages = int.MaxValue;
        await _rig.FailAsync(CollectorFailure.Response, "empty pages in a row");
    }

    [Fact]
    public async Task A_full_memory_shortens_the_look_back_and_says_so_instead_of_repeating()
    {
        (_rig.IdsMax, _graph.PageSize) = (20, 50);
        for (var i = 0; i < 30; i++) _graph.SignIn($"{i}", _graph.Now.AddMinutes(-i));
        for (var round = 0; round < 3; round++)
        {
            await _rig.CatchUpAsync();
            _rig.Pass(TimeSpan.FromMinutes(11));
        }

        Assert.Equal(string.Join(' ', Enumerable.Range(0, 30).Reverse()), _rig.Values("id"));
        Assert.Contains("more records than the collector can remember", Assert.Single(_rig.Gaps.Texts()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_service_without_a_date_is_not_trusted_to_share_the_edges_clock()
    {
        _graph.SendsDate = false;
        await _rig.FailAsync(CollectorFailure.Response, "no Date header");
    }

    [Fact]
    public async Task A_workload_identity_exchanges_its_token_through_microsofts_library()
    {
        await File.WriteAllTextAsync(_rig.SecretFile, "token-of-the-pod");
        var options = PollerRig.Read($"type: entra, tenant_id: {MicrosoftMock.Tenant}, client_id: app, identity: workload", out var errors);
        Assert.Empty(errors);
        var identity = (AzureIdentity)((PollerOptions)options).Credentials with { FederatedTokenFile = _rig.SecretFile };
        using var issuer = new AzureIssuer(identity, () => new SignInWithoutNetwork(), Wait.Hang);
        Assert.Equal("issued", (await issuer.IssueAsync(default)).Token);

        using var denied = new AzureIssuer(identity with { Scope = "https://other/.default" }, () => new SignInWithoutNetwork(), Wait.Hang);
        var failure = await Assert.ThrowsAsync<CollectorException>(() => denied.IssueAsync(default));
        Assert.Equal(CollectorFailure.Authentication, failure.Reason);
    }

    private sealed class SignInWithoutNetwork : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var form = System.Web.HttpUtility.ParseQueryString(await request.Content!.ReadAsStringAsync(cancellationToken));
            var isValid = (form["client_assertion"], form["scope"]) == ("token-of-the-pod", "https://graph.microsoft.com/.default");
            var body = isValid ? """{"token_type":"Bearer","expires_in":3599,"access_token":"issued"}""" : """{"error":"invalid_scope"}""";
            return new(isValid ? System.Net.HttpStatusCode.OK : System.Net.HttpStatusCode.BadRequest) { Content = new StringContent(body) };
        }
    }
}
