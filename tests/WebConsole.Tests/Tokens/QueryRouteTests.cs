using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.Tokens;

namespace Massif.WebConsole.Tests;

/// <summary>The query route of a team console. Three events of host1 are in the channel events, and two of host2 in payments.</summary>
public sealed class QueryRouteTests : IAsyncLifetime, IDisposable
{
    private const string Route = "/api/v1/query", Count = "query=| stats count() as n", Five = """[{"n":5}]""";

    private readonly TestArchive _archive = new();
    private readonly DateTimeOffset _time = DateTimeOffset.UtcNow.AddMinutes(-5);
    private TestTeam _team = null!;
    private HttpClient _http = null!;

    public async Task InitializeAsync()
    {
        _team = await TestTeam.StartAsync(archive: _archive.Open);
        _http = _team.NewBrowser();
        _team.Replicas.Deliver(1, Store(_archive, "host1", 3));
        _team.Replicas.Deliver(2, Store(_archive, "host2", 2));
        UseNewToken("script");
    }

    public async Task DisposeAsync() => await _team.DisposeAsync();

    public void Dispose()
    {
        _http.Dispose();
        _archive.Dispose();
    }

    [Fact]
    public async Task A_URL_a_form_and_JSON_give_the_same_exact_rows_and_are_audited()
    {
        const string Stages = "| eval x = 9007199254740993.1 | stats sum(x) as total by host.name", Query = $"host.name:host1 {Stages}";
        const string Expected = """{"columns":[{"name":"host.name","role":"group"},{"name":"total","role":"value"}],"rows":"""
            + """[{"host.name":"host1","total":27021597764222979.3}],"truncated":false,"complete":true,"notes":[],"warnings":[]}""";
        Assert.Equal(Expected, (await GetAsync($"query={Query}&since=1h")).GetRawText());
        using var form = new FormUrlEncodedContent([new("query", Query)]);
        Assert.Equal(Expected, (await ReadAsync(_http.PostAsync(Route, form), 200)).GetRawText());
        var json = new { query = Query, since = _time.AddMinutes(-1).ToUnixTimeMilliseconds(), until = _time.AddMinutes(1), limit = 1 };
        Assert.Equal(Expected, (await ReadAsync(_http.PostAsJsonAsync(Route, json), 200)).GetRawText());
        Assert.Equal("[]", await RowsAsync("query=&since=1m"));
        Assert.Equal("[]", await RowsAsync("query=&since=0&until=now-1h"));

        await _team.RestartAsync();
        await Wait.UntilAsync(() => _team.Order.Audit.Count == 5);
        Assert.All(_team.Order.Audit, record => Assert.Equal(("token:script", "search"), (record.User, record.Action)));
        Assert.Equal(("host.name:host1", Stages), (_team.Order.Audit[0].Details!["where"], _team.Order.Audit[0].Details!["stages"]));
    }

    [Fact]
    public async Task A_token_without_alarms_looks_up_nothing()
    {
        string[] queries =
        [
            "| eval u=\"ann\" | lookup owners u", "| stats count() by host.name | lookup owners host.name", "| lookup assets host.name",
            "host.name IN [search order | lookup owners host.name | top host.name]",
        ];
        foreach (var query in queries) Assert.Contains("--alarms", $"{await GetAsync($"query={query}", 400)}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Bad_input_is_named()
    {
        UseNewToken("analyst", alarms: true);
        (string Parameters, string Error)[] cases =
        [
            ("", "query: is missing"), ("query=a&from=1h", "'from'"), ("query=a&query=b", "more than once"), ("query=a&limit=0", "limit:"),
            ("query=a&since=soon", "since: 'soon'"), ("query=a&since=1h&until=2h", "before until"), ("query=a&partial=x", "partial:"),
            ("query=a | stats nope(b)", "column 11"), ("query=| lookup assets host.name", "no assets"),
            ("query=| lookup absent source.ip", "absent"),
        ];
        foreach (var (parameters, error) in cases) Assert.Contains(error, $"{await GetAsync(parameters, 400)}", StringComparison.Ordinal);
        foreach (var body in new[] { "{", "[]", """{"query":[]}""", """{"query":"\ud800"}""", new string(' ', 70_000) })
        {
            using var content = new StringContent(body);
            await ReadAsync(_http.PostAsync(Route, content), body.Length > 100 ? 413 : 400);
        }

        await ReadAsync(_http.DeleteAsync(Route), 405);
        Assert.Contains("has the field labels.absent", $"{await GetAsync("query=NOT labels.absent:1")}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_token_opens_only_the_route_and_a_session_does_not()
    {
        using var stranger = _team.NewBrowser();
        foreach (var path in new[] { "/", "/session", "/export?range=1h", $"{Route}/x" })
        {
            using HttpResponseMessage with = await _http.GetAsync(path), without = await stranger.GetAsync(path);
            Assert.Equal((false, without.StatusCode), (with.IsSuccessStatusCode, with.StatusCode));
        }

        using var ann = await _team.SignInAsync("ann", PersonRole.Administrator);
        await ReadAsync(ann.GetAsync($"{Route}?{Count}"), 401);
        await ReadAsync(ann.GetAsync($"{Route}/?{Count}"), 401);
    }

    [Fact]
    public async Task The_cores_enforce_the_channels_and_a_revocation()
    {
        UseNewToken("billing", channels: ["payments"]);
        using var cores = new VotingClient(_team.Replicas.Options);
        Assert.Equal("""[{"n":2}]""", await RowsAsync(Count));
        Assert.Equal(2, (await cores.For("token:billing").SearchAsync(new(), default)).Read()!.Events!.Count);
        Revoke("billing");
        await GetAsync(Count, 401);
        Assert.Null((await cores.For("token:billing").SearchAsync(new(), default)).Json);
    }

    [Fact]
    public async Task An_old_list_does_not_revive_a_token()
    {
        Revoke("script");
        await GetAsync(Count, 401);
        var old = new FakeOrder(_team.Key.Domain);
        var edit = new TokenEdit("script", new("script", TokenApi.HashOf("massif_script"), []));
        Assert.Null(old.Force(new(DecisionKind.Tokens, 1, "operator", DateTimeOffset.UtcNow, $"{edit}", default)));
        _team.Replicas.Replicas[0].Order = _team.Replicas.Replicas[1].Order = old;
        await _team.Replicas.StopAsync(2);
        await GetAsync(Count, 401);
    }

    [Fact]
    public async Task Attempts_with_an_expired_token_are_recorded_up_to_a_limit_of_their_own()
    {
        UseNewToken("brief", DateTimeOffset.UtcNow.AddHours(1));
        Assert.Equal(Five, await RowsAsync(Count));
        _team.Clock.By = TimeSpan.FromHours(1);
        for (var i = 0; i < ConsoleAudit.FailuresMax + 3; i++) await GetAsync(Count, 401);
        using (await _http.PostAsJsonAsync("/join/password", new { key = "guess", password = TestTeam.Password })) { }
        await _team.RestartAsync();
        await Wait.UntilAsync(() => _team.Order.Audit.Count >= ConsoleAudit.FailuresMax + 3);
        Assert.Equal(ConsoleAudit.FailuresMax, _team.Order.Audit.Count(one => one is { User: "token:brief", Action: "sign_in_failed" }));
        Assert.Equal(3, _team.Order.Audit.Single(one => one.Action == AuditAction.Omitted).Counts![AuditAction.SignInFailed]);
    }

    [Fact]
    public async Task A_faulty_core_is_outvoted_and_without_agreement_there_are_no_rows()
    {
        using var forged = new TestArchive();
        Store(forged, "host1", 1);
        Store(forged, "host1", 1);
        _team.Replicas.OwnArchives[0] = forged.Open;
        var result = await GetAsync(Count);
        Assert.Equal(Five, result.GetProperty("rows").GetRawText());
        Assert.StartsWith("core1 returned a different", result.GetProperty("warnings")[0].GetString(), StringComparison.Ordinal);
        await _team.Replicas.StopAsync(3);
        await _team.Replicas.StopAsync(2);
        Assert.Contains("the same result", $"{await GetAsync($"{Count}&partial=true", 503)}", StringComparison.Ordinal);
        await _team.Replicas.StopAsync(1);
        Assert.Contains("list of tokens", $"{await GetAsync(Count, 503)}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("The archive is behind")]
    [InlineData("too few cores can confirm")]
    public async Task A_gap_is_an_error_unless_the_caller_accepts_it(string gap)
    {
        using var ofNewCores = new TestArchive();
        if (gap == "The archive is behind")
        {
            for (var seq = 3UL; seq < 9; seq++) _team.Replicas.Deliver(seq, FakeReplica.Logins(0, 1));
        }
        else
        {
            ofNewCores.Open.SkipTo(_archive.Open.Next);
            _team.Replicas.OwnArchives[2] = _team.Replicas.OwnArchives[3] = ofNewCores.Open;
            await _team.Replicas.StopAsync(1);
        }

        Assert.Contains(gap, $"{await GetAsync(Count, 503)}", StringComparison.Ordinal);
        var partial = await GetAsync($"{Count}&partial=true");
        Assert.False(partial.GetProperty("complete").GetBoolean());
        Assert.Contains(gap, $"{partial.GetProperty("warnings")}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rows_are_cut_off_only_on_request()
    {
        Assert.Equal((5, false), Size(await GetAsync("query=&limit=5")));
        var newest = await GetAsync("query=&limit=1");
        Assert.Equal(((1, true), "host2"), (Size(newest), newest.GetProperty("rows")[0].GetProperty("host.name").GetString()));
        for (var i = 0; i < 10; i++) Store(_archive, "host1", 1_000);
        await GetAsync("query=| table host.name", 422);
        Assert.Equal((10_000, true), Size(await GetAsync("query=&limit=10000")));

        static (int, bool) Size(JsonElement json) =>
            (json.GetProperty("rows").GetArrayLength(), json.GetProperty("truncated").GetBoolean());
    }

    [Fact]
    public async Task Waiting_queries_are_bounded_end_with_their_connection_and_notice_a_revocation()
    {
        const int Places = TokenAccess.RunningPerToken + TokenAccess.WaitingPerToken;
        var cores = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        foreach (var replica in _team.Replicas.Replicas) replica.Silence = cores.Task;
        using var leave = new CancellationTokenSource();
        var calls = Enumerable.Range(0, Places + 1).Select(_ => _http.GetAsync($"{Route}?{Count}", leave.Token)).ToList();
        await ReadAsync(await Task.WhenAny(calls), 429);
        await leave.CancelAsync();

        // An invalid query needs a running place too, but no core.
        await Wait.UntilAsync(async () =>
        {
            using var response = await _http.GetAsync($"{Route}?query=| head x");
            return response.StatusCode == HttpStatusCode.BadRequest;
        }, () => "the abandoned queries keep their places");
        UseNewToken("second");
        calls = [.. Enumerable.Range(0, Places + 1).Select(_ => _http.GetAsync($"{Route}?{Count}"))];
        calls.Remove(await Task.WhenAny(calls));
        Revoke("second");
        cores.SetResult();
        foreach (var call in calls) await ReadAsync(call, 401);
    }

    [Fact]
    public async Task A_token_with_all_its_queries_waiting_leaves_room_for_another()
    {
        const int Places = TokenAccess.RunningPerToken + TokenAccess.WaitingPerToken;
        var first = _http.DefaultRequestHeaders.Authorization;
        UseNewToken("second");
        await ReadAsync(_http.GetAsync($"{Route}?{Count}"), 200);
        var cores = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        foreach (var replica in _team.Replicas.Replicas) replica.Silence = cores.Task;
        using var leave = new CancellationTokenSource();
        var calls = Enumerable.Range(0, Places + 1).Select(_ => _http.GetAsync($"{Route}?{Count}", leave.Token)).ToList();
        await ReadAsync(await Task.WhenAny(calls), 429);

        _http.DefaultRequestHeaders.Authorization = first;
        await ReadAsync(_http.GetAsync($"{Route}?query=| head x"), 400); // An invalid query needs a running place too, but no core.
        await leave.CancelAsync();
        cores.SetResult();
    }

    [Fact]
    public async Task The_requests_of_the_Grafana_dashboard_return_its_columns()
    {
        var dashboard = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "massif-events.json")))!;
        var targets = dashboard["panels"]!.AsArray().Select(panel => panel!["targets"]![0]!).ToList();
        Assert.Equal(["timeseries", "table", "table"], targets.Select(target => $"{target["format"]}"));
        foreach (var (target, filter) in targets.SelectMany(target => new[] { (target, ""), (target, "host.name:host2") }))
        {
            var parameters = target["url_options"]!["params"]!.AsArray().Select(one => $"{one!["key"]}=" + WebUtility.UrlEncode(
                new StringBuilder($"{one["value"]}").Replace("${filter:raw}", filter)
                    .Replace("${__timeFrom}", $"{_time.AddHours(-1).ToUnixTimeMilliseconds()}")
                    .Replace("${__timeTo}", $"{DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()}").ToString()));
            var result = await ReadAsync(_http.GetAsync($"{target["url"]}?{string.Join('&', parameters)}"), 200);
            Assert.Equal("[]", result.GetProperty("warnings").GetRawText());
            foreach (var column in target["columns"]!.AsArray())
            {
                var selector = $"{column!["selector"]}";
                Assert.Matches("^[a-z]+$", selector); // Infinity reads it as a GJSON path, in which . and @ are operators.
                var value = result.GetProperty($"{target["root_selector"]}")[0].GetProperty(selector);
                var type = value.ValueKind == JsonValueKind.Number ? "number" : value.TryGetDateTimeOffset(out _) ? "timestamp" : "string";
                Assert.Equal($"{column["type"]}", type);
            }
        }
    }

    private static async Task<JsonElement> ReadAsync(Task<HttpResponseMessage> call, int status)
    {
        using var response = await call;
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(status == (int)response.StatusCode, $"{response.StatusCode}: {text}");
        var json = JsonElement.Parse(text);
        Assert.Equal(status == 200, json.TryGetProperty("rows", out _));
        return json;
    }

    private Task<JsonElement> GetAsync(string parameters, int status = 200) => ReadAsync(_http.GetAsync($"{Route}?{parameters}"), status);

    private async Task<string> RowsAsync(string parameters) => (await GetAsync(parameters)).GetProperty("rows").GetRawText();

    private void UseNewToken(string name, DateTimeOffset? expires = null, string[]? channels = null, bool? alarms = null)
    {
        var token = new QueryToken(name, TokenApi.HashOf($"massif_{name}"), channels ?? [], expires, alarms);
        _team.Decide(DecisionKind.Tokens, new TokenEdit(name, token).ToString());
        _http.DefaultRequestHeaders.Authorization = new("Bearer", $"massif_{name}");
    }

    private void Revoke(string name) => _team.Decide(DecisionKind.Tokens, new TokenEdit(name).ToString());

    private byte[] Store(TestArchive archive, string host, int events)
    {
        var line = $"<38>1 {_time.UtcDateTime:s}Z {host} shop 7 - - order paid";
        var batch = ConsoleFixture.Batch(_time, [.. Enumerable.Repeat(line, events)]);
        archive.Add(batch);
        archive.Open.Commit(archive.Open.Next + 1);
        return batch;
    }
}
