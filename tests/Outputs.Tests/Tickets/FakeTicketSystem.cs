using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Web;
using Massif.Outputs.Tests.Destinations.Http;

namespace Massif.Outputs.Tests.Tickets;

internal sealed record FakeTicket(string Id, JsonNode Fields, string Text, DateTimeOffset Indexed)
{
    public required string Title { get; set; }

    public List<string> Comments { get; } = [];

    public bool IsClosed { get; set; }
}

/// <summary>The parts of five APIs that tickets use, with their authentication, required fields, types and lengths.</summary>
internal sealed class FakeTicketSystem(string kind, TimeProvider time)
{
    private int _number;

    public List<FakeTicket> Tickets { get; } = [];

    public TimeSpan SearchLag { get; set; }

    /// <summary>Whether the account can see its project. Otherwise searches are empty, and tickets seem not to exist.</summary>
    public bool HasAccess { get; set; } = true;

    /// <summary>ServiceNow's access rules for work notes. It ignores a field that it may not write, and omits an unreadable one.</summary>
    public (bool CanRead, bool CanWrite) WorkNotes { get; set; } = (true, true);

    public Reply Answer(Request request)
    {
        var authorization = kind is "cloud" or "servicenow" ? $"Basic {Convert.ToBase64String("bot:secret"u8)}" : "Bearer secret";
        if (request.Headers.GetValueOrDefault("Authorization") != authorization) return new(401);
        var isJson = request.Headers.GetValueOrDefault("Content-Type")?.Split(';')[0] == "application/json";
        if (request.Method != "GET" && (!isJson || request.Headers.ContainsKey("Content-Encoding"))) return new(415);
        var (url, body) = (request.Path.Split('?'), JsonNode.Parse(isJson ? request.Body : "{}")!);
        var (path, query) = (url[0].Split('/')[1..], HttpUtility.ParseQueryString(url.ElementAtOrDefault(1) ?? ""));
        try
        {
            return (kind, path) switch
            {
                ("cloud", ["rest", "api", "3", ..]) or ("jira", ["rest", "api", "2", ..]) => Jira(request.Method, path[3..], body),
                ("servicenow", ["api", "now", "table", "incident", .. var rest]) =>
                    ServiceNow(request.Method, rest, body, showsJournal: query["sysparm_display_value"] == "true"),
                ("thehive", ["api", "v1", .. var rest]) => TheHive(request.Method, rest, body),
                ("gitlab", _) when !HasAccess => new(404),
                ("gitlab", ["api", "v4", "projects", "soc%2Fcases"]) => Json(new { id = 7 }),
                ("gitlab", ["api", "v4", "projects", "soc%2Fcases", "issues", .. var rest]) =>
                    GitLab(request.Method, rest, body, query["search"]),
                _ => new(404),
            };
        }
        catch (KeyNotFoundException)
        {
            return new(404);
        }
        catch (InvalidOperationException failure)
        {
            return Json(new { message = failure.Message }, 400);
        }
    }

    private static Reply Json(object value, int status = 200) => new(status, System.Text.Json.JsonSerializer.Serialize(value));

    private static void Require(bool condition, string message)
    {
        if (!condition) throw new InvalidOperationException(message);
    }

    private static string Text(JsonNode? node, int max)
    {
        var text = (string?)node ?? "";
        Require(text.Length > 0 && text.Length <= max && (max > 512 || !text.Contains('\n')), "invalid text");
        return text;
    }

    private Reply Jira(string method, string[] path, JsonNode body)
    {
        static object Status(bool isDone) => new { statusCategory = new { key = isDone ? "done" : "new" } };
        switch (method, path)
        {
            case ("GET", ["mypermissions"]):
                return Json(new { permissions = new { BROWSE_PROJECTS = new { havePermission = HasAccess } } });
            case ("POST", ["search", .. var rest]):
                if (kind == "cloud" != rest is ["jql"]) return new(410);
                var label = Regex.Match((string)body["jql"]!, "labels = \"(.+?)\"").Groups[1].Value;
                var found = Indexed().Where(one => one.Fields["labels"]!.AsArray().GetValues<string>().Contains(label));
                return Json(new { issues = found.Select(it => new { key = it.Id, fields = body["fields"] is null ? null : it.Fields }) });
            case ("POST", ["issue"]):
                var fields = body["fields"]!;
                Require((string?)fields["project"]?["key"] == "SOC" && (string?)fields["issuetype"]?["name"] == "Task", "invalid type");
                var issue = Add($"SOC-{++_number}", fields, Text(fields["summary"], 255), Rich(fields["description"]));
                return Json(new { key = issue.Id }, 201);
            case ("GET", ["issue", var id]): return Json(new { fields = new { status = Status(Get(id).IsClosed) } });
            case ("PUT", ["issue", var id]):
                Require(!Get(id).IsClosed, "the issue is not editable");
                Get(id).Title = Text(body["fields"]!["summary"], 255);
                return new(204);
            case ("GET", ["issue", var id, "comment"]): return Json(new { comments = Get(id).Comments });
            case ("POST", ["issue", var id, "comment"]): return Comment(id, Rich(body["body"]));
            case ("GET", ["issue", var id, "transitions"]):
                return Json(new { transitions = new[] { new { id = Get(id).IsClosed ? "3" : "5", to = Status(!Get(id).IsClosed) } } });
            case ("POST", ["issue", var id, "transitions"]):
                Require((string?)body["transition"]?["id"] == (Get(id).IsClosed ? "3" : "5"), "invalid transition");
                Get(id).IsClosed ^= true;
                return new(204);
            default: return new(405);
        }
    }

    private string Rich(JsonNode? node)
    {
        if (kind == "jira") return Text(node, 32_767);
        Require((string?)node?["type"] == "doc" && (int?)node?["version"] == 1, "not an Atlassian document");
        return string.Join('\n', node!["content"]!.AsArray().Select(block => Text(block!["content"]![0]!["text"], 32_767)));
    }

    private Reply ServiceNow(string method, string[] path, JsonNode body, bool showsJournal)
    {
        JsonObject Row(FakeTicket one)
        {
            var fields = new JsonObject
            {
                ["sys_id"] = one.Id,
                ["number"] = $"INC{one.Id}",
                ["correlation_id"] = (string?)one.Fields["correlation_id"],
                ["state"] = one.IsClosed ? "6" : "2",
            };
            if (WorkNotes.CanRead) fields["work_notes"] = showsJournal ? string.Join('\n', one.Comments) : "";
            return fields;
        }

        static Reply Failed(string detail) => Json(new { error = new { message = "Operation Failed", detail } }, 403);
        switch (method, path)
        {
            case (_, []) when !HasAccess: return Json(new { error = new { message = "User Not Authorized" } }, 403);
            case ("GET", []): return Json(new { result = Indexed().Select(Row) }); // As for a query that it ignores.
            case ("POST", []):
                var key = Text(body["sys_id"], 32);
                if (Tickets.Exists(one => one.Id == key)) return Failed("Error during insert");
                var row = Row(Add(key, body, Text(body["short_description"], 160), Text(body["description"], 4_000)));
                return Json(new { result = row }, 201);
            case ("GET" or "PATCH", [var id]):
                if ((string?)body["state"] == "6" && ((string?)body["close_code"] != "Solution provided" || body["close_notes"] is null))
                    return Failed("Data Policy Exception: Resolution code");
                if (body["work_notes"] is { } note && WorkNotes.CanWrite) Comment(id, (string)note!);
                return Json(new { result = Row(Change(id, body["short_description"], 160, body["state"], "6")) });
            default: return new(405);
        }
    }

    private Reply TheHive(string method, string[] path, JsonNode body)
    {
        static object Case(FakeTicket one) =>
            new { _id = one.Id, number = one.Id, tags = one.Fields["tags"], stage = one.IsClosed ? "Closed" : "New" };
        Require((int?)body["severity"] is null or (>= 1 and <= 4), "invalid severity");
        switch (method, path)
        {
            case ("GET", ["user", "current"]): return Json(new { permissions = new[] { HasAccess ? "manageCase/update" : "manageUser" } });
            case ("POST", ["query"]) when body["query"]![0]!["idOrName"] is { } id:
                return Json(Get((string)id!).Comments.Select(message => new { message }));
            case ("POST", ["query"]):
                var tag = (string)body["query"]![1]!["_eq"]!["_value"]!;
                return Json(Indexed().Where(one => one.Fields["tags"]!.AsArray().GetValues<string>().Contains(tag)).Select(Case));
            case ("POST", ["case"]):
                return Json(Case(Add($"~{++_number}", body, Text(body["title"], 512), Text(body["description"], 1 << 20))), 201);
            case ("GET", ["case", var id]): return Json(Case(Get(id)));
            case ("PATCH", ["case", var id]):
                Change(id, body["title"], 512, body["status"], "Indeterminate");
                return new(204);
            case ("POST", ["case", var id, "comment"]): return Comment(id, Text(body["message"], 1 << 20));
            default: return new(405);
        }
    }

    private Reply GitLab(string method, string[] path, JsonNode body, string? search)
    {
        static object Issue(FakeTicket one) =>
            new { iid = int.Parse(one.Id, CultureInfo.InvariantCulture), web_url = $"issues/{one.Id}", description = one.Text };
        Require((string?)body["state_event"] is null or "close" or "reopen", "invalid state_event");
        return (method, path) switch
        {
            ("GET", []) => Json(Indexed().Where(one => one.Text.Contains(search!, StringComparison.OrdinalIgnoreCase)).Select(Issue)),
            ("POST", []) => Json(Issue(Add($"{++_number}", body, Text(body["title"], 255), Text(body["description"], 1 << 20))), 201),
            ("PUT", [var id]) => Json(Issue(Change(id, body["title"], 255, body["state_event"], "close"))),
            ("GET", [var id, "notes"]) => Json(Get(id).Comments.Select(text => new { body = text })),
            ("POST", [var id, "notes"]) => Comment(id, Text(body["body"], 1_000_000)),
            _ => new(405),
        };
    }

    private IEnumerable<FakeTicket> Indexed() => Tickets.Where(one => HasAccess && one.Indexed <= time.GetUtcNow());

    private FakeTicket Get(string id) => Tickets.Find(one => HasAccess && one.Id == id) ?? throw new KeyNotFoundException();

    private FakeTicket Add(string id, JsonNode fields, string title, string text)
    {
        Tickets.Add(new(id, fields, text, time.GetUtcNow() + SearchLag) { Title = title });
        return Tickets[^1];
    }

    private FakeTicket Change(string id, JsonNode? title, int titleMax, JsonNode? state, string closed)
    {
        if (title is not null) Get(id).Title = Text(title, titleMax);
        if (state is not null) Get(id).IsClosed = (string?)state == closed;
        return Get(id);
    }

    private Reply Comment(string id, string text)
    {
        Get(id).Comments.Add(text);
        return new(201, "{}");
    }
}
