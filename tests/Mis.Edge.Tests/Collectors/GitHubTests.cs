using System.Text.RegularExpressions;
using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Collectors.Http;
using Massif.Mis.Edge.Tests.Inputs;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>A feed with link headers and an hourly quota.</summary>
public sealed class GitHubTests : IAsyncLifetime, IDisposable
{
    private readonly GitHubMock _github = new();
    private readonly PollerRig _rig;

    public GitHubTests() =>
        _rig = new(_github, $"type: github, url: '{_github.Url}', organization: corp, token_file: secret", "ghp_secret");

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _github.DisposeAsync();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task A_used_quota_delays_the_rest_and_git_events_expire_sooner()
    {
        _rig.Options = _rig.Options with { RequestsPerHour = 0 };
        var first = _github.Now;
        for (var i = 0; i < 5; i++) _github.Add($"{i}");
        var limited = new MockResponse(403, "{}", "x-ratelimit-remaining: 0", $"x-ratelimit-reset: {first.ToUnixTimeSeconds() + 3_000}");
        _github.Fault = request => request.Query["after"] == "4" ? limited : null;
        Assert.Equal(3_000, (await _rig.FailAsync(CollectorFailure.Throttled, "403")).RetryAfter?.TotalSeconds);
        _github.Fault = null;
        await _rig.CatchUpAsync();
        Assert.Equal("0 1 2 3 4", _rig.Values("_document_id"));
        Assert.Equal($"github.audit user_added success alice 203.0.113.9 {MockService.Iso(first)}", _rig.Parsed(0));

        _rig.Pass(TimeSpan.FromDays(8));
        await _rig.CatchUpAsync();
        Assert.Matches("^git: .*7 days", Assert.Single(_rig.Gaps.Texts()));
    }

    [Fact]
    public async Task Requests_are_spread_within_the_hourly_quota()
    {
        var time = new FakeTimeProvider();
        using var client = new ServiceClient(_rig.Options, time);
        _github.Fault = _ => MockResponse.List([]);
        await client.SendAsync(HttpMethod.Get, "/", default);
        var second = client.SendAsync(HttpMethod.Get, "/", default);
        time.Advance(TimeSpan.FromHours(1) / 1_750);
        using var unpaced = new ServiceClient(_rig.Options, time);
        await unpaced.SendAsync(HttpMethod.Get, "/overtakes", default);
        time.Advance(TimeSpan.FromSeconds(1));
        await Wait.ForAsync(second);
        Assert.Equal(["/", "/overtakes", "/"], _github.Requests.Select(request => request.Url.AbsolutePath));
    }

    private sealed class GitHubMock : PeriodMock
    {
        public void Add(string id) => Store("web", Now, $$"""
            {"@timestamp":{{Now.ToUnixTimeMilliseconds()}},"_document_id":"{{id}}","action":"org.add_member","actor":"alice",
             "actor_ip":"203.0.113.9","org":"corp","user":"bob"}
            """);

        protected override MockResponse Respond(MockRequest request)
        {
            if (!request.Headers.ContainsKey("User-Agent") || request.Authorization != "Bearer ghp_secret") return new(401, "{}");
            if (request.Url.AbsolutePath == "/orgs/corp/audit-log")
                return new(301, "", $"Location: /organizations/7/audit-log{request.Url.Query}");
            var period = Regex.Match(request.Query["phrase"] ?? "", @"^created:(\S+\+00:00)\.\.(\S+\+00:00)$").Groups;
            var (items, next) =
                Page(request.Query["include"]!, period[1].Value, period[2].Value, request.Query["after"], isNewestFirst: false);
            var links = $"<{LinkWith(request, "after", 0)}>; rel=\"first\"";
            if (next is not null) links = $"<{LinkWith(request, "after", next)}>; rel=\"next\", {links}";
            return MockResponse.List(items, $"Link: {links}");
        }
    }
}
