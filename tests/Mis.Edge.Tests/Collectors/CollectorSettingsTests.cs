using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>The keys of collectors, and services that users define.</summary>
public sealed class CollectorSettingsTests
{
    private const string Custom = "type: custom, url: 'https://a.example/?from={since}', token_file: t";

    [Theory]
    [InlineData("type: okta, url: 'http://example.okta.com', token_file: t", "url: uses plain HTTP")]
    [InlineData("type: okta, url: 'http://127.0.0.1.example.com', token_file: t", "url: uses plain HTTP")]
    [InlineData("type: okta, url: 'https://me:hunter2@example.okta.com', token_file: t", "url: is not a usable URL")]
    [InlineData("type: okta, url: 'https://example.okta.com/api/v1/logs?until=1', token_file: t", "parameter until")]
    [InlineData("type: okta, url: 'https://example.okta.com'", "token_file")]
    [InlineData("type: okta, url: 'https://example.okta.com', token_file: t, every_seconds: 0", "every_seconds: is 0")]
    [InlineData("type: otka, url: 'https://example.okta.com', token_file: t", "type: is \"otka\"")]
    [InlineData("type: m365, tenant_id: corp.example, identity: managed", "a GUID")]
    [InlineData("type: entra, tenant_id: corp, identity: managed, client_secret_file: s", "together with identity")]
    [InlineData("type: entra, tenant_id: corp, identity: managed, logs: [signins]", "signIns, directoryAudits")]
    [InlineData("type: entra, tenant_id: corp, identity: managed, look_back: 2d", "look_back: is 2d")]
    [InlineData("type: entra, tenant_id: corp, client_id: a, client_secret_file: s, login_url: 'http://login.example'", "plain HTTP")]
    [InlineData("type: github, organization: a/b, token_file: t", "organization")]
    [InlineData("type: google, admin: a@corp.example", "key_file")]
    [InlineData("type: custom, url: 'https://a.example/', token_file: t", "lacks {since}")]
    [InlineData(Custom + ", next: {token: cursor}", "parameter")]
    [InlineData(Custom + ", next: {url: a, header: B}", "exactly one")]
    [InlineData(Custom + ", headers: {Authorization: hunter2}", "use token_file")]
    public void A_wrong_key_is_named_once(string keys, string expected)
    {
        PollerRig.Read(keys, out var errors);
        Assert.Contains(expected, Assert.Single(errors), StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", errors[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("http://localhost:8080")]
    [InlineData("http://[::1]:8080")]
    [InlineData("https://example.okta.com")]
    public void The_short_form_runs_on_one_machine_of_a_pair_and_can_have_a_tenant(string url)
    {
        var options = PollerRig.Read($"type: okta, url: '{url}', token_file: t, every_seconds: 5, tenant: acme", out var errors);
        Assert.Empty(errors);
        Assert.Equal((TimeSpan.FromSeconds(5), true, "acme"), (options.Every, options.IsOnce, options.Tenant));
        Assert.Equal("/etc/massif/t", Assert.IsType<FixedToken>(((PollerOptions)options).Credentials).File);
    }

    [Fact]
    public async Task A_custom_service_can_have_oauth_and_a_cursor_in_its_body()
    {
        await using var service = new MockService();
        service.Fault = request => (request.Authorization, request.Query["cursor"]) switch
        {
            ("Basic YXBwOnMlMkIx", _) when request.Form["scope"] == "logs" => new(200, """{"access_token":"issued"}"""),
            ("Bearer issued", null) => new(200, """{"data":{"events":[{"n":1},{"n":2}]},"meta":{"next":"a+b"}}"""),
            ("Bearer issued", "a+b") => new(200, """{"data":{"events":[{"n":2},{"n":3}]},"meta":{"next":7}}"""),
            ("Bearer issued", "7") => new(200, """{"data":{"events":[]},"meta":{"next":null}}"""),
            _ => new(401, ""),
        };
        var keys = $$"""
            type: custom, url: '{{service.Url}}/events?from={since}', time_format: milliseconds, records: data.events, id: n, cursor: true,
             next: {token: meta.next, parameter: cursor}, headers: {X-Version: '2'},
             oauth: {token_url: '{{service.Url}}/token', client_id: app, client_secret_file: secret, scope: logs, basic: true}
            """;
        using var rig = new PollerRig(service, keys, "s+1");
        await rig.CatchUpAsync();
        await rig.CatchUpAsync();
        Assert.Equal("1 2 3", rig.Values("n"));
        var last = service.Requests.Last();
        Assert.Equal(($"{service.Now.AddDays(-1).ToUnixTimeMilliseconds()}", "7"), (last.Query["from"], last.Query["cursor"]));
        Assert.Equal("2", last.Headers["X-Version"]);
    }

    [Fact]
    public async Task A_custom_token_can_have_its_own_header()
    {
        await using var service = new MockService { Fault = _ => MockResponse.List(["{\"n\":1}"]) };
        using var rig =
            new PollerRig(service, $"type: custom, url: '{service.Url}/?t={{since}}', token_file: secret, token_header: X-Key", "k");
        for (var round = 0; round < 3; round++)
        {
            await rig.CatchUpAsync();
            rig.Pass(TimeSpan.FromHours(2));
        }

        Assert.Equal("1", rig.Values("n"));
        Assert.All(service.Requests, request => Assert.Equal(("k", null), (request.Headers["X-Key"], request.Authorization)));
    }
}
