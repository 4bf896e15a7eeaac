using System.Text.RegularExpressions;

namespace Massif.Integration.Tests.Up;

/// <summary>The first commands in a new domain.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class FirstDayTests
{
    [Fact]
    public async Task Sources_blocks_and_dry_runs_need_no_setup()
    {
        await using var it = new LiveDomain(options => options with { Replicas = 1, Relays = 0 });
        var (log, list) = (it.At("auth.log"), it.At("list"));
        await ExpectAsync(0, "Changed", $"sources add --file {log}");
        await it.StartHereAsync(["core1", "edge1"]);
        await it.ReadyAsync("core1", "edge1");
        await ExpectAsync(0, "No source.*logger --server", "sources");
        await File.WriteAllTextAsync(log, "<38>1 - db-9 sshd 1 - - Failed password for root from 198.51.100.7 port 4 ssh2\n");
        await Wait.UntilAsync(async () => (await it.CommandAsync("sources", "--json")).Output.Length > 0, () => "no source");
        await ExpectAsync(0, "\"host\":\"db-9\",\"application\":\"sshd\".*\"edge\":\"edge1\".*\"events\":1,", "sources --json");
        await ExpectAsync(0, "No source has events", "sources --until 1w");

        await ExpectAsync(0, "\"enforcement\":\"not_enforced\"", "block 198.51.100.7 --json");
        await ExpectAsync(0, "until 2", "block 198.51.100.0/28 --for 1w --text guessing");
        await ExpectAsync(0, "allow", "command allow 203.0.113.9");
        await ExpectAsync(1, "no active or pending block", "unblock 203.0.113.9");
        await ExpectAsync(1, "undone.*198.51.100.0/28 still applies", "unblock 198.51.100.7");
        await ExpectAsync(0, "^ID[^\n]*\n[^\n]*/28[^\n]*guessing\n$", "blocks");
        await ExpectAsync(0, "100.7 ", "blocks --since 1h");

        var advice = await ExpectAsync(2, "no gateway", "output add night --to mail address=soc@example.org");
        await ExpectAsync(0, "Epoch 2", Regex.Match(advice, "massif (domain add .*) --domain").Groups[1].Value);
        await ExpectAsync(0, "agreed", "output add night --to mail address=soc@example.org");
        await File.WriteAllTextAsync(list, "198.51.100.1\n198.51.100.2\n");
        string[] setup = [$"intel add bad {list} -y", "user add ann administrator", "token create ci", "topic client add pump"];
        foreach (var line in setup)
            await ExpectAsync(0, "", line);
        await ExpectAsync(0, "\"id\":\"bad\"", "intel ls --json");
        await File.WriteAllTextAsync(list, "198.51.100.3\n");

        var (history, files) = (await ExpectAsync(0, "pump", "history --since 1h"), Files());
        var host = it.Address;
        (string Line, string Shown)[] changes =
        [
            ($"intel add bad {list}", "added: 1, removed: 2"), ("intel rm bad", "bad"), ("output rm night", "night"),
            ("user set bob viewer", "bob"), ("token revoke ci", "ci"), ("topic client rm pump", "pump"),
            ($"topic client reset pump --new-keys {it.Home}/keys --json", "\"dry_run\":true"), ("unblock 198.51.100.0/28", "/28"),
            ("rules rm web-log4shell", "log4shell"), ("command policy --never 192.0.2.0/24", "192.0.2.0"), ("domain rotate", "MAC"),
            ("domain replace gateway1", "gateway1"), ("domain replace-ca", "ca.pem"), ("domain add warden edge1", "warden"),
            ($"domain add member edge1 p1 --address {host}", "p1"), ("domain add operator bob --role admin", "bob"),
        ];
        foreach (var (line, shown) in changes) await ExpectAsync(0, $"{shown}.*nothing was changed", $"{line} --dry-run --yes");
        Assert.Equal(history, await ExpectAsync(0, "", "history"));
        Assert.Equal(files, Files());
        await ExpectAsync(0, "No decisions match", "history --until 1h");
        await ExpectAsync(2, "must be before", "history --since 1h --until 2h");

        List<string> Files() =>
        [
            .. Directory.GetFileSystemEntries(it.Home).Concat(Directory.GetDirectories($"{it.Home}/clients"))
                .Select(path => $"{path} {File.GetLastWriteTimeUtc(path):O}").Order(),
        ];

        async Task<string> ExpectAsync(int expected, string pattern, string line)
        {
            var (code, output, error) = await Task.Run(() => InProcess.RunAsync([.. line.Split(' '), "--domain", it.Home]));
            var text = output + InProcess.WithoutSlowNotes(error);
            Assert.True(code == expected && Regex.IsMatch(text, pattern, RegexOptions.Singleline), $"{line}: {code}: {text}");
            return text;
        }
    }
}
