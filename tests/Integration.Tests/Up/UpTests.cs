using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace Massif.Integration.Tests.Up;

/// <summary><c>massif up</c> with real nodes.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class UpTests
{
    [Fact]
    public async Task All_nodes_run_one_that_is_killed_comes_back_and_sigterm_ends_them_all()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0 });
        using var up = new TestProcess(Path.Combine(domain.Home, "up.log"), ["up", domain.Home, "--verbose", "--no-console"]);
        await SaysAsync(up, "all nodes are ready: 5");
        await SaysAsync(up, $"massif status --domain {domain.Home}/clients/operator");
        await domain.AgreeAsync();

        var (code, output, _) = await InProcess.RunAsync("up", domain.Home); // Its ports answer, and they are not its own.
        Assert.Equal(4, code);
        Assert.DoesNotContain("ready", output, StringComparison.Ordinal);
        Assert.Matches(@"\nup +\| cannot start \w+: .* in use", output);

        var killed = Pids(up, "core2").Single();
        Process.GetProcessById(killed).Kill();
        await SaysAsync(up, "core2 exited with code 137 and will be restarted in 1 s");
        await Wait.UntilAsync(() => Task.FromResult(Pids(up, "core2").Length == 2), up.LastWords);
        await domain.AgreeAsync();

        Assert.Equal(0, await up.TerminateAsync());
        foreach (var node in domain.Description.Nodes) Assert.DoesNotContain(true, Pids(up, node.Id).Select(Runs));
    }

    [Fact]
    public async Task The_console_works_although_its_port_is_busy_and_the_domain_can_grow()
    {
        await using var domain = new LiveDomain(options => options with { Replicas = 1, Relays = 0 });
        using var busy = new TcpListener(IPAddress.Loopback, 0);
        busy.Start();
        var port = ((IPEndPoint)busy.LocalEndpoint).Port.ToString(CultureInfo.InvariantCulture);
        using var up = new TestProcess(domain.At("up.log"), ["up", domain.Home, "--console-port", port]);
        await SaysAsync(up, $"(port {port} is not available)");
        var log = await File.ReadAllTextAsync(up.LogFile);
        Assert.Contains("all nodes are ready: 2", log, StringComparison.Ordinal);
        Assert.DoesNotContain("runs as process", log, StringComparison.Ordinal);
        Assert.True(Regex.Count(log, "console: ") == 1, log);
        using var http = new HttpClient();
        var page = await http.GetStringAsync(new Uri(Regex.Match(log, @"console: (\S+)").Groups[1].Value));
        Assert.Contains("<html", page, StringComparison.Ordinal);

        var host = domain.Address;
        await AddAsync("console", "console1", "--console-port", "21700");
        await AddAsync("console", "console2");
        Assert.Contains(":21701", Read("clients/console2/console.yaml"), StringComparison.Ordinal);
        await AddAsync("edge", "edge2", "--address", host, "--decisions-port", "9800");
        Assert.Contains(":9800", Read("nodes/edge2/node.yaml"), StringComparison.Ordinal);
        Assert.Equal(0, await up.TerminateAsync());

        string Read(string file) => File.ReadAllText(Path.Combine(domain.Home, file));

        async Task AddAsync(params string[] arguments)
        {
            var (code, output, error) = await InProcess.RunAsync(["domain", "add", .. arguments, "--domain", domain.Home, "--yes"]);
            Assert.True(code == 0, output + error);
        }
    }

    [Fact]
    public async Task No_node_outlives_an_up_that_was_killed()
    {
        await using var domain = new LiveDomain();
        using var up = new TestProcess(Path.Combine(domain.Home, "up.log"), ["up", domain.Home, "-v", "--only", "core1", "edge1"]);
        await Wait.UntilAsync(() => Task.FromResult(Pids(up, "core1").Length + Pids(up, "edge1").Length == 2), up.LastWords);
        int[] nodes = [.. Pids(up, "core1"), .. Pids(up, "edge1")];
        Assert.All(nodes, pid => Assert.True(Runs(pid)));
        try
        {
            up.Kill();
            await Wait.UntilAsync(() => Task.FromResult(!nodes.Any(Runs)), () => $"still there: {string.Join(", ", nodes.Where(Runs))}");
        }
        finally
        {
            foreach (var pid in nodes.Where(Runs)) Process.GetProcessById(pid).Kill();
        }
    }

    [Fact]
    public async Task Members_of_a_core_run_too_also_those_that_are_added_later_until_they_are_removed()
    {
        await using var domain = new LiveDomain();
        var (made, machine) = (Path.Combine(domain.Home, "members"), domain.At("machine"));
        var address = domain.Address;
        await AddAsync("m1");
        using var up = new TestProcess(domain.At("up.log"), ["up", machine, "--verbose"]);
        await SaysAsync(up, "all nodes are ready: 1");
        await AddAsync("m2");
        await SaysAsync(up, "m2 was added to the domain; starting it");
        await Wait.UntilAsync(() => Task.FromResult(Pids(up, "m2").Length == 1), up.LastWords);

        Directory.Delete(Path.Combine(machine, "members", "m1"), recursive: true);
        await SaysAsync(up, "m1 was removed");
        Assert.False(Runs(Pids(up, "m1").Single()));
        Assert.True(Runs(Pids(up, "m2").Single()));
        Assert.Equal(0, await up.TerminateAsync());
        Assert.False(Runs(Pids(up, "m2").Single()));

        async Task AddAsync(string id)
        {
            string[] command = ["domain", "add", "member", "core1", id, "--address", address, "--domain", domain.Home, "--yes"];
            var (code, output, error) = await InProcess.RunAsync(command);
            Assert.True(code == 0, output + error);
            Directory.CreateDirectory(Path.Combine(machine, "members"));
            Directory.Move(Path.Combine(made, id), Path.Combine(machine, "members", id));
        }
    }

    [Fact]
    public async Task What_cannot_be_run_is_told_before_anything_starts()
    {
        await using var domain = new LiveDomain();
        var (code, _, error) = await InProcess.RunAsync("up", Path.Combine(domain.Home, "clients"));
        Assert.Equal(2, code);
        Assert.Contains("has no nodes/ID/node.yaml. Create a new domain with: massif init", error, StringComparison.Ordinal);

        (code, _, error) = await InProcess.RunAsync("up", domain.Home, "--only", "core9");
        Assert.Equal(2, code);
        Assert.Contains("--only core9: not in ", error, StringComparison.Ordinal);

        domain.Edit("core2", "durability: process", "durability: perhaps");
        domain.Edit("edge1", "batch_delay_ms: 5 ", "batch_delay_ms: 5000");
        (code, var output, error) = await InProcess.RunAsync("up", domain.Home);
        Assert.Equal((2, ""), (code, output));
        Assert.Matches(@"core2/node\.yaml:\d+: durability: ", error);
        Assert.Matches(@"edge1/node\.yaml:\d+: edge\.batch_delay_ms: ", error);
    }

    private static Task SaysAsync(TestProcess up, string text) => Wait.UntilAsync(
        async () => File.Exists(up.LogFile) && (await File.ReadAllTextAsync(up.LogFile)).Contains(text, StringComparison.Ordinal),
        () => $"not said: {text}. {up.LastWords()}");

    /// <summary>Returns the ids of all processes of a node.</summary>
    private static int[] Pids(TestProcess up, string id) => !File.Exists(up.LogFile) ? [] :
        [.. Regex.Matches(File.ReadAllText(up.LogFile), $@"(?m)^{id} +\| .* runs as process (\d+) ")
            .Select(match => int.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture))];

    /// <summary>Returns whether a process is running. A zombie process is not.</summary>
    private static bool Runs(int pid)
    {
        using var ps = Shell.Start("ps", ["-o", "stat=", "-p", pid.ToString(CultureInfo.InvariantCulture)]);
        var state = ps.StandardOutput.ReadToEnd().Trim();
        return state.Length > 0 && state[0] != 'Z';
    }
}
