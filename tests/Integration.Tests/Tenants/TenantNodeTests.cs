using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Massif.Client;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Tenants;

/// <summary>Tenants with the less usual kinds of nodes: shared, joined and paired edges, and members.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed partial class TenantNodeTests : IAsyncLifetime
{
    private readonly List<TestProcess> _processes = [];

    private LiveDomain It { get; } = new(options => options with { Relays = 0 });

    public async Task InitializeAsync()
    {
        await It.StartAllHereAsync();
        await It.RunAsync("tenant", "add", "acme", "beta");
    }

    public async Task DisposeAsync()
    {
        foreach (var process in _processes) process.Dispose();
        await It.DisposeAsync();
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_shared_edge_delivers_the_spool_of_a_tenant_that_it_loses_and_starts_again_for_the_others()
    {
        await ApplyAsync(text => text.Replace("- id: edge1\n", "- id: edge1\n    serves: [acme, beta]\n", StringComparison.Ordinal));
        await It.StopHereAsync("edge1");
        AddListeners("acme", "beta");
        foreach (var core in It.Cores) await It.StopHereAsync(core);
        await It.StartHereAsync("edge1");
        await SendAsync(It.Listener("acme"), "spooled", 20);
        await It.MetricAsync("edge1", metrics => metrics.Sum("massif_events_received_total") >= 20, "it has not read the lines");
        await It.StopHereAsync("edge1");
        await It.StartHereAsync(It.Cores);
        await It.ReadyAsync(It.Cores);

        var narrowed = await EditAsync(text => ServesLine().Replace(text, "serves: [beta]"));
        var (code, _, error) = await It.TryAsync("domain", "apply", narrowed, "--yes");
        Assert.Equal((1, true), (code, error.Contains("do not have all spooled events yet", StringComparison.Ordinal)));
        await It.PrintsAsync("acme (draining)", "domain", "show");
        await It.StartHereAsync("edge1");
        await FindsAsync("acme", "spooled", 20);
        await ApplyAsync(text => text.Replace("    draining: [\"acme\"]\n", "", StringComparison.Ordinal));

        await It.StopHereAsync("edge1");
        await It.StartHereAsync("edge1");
        await SendAsync(It.Listener("beta"), "remaining", 5);
        await FindsAsync("beta", "remaining", 5);

        await ApplyAsync(text => ServesLine().Replace(text, "serves: [all]"));
        await SendAsync(It.Listener("acme"), "regained", 5);
        await FindsAsync("acme", "regained", 5);

        await ApplyAsync(text => ServesLine().Replace(text, "serves: [acme]"));
        Assert.DoesNotContain("draining", await It.RunAsync("domain", "show", "--yaml"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_edge_and_an_operator_join_a_tenant()
    {
        await JoinAsync("edge", "acme1", ["--address", It.Address, .. EdgePorts()]);
        await JoinAsync("operator", "ann", "--role", "analyst");
        var nodeFile = Path.Combine(It.At("acme1"), "node.yaml");
        Start("edge", nodeFile);
        await SendAsync(ListenerOf(nodeFile), "joined", 5);
        await SendAsync(It.Listener("syslog-tcp"), "joined", 3);
        await FindsAsync("acme", "joined", 5);
        await FindsAsync("default", "joined", 3);

        var (code, output, error) = await InProcess.RunAsync("search", "joined", "--json", "--domain", It.At("ann"));
        Assert.True(code == 0, error);
        Assert.Equal(5, CountEvents(output, "joined"));
        Assert.Equal(1, (await InProcess.RunAsync("alarm", "ls", "--tenant", "beta", "--domain", It.At("ann"))).Code);
        Assert.DoesNotContain("beta", await File.ReadAllTextAsync(Path.Combine(It.At("ann"), "domain.yaml")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Both_machines_of_a_pair_send_for_the_tenant_of_their_edge()
    {
        using var ports = new FreePorts();
        var ofPair = (First: ports.Next(), Second: ports.Next());
        await It.RunAsync(["domain", "add", "edge", "acme1", "--address", It.Address, .. EdgePorts(), "--tenant", "acme", "--yes"]);
        string[] adding =
        [
            "domain", "add", "partner", "acme1",
            "--address", $"1={It.Address}:{ofPair.First}", "--address", $"2={It.Address}:{ofPair.Second}",
        ];
        Assert.Contains("--tenant applies only", (await It.TryAsync([.. adding, "--tenant", "beta"])).Error, StringComparison.Ordinal);
        await It.RunAsync(adding);

        // The second machine is this one too, so it needs other ports.
        var second = Path.Combine(It.Home, "partners", "acme1", "node.yaml");
        var others = new Dictionary<string, int>();
        await File.WriteAllTextAsync(second, Port().Replace(await File.ReadAllTextAsync(second), match =>
        {
            if (!others.TryGetValue(match.Value, out var port)) others.Add(match.Value, port = ports.Next());
            return string.Create(CultureInfo.InvariantCulture, $":{port}\"");
        }));
        ports.Dispose();
        It.ReadDescription();
        await It.StartHereAsync("acme1");
        Start("edge", second);
        await It.MetricAsync("acme1", metrics => (int)metrics.Sum("massif_pair_together") == 1, "the machines are not together");

        await SendAsync(ListenerOf(It.NodeFile("acme1")), "paired", 3);
        await SendAsync(ListenerOf(second), "paired", 4);
        await FindsAsync("acme", "paired", 7);
        await FindsAsync("default", "paired", 0);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Members_of_a_core_and_of_a_shared_edge_keep_the_tenants_apart()
    {
        await ApplyAsync(text => text.Replace("- id: edge1\n", "- id: edge1\n    serves: [all]\n", StringComparison.Ordinal));
        await It.StopHereAsync("edge1");
        AddListeners("acme", "beta");
        await It.StartHereAsync("edge1");
        foreach (var (node, id) in new[] { ("core1", "m1"), ("edge1", "p1") })
        {
            await It.RunAsync("domain", "add", "member", node, id, "--address", It.Address, "--yes");
            Start("member", Path.Combine(It.Home, "members", id, MemberOptions.FileName));
        }

        var rounds = 0;
        await Wait.UntilAsync(
            async () =>
            {
                rounds++;
                await SendAsync(It.Listener("syslog-tcp"), "shared", 100);
                await SendAsync(It.Listener("acme"), "shared", 200);
                var members = (await It.Client.GetStatusAsync(default)).Members;
                return members.Count(one => one.Member is { Trouble: null, Mode: "active", Batches: > 0 }) == 2;
            },
            () => $"The members do not work. {string.Join(' ', _processes.Select(process => process.LastWords()))}");

        await Senders.SendAsync(It.Listener("beta"), Senders.BruteForce("198.51.100.1"));
        await It.PrintsAsync("198.51.100.1", "alarm", "ls", "--tenant", "beta");
        await CountsAsync("acme", 200 * rounds);
        await CountsAsync("default", 100 * rounds);
        Assert.DoesNotContain("198.51.100.1", await It.RunAsync("alarm", "ls"), StringComparison.Ordinal);
        await It.AgreeAsync();

        Task CountsAsync(string tenant, int count) => It.PrintsAsync(
            FormattableString.Invariant($"\"count\":{count}}}"), "search", "shared | stats count", "--json", "--tenant", tenant);
    }

    private static IPEndPoint ListenerOf(string nodeFile) => EdgeOptions.Of(NodeOptions.Load(nodeFile, EdgeOptions.Read).Options!)
        .Inputs.Single(input => input.Name == "syslog-tcp").Listens!.Address;

    private static string[] EdgePorts()
    {
        using var ports = new FreePorts();
        string[] kinds = ["http", "syslog", "replay", "decisions"];
        return [.. kinds.SelectMany(name => new[] { $"--{name}-port", $"{ports.Next()}" })];
    }

    private static int CountEvents(string output, string marker) =>
        output.Split('\n').Count(line => line.Contains($"- - - {marker}", StringComparison.Ordinal));

    /// <summary>Sends lines as soon as the listener accepts a connection.</summary>
    private static Task SendAsync(IPEndPoint listener, string marker, int count)
    {
        string[] lines = [.. Enumerable.Repeat($"<13>1 - host app - - - {marker}", count)];
        return Wait.UntilAsync(
            async () => await Record.ExceptionAsync(() => Senders.SendAsync(listener, lines)) is null,
            () => $"Nothing listens on {listener}.");
    }

    [GeneratedRegex(@"serves: \[.*\]")]
    private static partial Regex ServesLine();

    [GeneratedRegex(":[0-9]{4,5}\"")]
    private static partial Regex Port();

    private void Start(string role, string file) =>
        _processes.Add(new(It.At(FormattableString.Invariant($"process-{_processes.Count}.log")), [role, "-c", file]));

    private void AddListeners(params string[] tenants)
    {
        using var ports = new FreePorts();
        var inputs = tenants.Select(name => FormattableString.Invariant(
            $"    - {{name: {name}, protocol: tcp, address: \"{It.Address}:{ports.Next()}\", tenant: {name}}}\n"));
        It.Edit("edge1", "  syslog:\n", "  syslog:\n" + string.Concat(inputs));
        It.ReadDescription();
    }

    private async Task ApplyAsync(Func<string, string> edit) => await It.RunAsync("domain", "apply", await EditAsync(edit), "--yes");

    private async Task<string> EditAsync(Func<string, string> edit)
    {
        await File.WriteAllTextAsync(It.At("new.yaml"), edit(await It.RunAsync("domain", "show", "--yaml")));
        return It.At("new.yaml");
    }

    private Task FindsAsync(string tenant, string marker, int count)
    {
        var last = (Code: 0, Output: "", Error: "");
        return Wait.UntilAsync(
            async () =>
            {
                last = await It.TryAsync("search", marker, "--json", "--tenant", tenant);
                return last.Code == 0 && CountEvents(last.Output, marker) == count;
            },
            () => $"{tenant} does not have {count} events with {marker}: {last}");
    }

    private async Task JoinAsync(string role, string id, params string[] more)
    {
        var log = It.At($"{id}.invite");
        using var inviter = new TestProcess(
            log,
            ["domain", "invite", role, id, .. more, "--tenant", "acme", "--listen", $"{It.Address}:0", "--domain", It.Home]);
        await Wait.UntilAsync(
            () => inviter.HasEnded || (File.Exists(log) && File.ReadAllText(log).Contains("Waiting on", StringComparison.Ordinal)));
        var token = Regex.Match(await File.ReadAllTextAsync(log), @"massif1_\S+").Value;
        var joined = await InProcess.RunAsync("join", token, It.At(id));
        Assert.True(joined.Code == 0, joined.Error + inviter.LastWords());
        await Wait.UntilAsync(() => inviter.HasEnded);
    }
}
