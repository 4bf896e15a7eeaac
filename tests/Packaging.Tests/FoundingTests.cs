using System.Text.RegularExpressions;

namespace Massif.Packaging.Tests;

/// <summary>A domain on several machines, founded as the manual says.</summary>
[Collection(Packages.Collection)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class FoundingTests(Packages packages)
{
    private const string Page = "operate/install.md", Install = "Install from the repository";
    private const string Processes = "systemctl show -P MainPID 'massif-'{core,edge,gateway,console}'@*.service' | sort";

    [ToolFact("systemd-nspawn", asRoot: true, also: "apt-ftparchive")]
    public async Task One_line_on_each_machine_founds_a_working_domain()
    {
        await using var network = new DebianNetwork(await packages.DirectoryAsync());
        var founding = Guide.CodeOf(Page, "Found the domain");
        foreach (var address in Regex.Matches(founding, @"10\.0\.\d+\.\d+").Select(match => match.Value).Distinct())
            await new Guide(Page, await network.AddAsync(address)).FollowAsync(Install);
        var administrator = network.Machines[Find(founding, @"--listen ([\d.]+)")];

        var (printed, init) = await InviteAsync(administrator, founding);
        var nodes = Regex.Matches(printed, @"(?m)^# (\S+) on ([\d.]+).*\n(massif1_\S+)").ToDictionary(
            match => match.Groups[1].Value,
            match => (Machine: network.Machines[match.Groups[2].Value], Line: JoinLine(printed, match.Groups[3].Value)));
        Assert.Equal(Regex.Count(founding, "--address "), nodes.Count);
        foreach (var (machine, line) in nodes.Values) await machine.RunAsync(line);
        var summary = await init;
        Assert.Contains("Test event through edge1", summary, StringComparison.Ordinal);
        var page = await administrator.RunAsync($"curl -fsSkL -b '' '{Find(summary, @"(https://\S+key=\S+)")}'");
        Assert.Contains("password", page, StringComparison.Ordinal);

        await new Guide(Page, administrator).FollowAsync("Add an output");
        await new Guide(Page, nodes["edge1"].Machine).FollowAsync("Send logs");
        await new Guide(Page, administrator).FollowAsync("See the alarm");
        await new Guide(Page, nodes["gateway1"].Machine).FollowAsync("Read the output");
        await administrator.UntilAsync(@"massif status | grep -E '^Runtime .NET [0-9.]+: core1, core2, core3, core4$'");

        var ports = new HashSet<string>();
        foreach (var (id, (machine, line)) in nodes)
        {
            var before = await machine.RunAsync(Processes);
            Assert.Contains($"@{id} is running", await machine.RunAsync($"{line} 2>&1"), StringComparison.Ordinal);
            Assert.Equal(before, await machine.RunAsync(Processes));
            await machine.RunAsync($"systemctl is-enabled massif-{id[..^1]}@{id}; journalctl -u 'massif-*@{id}.*' | grep ' on .NET [0-9]'");
            if (id.StartsWith("core", StringComparison.Ordinal))
                ports.Add(await Bash.RunAsync("""nsenter -t "$1" -n ss -Hltn | grep -oE ':[0-9]+ ' | sort""", machine.Init));
        }

        Assert.Single(ports);
        await AddEdgeAsync(network, administrator);
        await EnrollAgentAsync(await network.AddAsync("10.0.9.1"), administrator);
        await ExpectPrivateKeysAsync(network);
        foreach (var machine in network.Machines.Values) Assert.Equal("", await machine.CrashesAsync());
    }

    private static async Task AddEdgeAsync(DebianNetwork network, DebianMachine administrator)
    {
        var command = Guide.CodeOf(Page, "Add or replace a machine");
        var address = Find(command, @"--address ([\d.]+)");
        var machine = await network.AddAsync(address);
        await new Guide(Page, machine).FollowAsync(Install);
        var (printed, invite) = await InviteAsync(administrator, command);
        await machine.RunAsync(JoinLine(printed, Find(printed, @"(massif1_\S+)")));
        await invite;
        await administrator.UntilAsync($"logger --server {address} --port 5514 --tcp second-edge");
        await administrator.UntilAsync("massif search second-edge --count", output => output.Trim() == "1");
    }

    private static async Task EnrollAgentAsync(DebianMachine machine, DebianMachine administrator)
    {
        await machine.RunAsync(Guide.CodeOf(Page, Install).Replace("-y massif", "-y massif-agent", StringComparison.Ordinal));
        var printed = await administrator.RunAsync("massif agent invite --edge edge1 --address 10.0.0.10:2515");
        var line = JoinLine(printed, Find(printed, @"(massif-agent-1\.\S+)"));
        await machine.RunAsync($"{line}\n{line}\njournalctl -u massif-agent | grep ' on .NET [0-9]'");
        await machine.RunAsync("logger from-the-agent");
        await administrator.UntilAsync("massif search from-the-agent --count", output => output.Trim() == "1");
    }

    private static string JoinLine(string printed, string token) => $"echo {token} | {Find(printed, "(massif (?:agent )?join - .*)")}";

    private static string Find(string text, string pattern)
    {
        Assert.Matches(pattern, text);
        return Regex.Match(text, pattern).Groups[1].Value;
    }

    /// <summary>Starts a command that waits for machines. Returns its output so far, and its whole output.</summary>
    private static async Task<(string Printed, Task<string> Ended)> InviteAsync(DebianMachine administrator, string command)
    {
        var file = Path.Combine(administrator.Root, "root", "printed");
        await File.WriteAllTextAsync(file, "");
        var ended = RunAsync();
        await Wait.UntilAsync(() => ended.IsCompleted || File.ReadAllText(file).Contains("Waiting", StringComparison.Ordinal));
        return (ended.IsCompleted ? await ended : await File.ReadAllTextAsync(file), ended);

        async Task<string> RunAsync()
        {
            var result = await administrator.TryAsync($"exec &>/root/printed\n{command}\nexport -p >/root/.profile", 3 * Wait.Hang);
            var output = await File.ReadAllTextAsync(file);
            Assert.True(result.Code == 0, output);
            return output;
        }
    }

    private static async Task ExpectPrivateKeysAsync(DebianNetwork network)
    {
        var owners = new Dictionary<string, string>();
        foreach (var (address, machine) in network.Machines)
        {
            var files = await machine.RunAsync("""
                test -z "$(grep -rls 'PRIVATE KEY-' /etc/massif/nodes /etc/massif/start-wardens)"
                grep -rlZ 'PRIVATE KEY-' /etc/massif /root /var/lib /tmp | xargs -0r cat
                find /etc/massif -name key.pem.host.cred -exec systemd-creds decrypt --name=host-key.pem {} - ';'
                """);
            var keys = Regex.Matches(files, "PRIVATE KEY-+([^-]+)-+END").Select(match => match.Groups[1].Value).ToHashSet();
            Assert.NotEmpty(keys);
            Assert.All(keys, key => Assert.True(owners.TryAdd(key, address), $"{address} has a private key of {owners[key]}"));
        }
    }
}
