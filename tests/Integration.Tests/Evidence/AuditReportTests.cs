using System.Text;
using System.Text.Json;
using Massif.Client;
using Massif.Ledger;

namespace Massif.Integration.Tests.Evidence;

[Trait(Tier.Name, Tier.System)]
public sealed class AuditReportTests
{
    private const string Rules = "rules: [{id: one, version: 1, title: One, where: event.outcome == failure, key: [source.ip]}]\n";

    [Fact]
    public async Task Four_cores_sign_what_happened_and_no_edit_verifies()
    {
        await using var it = new LiveDomain(options => options with { Relays = 0 });
        await it.StartAllHereAsync();
        var file = it.At("audit");
        await RunAsync(it, 0, "report", "audit", "--since", "30d", "--out", file);
        Assert.Contains("VALID: audit report", await RunAsync(it, 0, "verify", file), StringComparison.Ordinal);

        await File.WriteAllTextAsync(it.At("new.yaml"), Rules);
        await RunAsync(it, 0, "rules", "apply", it.At("new.yaml"), "--yes");
        await Senders.SendAsync(it.Listener("syslog-tcp"),
        [
            "<38>1 - db-1 sshd 1 - - Failed password for u1 from 198.51.100.1 port 4000 ssh2",
            "<38>1 - db-2 sshd 1 - - Failed password for <script>x from 198.51.100.2 port 4000 ssh2",
            "<38>1 - db-2 sshd 1 - - bystander",
        ]);
        await Wait.UntilAsync(async () => (await it.Client.GetAlarmsAsync(default)).Alarms.Count == 2, () => "two alarms");
        await it.ArchivedAsync("bystander", 1);
        var alarm = (await it.Client.GetAlarmsAsync(default)).Alarms.MinBy(one => one.Key[0].Value)!.Id;
        await RunAsync(it, 0, "incident", "ack", alarm);
        await RunAsync(it, 0, "incident", "close", alarm, "--verdict", "benign");
        await RunAsync(it, 0, "hold", "add", "case", "--since", "1d", "--reason", "<script>alert(1)</script>");

        var report = JsonElement.Parse((await RunAsync(it, 0, "report", "audit", "--json", "--out", file)).Split('\n')[0]);
        Assert.Equal(["db-1 sshd 1", "db-2 sshd 2"], Rows("sources", "host", "application", "events"));
        Assert.Equal(["3"], Rows("totals", "events"));
        Assert.Contains("started massif edge1: edge started", Rows("restarts", "action", "message"));
        Assert.Equal(["0 False"], Rows("retention", "days_kept", "ever_deleted_early"));
        Assert.Equal(["<script>alert(1)</script>"], Rows("holds", "reason"));
        Assert.Equal(["operator rules", "operator holds"], Rows("changes", "who", "kind"));
        Assert.Contains("operator 4", Rows("people", "who", "decisions"));
        Assert.Equal(["open   ", "closed operator operator benign"], Rows("incidents", "state", "acknowledged_by", "closed_by", "verdict"));

        await RunAsync(it, 0, "ledger", "policy", "--out", it.At("policy"));
        var html = await File.ReadAllTextAsync(file);
        Assert.DoesNotContain("<script", html, StringComparison.Ordinal);
        Assert.Equal(0, await VerifyAsync(html.ReplaceLineEndings("\r\n") + "\r\n"));
        for (var at = 0; at < html.Length; at += html.Length / 100)
            Assert.Equal((at, 1), (at, await VerifyAsync($"{html[..at]}{(char)(html[at] ^ 1)}{html[(at + 1)..]}")));
        var signed = AuditFile.Parse(html);
        AuditFile[] forgeries =
        [
            signed with { Page = signed.Page.Replace("db-1", "db-9", StringComparison.Ordinal) },
            signed with { Data = signed.Data.Replace("db-1", "db-9", StringComparison.Ordinal) },
            signed with { Signatures = [.. signed.Signatures.Take(2)] },
        ];
        foreach (var forged in forgeries) Assert.Equal(1, await VerifyAsync($"{forged}"));
        Assert.Equal(1, await VerifyAsync(html + "<p>All is well.</p>"));

        List<string> Rows(string table, params string[] columns) =>
        [
            .. from part in report.GetProperty("parts").EnumerateArray()
               from one in part.GetProperty("tables").EnumerateArray()
               where one.GetProperty("id").GetString() == table
               from row in one.GetProperty("rows").EnumerateArray()
               select string.Join(' ', columns.Select(column => row.GetProperty(column))),
        ];

        async Task<int> VerifyAsync(string text)
        {
            await File.WriteAllTextAsync(it.At("copy.html"), text, Encoding.UTF8);
            return (await InProcess.RunAsync("verify", it.At("copy.html"), "--policy", it.At("policy"))).Code;
        }
    }

    [Fact]
    public async Task One_core_signs_a_report_and_states_what_was_erased()
    {
        await using var it = new LiveDomain(options => options with { Replicas = 1, Relays = 0 });
        await it.StartAllHereAsync();
        var file = it.At("audit.json");
        await RunAsync(it, 0, "report", "audit", "--since", "30d", "--out", file);
        await RunAsync(it, 0, "verify", file, "--audit");

        await File.WriteAllTextAsync(it.At("new.yaml"), Rules);
        await RunAsync(it, 0, "rules", "apply", it.At("new.yaml"), "--yes");
        await Senders.SendAsync(
            it.Listener("syslog-tcp"), ["<38>1 - db sshd 1 - - Failed password for u from 198.51.100.1 port 4000 ssh2"]);
        await Wait.UntilAsync(async () => (await it.Client.GetAlarmsAsync(default)).Alarms.Count == 1, () => "an alarm");
        await RunAsync(it, 0, "ledger", "erase", (await it.Client.GetAlarmsAsync(default)).Alarms[0].Id, "--yes");
        Assert.Matches("INCOMPLETE: .*erased", await RunAsync(it, 1, "report", "audit", "--out", file));
        Assert.Matches("INCOMPLETE: .*erased", await File.ReadAllTextAsync(file));
        Assert.Matches("INCOMPLETE: .*erased", await RunAsync(it, 1, "verify", file));
        await RunAsync(it, 0, "verify", file, "--allow-incomplete");
    }

    [Fact]
    public async Task A_tenants_report_has_the_changes_of_its_keys_and_retention_and_none_of_another()
    {
        await using var it = new LiveDomain(options => options with { Replicas = 1, Relays = 0 });
        await it.StartAllHereAsync();
        await RunAsync(it, 0, "tenant", "add", "acme", "--yes");
        await RunAsync(it, 0, "tenant", "add", "rival", "--yes");
        await RunAsync(it, 0, "domain", "add", "operator", "ann", "--tenant", "acme", "--yes");
        await RunAsync(it, 0, "retention", "set", "90d", "--tenant", "acme", "--yes");
        await RunAsync(it, 0, "report", "audit", "--tenant", "acme", "--out", it.At("audit"));
        var html = await File.ReadAllTextAsync(it.At("audit"));
        Assert.Matches(@"keys: none[\s\S]*keys: ann \(analyst\)[\s\S]*retention: 90", html);
        Assert.DoesNotContain("rival", html, StringComparison.Ordinal);
    }

    private static async Task<string> RunAsync(LiveDomain it, int expected, params string[] words)
    {
        var (code, output, error) = await Task.Run(() => InProcess.RunAsync([.. words, "--domain", it.Home]));
        Assert.True(code == expected, $"{string.Join(' ', words)}: {code} {output}{error}");
        return output + error;
    }
}
