using System.Text;
using System.Text.Json;
using Massif.Events;

namespace Massif.Cli.Tests;

/// <summary><c>massif sources</c>, on four cores.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class SourceListTests : OperatorCommands
{
    private const string Json = """{"message":"Größe","file":"/src/main.go"}""";
    private const string Plain = "no parser knows this long line of an application";

    [Fact]
    public async Task Files_are_told_apart_with_their_size_and_state()
    {
        var now = DateTimeOffset.UtcNow;
        var batch = new BatchBuilder();
        Add(batch, now.AddHours(-3), Plain, draft =>
        {
            draft.AddAttribute("file"u8, "/var/log/old.log"u8);
            draft.AddAttribute("clock_offset_s"u8, -9 * 3600);
            draft.AddAttribute("clock_zone"u8, "+09:00 learned"u8);
        });
        Add(batch, now.AddHours(-2), "silent", draft =>
        {
            (draft.Dataset, draft.Action) = (Datasets.Massif, EventActions.SourceSilent);
            draft.AddAttribute("origin"u8, "/var/log/old.log"u8);
            draft.AddAttribute("source_dataset"u8, "generic"u8);
        });
        Add(batch, now, Json, draft => ParseJson(draft, "/var/log/app.json"u8, EventTransport.None));
        Add(batch, now, Json, draft => ParseJson(draft, "/var/log/app.json"u8, EventTransport.None));
        Add(batch, now, "{}", draft => ParseJson(draft, "/src/main.go"u8, EventTransport.Tcp));
        Deliver(1, batch.Build());
        await ArchiveAsync(last: 1);
        foreach (var replica in Replicas) replica.Order = new(Configs[0].Domain);

        string[] bySize = ["/var/log/app.json 2 2 0 86 sending", "/var/log/old.log 1 1 1 48 silent", " 1 1 0 2 sending"];
        Assert.Equal(bySize, await ListAsync("--sort", "bytes"));
        Assert.Equal(bySize[1], (await ListAsync("--sort", "quiet"))[0]);
        Assert.Equal(["/var/log/old.log 1 1 1 48 "], await ListAsync("--until", "1h"));

        var (_, table, _) = await RunAsync("sources");
        Assert.Matches("^host +application +address +edge +datasets +events +generic_events +last_seen +unparsed", table);
        Assert.Matches("\nweb-1 .* 48 +3 h +silent +/var/log/old.log +9 h behind, \\+09:00 learned\n", table);
        var (_, _, note) = await RunAsync("sources", "--since", "1h");
        Assert.Contains("omit --since", note, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Hosts_that_lack_audit_rules_are_named()
    {
        var (now, batch) = (DateTimeOffset.UtcNow, new BatchBuilder());
        void Log(string host, string dataset, string action, double hoursAgo = 0, string? key = null) =>
            Add(batch, now.AddHours(-hoursAgo), action, draft =>
            {
                (draft.Dataset, draft.Action) = (EventWord.Of(dataset), EventWord.Of(action));
                draft.SetText(EventField.Host, Encoding.UTF8.GetBytes(host));
                if (key is null) return;
                draft.AddAttribute("syscall"u8, "59"u8);
                draft.SetText(EventField.RuleName, Encoding.UTF8.GetBytes(key));
            });
        Log("removed", "auditd", "command", hoursAgo: 7, key: "massif-command");
        Log("removed", "auditd", "login");
        Log("none", "sudo", "command");
        Log("own", "auditd", "command", key: "exec");
        Log("shipped", "auditd", "command", key: "massif-command");
        Log("shipped", "sshd", "login");
        Log("switch", "cisco.ios", "login");
        Deliver(1, batch.Build());
        await ArchiveAsync(last: 1);
        foreach (var replica in Replicas) replica.Order = new(Configs[0].Domain);

        var (_, output, notes) = await RunAsync("sources", "--json");
        var gaps = output.TrimEnd().Split('\n').Select(line => JsonElement.Parse(line))
            .Select(row => row.TryGetProperty("missing_audit_rules", out var gap) ? $"{row.GetProperty("host")} {gap}" : null);
        Assert.Equal(["none commands", "own files", "removed commands"], gaps.OfType<string>());
        Assert.Contains("Missing audit rules on none, removed: no commands", notes, StringComparison.Ordinal);
        Assert.Contains("-k massif-command", (await InProcess.RunAsync(["sources", "audit-rules"])).Output, StringComparison.Ordinal);
    }

    private static void ParseJson(EventDraft draft, ReadOnlySpan<byte> file, EventTransport transport)
    {
        (draft.ParserName, draft.Transport) = (EventWord.Of("json"), transport);
        draft.AddAttribute("file"u8, file);
    }

    private static void Add(BatchBuilder batch, DateTimeOffset time, string line, Action<EventDraft> change)
    {
        var draft = new EventDraft();
        draft.Reset(Encoding.UTF8.GetBytes(line));
        draft.TimeObserved = time.ToUnixTimeMilliseconds() * 1_000_000;
        draft.SetText(EventField.Host, "web-1"u8);
        change(draft);
        Assert.True(batch.TryAdd(draft));
    }

    private async Task<string[]> ListAsync(params string[] options)
    {
        var (code, output, error) = await RunAsync(["sources", "--json", .. options]);
        Assert.True(code == 0, error);
        string[] columns = ["file", "events", "generic_events", "unparsed", "bytes", "state"];
        var rows = output.TrimEnd().Split('\n').Select(line => JsonElement.Parse(line));
        return [.. rows.Select(row => string.Join(' ', columns.Select(name => row.TryGetProperty(name, out var value) ? $"{value}" : "")))];
    }
}
