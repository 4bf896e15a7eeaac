using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using ModelContextProtocol.Client;
using ModelContextProtocol.Protocol;

namespace Massif.WebConsole.Tests;

/// <summary>The API and the tools of a console with two domains: its own, eu, has three events, and us has two.</summary>
public sealed class ApiDomainTests : IAsyncLifetime, IDisposable
{
    private const string Count = "GET /query?query=| stats count() as n";

    private readonly TestArchive _euArchive = new(), _usArchive = new();
    private readonly TcpListener _silent = new(OwnAddress.Value, 0);
    private readonly List<ConsoleServer> _consoles = [];
    private ApiTeam _eu = null!, _us = null!;

    public async Task InitializeAsync()
    {
        (_eu, _us) = (await StartAsync("eu", _euArchive, events: 3), await StartAsync("us", _usArchive, events: 2));
        _silent.Start();
    }

    public async Task DisposeAsync()
    {
        foreach (var console in _consoles) await console.DisposeAsync();
        await _eu.DisposeAsync();
        await _us.DisposeAsync();
    }

    public void Dispose()
    {
        _silent.Dispose();
        _euArchive.Dispose();
        _usArchive.Dispose();
    }

    [Fact]
    public async Task A_query_covers_the_domains_that_it_names_or_all_and_says_which()
    {
        using var http = await ConnectAsync("soar");
        Assert.Equal("5 True eu,us", Summarize(await ApiTeam.CallAsync(http, Count)));
        Assert.Equal("5 True eu,us", Summarize(await ApiTeam.CallAsync(http, $"{Count}&domain=us,eu")));
        const string Body = """{"query":"| stats count() as n","domain":"us"}""";
        Assert.Equal("2 True us", Summarize(await ApiTeam.CallAsync(http, "POST /query", Body)));
        Assert.Equal("eu eu eu us us", await DomainsOfEventsAsync(""));
        Assert.Equal("us us", await DomainsOfEventsAsync("&domain=us"));
        Assert.Contains("no domain 'asia'", await FailAsync(http, $"{Count}&domain=asia", 400), StringComparison.Ordinal);
        Assert.Contains("eu is given more than once", await FailAsync(http, $"{Count}&domain=eu,eu", 400), StringComparison.Ordinal);
        Assert.False((await _eu.CallAsync($"{Count}&domain=eu")).TryGetProperty("domains", out _));

        await _consoles[0].DisposeAsync(); // That submits its records.
        _consoles.Clear();
        await Wait.UntilAsync(() => _us.Team.Order.Audit.Count(one => one is { User: "token:soar", Action: "search" }) == 5);

        async Task<string> DomainsOfEventsAsync(string more) => string.Join(
            ' ', (await ApiTeam.CallAsync(http, $"GET /query?query={more}")).GetProperty("rows").EnumerateArray()
                .Select(row => $"{row.GetProperty(DomainField.Name)}").Order());
    }

    [Fact]
    public async Task A_token_has_in_each_domain_only_the_rights_that_it_has_there()
    {
        _us.UseNewToken("local", TokenScopes.EventsRead);
        using var local = await ConnectAsync("local");
        Assert.Matches("^Domain eu was not searched: .*unknown", await FailAsync(local, Count, 503));
        var result = await ApiTeam.CallAsync(local, $"{Count}&partial=true");
        Assert.Equal("2 False us", Summarize(result));
        Assert.Matches(@"\beu\b.*unknown", $"{result.GetProperty("warnings")}");
        Assert.Equal("2 True us", Summarize(await ApiTeam.CallAsync(local, $"{Count}&domain=us")));
        Assert.Matches("^eu: .*unknown", await FailAsync(local, $"{Count}&domain=eu,us&partial=true", 403));
        Assert.Matches(@"(?s)incomplete.*\beu\b.*unknown.*""n"":2", await CallToolAsync(local, "search", "| stats count() as n"));

        _eu.UseNewToken("mixed", TokenScopes.AlarmsWrite, TokenScopes.EventsRead);
        var payments = new QueryToken("other-name", TokenApi.HashOf("massif_mixed"), ["payments"]);
        _us.Team.Decide(DecisionKind.Tokens, $"{new TokenEdit(payments.Name, payments)}");
        using var mixed = await ConnectAsync("mixed");
        Assert.Equal("3 True eu,us", Summarize(await ApiTeam.CallAsync(mixed, Count)));
        Assert.Matches("^us: .*lacks the scope", await FailAsync(mixed, $"POST /alarms/{_us.Raise("web-2")}/ack?domain=us", 403));
        Assert.Matches(@"(?s)incomplete.*\bus\b.*--alarms", await CallToolAsync(mixed, "alarms"));

        _eu.UseNewToken("narrow", TokenScopes.EventsRead);
        _us.UseNewToken("narrow", TokenScopes.AlarmsWrite);
        using var narrow = await ConnectAsync("narrow");
        Assert.Matches("^Domain us was not searched: .*lacks the scope", await FailAsync(narrow, Count, 503));

        _us.Team.Decide(DecisionKind.Tokens, $"{new TokenEdit("local")}");
        await FailAsync(local, Count, 401);
    }

    [Fact]
    public async Task A_revocation_during_a_query_withholds_the_events_of_that_domain()
    {
        using var http = await ConnectAsync("soar");
        var access = _consoles[0].Services.GetRequiredService<TokenAccess>();
        var context = new DefaultHttpContext { Request = { Headers = { Authorization = "Bearer massif_soar" } } };
        await using var connection = new DefaultConnectionContext();
        context.Features.Set<IConnectionItemsFeature>(connection);
        var request = await access.AuthenticateAsync(context, TokenScopes.EventsRead, AcceptedTokens.Confirmed, default);
        Assert.Equal("eu", await access.RunAsync(request, named: null, ReadAsync, default));

        Task<string> ReadAsync(TokenReach reach)
        {
            if (reach.Granted.Count == 2) _us.Team.Decide(DecisionKind.Tokens, $"{new TokenEdit("soar")}");
            return Task.FromResult(string.Join(',', reach.Granted.Select(one => one.Domain.Name)));
        }
    }

    [Fact]
    public async Task A_domain_that_hangs_is_named_and_does_not_delay_requests_for_others()
    {
        using var patient = await ConnectAsync("soar", us => Hanging(us, TimeSpan.FromDays(1)));
        Assert.Equal("3 True eu", Summarize(await ApiTeam.CallAsync(patient, $"{Count}&domain=eu")));
        await ApiTeam.CallAsync(patient, "GET /incidents");

        using var http = await ConnectAsync("soar", us => Hanging(us, TimeSpan.FromMilliseconds(50)));
        var failure = await ApiTeam.CallAsync(http, Count, status: 503);
        Assert.Matches(@"^incomplete .*\bus\b", $"{failure.GetProperty("code")} {failure.GetProperty("error")}");
        Assert.Equal("3 False eu", Summarize(await ApiTeam.CallAsync(http, $"{Count}&partial=true")));
        Assert.Matches("^us: Fewer", await FailAsync(http, "GET /incidents?domain=us", 503));
        Assert.Matches(@"(?s)incomplete.*\bus\b", await CallToolAsync(http, "incidents"));

        ClientOptions Hanging(ClientOptions us, TimeSpan timeout) => us with
        {
            Replicas = [.. us.Replicas.Select(core => core with { Port = ((IPEndPoint)_silent.LocalEndpoint).Port })],
            Timeout = timeout,
            LongestTimeout = timeout,
        };
    }

    [Fact]
    public async Task The_other_routes_work_in_one_domain_and_name_it()
    {
        using var http = await ConnectAsync("soar");
        var (own, other) = (_eu.Raise("web-1"), _us.Raise("web-2"));
        foreach (var route in new[] { "alarms", "incidents" })
        {
            Assert.Equal($"eu/{own}", await ItemAsync($"GET /{route}", "id"));
            Assert.Equal($"us/{other}", await ItemAsync($"GET /{route}?domain=us", "id"));
        }

        Assert.StartsWith("eu: There is no alarm", await FailAsync(http, $"POST /alarms/{other}/close", 404), StringComparison.Ordinal);
        Assert.Equal("us", $"{(await ApiTeam.CallAsync(http, $"POST /alarms/{other}/close?domain=us")).GetProperty("domain")}");
        Assert.Equal("us/closed", await ItemAsync("GET /alarms?domain=us", "state"));
        await ApiTeam.CallAsync(http, "POST /blocks?domain=us", """{"address":"203.0.113.9"}""");
        Assert.Equal("us/203.0.113.9", await ItemAsync("GET /blocks?domain=us", "target"));
        await ApiTeam.CallAsync(http, "PATCH /lists/ours?domain=us", """{"add":["evil.example"]}""");
        Assert.Equal("us/evil.example", await ItemAsync("GET /lists/ours?domain=us", "indicator"));
        Assert.DoesNotContain(_eu.Team.Order.History, entry => entry.Operator.Contains("token:", StringComparison.Ordinal));
        Assert.Contains("one domain", await FailAsync(http, "GET /alarms?domain=eu,us", 400), StringComparison.Ordinal);

        async Task<string> ItemAsync(string line, string member)
        {
            var item = Assert.Single((await ApiTeam.CallAsync(http, line)).GetProperty("items").EnumerateArray());
            return $"{item.GetProperty("domain")}/{item.GetProperty(member)}";
        }
    }

    private static async Task<ApiTeam> StartAsync(string name, TestArchive archive, int events)
    {
        var (api, time) = (await ApiTeam.StartAsync(archive: archive.Open, name: name), DateTimeOffset.UtcNow.AddMinutes(-5));
        var batch = ConsoleFixture.Batch(time, [.. Enumerable.Repeat($"<38>1 {time.UtcDateTime:s}Z host1 shop 7 - - paid", events)]);
        archive.Add(batch);
        archive.Open.Commit(archive.Open.Next + 1);
        api.Team.Replicas.Deliver(1, batch);
        return api;
    }

    private static string Summarize(JsonElement result) => $"{result.GetProperty("rows")[0].GetProperty("n")} "
        + $"{result.GetProperty("complete")} {string.Join(',', result.GetProperty("domains").EnumerateArray())}";

    private static async Task<string> FailAsync(HttpClient http, string line, int status) =>
        $"{(await ApiTeam.CallAsync(http, line, status: status)).GetProperty("error")}";

    private static async Task<string> CallToolAsync(HttpClient http, string tool, string? query = null)
    {
        var options = new HttpClientTransportOptions
        {
            Endpoint = new(http.BaseAddress!, "/mcp"),
            TransportMode = HttpTransportMode.StreamableHttp,
        };
        await using var transport = new HttpClientTransport(options, http);
        await using var client = await McpClient.CreateAsync(transport);
        var result = await client.CallToolAsync(tool, new Dictionary<string, object?> { ["query"] = query });
        return Assert.IsType<TextContentBlock>(result.Content[0]).Text;
    }

    /// <summary>Starts a console with both domains, and returns a client with a token.</summary>
    private async Task<HttpClient> ConnectAsync(string token, Func<ClientOptions, ClientOptions>? changeUs = null)
    {
        var (eu, us) = (OptionsOf(_eu.Team), OptionsOf(_us.Team));
        var console = await ConsoleServer.StartAsync(
            eu with { OtherDomains = [us with { Client = changeUs?.Invoke(us.Client) ?? us.Client }] }, default);
        _consoles.Add(console);
        var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = console.Address };
        http.DefaultRequestHeaders.Authorization = new("Bearer", $"massif_{token}");
        return http;

        static ConsoleOptions OptionsOf(TestTeam team) =>
            new(team.Replicas.Options, new(IPAddress.Loopback, 0), SignInKey.Create()) { Key = team.Key };
    }
}
