using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using System.Text.RegularExpressions;
using Massif.Cli;
using Massif.Domain;
using Massif.Mis.Edge.Settings;

namespace Massif.Integration.Tests.Demo;

/// <summary>The demonstration as used by people and scripts: real processes, real sockets, real disks, kill -9.</summary>
[Trait(Tier.Name, Tier.System)]
[Collection(Collections.Heavy)]
public sealed partial class DemoCommandTests : IDisposable
{
    private const int Nodes = 8;
    private readonly TemporaryDirectory _temporary = new();

    public void Dispose() => _temporary.Dispose();

    [Fact]
    public async Task A_killed_replica_and_a_lying_relay_lose_forge_and_reorder_nothing()
    {
        var samples = Path.Combine(Checkout.Root, "samples");
        var (attacks, workday) = (Path.Combine(samples, "sshd-bruteforce.log"), Path.Combine(samples, "sshd-workday.log"));
        var result = await RunAsync("--input", attacks, "--input", workday, "--rate", "400", "--json", "--out", Out);
        Assert.True(result.Code == 0, result.Error);

        using var document = JsonDocument.Parse(result.Output);
        var json = document.RootElement;
        var sent = InputLines.Count([attacks, workday]);
        Assert.Equal(sent, json.GetProperty("sent").GetInt64());
        Assert.Equal(
            [("core1", sent), ("core2", sent), ("core3", sent), ("core4", sent)],
            json.GetProperty("delivered").EnumerateObject().Select(one => (one.Name, one.Value.GetInt64())));
        Assert.Equal(
            (0, 0, true),
            (json.GetProperty("lost").GetInt64(), json.GetProperty("duplicates").GetInt64(), json.GetProperty("agree").GetBoolean()));
        var faults = json.GetProperty("faults").EnumerateArray().ToList();
        Assert.All(faults, fault => Assert.Equal(JsonValueKind.String, fault.GetProperty("detected").ValueKind));
        Assert.Equal(["kill", "misbehave", "restart"], faults.Select(fault => fault.GetProperty("kind").GetString()));
        Assert.Equal(faults[0].GetProperty("node").GetString(), faults[2].GetProperty("node").GetString());
        Assert.Equal(ExpectedAlarms(samples), AlarmsOf(json, killed: faults[0].GetProperty("node").GetString()!));
        Assert.Matches(@"(?s)FAULT relay\d begins.*mode of the edge: paranoid.*mode of the edge: calm", result.Error);
        Assert.Equal(
            ["192.0.2.66", "198.51.100.66", "198.51.100.67", "198.51.100.68", "198.51.100.69"], // The attackers, and nobody else.
            json.GetProperty("blocked").EnumerateArray().Select(block => block.GetProperty("address").GetString()).Order());
        var proof = json.GetProperty("proof");
        var verified = await InProcess.RunAsync(
            "verify", $"{proof.GetProperty("file")}", "--policy", $"{proof.GetProperty("policy")}");
        Assert.StartsWith($"VALID: alarm {proof.GetProperty("id")}", verified.Output, StringComparison.Ordinal);
        Assert.Equal([Out], Directory.GetDirectories(_temporary.Path)); // All others are removed after success.

        var outputs = json.GetProperty("outputs").EnumerateArray().ToList();
        var events = sent + json.GetProperty("internal").GetInt64();
        Assert.Equal(
            [("events", events), ("alarms", (long)json.GetProperty("alarms").GetArrayLength())],
            outputs.Select(output => (output.GetProperty("name").GetString()!, output.GetProperty("written").GetInt64())));
        foreach (var output in outputs)
        {
            var (name, written) = (output.GetProperty("name").GetString(), output.GetProperty("written").GetInt64());
            Assert.Equal((0, 0), (output.GetProperty("duplicates").GetInt64(), output.GetProperty("missing").GetInt64()));
            Assert.Contains(Path.Combine(Out, $"{name}.jsonl"), result.Error, StringComparison.Ordinal);
            var ids = File.ReadLines(Path.Combine(Out, $"{name}.jsonl")).Select(IdIn).ToList();
            Assert.Equal((written, written), (ids.Count, ids.Distinct().Count()));
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_scenes_show_an_attack_path_a_response_and_a_prediction()
    {
        var result = await RunAsync("--no-faults", "--rate", "100000");
        Assert.True(result.Code == 0, result.Error);
        Assert.Matches(
            @"(?s)exposure paths.*db-1.*response status.*restrict 10\.0\.1\.11 to 10\.0\.0\.5 tcp/5432",
            result.Output);
        Assert.Matches("(?s)dave +Violation possible.*is withdrawn.*vendor +Violation  ", result.Output);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Lines_of_any_form_are_counted_and_empty_ones_are_not()
    {
        var log = _temporary.Write("few.log", "<38>Nov 21 11:00:00 web-1 sshd[1]: one\n\nNov 21 11:00:01 web-1 sshd[1]: two\nthree\n");
        var result = await RunAsync("--input", log, "--no-faults", "--json");
        Assert.True(result.Code == 0, result.Error);
        using var document = JsonDocument.Parse(result.Output);
        Assert.Equal(3, document.RootElement.GetProperty("sent").GetInt64());
        Assert.True(document.RootElement.GetProperty("internal").GetInt64() > 0); // The edge has reported its start.
        Assert.Equal(0, document.RootElement.GetProperty("faults").GetArrayLength());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Listeners_for_TLS_and_RELP_are_in_the_first_lines_and_in_the_result()
    {
        var log = _temporary.Write("few.log", "one line\n");
        var result = await RunAsync("--input", log, "--no-faults", "--json", "--listen-tls", "--listen-relp");
        Assert.True(result.Code == 0, result.Error);
        using var document = JsonDocument.Parse(result.Output);
        var listeners = document.RootElement.GetProperty("listeners").EnumerateArray()
            .Select(one => (one.GetProperty("protocol").GetString()!, one.GetProperty("address").GetString()!)).ToList();
        Assert.Equal(["tls", "relp"], listeners.Select(one => one.Item1));
        Assert.All(listeners, one => Assert.Contains(
            $"edge1 listens for {one.Item1} on {one.Item2}\n", result.Error, StringComparison.Ordinal));
        Assert.Matches(@"TLS senders must trust /.*/nodes/edge1/listener\.pem\n", result.Error);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Its_listeners_are_open_when_it_names_them_and_asked_to_stop_it_ends_every_process_and_leaves_no_directory()
    {
        using var demo = Start("--listen-tls", "--listen-relp");
        try
        {
            await ConnectAsync(demo).WaitAsync(Wait.Hang);
        }
        catch
        {
            demo.Kill();
            throw;
        }

        var pids = await UntilAllAreUpAsync(demo, areAllNew: false);

        // A user may press Ctrl-C again. The demonstration must still remove everything.
        var id = demo.Id.ToString(CultureInfo.InvariantCulture);
        await Shell.RunAsync("/bin/sh", ["-c", "kill -TERM $0; kill -TERM $0; kill -INT $0; kill -TERM $0", id]);
        await demo.WaitForExitAsync();
        Assert.Equal(1, demo.ExitCode); // Nothing was checked.
        Assert.All(pids, pid => Assert.Throws<ArgumentException>(() => Process.GetProcessById(pid)));
        Assert.Empty(Directory.GetDirectories(_temporary.Path));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Killed_itself_it_leaves_no_process_behind()
    {
        using var demo = Start();
        var pids = await UntilAllAreUpAsync(demo);
        var nodes = pids.Select(Process.GetProcessById).ToList();
        demo.Kill();
        foreach (var node in nodes)
        {
            await node.WaitForExitAsync();
            node.Dispose();
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_node_that_ends_by_itself_is_named_and_nobody_waits_a_minute_for_it()
    {
        // Lines for 15 s, because the kill must come before the last one, also on a busy machine.
        var log = _temporary.Write("few.log", string.Concat(Enumerable.Range(0, 1_500).Select(i => $"line {i}\n")));
        using var demo = Start("--input", log, "--rate", "100", "--no-faults");
        var pids = await UntilAllAreUpAsync(demo);
        using (var core = Process.GetProcessById(pids[0])) core.Kill();
        var (output, error) = (demo.StandardOutput.ReadToEndAsync(), demo.StandardError.ReadToEndAsync());
        await demo.WaitForExitAsync();
        Assert.Equal(1, demo.ExitCode);
        Assert.Contains("core1 exited with code 137, see ", await output, StringComparison.Ordinal);
        Assert.Contains("no progress for 5 s", await output, StringComparison.Ordinal);
        Assert.Contains("Configuration, data and logs of all nodes: ", await error, StringComparison.Ordinal);
    }

    private string Out => _temporary["out"];

    private static string? IdIn(string line)
    {
        using var record = JsonDocument.Parse(line);
        return record.RootElement.GetProperty("event.id").GetString();
    }

    private Process Start(params string[] arguments) => Shell.Start(
        SelfCommand.Line[0], [.. SelfCommand.Line.Skip(1), "demo", "--plain", .. arguments], environment: Environment);

    private Task<ShellResult> RunAsync(params string[] arguments) =>
        Shell.RunAsync(SelfCommand.Line[0], [.. SelfCommand.Line.Skip(1), "demo", .. arguments], environment: Environment);

    private Dictionary<string, string> Environment => new() { ["TMPDIR"] = _temporary.Path };

    /// <summary>Connects to both listeners as soon as the first lines have named them, without a second try.</summary>
    private static async Task ConnectAsync(Process demo)
    {
        var (tls, relp) = (IPEndPoint.Parse(await AfterAsync("for tls on ")), IPEndPoint.Parse(await AfterAsync("for relp on ")));
        using var certificate = X509CertificateLoader.LoadCertificateFromFile(await AfterAsync("must trust "));
        using TcpClient first = new(), second = new();
        await first.ConnectAsync(tls);
        await using var secure = new SslStream(first.GetStream());
        var trust = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        trust.CustomTrustStore.Add(certificate);
        var options = new SslClientAuthenticationOptions { TargetHost = "localhost", CertificateChainPolicy = trust };
        await secure.AuthenticateAsClientAsync(options);

        await second.ConnectAsync(relp);
        await second.GetStream().WriteAsync("1 open 30 relp_version=0\ncommands=syslog\n2 syslog 9 <13>hello\n"u8.ToArray());
        using var answers = new StreamReader(second.GetStream());
        string? answer;
        do answer = await answers.ReadLineAsync();
        while (answer?.StartsWith("2 ", StringComparison.Ordinal) == false);
        Assert.Equal("2 rsp 6 200 OK", answer);

        async Task<string> AfterAsync(string words)
        {
            while (await demo.StandardOutput.ReadLineAsync() is { } line && !NodeLine().IsMatch(line))
                if (line.Split(words) is [_, var rest]) return rest;
            throw new InvalidOperationException($"The first lines do not have \"{words}\".");
        }
    }

    private async Task<IReadOnlyList<int>> UntilAllAreUpAsync(Process demo, bool areAllNew = true)
    {
        var pids = new HashSet<int>();
        var nodes = new HashSet<string>();
        while (await demo.StandardOutput.ReadLineAsync() is { } line)
        {
            if (NodeLine().Match(line) is { Success: true } node)
            {
                pids.Add(int.Parse(node.Groups[3].ValueSpan, CultureInfo.InvariantCulture));
                // Not "up" before it is ready. On a busy machine a node can be ready before the first look at it.
                if (nodes.Add(node.Groups[1].Value) && areAllNew && node.Groups[2].Value != "starting")
                    await ListensAsync(node.Groups[1].Value);
            }

            if (line.Contains("all nodes are up", StringComparison.Ordinal)) break;
        }

        Assert.Equal(Nodes, pids.Count);
        return [.. pids];
    }

    /// <summary>Fails if a node has not opened its port yet.</summary>
    private async Task ListensAsync(string id)
    {
        var home = Assert.Single(Directory.GetDirectories(_temporary.Path, "massif-demo-*"));
        var options = NodeOptions.Load(Path.Combine(home, "nodes", id, "node.yaml"), EdgeOptions.Read).Options!;
        using var client = new TcpClient();
        await client.ConnectAsync(options.Core?.ApiListen ?? options.HttpListen);
    }

    private static IEnumerable<string> ExpectedAlarms(string samples) =>
        File.ReadLines(Path.Combine(samples, "expected-alarms.tsv"))
            .Select(line => line.Split('\t'))
            .Select(alarm => $"{alarm[1]} {alarm[2]}")
            .Order();

    /// <summary>Leaves out that the killed core is down: a busy machine can need more than a minute until its restart.</summary>
    private static IEnumerable<string> AlarmsOf(JsonElement json, string killed) =>
        from alarm in json.GetProperty("alarms").EnumerateArray()
        let key = string.Join(' ', alarm.GetProperty("key").EnumerateObject().Select(field => field.Value.GetString()))
        where alarm.GetProperty("rule").GetString() != Cep.BuiltInRule.NodeDown.Id || key != killed
        let text = $"{key} {alarm.GetProperty("count").GetInt64()}"
        orderby text
        select text;

    [GeneratedRegex(@"\] node (\S+): (\w+), process (\d+)$")]
    private static partial Regex NodeLine();
}
