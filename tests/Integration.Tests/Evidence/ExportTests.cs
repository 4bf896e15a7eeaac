using System.IO.Compression;
using System.Text.Json;
using System.Text.RegularExpressions;
using Massif.Client;
using Massif.Vault;

namespace Massif.Integration.Tests.Evidence;

[Trait(Tier.Name, Tier.System)]
public sealed class ExportTests : IAsyncLifetime
{
    private const string Attacker = "203.0.113.77";

    private string _incident = "", _login = "";

    private LiveDomain It { get; } = new(options => options with { Relays = 0 });

    public async Task InitializeAsync()
    {
        await It.StartAllHereAsync();
        await Senders.SendAsync(It.Listener("syslog-tcp"),
        [
            "<13>1 - db-1 app - - - bystander", .. Senders.BruteForce(Attacker).Take(5),
            $"<38>1 - web-1 sshd 9 - - Accepted password for root from {Attacker} port 40009 ssh2",
        ]);
        List<string> ids = [];
        await Wait.UntilAsync(
            async () => (ids = [.. (await It.Client.GetAlarmsAsync(default)).Alarms.Select(alarm => alarm.Id)]).Count >= 2,
            () => "two alarms");
        await It.AgreeAsync(alarms: ids.Count);
        _incident = IdIn(await PrintsAsync("\"id\"", "incident", "ls", "--json", "--about", Attacker));
        _login = ids.First(id => id != _incident);
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [ToolFact("openssl", also: "age")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_kept_incident_is_exported_backed_up_and_rebuilt_with_one_core_stopped()
    {
        await It.ArchivedAsync("bystander", 1);
        await It.StopHereAsync("core4");
        Assert.Matches("no such record", await RunAsync(1, "evidence", "export", _incident, "--out", It.At("a")));
        var record = IdIn(await RunAsync(0, "incident", "keep", _incident[..8], "--search", "bystander", "--json"));
        Directory.CreateDirectory(It.At("b"));
        foreach (var (id, folder) in new[] { (_incident, "a"), (record[..6], "b"), (_login, "c/d/") })
            await ExportAsync(id, folder);
        var events = await File.ReadAllTextAsync(It.At("a/events.jsonl"));
        Assert.Matches("bystander", events);
        Assert.Matches("not an empty directory", await RunAsync(1, "evidence", "export", record, "--out", It.At("a")));
        await PrintsAsync("(?s)(for counsel.*){3}", "history");
        await AnyChangeIsDetectedAsync(It.At("b"));
        Assert.StartsWith("VALID", (await VerifyZipAsync("valid.zip")).Output, StringComparison.Ordinal);
        await File.WriteAllTextAsync(It.At("b/added"), "x");
        Assert.Matches("not part of it: added", (await InProcess.RunAsync("evidence", "verify", It.At("b"))).Error);
        Assert.Matches("not part of it: added", (await VerifyZipAsync("added.zip")).Error);
        Assert.Matches("nor an intact ZIP file", (await InProcess.RunAsync("evidence", "verify", It.At("b/added"))).Error);

        var recipient = await ShellAsync(It.At(""), "age-keygen -o identity && age-keygen -y identity");
        string[] backup = ["evidence", "backup", "--to", It.At("backup"), "--recipient", recipient.Trim()];
        Assert.Matches("added: 1, already there: 0", await RunAsync(0, backup));
        Assert.Matches("added: 0, already there: 1", await RunAsync(0, backup));
        var other = await ShellAsync(It.At(""), "age-keygen | age-keygen -y");
        Assert.Matches("other recipients", await RunAsync(1, [.. backup[..^1], other.Trim()]));
        await File.WriteAllTextAsync(It.At($"backup/{record}.tar.age"), "");
        Assert.Matches("added: 1, already there: 0", await RunAsync(0, backup));
        await ShellAsync(It.At(""), $"age -d -i identity backup/{record}.tar.age | tar x");
        await FollowReadmeAsync(It.At(record));

        var pieces = Path.Combine(It.DataOf("core1"), Piece.DirectoryName);
        await Wait.UntilAsync(() => Directory.GetFiles(pieces, "*" + Piece.Extension).Length == 1);
        foreach (var core in It.Cores.Take(3)) await It.StopHereAsync(core);
        var file = Directory.GetFiles(pieces, "*" + Piece.Extension).Single();
        var piece = Piece.ReadAll(await File.ReadAllBytesAsync(file))[0];
        await File.WriteAllBytesAsync(file, (piece with { Data = new byte[piece.Data.Length] }).ToBytes());
        Assert.Equal(1, (await RebuildAsync("one", "core2")).Code);
        Assert.Equal(0, (await RebuildAsync("two", "core2", "core3")).Code);
        Assert.Matches("core1 has a false piece", (await RebuildAsync("three", "core1", "core2", "core3")).Error);
        Assert.Equal(events, await File.ReadAllTextAsync(It.At($"three/{record}/events.jsonl")));

        await using var larger = new LiveDomain(options => options with { Replicas = 7, Relays = 0 });
        await File.WriteAllTextAsync(Path.Combine(pieces, "domain.yaml"), Domain.DomainText.Of(larger.Description));
        Assert.Matches("core1.* has f = 2", (await RebuildAsync("four", "core1", "core2", "core3")).Error);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_later_and_smaller_record_does_not_hide_a_search()
    {
        await It.ArchivedAsync("bystander", 1);
        await RunAsync(0, "domain", "add", "operator", "ann", "--role", "analyst", "--yes"); // An analyst generates no RSA key.
        Reread();
        await It.InEpochAsync();
        var record = IdIn(await RunAsAsync("ann", 0, "incident", "keep", _incident, "--search", "bystander", "--json"));
        Assert.Matches($"also has record {record}: .* events", await RunAsAsync("ann", 0, "incident", "keep", _incident));
        foreach (var id in new[] { _incident, _login }) await PrintsAsync($"^record +{record}", "evidence", "show", id);
    }

    [ToolFact("openssl")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_analyst_gets_no_signature_without_a_key_and_one_administrator_cannot_release()
    {
        // Only an administrator who is older than a record can approve its release.
        await RunAsync(0, "domain", "add", "operator", "bob", "--role", "admin", "--yes");
        await RunAsync(0, "domain", "add", "operator", "ann", "--role", "analyst", "--yes");
        Assert.Matches("must run: massif evidence deal", await RunAsAsync("ann", 0, "incident", "keep", _incident));
        Assert.Matches("WITHOUT A SIGNATURE", await RunAsAsync("ann", 1, "evidence", "export", _incident, "--out", It.At("unsigned")));
        Assert.Matches("VALID: evidence", await FollowReadmeAsync(It.At("unsigned")));
        await PrintsAsync("no key can sign exports", "check");
        var record = IdIn(await RunAsync(0, "evidence", "ls", "--json"));
        Assert.Matches("two administrators", await RunAsync(1, "evidence", "release", record, "--yes"));
        await RunAsync(0, "evidence", "limits", "rule", "--records", "7");
        await PrintsAsync("rule +7 records", "evidence", "limits");

        await File.WriteAllTextAsync(It.At("new.yaml"), Domain.DomainText.Of(Reread()) + "approvals:\n  domain: {admins: 2}\n");
        await RunAsync(0, "domain", "apply", It.At("new.yaml"), "--yes");
        Assert.Matches("massif proposal sign", await RunAsync(0, "incident", "keep", _incident));
        await RunAsync(6, "evidence", "deal");
        await ApproveAsync("signing");
        await RunAsync(6, "evidence", "release", record, "--yes");
        await RunAsAsync("ann", 0, "evidence", "export", record, "--out", It.At("signed"));
        await ApproveAsync("retention");
        await Wait.UntilAsync(
            async () => await It.Client.QueryAsync(Contracts.EvidenceApi.List, new(), default) is { } page
                && page.Records.All(one => one.Id != record),
            () => "the record is released");
    }

    [ToolFact("openssl")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_record_survives_the_replacement_of_every_core()
    {
        await RunAsync(0, "incident", "keep", _incident);
        await ExportAsync(_incident, "before");
        foreach (var core in It.Cores.ToList())
        {
            await It.StopHereAsync(core);
            await RunAsync(0, "domain", "replace", core, "--yes");
            var domain = Reread();
            await It.StartHereAsync(core);
            await It.InEpochAsync();
            await Wait.UntilAsync(
                async () => await It.Client.QueryAsync(Contracts.EvidenceApi.Status, Contracts.Empty.Value, default) is { Lacking: [] }
                    && (await new Client.CustodyClient(It.Client).GetStateAsync(default))?.Key?.HoldersIn(domain).Count == 4,
                () => $"the piece and the share of {core}");
        }

        await ExportAsync(_incident, "after");
        await ShellAsync(It.At(""), "cmp before/manifest.json after/manifest.json && ! cmp before/key.pem after/key.pem");
        string[] verify = ["evidence", "verify", It.At("after"), "--policy", It.At("before/ledger.policy")];
        Assert.Matches("add --chain", (await InProcess.RunAsync(verify)).Error);
        await RunAsync(0, "ledger", "chain", "--out", It.At("chain"));
        Assert.Equal(0, (await InProcess.RunAsync([.. verify, "--chain", It.At("chain")])).Code);
    }

    private static string IdIn(string output) => JsonElement.Parse(output.Split('\n')[0]).GetProperty("id").GetString()!;

    private static async Task<string> ShellAsync(string directory, string command)
    {
        var result = await Shell.RunAsync("sh", ["-ec", command], directory);
        Assert.True(result.Code == 0, $"{command}: {result}");
        return result.Output;
    }

    private static Task<string> FollowReadmeAsync(string folder) => ShellAsync(
        folder, $"massif() {{ dotnet '{PublishedProgram.Assembly}' \"$@\"; }}; eval \"$(grep '^    ' README.txt)\"");

    private static async Task AnyChangeIsDetectedAsync(string folder)
    {
        foreach (var file in Directory.GetFiles(folder).Where(file => Path.GetFileName(file) != "README.txt"))
        {
            var original = await File.ReadAllBytesAsync(file);
            await File.WriteAllBytesAsync(file, original.Length == 0 ? [1] : [(byte)(original[0] ^ 1), .. original[1..]]);
            var (code, _, error) = await InProcess.RunAsync("evidence", "verify", folder);
            Assert.True(code == 1 && error.Contains(Path.GetFileName(file), StringComparison.Ordinal), $"{file}: {error}");
            await File.WriteAllBytesAsync(file, original);
        }
    }

    // Like the console's download, it has the files in a folder.
    private async Task<(string Output, string Error)> VerifyZipAsync(string name)
    {
        await ZipFile.CreateFromDirectoryAsync(It.At("b"), It.At(name), CompressionLevel.Fastest, includeBaseDirectory: true);
        var (_, output, error) = await InProcess.RunAsync("evidence", "verify", It.At(name));
        return (output, error);
    }

    private Domain.DomainDescription Reread()
    {
        It.ReadDescription();
        return It.Description;
    }

    private async Task ExportAsync(string id, string folder)
    {
        await RunAsync(0, "evidence", "export", id, "--out", It.At(folder), "--reason", "for counsel");
        Assert.Matches("Verified OK\nVALID: record", await FollowReadmeAsync(It.At(folder)));
        Assert.Equal(6, File.ReadLines(It.At($"{folder}/events.jsonl")).Count(line => line.Contains(Attacker, StringComparison.Ordinal)));
    }

    private async Task ApproveAsync(string kind)
    {
        var file = Directory.GetFiles(Path.Combine(It.Home, "proposals"), kind + "-*").Single();
        await RunAsAsync("bob", 0, "proposal", "sign", file, "--yes");
        await RunAsync(0, "proposal", "submit", file);
    }

    private Task<(int Code, string Output, string Error)> RebuildAsync(string folder, params string[] cores) => InProcess.RunAsync(
        ["evidence", "rebuild", .. cores.Select(core => Path.Combine(It.Home, "nodes", core)), "--out", It.At(folder)]);

    private async Task<string> PrintsAsync(string pattern, params string[] arguments)
    {
        var output = "";
        await Wait.UntilAsync(
            async () => Regex.IsMatch(output = (await It.TryAsync(arguments)).Output, pattern),
            () => output);
        return output;
    }

    private Task<string> RunAsync(int expected, params string[] arguments) => RunAsAsync(null, expected, arguments);

    private async Task<string> RunAsAsync(string? user, int expected, params string[] arguments)
    {
        var home = user is null ? It.Home : Path.Combine(It.Home, "clients", user);
        var (code, output, error) = await Task.Run(() => InProcess.RunAsync([.. arguments, "--domain", home]));
        Assert.True(code == expected, $"{string.Join(' ', arguments)}: {code}\n{output}{error}");
        return output + error;
    }
}
