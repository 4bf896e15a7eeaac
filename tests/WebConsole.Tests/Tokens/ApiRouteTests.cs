using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Tests;

/// <summary>What programs change through a console.</summary>
public sealed class ApiRouteTests
{
    private const string Block = """{"address":"203.0.113.9"}""";

    [Fact]
    public async Task A_retry_happens_once_and_gets_the_same_response_also_after_a_restart()
    {
        await using var api = await ApiTeam.StartAsync();
        var id = api.Raise("web-1");
        (string Line, string? Body)[] requests =
        [
            ($"POST /incidents/{id}/comment", """{"text":"SEC-17"}"""), ($"POST /alarms/{id}/close", null), ("POST /blocks", Block),
            ("DELETE /blocks/203.0.113.9", null), ("PATCH /lists/ours", """{"add":["203.0.113.9"],"for":"1d"}"""),
            ("POST /incidents", """{"title":"Reported by phone"}"""),
        ];
        var first = new List<string>();
        foreach (var (line, body) in requests)
        {
            var racing = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => api.CallAsync(line, body, key: line)));
            first.Add(Assert.Single(racing.Select(answer => $"{answer}").Distinct()));
        }

        await api.Team.RestartAsync();
        foreach (var ((line, body), answer) in requests.Zip(first)) Assert.Equal(answer, $"{await api.CallAsync(line, body, key: line)}");
        Assert.Equal(requests.Length, api.Team.Order.History.Count(entry => entry.Operator == "console1/token:soar"));

        await api.CallAsync($"POST /alarms/{id}/ack", null, 409);
        var other = await api.CallAsync("POST /blocks", """{"address":"203.0.113.8"}""", 422, key: "POST /blocks");
        Assert.Equal("key_reused", $"{other.GetProperty("code")}");
        api.UseNewToken("other", TokenScopes.BlocksWrite);
        await api.CallAsync("POST /blocks", """{"address":"203.0.113.8"}""", key: "POST /blocks");
    }

    [Fact]
    public async Task Racing_edits_of_a_list_lose_nothing_and_pages_have_each_entry_once()
    {
        await using var api = await ApiTeam.StartAsync();
        string[] addresses = [.. Enumerable.Range(1, 7).Select(number => $"198.51.100.{number}")];
        await Task.WhenAll(addresses.Select(address => api.CallAsync("PATCH /lists/ours", $$"""{"add":["{{address}}"]}""")));
        await api.CallAsync("PATCH /lists/ours", """{"remove":["198.51.100.1","198.51.100.99"]}""");
        var (found, next) = (new List<string>(), "");
        while (next is not null)
        {
            var page = await api.CallAsync($"GET /lists/ours?limit=4&after={next}");
            found.AddRange(ValuesOf(page, "indicator"));
            next = page.TryGetProperty("next", out var cursor) ? cursor.GetString() : null;
        }

        Assert.Equal(addresses[1..], found);
    }

    [Fact]
    public async Task A_cursor_follows_the_alarms_although_a_core_lists_others()
    {
        await using var api = await ApiTeam.StartAsync();
        api.Team.Replicas.Replicas[0].ListsOrderedAlarms = false;
        for (var batch = 1; batch <= 5; batch++) api.Team.Replicas.Deliver((ulong)batch, FakeReplica.Logins(100 * batch, 2), at: 0);
        string[] ids = [api.Raise("web-1"), api.Raise("web-2")];
        var first = await api.CallAsync("GET /alarms?limit=1");
        var second = await api.CallAsync($"GET /alarms?after={first.GetProperty("next")}");
        Assert.Equal(ids, ValuesOf(first, "id").Concat(ValuesOf(second, "id")));
        var later = api.Raise("web-3");
        Assert.Equal([later], ValuesOf(await api.CallAsync($"GET /alarms?after={second.GetProperty("next")}"), "id"));
    }

    [Fact]
    public async Task What_needs_a_second_person_or_an_approval_waits_with_202()
    {
        await using var api = await ApiTeam.StartAsync(new(new Dictionary<string, ApprovalRule> { ["alarms"] = new(1, 0) }));
        var (id, comment) = (api.Raise("web-1"), """{"text":"SEC-17"}""");
        var waiting = await api.CallAsync($"POST /alarms/{id}/comment", comment, 202, "run-1");
        Assert.Equal($"{waiting}", $"{await api.CallAsync($"POST /alarms/{id}/comment", comment, 202, "run-1")}");
        var domain = api.Team.Key.Domain;
        var proposal = Assert.Single(new ProposalFolder(Path.Combine(api.Team.Files, "proposals"), domain).Read());
        Assert.Equal(RejectionCodes.NeedsApproval, api.Team.Order.Decide(proposal.ToBytes())?.Code);
        Assert.Null(api.Team.Order.Decide(ApprovalSignatures.Add(domain, proposal, "operator", api.Team.OperatorKey).ToBytes()));
        await api.CallAsync($"POST /alarms/{id}/comment", comment, 200, "run-1");

        api.Team.Decide(DecisionKind.Commands, "do: policy\nnever: [203.0.113.128/25]\n");
        await api.CallAsync("POST /blocks", """{"address":"203.0.113.200"}""", 422);
        api.UseNewToken("careful", TokenScopes.BlocksPropose);
        var block = await api.CallAsync("POST /blocks", Block, 202);
        var listed = await api.CallAsync("GET /blocks");
        Assert.Equal([$"{block.GetProperty("id")}", "proposed"], ValuesOf(listed, "id").Concat(ValuesOf(listed, "state")));
    }

    [Fact]
    public async Task Every_error_is_JSON_that_names_the_cause_and_changes_nothing()
    {
        await using var api = await ApiTeam.StartAsync();
        var (id, absent) = (api.Raise("web-1"), new string('0', 32));
        (string Line, string? Body, int Status, string Error)[] cases =
        [
            ("GET /nothing", null, 404, "no such route"), ("PUT /blocks", null, 405, "GET or POST"),
            ("GET /alarms?after=x", null, 400, "after:"), ("GET /alarms?since=1h", null, 400, "'since'"),
            ("GET /incidents?limit=0", null, 400, "limit must"), ("GET /alarms/1db601", null, 400, "32 hex"),
            ($"POST /alarms/{absent}/ack", null, 404, "no alarm"), ($"POST /incidents/{absent}/ack", null, 404, "no such incident"),
            ($"POST /alarms/{id}/close", """{"verdict":"odd"}""", 400, "true_positive"), ($"POST /alarms/{id}/comment", "{}", 400, "text:"),
            ($"POST /alarms/{id}/comment", """{"text":"\ud800"}""", 400, "text"), ($"POST /incidents/{id}/attach", "{}", 400, "1 to 100"),
            ("POST /blocks", "{", 400, "not valid JSON"), ("POST /blocks", "[]", 400, "JSON object"),
            ("POST /blocks", new(' ', 70_000), 413, "too large"), ("POST /blocks", """{"adress":"x"}""", 400, "'adress'"),
            ("POST /blocks", """{"address":7}""", 400, "address:"), ("POST /blocks", """{"address":"example.org"}""", 400, "address:"),
            ("POST /blocks", """{"address":"203.0.113.9","for":"1s"}""", 400, "for:"), ("DELETE /blocks/203.0.113.0/28", null, 404, "/28"),
            ("PATCH /lists/absent", """{"add":["192.0.2.1"]}""", 404, "ours"), ("PATCH /lists/ours", "{}", 400, "Specify"),
            ("PATCH /lists/ours", """{"add":["192.0.2.1","a b"]}""", 400, "'a b'"),
            ("PATCH /lists/ours", """{"add":["10.0.0.0/8"]}""", 400, "private"), ("PATCH /lists/ours", """{"add":[null]}""", 400, "null"),
            ("PATCH /lists/ours", """{"add":["192.0.2.1"],"remove":["192.0.2.1"]}""", 400, "both"),
        ];
        foreach (var (line, body, status, error) in cases)
            Assert.Contains(error, $"{(await api.CallAsync(line, body, status)).GetProperty("error")}", StringComparison.Ordinal);

        api.UseNewToken("narrow", "lists:write:other");
        foreach (var line in new[] { "GET /query?query=a", "GET /alarms", "GET /lists/ours", "PATCH /lists/ours", "POST /blocks" })
            Assert.Contains("lacks the scope", $"{await api.CallAsync(line, status: 403)}", StringComparison.Ordinal);
        api.Http.DefaultRequestHeaders.Authorization = null;
        await api.CallAsync("GET /openapi.json", status: 401);
        Assert.DoesNotContain(api.Team.Order.History, entry => entry.Operator.Contains("token:", StringComparison.Ordinal));
    }

    private static IEnumerable<string> ValuesOf(JsonElement page, string member) =>
        page.GetProperty("items").EnumerateArray().Select(item => $"{item.GetProperty(member)}");
}
