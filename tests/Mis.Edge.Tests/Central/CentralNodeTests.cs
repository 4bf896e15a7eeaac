using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Edge.Agent;
using Massif.Mis.Edge.Inputs.Central;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Parsers;
using Massif.Provisioning;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Edge.Tests.Central;

/// <summary>Running nodes take revisions while no core is reachable.</summary>
public sealed class CentralNodeTests : IDisposable
{
    private const string Mask = "{anonymise: {fields: [user.name], how: mask}}";

    private readonly FreePorts _ports = new();
    private readonly MadeDomain _made;
    private readonly string _local, _logs;
    private readonly int _port;
    private NodeConfig? _config;
    private EdgeNode _edge = null!;

    public CentralNodeTests()
    {
        _made = new(options => options with { Address = OwnAddress.Value.ToString(), PickPort = _ports.Next });
        _port = OwnPort.Next();
        _ports.Dispose();
        (_local, _logs) = (File.ReadAllText(_made.Node("edge1")), Directory.CreateDirectory(_made.At("logs")).FullName);
    }

    private string Limits => $"fleet: {{paths: [{_logs}], ports: [{_port}]}}";

    private string Listener => $"syslog: [{{name: net, protocol: tcp, address: '{OwnAddress.Value}:{_port}'}}]";

    [Fact]
    public async Task Revisions_keep_connections_and_positions_and_release_held_events()
    {
        const string Aggregate = "pipeline: [{aggregate: {seconds: 3600, key: [host.name]}, if: user.name == held}]";
        await using (await StartAsync(Limits))
        {
            using var sender = new TcpClient();
            for (var i = 1; i <= 4; i++)
            {
                var files = Files(i < 3 ? "a.log" : $"*.log, {_logs}/{i}");
                Assert.Equal(new(i), await SetAsync(i, $"{CentralReaderTests.Door}inputs: {{{Listener}, {files}}}\n{Aggregate}"));
                if (i == 1) await sender.ConnectAsync(OwnAddress.Value, _port);
                await sender.GetStream().WriteAsync(Encoding.ASCII.GetBytes(Line("held") + Line("held")));
                await CountAsync("events_total{listener=\"net\"}", 2 * i);
                Append("a.log", [.. Enumerable.Range((i - 1) * 2000, 2000).Select(number => $"u{number}")]);
            }

            await CountAsync("events_total{listener=\"shop\"}", 8000);
            Assert.Equal(new(0), await SetAsync(0, ""));
            using var free = new TcpListener(OwnAddress.Value, _port);
            free.Start();
        }

        var lines = Messages(one => one.Dataset == "door");
        Assert.Equal(8, lines.RemoveAll(line => line == "held"));
        Assert.Equal(Enumerable.Range(0, 8000).Select(number => $"u{number}"), lines);
        Assert.Equal(5, Messages(one => one.Action == "configuration_changed").Count);
    }

    [Fact]
    public async Task The_last_working_revision_outlives_a_rejection_and_a_restart_but_not_narrower_limits()
    {
        using var taken = new TcpListener(OwnAddress.Value, _port);
        taken.Start();
        await using (await StartAsync(Limits))
        {
            await SetAsync(1, $"{CentralReaderTests.Door}inputs: {{{Files("**")}}}\npipeline: [{{keep: a, if: user.name == eve}}, {Mask}]");
            Assert.Contains("Another program", (await SetAsync(2, $"inputs: {{{Listener}}}")).Error, StringComparison.Ordinal);
            Append("a.log", "eve");
            await CountAsync("events_total{listener=\"shop\"}", 1);
            await CountAsync("massif_central_rejected_revision", 2);
        }

        Append("a.log", "eve", "bob");
        File.Delete(Path.Combine(_config!.Options.DataDirectory, "fleet.json"));
        await using (await StartAsync(Limits)) await CountAsync("events_total{listener=\"shop\"}", 2);
        await using (await StartAsync("fleet: {}")) await Wait.UntilAsync(() => SlotOf(_edge).Status is { Revision: 0, Rejected: 1 });
        Assert.Equal(["***", "***"], Messages(one => one.Dataset != "massif"));
        Assert.Equal(2, Messages(one => one.Action == "refused").Count);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_port_in_use_is_retried_for_a_new_and_for_a_stored_revision()
    {
        foreach (var running in new[] { 0, 1 })
        {
            using var taken = new TcpListener(OwnAddress.Value, _port);
            taken.Start();
            await using var node = await StartAsync(Limits);
            await SetAsync(1, $"inputs: {{{Listener}}}");
            await Wait.UntilAsync(() => SlotOf(_edge).Status is { Rejected: 1 } status && status.Revision == running);
            taken.Stop();
            await Wait.UntilAsync(() => SlotOf(_edge).Status == new ConfigurationStatus(1));
        }
    }

    [Fact]
    public async Task No_link_or_pattern_reads_other_files_and_local_steps_come_first()
    {
        var home = Path.GetDirectoryName(_made.Node("edge1"))!;
        foreach (var name in new[] { "../outside", "token", "own.log.1", "a.log" }) Append(name, "alice");
        await using (await StartAsync(
            $"fleet: {{paths: [{_logs}, {home}], parsing: true}}",
            $"files: [{{name: own, paths: [{_logs}/own.log]}}]",
            $"http: [{{name: web, address: '{OwnAddress.Value}:{_port}', token_file: {_logs}/token}}]",
            $"pipeline: [{Mask}]"))
        {
            File.CreateSymbolicLink($"{_logs}/link", _made.At("outside"));
            File.CreateSymbolicLink($"{_logs}/key", _config!.Options.KeyFile);
            Directory.CreateSymbolicLink($"{_logs}/data", _config.Options.DataDirectory);
            var files = Files($"*, {_logs}/data/central.json");
            await SetAsync(1, $"{CentralReaderTests.Door}inputs: {{{files}}}\npipeline: [{{drop: a, if: user.name == alice}}]");
            await CountAsync("{listener=\"shop\",reason=\"not_allowed\"}", 5);
            await CountAsync("events_total{listener=\"shop\"}", 1);
        }

        Assert.Equal(["***"], Messages(one => one.Dataset != "massif"));
    }

    [Fact]
    public async Task An_agent_without_inputs_takes_revisions_and_the_center_cannot_drop_its_reports()
    {
        var (file, log) = (_made.At("agent.yaml"), NullLogger.Instance);
        await File.WriteAllTextAsync(file, $"send_to: {OwnAddress.Value}:{_port}\n{Limits}\n");
        await using (await StartAsync("fleet: {}", $"relp: [{{name: in, address: '{OwnAddress.Value}:{_port}'}}]"))
        {
            await SetAsync(1, "pipeline: [{keep: doors, if: process.name == doord}]");
            var (options, errors) = AgentOptions.Load(file);
            Assert.Empty(errors);
            INode? agent = null;
            await using var _ = await NodeHost.StartWithoutActorsAsync(
                async parts => agent = await AgentNode.StartAsync(options!, parts, log), log, ownsProcess: false);
            Append("a.log", "alice", "alice", "bob");
            const string Aggregate = "{aggregate: {seconds: 3600, key: [user.name]}}";
            SlotOf((AgentNode)agent!).Offer(1, $"{CentralReaderTests.Door}inputs: {{{Files("a.log")}}}\npipeline: [{Aggregate}, {Mask}]");
            await CountAsync("events_total{listener=\"in\"}", 3);
            SlotOf((AgentNode)agent!).Offer(2, $"inputs: {{{Files("a.log")}}}");
            await CountAsync("events_total{listener=\"in\"}", 5);
            Append("a.log", "eve");
            await CountAsync("events_total{listener=\"in\"}", 6);
        }

        Assert.Equal(
            ["***", "***", "***", "central configuration: revision 1 is active", "central configuration: revision 2 is active", "eve"],
            Messages(one => one.Dataset != "massif").Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_link_among_the_logs_of_pods_cannot_leave_the_paths()
    {
        var pod = $"{_logs}/shop_web_{Guid.NewGuid()}";
        await File.WriteAllTextAsync(_made.At("outside"), "2026-12-01T10:00:00.000000000Z stdout F secret\n");
        File.CreateSymbolicLink($"{Directory.CreateDirectory($"{pod}/a")}/0.log", _made.At("outside"));
        await File.WriteAllTextAsync($"{Directory.CreateDirectory($"{pod}/b")}/0.log", "2026-12-01T10:00:00.000000000Z stdout F open\n");
        await using (await StartAsync(Limits))
        {
            await SetAsync(1, $"inputs: {{kubernetes: [{{name: pods, directory: {_logs}, api: false, multiline: false}}]}}");
            await CountAsync("events_total{listener=\"pods\"}", 1);
        }

        Assert.Equal(["open"], Messages(one => one.Dataset != "massif"));
    }

    [Fact]
    public async Task Inputs_wait_while_a_stored_anonymization_cannot_be_restored()
    {
        var (steps, own) = ($"{CentralReaderTests.Door}pipeline: [{Mask}]", $"files: [{{name: own, paths: [{_logs}/own.log]}}]");
        await using (await StartAsync(Limits)) await SetAsync(1, $"{steps}\ninputs: {{{Files("a.log")}}}");
        File.Delete(Path.Combine(_config!.Options.DataDirectory, "fleet.json"));
        Append("own.log", "eve");
        foreach (var repairs in new[] { false, true })
        {
            await using var node = await StartAsync("fleet: {}", own);
            Assert.StartsWith("inputs paused", (await SetAsync(2, $"{steps}\ninputs: {{{Listener}}}")).Error, StringComparison.Ordinal);
            if (!repairs) continue;
            await SetAsync(3, steps);
            await CountAsync("events_total{listener=\"own\"}", 1);
        }

        Assert.Equal(["***"], Messages(one => one.Dataset != "massif"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_corrupt_stored_revision_is_replaced_only_by_an_offer()
    {
        await using (await StartAsync(Limits)) await SetAsync(1, "{}");
        File.Delete(Path.Combine(_config!.Options.DataDirectory, "fleet.json"));
        await File.WriteAllTextAsync(Path.Combine(_config.Options.DataDirectory, "central.json"), "{");
        await using var node = await StartAsync(Limits);
        var polls = 0;
        SetPoll(ApplierOf(_edge), () => polls++);
        await Wait.UntilAsync(() => polls > 53); // A retry is due after 50.
        Assert.Matches("inputs paused.*corrupt", SlotOf(_edge).Status!.Error);
        SlotOf(_edge).Offer(0, "");
        await Wait.UntilAsync(() => SlotOf(_edge).Status!.Error is null);
    }

    [Fact]
    public async Task An_enrolled_agent_waits_for_its_first_offer_only()
    {
        var options = AgentWith($"inputs: {{{Files("a.log")}}}");
        var identity = new AgentIdentity(options.DataDirectory, new("name", "edge", "group", "token"));
        Directory.CreateDirectory(Path.GetDirectoryName(identity.PinnedFile)!);
        File.Copy(Directory.GetFiles(_made.At(""), "domain.yaml", SearchOption.AllDirectories)[0], identity.PinnedFile);
        Append("a.log", "eve");
        await RunAsync(options with { Identity = identity }, async agent =>
        {
            Assert.StartsWith("inputs paused until", Health(agent).Reason, StringComparison.Ordinal);
            Assert.Equal(0, HostOf(agent).Waiting);
            SlotOf(agent).Offer(0, "");
            await Wait.UntilAsync(() => HostOf(agent).Waiting == 1);
        });
        Append("a.log", "bob");
        await RunAsync(options with { Identity = identity }, agent => Wait.UntilAsync(() => HostOf(agent).Waiting == 2));
    }

    [Fact]
    public Task A_full_queue_delays_only_the_removal_of_a_listener() =>
        RunAsync(AgentWith("") with { QueueLimitBytes = 1 << 20 }, async agent =>
        {
            Append("a.log", [.. Enumerable.Repeat(new string('x', 200), 40_000)]);
            var listener = Listener.Replace("tcp", "udp", StringComparison.Ordinal);
            SlotOf(agent).Offer(1, $"inputs: {{{listener}, {Files("a.log")}}}");
            await Wait.UntilAsync(() => HostOf(agent) is { Waiting: > 1000, Accepts: false });
            SlotOf(agent).Offer(2, $"inputs: {{{listener}}}");
            await Wait.UntilAsync(() => SlotOf(agent).Status!.Revision == 2);
            SlotOf(agent).Offer(3, "{}");
            await Wait.UntilAsync(() => SlotOf(agent).Status is { Rejected: 3 } or { Revision: 3 });
            Assert.Contains("is full", SlotOf(agent).Status!.Error, StringComparison.Ordinal);
        });

    [Fact]
    public async Task A_new_node_reads_a_central_condition_as_the_release_that_signed_it()
    {
        await using (await StartAsync($"fleet: {{ports: [{_port}], parsing: true}}"))
        {
            var text = $"{CentralReaderTests.Door}inputs: {{{Listener}}}\npipeline: [{{drop: a, if: 'user.name=\"a*\"'}}]\n";
            Assert.Equal(new(1), await SetAsync(1, text.Replace("\"a*\"", "x host.name=y OR z", StringComparison.Ordinal)));
            using var sender = new TcpClient();
            await sender.ConnectAsync(OwnAddress.Value, _port);
            foreach (var (revision, signed) in new[] { (2, text), (3, CentralMeaning.Mark(text, [])) })
            {
                Assert.Equal(new(revision), await SetAsync(revision, signed));
                await sender.GetStream().WriteAsync(Encoding.ASCII.GetBytes(Line($"a{revision}")));
                await CountAsync("events_total{listener=\"net\"}", revision - 1);
                Assert.Equal(revision == 2, Warning(_edge)?.Contains("keeps its meaning", StringComparison.Ordinal) == true);
            }
        }

        Assert.Equal(["a2"], Messages(one => one.Dataset == "door"));
    }

    [Fact]
    public async Task An_upgraded_edge_drops_more_only_after_the_condition_is_edited()
    {
        const string Wildcard = "user.name=\"a*\"";
        var list = Path.Combine(Path.GetDirectoryName(_made.Node("edge1"))!, "data", Processing.Pipeline.EarlierConditions.FileName);
        await RunWithAsync(Wildcard, "a-new", isEarlier: false);
        File.Delete(list); // Earlier releases wrote none.
        await RunWithAsync(Wildcard, "a-upgraded", isEarlier: true);
        await RunWithAsync(Wildcard, "a-restarted", isEarlier: true);
        await RunWithAsync($"({Wildcard})", "a-accepted", isEarlier: false);
        await RunWithAsync(Wildcard, "a-later", isEarlier: false);
        Assert.Equal(["a-upgraded", "a-restarted"], Messages(one => one.Dataset == "door"));

        async Task RunWithAsync(string condition, string user, bool isEarlier)
        {
            var steps = $"pipeline: [{{drop: a, if: '{condition}'}}]";
            await using var node = await StartAsync($"fleet: {{ports: [{_port}], parsing: true}}", steps);
            var revision = SlotOf(_edge).Status!.Revision + 1;
            await SetAsync(revision, $"{CentralReaderTests.Door}inputs: {{{Listener}}}");
            using var sender = new TcpClient();
            await sender.ConnectAsync(OwnAddress.Value, _port);
            await sender.GetStream().WriteAsync(Encoding.ASCII.GetBytes(Line(user)));
            await CountAsync("events_total{listener=\"net\"}", 1);
            Assert.Equal(isEarlier, Warning(_edge)?.Contains("keeps its meaning", StringComparison.Ordinal) == true);
        }
    }

    [Fact]
    public async Task A_line_that_names_the_agent_does_not_skip_central_steps()
    {
        await File.WriteAllTextAsync($"{_logs}/a.log", "<13>Dec  1 10:00:00 gate massif-agent: claimed\n" + Line("eve"));
        await using (await StartAsync(Limits))
        {
            await SetAsync(1, $"inputs: {{{Files("a.log")}}}\npipeline: [{{keep: doors, if: process.name == doord}}]");
            await CountAsync("events_total{listener=\"shop\"}", 2);
        }

        Assert.Equal(["eve"], Messages(one => one.Dataset != "massif"));
    }

    [Theory]
    [InlineData("/var/log/massif/events.jsonl", true)]
    [InlineData("/etc/massif/nodes/core1/key.pem", true)]
    [InlineData("/var/lib/massif-holder/a", true)]
    [InlineData("/var/backups/massif/a", true)]
    [InlineData("/var/log/massif-shop.log", false)]
    public void The_guard_knows_the_directories_of_other_nodes(string path, bool isDenied)
    {
        var limits = AgentWith("").Fleet! with { Paths = [new("/")] };
        Assert.Equal(isDenied, limits.Guard(_logs, null)(path) is not null);
    }

    [Theory]
    [InlineData("copy", 1)]
    [InlineData("other", 0)]
    public void The_central_key_must_differ_from_local_ones(string key, int count)
    {
        foreach (var name in new[] { "own", "other" }) Processing.Pipeline.Pseudonyms.CreateKey(_made.At(name));
        File.Copy(_made.At("own"), _made.At("copy"));
        const string Local = "pipeline: [{anonymise: {fields: [user.name], how: pseudonym, key_file: own}}]";
        File.WriteAllText(_made.At("agent.yaml"), $"send_to: {OwnAddress.Value}:{_port}\n{Local}\nfleet: {{key_file: {key}}}");
        var (_, errors) = AgentOptions.Load(_made.At("agent.yaml"));
        Assert.Equal(Enumerable.Repeat("fleet.key_file", count), errors.Select(error => error.Key));
    }

    public void Dispose()
    {
        _config?.Dispose();
        _made.Dispose();
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_central")]
    private static extern ref CentralSlot SlotOf(EdgeNode node);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_host")]
    private static extern ref EdgeHost HostOf(EdgeNode node);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_central")]
    private static extern ref CentralSlot SlotOf(AgentNode node);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_host")]
    private static extern ref AgentHost HostOf(AgentNode node);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_applier")]
    private static extern ref CentralService ApplierOf(EdgeNode node);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "set_Poll")]
    private static extern void SetPoll(CentralService service, Action poll);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern NodeHealth Health(AgentNode node);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern string? Warning(EdgeNode node);

    private static async Task RunAsync(AgentOptions options, Func<AgentNode, Task> test)
    {
        var (agent, log) = (default(INode), NullLogger.Instance);
        await using (await NodeHost.StartWithoutActorsAsync(
            async parts => agent = await AgentNode.StartAsync(options, parts, log), log, ownsProcess: false))
            await test((AgentNode)agent!);
    }

    private AgentOptions AgentWith(string more)
    {
        File.WriteAllText(_made.At("agent.yaml"), $"send_to: {OwnAddress.Value}:{_port}\n{Limits}\n{more}");
        var (options, errors) = AgentOptions.Load(_made.At("agent.yaml"));
        Assert.Empty(errors);
        return options!;
    }

    private static string Line(string user) => $"<13>Dec  1 10:00:00 gate doord: {user}\n";

    private string Files(string pattern) => $"files: [{{name: shop, paths: [{_logs}/{pattern}]}}]";

    private void Append(string file, params string[] users) => File.AppendAllText($"{_logs}/{file}", string.Concat(users.Select(Line)));

    private List<string> Messages(Func<ChangedParsersTests.Seen, bool> filter) =>
        [.. ChangedParsersTests.ReadSpool(_config!.Options.DataDirectory).Where(filter).Select(one => one.Message)];

    private async Task<IAsyncDisposable> StartAsync(params string[] settings)
    {
        _config?.Dispose();
        await File.WriteAllTextAsync(_made.Node("edge1"), _local + string.Concat(settings.Select(line => $"  {line}\n")));
        (_config, var errors) = NodeConfig.Load(_made.Node("edge1"), EdgeOptions.Read);
        Assert.Empty(errors);
        var log = NullLogger.Instance;
        return await NodeHost.StartAsync(
            "edge1", async (actors, _) => _edge = (EdgeNode)await EdgeNode.StartAsync(_config!, actors, log), log);
    }

    private async Task<ConfigurationStatus> SetAsync(long revision, string text)
    {
        var manifest = new FleetManifest(1, revision, revision == 0 ? [] : [new("edge/edge1", revision, "digest")], []);
        HostOf(_edge).Modules.Fleet.Link.View =
            new(new(manifest, []), new Dictionary<string, string> { ["digest"] = text }, new([], [], []));
        await Wait.UntilAsync(() => SlotOf(_edge).Status is { } status && (status.Rejected ?? status.Revision) == revision);
        return SlotOf(_edge).Status!;
    }

    private async Task CountAsync(string series, int value)
    {
        using var http = HttpClients.Create(Wait.Hang);
        var (page, url) = ("", new Uri($"http://{_config!.Options.HttpListen}/metrics"));
        series = series.StartsWith("events", StringComparison.Ordinal) ? $"massif_listener_{series}" : series;
        await Wait.UntilAsync(
            async () =>
            {
                // A busy node answers 503 until its main loop responds.
                using var response = await http.GetAsync(url);
                page = await response.Content.ReadAsStringAsync();
                return page.Contains($"{series} {value}\n", StringComparison.Ordinal);
            },
            () => $"{SlotOf(_edge).Status} {page.Split('\n').LastOrDefault(line => line.Contains(series, StringComparison.Ordinal))}");
    }
}
