using System.Text;
using System.Text.Json;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.WebConsole.Tests;

/// <summary>A team console whose cores have the empty list ours, and a client with a token that has every scope.</summary>
internal sealed class ApiTeam(TestTeam team) : IAsyncDisposable
{
    public TestTeam Team => team;

    public HttpClient Http { get; } = team.NewBrowser();

    public static async Task<ApiTeam> StartAsync(
        ApprovalRules? approvals = null, Archive.EventArchive? archive = null, string name = "test")
    {
        var api = new ApiTeam(await TestTeam.StartAsync(archive: archive, approvals: approvals, name: name));
        foreach (var replica in api.Team.Replicas.Replicas) replica.ListsOrderedAlarms = true;
        api.Team.Decide(DecisionKind.Intel, $"{new IntelEdit("ours", "", [])}");
        api.UseNewToken("soar", [.. TokenScopes.All]);
        return api;
    }

    public void UseNewToken(string name, params string[] scopes)
    {
        team.Decide(DecisionKind.Tokens, $"{new TokenEdit(name, new(name, TokenApi.HashOf($"massif_{name}"), [], Scopes: scopes))}");
        Http.DefaultRequestHeaders.Authorization = new("Bearer", $"massif_{name}");
    }

    /// <summary>Raises an alarm, and returns its ID, which is also that of its incident.</summary>
    public string Raise(string host) => team.Order.Query(state =>
    {
        var time = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() * 1_000_000;
        var alarm = Alarm.Of(BuiltInRule.NodeDown, host, time);
        foreach (var application in state.Applications) application.BeginCut(time);
        state.Correlation.OnAlarm(alarm);
        foreach (var application in state.Applications) application.EndCut();
        return $"{alarm.Id}";
    });

    /// <summary>Sends a request such as <c>GET /alarms</c>, and returns the JSON of a response with the expected status.</summary>
    public Task<JsonElement> CallAsync(string line, string? body = null, int status = 200, string? key = null) =>
        CallAsync(Http, line, body, status, key);

    /// <summary>The same, with the client of another console.</summary>
    public static async Task<JsonElement> CallAsync(HttpClient http, string line, string? body = null, int status = 200, string? key = null)
    {
        using var request = new HttpRequestMessage(new(line.Split(' ')[0]), $"/api/v1{line.Split(' ', 2)[1]}");
        if (body is not null) request.Content = new StringContent(body, Encoding.UTF8, "application/json");
        if (key is not null) request.Headers.Add("Idempotency-Key", key);
        using var response = await http.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True((int)response.StatusCode == status, $"{line}: {(int)response.StatusCode} {text}");
        Assert.Equal("application/json", response.Content.Headers.ContentType?.MediaType);
        return JsonElement.Parse(text);
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await team.DisposeAsync();
    }
}
