using System.Text;
using System.Text.Json;
using Massif.Client;

namespace Massif.Integration.Tests.Evidence;

[Trait(Tier.Name, Tier.System)]
public sealed class CaseReportTests
{
    private const string Note = "=1+1 <script>alert(1)</script>\u001b[2J\nnext:";

    [Fact]
    public async Task A_worked_case_is_shown_kept_and_proved_offline()
    {
        await using var it = new LiveDomain(options => options with { Replicas = 1, Relays = 0 });
        await it.StartAllHereAsync();
        await File.WriteAllTextAsync(
            it.At("new.yaml"), "rules: [{id: one, version: 1, title: One, where: event.outcome == failure, key: [source.ip]}]\n");
        var home = it.Home;
        await RunAsync(0, "rules", "apply", it.At("new.yaml"), "--yes");
        await RunAsync(0, "domain", "add", "operator", "ann", "--role", "analyst", "--yes"); // An analyst generates no RSA key.
        await it.NextEpochAsync();
        home = Path.Combine(it.Home, "clients", "ann");
        await Senders.SendAsync(it.Listener("syslog-tcp"), Enumerable.Range(1, 2).SelectMany(i => new[]
        {
            $"<38>1 - db-{i} sshd 1 - - Failed password for u{i} from 198.51.100.{i} port 4000 ssh2",
            $"<38>1 - db-{i} app - - - bystander{i}",
        }));
        await Wait.UntilAsync(async () => (await it.Client.GetAlarmsAsync(default)).Alarms.Count == 2, () => "two alarms");
        await it.ArchivedAsync("bystander2", 1);
        var ids = (await it.Client.GetAlarmsAsync(default)).Alarms.OrderBy(one => one.Key[0].Value).Select(one => one.Id).ToList();
        var seen = (await JsonAsync("search", "bystander1")).GetProperty("event.id").GetString()!;

        await RunAsync(0, "incident", "comment", ids[1], "--text", Note);
        await RunAsync(0, "incident", "merge", ids[0], ids[1], "--yes");
        await RunAsync(1, "incident", "attach", ids[0], "--event", "edge1/1/999/0");
        await RunAsync(0, "incident", "attach", ids[1], "--event", seen, "--search", "bystander2");
        Assert.Matches("Kept 2 alarms and 4 events", await RunAsync(0, "incident", "keep", ids[0]));
        Assert.Matches(
            @"(?s)what happened:.*\| db-1 sshd: Failed password.*"
            + @"ann commented.*\| =1\+1 <script>[^\e]*\| next:\n.*attachments:.*bystander1.*kept records:",
            await RunAsync(0, "incident", "show", ids[0]));
        var shown = await JsonAsync("incident", "show", ids[1]);
        Assert.Equal(Note, shown.GetProperty("notes").EnumerateArray().Single().GetProperty("text").GetString());

        await RunAsync(0, "incident", "report", ids[0], "--out", it.At("report.html"));
        await RunAsync(0, "ledger", "policy", "--out", it.At("policy"));
        var html = await File.ReadAllTextAsync(it.At("report.html"));
        Assert.Contains("db-1 sshd: Failed password for u1 from 198.51.100.1", html, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"<script|\e", html);
        Assert.Matches("^0 Valid proofs: 10. The report is unchanged since ann", await VerifyAsync(html.ReplaceLineEndings("\r\n")));
        var forged = html.Replace("ann commented", "bob commented", StringComparison.Ordinal);
        Assert.Matches("^1 .*was changed", await VerifyAsync(forged));
        var page = forged[..forged.LastIndexOf("<!--", StringComparison.Ordinal)];
        Assert.Matches("^1 .*not the one that was signed", await VerifyAsync(CaseReport.Seal(page, CaseReport.Open(html).Proofs[^1])));
        Assert.Matches("^1 .*text is not signed", await VerifyAsync(CaseReport.Seal(page, null)));
        Assert.Matches("^0 ", await VerifyAsync(CaseReport.Seal(page, null), "--allow-incomplete"));

        home = it.Home;
        await RunAsync(0, "ledger", "erase", ids[1], "--yes");
        Assert.Matches($"NOT PROVED: Alarm {ids[1]}", await RunAsync(1, "incident", "report", ids[0], "--out", it.At("report.html")));
        Assert.Matches($"(?s)^1 .*NOT PROVED: Alarm {ids[1]}", await VerifyAsync(await File.ReadAllTextAsync(it.At("report.html"))));
        Assert.Matches($"The new incident is {ids[1]}", await RunAsync(0, "incident", "split", ids[0], ids[1], "--yes"));

        await File.WriteAllTextAsync(it.At("former.txt"), "u2\n");
        await RunAsync(0, "table", "set", "former", it.At("former.txt"));
        await Wait.UntilAsync(async () => (await it.TryAsync("search", "user.name listed_in former")).Code == 0, () => "the table");
        const string Hunt = "user.name listed_in former or user.name:u1 | stats count() by source.ip | sort -source.ip | head 1";
        var opened = (await JsonAsync("incident", "create", "--title", "A hunt", "--search", Hunt)).GetProperty("id").GetString()!;
        await Wait.UntilAsync(async () => (await it.TryAsync("incident", "show", opened)).Code == 0, () => "the case");
        Assert.Matches(@"\(rows: 1; events: 1\)\n +\| source.ip=198.51.100.2 ", await RunAsync(0, "incident", "show", opened));
        const string Narrowed = "user.name:u1 or user.name:u2 | where user.name == \"u2\" | stats count()";
        opened = (await JsonAsync("incident", "create", "--title", "Another", "--search", Narrowed)).GetProperty("id").GetString()!;
        await Wait.UntilAsync(async () => (await it.TryAsync("incident", "show", opened)).Code == 0, () => "the second case");
        Assert.Matches(@"\(rows: 1; events: 1\)", await RunAsync(0, "incident", "show", opened));

        async Task<JsonElement> JsonAsync(params string[] words) =>
            JsonElement.Parse((await RunAsync(0, [.. words, "--json"])).Split('\n')[0]);

        async Task<string> RunAsync(int expected, params string[] words)
        {
            var (code, output, error) = await Task.Run(() => InProcess.RunAsync([.. words, "--domain", home]));
            Assert.True(code == expected, $"{string.Join(' ', words)}: {code} {output}{error}");
            return output + error;
        }

        async Task<string> VerifyAsync(string text, params string[] more)
        {
            await File.WriteAllTextAsync(it.At("copy.html"), text, Encoding.Unicode);
            var (code, _, error) = await InProcess.RunAsync(["verify", it.At("copy.html"), "--policy", it.At("policy"), .. more]);
            return $"{code} {error}";
        }
    }
}
