using System.CommandLine;
using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Cli;

namespace Massif.Compatibility.Tests.Data;

/// <summary>This version takes over the directories of a release, as in an upgrade of every node.</summary>
public sealed partial class DomainTests
{
    public static TheoryData<string> Releases => [.. Corpus.Releases];

    public static TheoryData<string> ReleasesWithBackup => [.. Corpus.ReleasesWith("restored.tsv")];

    // One test with several stages, because starting the nodes is what takes the time.
    [Theory]
    [MemberData(nameof(Releases))]
    public async Task Nodes_open_the_recorded_data_answer_as_the_release_did_and_deliver_what_was_pending(string release)
    {
        await using var domain = new RecordedDomain(release);

        // Two of four cores can answer a client, but cannot order anything, so the state stays as it was recorded.
        await domain.StartMembersAsync();
        await domain.StartAsync("dom/nodes/core1", "dom/nodes/core2");
        await using (await EmptyCore.StartAsync("dom/nodes/core3"))
        {
            await WaitForSearchAsync(domain, Written().Count);
            string[] differences = [.. await CompareResponsesAsync(release), .. await CompareCommandsAsync(release)];
            Assert.True(differences.Length == 0, string.Join(Environment.NewLine, differences));
        }

        await RecordedDomain.SucceedAsync("restore", "edge2-backup.tgz", "dom/nodes/edge2");
        RecordedDomain.Relocate("dom/nodes/edge2");
        await RecordedDomain.SucceedAsync(
            ["check-config", "dom/partners/edge1/node.yaml", .. Directory.GetDirectories("dom/nodes").SelectMany(NodeFilesIn)]);

        // Without core3, an export of evidence needs the share of the signing key of each other core, or of its warden.
        await domain.StartAsync("dom/nodes/core4");
        if (Corpus.ReleasesWith("succeeding.txt").Contains(release))
            foreach (var command in Corpus.Lines(release, "succeeding.txt")) await WaitForSuccessAsync(domain, command);

        await domain.StartAsync(
            "dom/nodes/core3", "dom/nodes/relay1", "dom/nodes/gateway1", "dom/nodes/edge1", "dom/partners/edge1", "dom/nodes/edge2");
        await domain.StartAgentAsync("agent/agent.yaml");
        if (File.Exists("enrolled/agent.yaml")) await domain.StartAgentAsync("enrolled/agent.yaml");

        var sent = await File.ReadAllLinesAsync("lines.txt");
        await domain.WaitAsync(
            () => Task.FromResult(!sent.Except(Written()).Any()), () => $"Not delivered: {string.Join(' ', sent.Except(Written()))}");
        await WaitForSearchAsync(domain, sent.Length);
        await WaitForContentsAsync(domain, release, "contents.tsv");
        await RecordedDomain.SucceedAsync("user", "set", "carol", "analyst", "--domain", "dom");
        await SignInAsync(domain);
        Assert.Equal(sent.Order(StringComparer.Ordinal), Written().Order(StringComparer.Ordinal));

        var nodes = Directory.GetDirectories("dom/nodes").Where(node => NodeFilesIn(node).Length > 0);
        foreach (var node in nodes.Append("dom/partners/edge1").Append("dom/clients/console1"))
            StoreList.AssertDeclared(Path.GetFileName(node)[..^1], $"{node}/data");
        StoreList.AssertDeclared("agent", "agent/data");
        if (!File.Exists("enrolled/agent.yaml")) return;

        const string Changed = "process.name == CRON";
        Assert.Equal($"[\"{Changed}\"]", await File.ReadAllTextAsync("enrolled/data/earlier-conditions.json"));
        var (_, plan, _) = await RecordedDomain.RunAsync("domain", "upgrade", "--dry-run", "--domain", "dom");
        Assert.Contains($"group/web, '{Changed}' may match differently", plan, StringComparison.Ordinal);
    }

    [Theory]
    [Trait(Tier.Name, Tier.System)]
    [MemberData(nameof(ReleasesWithBackup))]
    public async Task Cores_that_lost_their_data_are_restored_from_the_recorded_backup_and_cold_store(string release)
    {
        await using var domain = new RecordedDomain(release) { HasCoreProcesses = true };
        var cores = Directory.GetDirectories("dom/nodes", "core*");
        foreach (var node in cores.Concat(Directory.GetDirectories("dom/members"))) Directory.Delete($"{node}/data", recursive: true);

        // A core cannot catch up from the backup's descriptions, which have the recorded addresses.
        foreach (var core in cores) File.Copy("dom/domain.yaml", $"{core}/domain.yaml", overwrite: true);
        await domain.StartMembersAsync();
        await domain.StartAsync(cores);
        await WaitForSuccessAsync(domain, "domain restore domain-backup --identity backup.key --yes --domain dom");
        await WaitForContentsAsync(domain, release, "restored.tsv");
    }

    private static async Task WaitForContentsAsync(RecordedDomain domain, string release, string file)
    {
        if (!Corpus.ReleasesWith(file).Contains(release)) return;
        foreach (var row in Corpus.Lines(release, file).Select(line => line.Split('\t')))
            await WaitForSuccessAsync(domain, command: row[1], expected: row[0]);
    }

    private static string[] NodeFilesIn(string directory) => Directory.GetFiles(directory, "node.yaml");

    private static async Task<List<string>> CompareResponsesAsync(string release)
    {
        using var certificate = X509Certificate2.CreateFromPemFile("dom/clients/operator/cert.pem", "dom/clients/operator/key.pem");
        using var core = X509Certificate2.CreateFromPem(await File.ReadAllTextAsync("dom/nodes/core1/cert.pem"));
        using var client = new HttpClient(new HttpClientHandler
        {
            UseProxy = false,
            ClientCertificates = { certificate },
            ServerCertificateCustomValidationCallback = (_, shown, _, _) => shown!.GetPublicKeyString() == core.GetPublicKeyString(),
        });
        var differences = new List<string>();
        foreach (var row in Corpus.Lines(release, "api.tsv").Select(line => line.Split('\t')))
        {
            var (file, isExact, status, path) = (Corpus.PathOf(release, "responses", row[0]), row[1] == "bytes", row[2], row[3]);
            using var response = await client.GetAsync(new Uri($"https://{RecordedDomain.Host}:27500{path}"));

            // Latin-1 maps bytes to characters one to one, which also suits the responses that are binary.
            var released = Encoding.Latin1.GetString(await File.ReadAllBytesAsync(file));
            var current = Encoding.Latin1.GetString(await response.Content.ReadAsByteArrayAsync());
            if (path.StartsWith("/v1/domain/", StringComparison.Ordinal)) released = RecordedDomain.WithOwnAddresses(released);
            if ($"{(int)response.StatusCode}" != status) differences.Add($"{path}: status {response.StatusCode}, not {status}: {current}");
            else if (!isExact) differences.AddRange(JsonFields.Missing(released, current).Select(field => $"{path}: missing {field}"));
            else if (released != current) differences.Add($"{path}: {FirstDifference(released, current)}");
        }

        return differences;
    }

    private static async Task<List<string>> CompareCommandsAsync(string release)
    {
        var differences = new List<string>();
        foreach (var row in Corpus.Lines(release, "cli.tsv").Select(line => line.Split('\t')))
        {
            var released = await File.ReadAllTextAsync(Corpus.PathOf(release, "responses", row[0]));
            var (code, output, error) = await RecordedDomain.RunAsync(ArgumentsOf(Removals.Replace(row[2])));
            if ($"{code}" != row[1]) differences.Add($"massif {row[2]}: exit code {code}, not {row[1]}: {error}");
            else differences.AddRange(JsonFields.Missing(released, output).Select(field => $"massif {row[2]}: missing {field}"));
        }

        return differences;
    }

    // An intended change: 0.3.0 verified a backup without reading the cold objects that it refers to, and put no cold key into it.
    private static string[] ArgumentsOf(string command) => command.StartsWith("domain restore ", StringComparison.Ordinal)
        ? [.. command.Split(' '), "--store", "store", "--key", "cold.key"]
        : command.Split(' ');

    private static async Task SignInAsync(RecordedDomain domain)
    {
        using var stop = new CancellationTokenSource();
        using StringWriter output = new(), error = new();
        var console = CommandLine.Create().Parse(["console", "-c", "dom/clients/console1/console.yaml"])
            .InvokeAsync(new InvocationConfiguration { Output = output, Error = error, ProcessTerminationTimeout = null }, stop.Token);
        try
        {
            using var client = new HttpClient(new HttpClientHandler { UseProxy = false });
            var (origin, status) = ($"http://{RecordedDomain.Host}:27700", default(HttpStatusCode));
            client.DefaultRequestHeaders.Add("Origin", origin);
            await domain.WaitAsync(
                async () =>
                {
                    if (console.IsCompleted) Assert.Fail($"The console has stopped: {error}");
                    try
                    {
                        using var response = await client.PostAsJsonAsync(
                            $"{origin}/sign-in/password", new { name = "alice", password = "correct horse battery staple" });

                        // These are the answers until the console has loaded the roles.
                        return (status = response.StatusCode) is not (HttpStatusCode.Forbidden or HttpStatusCode.ServiceUnavailable);
                    }
                    catch (HttpRequestException)
                    {
                        return false;
                    }
                },
                () => $"The console answers {status}: {error}");
            Assert.Equal(HttpStatusCode.NoContent, status);
        }
        finally
        {
            await stop.CancelAsync();
            await console;
        }
    }

    private static Task WaitForSearchAsync(RecordedDomain domain, int count)
    {
        (int Code, string Output, string Error) last = default;
        string[] search = ["search", "corpus-line", "--count", "--since", "2026-01-01T00:00:00Z", "--domain", "dom"];
        return domain.WaitAsync(
            async () => (last = await RecordedDomain.RunAsync(search)).Output.Trim() == $"{count}",
            () => $"A search should count {count} events: {last}");
    }

    private static async Task WaitForSuccessAsync(RecordedDomain domain, string command, string expected = "")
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
    }

    /// <summary>Returns the marker of each recorded line in the gateway's output file.</summary>
    private static List<string> Written()
    {
        using var reader = new StreamReader(new FileStream("out/events.jsonl", FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return [.. reader.ReadToEnd().Split('\n').Select(line => Marker().Match(line).Value).Where(marker => marker.Length > 0)];
    }

    private static string FirstDifference(string released, string current)
    {
        var from = Math.Max(0, released.AsSpan().CommonPrefixLength(current) - 60);
        string Excerpt(string text) => text[from..Math.Min(text.Length, from + 200)];
        return $"the release sent ...{Excerpt(released)}, and this version sends ...{Excerpt(current)}";
    }

    [GeneratedRegex(@"corpus-line-[a-z0-9-]+-\d\d")]
    private static partial Regex Marker();
}
