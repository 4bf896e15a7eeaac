using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Client;
using Massif.Domain;

namespace Massif.Compatibility.Tests.Data;

/// <summary>This version takes over the directories of a release, as in an upgrade of every node.</summary>
public sealed partial class DomainTests
{
    private const string Search = "search corpus-line --since 2026-01-01T00:00:00Z --domain dom";
    private const string NewLine = "corpus-line-new-01";

    /// <summary>Gets the first and the last release, and in the deep tier all. The fast tier replays the logs of each.</summary>
    public static TheoryData<string> Releases => Tier.IsDeep ? [.. Corpus.Releases] : [Corpus.Releases.First(), Corpus.Releases.Last()];

    public static TheoryData<string> ReleasesWithBackup => [.. Corpus.ReleasesWith("restored.tsv")];

    // One test with several stages, because starting the nodes is what takes the time.
    [Theory]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    [MemberData(nameof(Releases))]
    public async Task Nodes_open_the_recorded_data_answer_as_the_release_did_and_deliver_what_was_pending(string release)
    {
        await using var domain = new RecordedDomain(release);
        var (responses, isBelowFloor) = (new RecordedResponses(release, domain.FloorError), domain.FloorError is not null);

        // Two of four cores can answer a client, but cannot order anything, so the state stays as it was recorded.
        await domain.StartMembersAsync();
        await domain.StartAsync("dom/nodes/core1", "dom/nodes/core2");
        await using (await EmptyCore.StartAsync("dom/nodes/core3"))
        {
            await (isBelowFloor ? WaitForArchivesAsync(domain) : WaitForSearchAsync(domain, Written().Count));
            await responses.CompareAsync();
        }

        var restored = await RecordedDomain.SucceedAsync("restore", "edge2-backup.tgz", "dom/nodes/edge2");
        Assert.Equal(isBelowFloor, NamesUpgrade(restored));
        RecordedDomain.Relocate("dom/nodes/edge2");
        await RecordedDomain.SucceedAsync(
            ["check-config", "dom/partners/edge1/node.yaml", .. Directory.GetDirectories("dom/nodes").SelectMany(NodeFilesIn)]);

        await domain.StartAsync(
            "dom/nodes/core4", "dom/nodes/core3", "dom/nodes/relay1", "dom/nodes/gateway1", "dom/nodes/edge1", "dom/partners/edge1",
            "dom/nodes/edge2");
        await domain.StartAgentAsync("agent/agent.yaml");
        if (File.Exists("enrolled/agent.yaml")) await domain.StartAgentAsync("enrolled/agent.yaml");
        await using var console = new RecordedConsole(domain);
        await SendNewLineAsync();
        string[] sent = [.. (await File.ReadAllLinesAsync("lines.txt")).Append(NewLine).Order(StringComparer.Ordinal)];
        await domain.WaitAsync(
            () => Task.FromResult(!sent.Except(Written()).Any()), () => $"Not delivered: {string.Join(' ', sent.Except(Written()))}");
        if (File.Exists("enrolled/agent.yaml")) await ExpectEarlierConditionAsync();
        if (isBelowFloor)
        {
            await console.ExpectNoticeAsync();
            await UpgradeAsync(domain);
        }

        await WaitForSearchAsync(domain, sent.Length);
        Assert.Equal(sent, MarkersIn(await RecordedDomain.SucceedAsync($"{Search} --json".Split(' '))).Order(StringComparer.Ordinal));
        if (isBelowFloor) await responses.CompareAfterUpgradeAsync();
        await WaitForContentsAsync(domain, release, "contents.tsv");
        await RecordedDomain.SucceedAsync("user", "set", "carol", "analyst", "--domain", "dom");
        await console.SignInAsync();
        Assert.Equal(sent, Written().Order(StringComparer.Ordinal));

        var nodes = Directory.GetDirectories("dom/nodes").Where(node => NodeFilesIn(node).Length > 0);
        foreach (var node in nodes.Append("dom/partners/edge1").Append("dom/clients/console1"))
            StoreList.AssertDeclared(Path.GetFileName(node)[..^1], $"{node}/data");
        StoreList.AssertDeclared("agent", "agent/data");

        // Without core3, an export of evidence needs the share of the signing key of each other core, or of its warden.
        await domain.StopAsync("dom/nodes/core3");
        if (Corpus.ReleasesWith("succeeding.txt").Contains(release))
            foreach (var command in Corpus.Lines(release, "succeeding.txt")) await WaitForSuccessAsync(domain, command);
    }

    [Theory]
    [Trait(Tier.Name, Tier.System)]
    [MemberData(nameof(ReleasesWithBackup))]
    public async Task Cores_that_lost_their_data_are_restored_from_the_recorded_backup_and_cold_store(string release)
    {
        await using var domain = new RecordedDomain(release) { HasCoreProcesses = true };
        await RestoreAsync(domain, release, "domain-backup --identity backup.key");
        await WaitForContentsAsync(domain, release, "restored.tsv");
    }

    // Release 0.2.0 had no backup of a domain, so its users make their first one below the floor.
    [ToolFact("age-keygen")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_backup_that_is_made_below_the_floor_is_restored_and_upgraded()
    {
        const string Release = "0.2.0";
        using var scratch = new TemporaryDirectory();
        await Shell.RunAsync("age-keygen", ["-o", scratch["key"]]);
        var recipient = (await Shell.RunAsync("age-keygen", ["-y", scratch["key"]])).LastLine;
        await using (var original = new RecordedDomain(Release))
        {
            await original.StartMembersAsync();
            await original.StartAsync(Directory.GetDirectories("dom/nodes", "core*"));
            await WaitForSuccessAsync(original, $"domain backup {scratch["backup"]} --recipient {recipient} --domain dom");
        }

        await using var domain = new RecordedDomain(Release) { HasCoreProcesses = true };
        await RestoreAsync(domain, Release, $"{scratch["backup"]} --identity {scratch["key"]}");
    }

    /// <summary>Empties the cores, restores them, and upgrades them if necessary. They must have what the domain had.</summary>
    private static async Task RestoreAsync(RecordedDomain domain, string release, string backup)
    {
        var cores = Directory.GetDirectories("dom/nodes", "core*");
        foreach (var node in cores.Concat(Directory.GetDirectories("dom/members"))) Directory.Delete($"{node}/data", recursive: true);

        // A core cannot catch up from the backup's descriptions, which have the recorded addresses.
        foreach (var core in cores) File.Copy("dom/domain.yaml", $"{core}/domain.yaml", overwrite: true);
        await domain.StartMembersAsync();
        await domain.StartAsync(cores);
        var output = await WaitForSuccessAsync(domain, $"domain restore {backup} --yes --domain dom");
        Assert.Equal(domain.FloorError is not null, NamesUpgrade(output));
        if (domain.FloorError is null) return;

        await UpgradeAsync(domain, " --force"); // Only the cores are running.
        await WaitForSearchAsync(domain, Written().Count);
        var found = MarkersIn(await RecordedDomain.SucceedAsync($"{Search} --json".Split(' ')));
        Assert.Equal(Written().Order(StringComparer.Ordinal), found.Order(StringComparer.Ordinal));
        await new RecordedResponses(release, domain.FloorError).CompareAfterUpgradeAsync();
    }

    /// <summary>Sees that a search names the upgrade, runs it once, and waits until all cores have equal states.</summary>
    private static async Task UpgradeAsync(RecordedDomain domain, string options = "")
    {
        var (code, _, error) = await RecordedDomain.RunAsync(Search.Split(' '));
        Assert.True(code == 1 && error.Contains(domain.FloorError!, StringComparison.Ordinal), error);
        await WaitForSuccessAsync(domain, $"domain upgrade --dry-run --domain dom{options}"); // Until the nodes confirm the level.
        await RecordedDomain.SucceedAsync($"domain upgrade --yes --domain dom{options}".Split(' '));

        using var certificate = X509Certificate2.CreateFromPemFile("dom/clients/operator/cert.pem", "dom/clients/operator/key.pem");
        using var client =
            new VotingClient(ClientOptions.For(DomainDescription.Load("dom/domain.yaml").Domain!, certificate, DomainTenant.DefaultName));
        await domain.WaitAsync(
            async () => await client.GetFeaturesAsync(default) is { ActiveLevel: FeatureLevels.Newest, Responses: var cores }
                && cores.Select(core => core.Features?.States is [.., var last] ? last : null).Distinct().ToList() is [not null]
                && (await client.GetFullStatusAsync(default)).Replicas.All(core => core.State == ReplicaState.Agrees),
            () => "The cores do not have equal states at the newest level.");
    }

    private static async Task ExpectEarlierConditionAsync()
    {
        const string Changed = "process.name == CRON";
        var (_, plan, _) = await RecordedDomain.RunAsync("domain", "upgrade", "--dry-run", "--domain", "dom");
        Assert.Contains($"group/web, '{Changed}' may match differently", plan, StringComparison.Ordinal);
    }

    private static async Task SendNewLineAsync()
    {
        using var sender = new TcpClient();
        await sender.ConnectAsync(RecordedDomain.Host, 25514);
        await sender.GetStream().WriteAsync(Encoding.UTF8.GetBytes($"<14>1 - web-1 app - - - {NewLine}\n"));
    }

    private static bool NamesUpgrade(string output) => output.Contains($"{Features.UpgradeCommand}\n", StringComparison.Ordinal);

    private static async Task WaitForContentsAsync(RecordedDomain domain, string release, string file)
    {
        if (!Corpus.ReleasesWith(file).Contains(release)) return;
        foreach (var row in Corpus.Lines(release, file).Select(line => line.Split('\t')))
            await WaitForSuccessAsync(domain, command: row[1], expected: row[0]);
    }

    private static string[] NodeFilesIn(string directory) => Directory.GetFiles(directory, "node.yaml");

    /// <summary>Waits until the first two cores have loaded their states and opened their archives.</summary>
    private static async Task WaitForArchivesAsync(RecordedDomain domain)
    {
        using var certificate = X509Certificate2.CreateFromPemFile("dom/clients/operator/cert.pem", "dom/clients/operator/key.pem");
        var options = ClientOptions.For(DomainDescription.Load("dom/domain.yaml").Domain!, certificate, DomainTenant.DefaultName);
        foreach (var core in options.Replicas.Take(2))
        {
            using var alone = new VotingClient(options with { Faults = 0, Replicas = [core] });
            await domain.WaitAsync(
                async () => await alone.QueryAsync(Contracts.SearchApi.Archive, new(), default) is { Events: > 0 }
                    && (await alone.GetStatusAsync(default)).Replicas[0].Report is { LacksState: not true },
                () => $"{core.Id} has no archive.");
        }
    }

    private static Task WaitForSearchAsync(RecordedDomain domain, int count)
    {
        (int Code, string Output, string Error) last = default;
        return domain.WaitAsync(
            async () => (last = await RecordedDomain.RunAsync($"{Search} --count".Split(' '))).Output.Trim() == $"{count}",
            () => $"A search should count {count} events: {last}");
    }

    private static async Task<string> WaitForSuccessAsync(RecordedDomain domain, string command, string expected = "")
    {
        (int Code, string Output, string Error) last = default;
        await domain.WaitAsync(
            async () =>
            {
                // An export that is incomplete leaves its directory behind.
                var arguments = command.Split(' ');
                if (arguments.SkipWhile(one => one != "--out").ElementAtOrDefault(1) is { } written && Directory.Exists(written))
                    Directory.Delete(written, recursive: true);
                last = await RecordedDomain.RunAsync(arguments);
                return last.Code == 0 && last.Output.Contains(expected, StringComparison.Ordinal);
            },
            () => $"massif {command} should succeed and print \"{expected}\": {last}");
        return last.Output!;
    }

    /// <summary>Returns the marker of each recorded line in the gateway's output file.</summary>
    private static List<string> Written()
    {
        using var reader = new StreamReader(new FileStream("out/events.jsonl", FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return MarkersIn(reader.ReadToEnd());
    }

    private static List<string> MarkersIn(string lines) =>
        [.. lines.Split('\n').Select(line => Marker().Match(line).Value).Where(marker => marker.Length > 0)];

    [GeneratedRegex(@"corpus-line-[a-z0-9-]+-\d\d")]
    private static partial Regex Marker();
}
