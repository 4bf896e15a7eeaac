using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Client;
using Massif.Integration.Tests.BadDays;
using Massif.Telemetry;
using LinkRefusal = Massif.Domain.LinkRefusal;

namespace Massif.Integration.Tests.Bastion;

/// <summary>
/// Cores between an outer network with the edge and an inner one with the gateway, the SIEM and the operator, as in
/// docs/operate/network.md. Each machine is a network namespace. The fourth core is compromised.
/// </summary>
[Collection(Collections.Network)]
[Trait(Tier.Name, Tier.System)]
public sealed class DualHomedCoreTests : IAsyncLifetime, IDisposable
{
    private const string OuterNetwork = "192.0.2.0/24", EdgeAddress = "192.0.2.9";
    private const int SiemPort = 514, OtherPort = 2222, Lines = 50;

    private static readonly string[] Correct = ["core1", "core2", "core3"];

    private readonly OwnNetwork _inner = new();
    private readonly Dictionary<string, OwnMachine> _machines = [];
    private readonly List<TestProcess> _processes = [];
    private LiveDomain _domain = null!;

    private OwnMachine Outside => _machines["edge1"];

    private OwnMachine Inside => _machines["gateway1"];

    [ToolFact("ip", asRoot: true, also: "nft")]
    public async Task Only_agreed_events_pass_from_the_outer_network_to_the_SIEM()
    {
        await CreateAsync();
        await CheckListenersAsync();
        await CheckFirewallAsync();

        using var siem = NamespaceSocket.Bind(Inside.Name, Inside.Address, SiemPort);
        await using var forger = new ForgingCore(_domain, "core4");
        Start("gateway", "gateway1");
        Start("edge", "edge1");
        await _domain.RunAsync("output", "add", "siem", "--format", "ecs", "--to", "syslog", $"host={Inside.Address}", "framing=newline");
        await Wait.UntilAsync(() => Task.FromResult(forger.HasOffered), LastWords);

        await SendGarbageAsync();
        await SendAsStrangerAsync();

        await Wait.UntilAsync(async () => (await ListenersAsync(Outside)).Contains($"{_domain.Listener("syslog-tcp")}"), LastWords);
        using var source = await ConnectAsync(Outside, _domain.Listener("syslog-tcp"));
        await source.SendAsync(Encoding.UTF8.GetBytes(string.Concat(Senders.Numbered("agreed", Lines).Select(line => $"{line}\n"))));

        using var received = new StreamReader(new NetworkStream(await Wait.ForAsync(siem.AcceptAsync()), ownsSocket: true));
        for (var next = 1; next <= Lines;)
        {
            var record = await Wait.ForAsync(received.ReadLineAsync());
            Assert.DoesNotContain(ForgingCore.Text, record, StringComparison.Ordinal);
            if (record!.Contains($"agreed {next:D7}", StringComparison.Ordinal)) next++;
            else Assert.Contains("\"event.dataset\":\"massif\"", record, StringComparison.Ordinal); // The edge reports on itself.
        }
    }

    public Task InitializeAsync() => _inner.StartAsync();

    public async Task DisposeAsync()
    {
        foreach (var process in _processes) process.Dispose();
        if (_domain is not null) await _domain.DisposeAsync();
    }

    public void Dispose() => _inner.Dispose();

    private static string OuterAddressOf(string core) => $"192.0.2.{core[^1]}";

    private static async Task<string> RunAsync(OwnMachine machine, string script)
    {
        var result = await Shell.RunAsync("ip", [.. machine.Enter.Skip(1), "sh", "-ec", script]);
        Assert.True(result.Code == 0, $"{script}: {result.Error}");
        return result.Output;
    }

    /// <summary>Returns the local addresses of all TCP listeners and UDP sockets.</summary>
    private static async Task<string[]> ListenersAsync(OwnMachine machine) =>
        (await RunAsync(machine, "ss -Hltun | awk '{print $5}'")).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private static async Task<Socket> ConnectAsync(OwnMachine from, IPEndPoint to)
    {
        var socket = NamespaceSocket.Bind(from.Name, "0.0.0.0");
        await Wait.ForAsync(socket.ConnectAsync(to));
        return socket;
    }

    private static async Task<bool> ReachesAsync(OwnMachine from, IPEndPoint to)
    {
        using var socket = NamespaceSocket.Bind(from.Name, "0.0.0.0");
        return await Record.ExceptionAsync(() => Wait.ForAsync(socket.ConnectAsync(to))) is not SocketException;
    }

    private IPEndPoint OuterBusOf(string core) => new(IPAddress.Parse(OuterAddressOf(core)), _domain[core].BusListen!.Port);

    private string LastWords() => string.Join('\n', _processes.Select(process => process.LastWords()));

    private void Start(string role, string id) =>
        _processes.Add(new(_domain.At($"{id}.log"), [role, "-c", _domain.NodeFile(id)], _machines[id].Enter));

    /// <summary>Creates the domain in the inner network, and then adds the outer addresses.</summary>
    private async Task CreateAsync()
    {
        foreach (var id in Correct.Append("gateway1")) _machines[id] = await _inner.AddAsync();
        var addresses = _machines.ToDictionary(one => one.Key, one => one.Value.Address);
        addresses["edge1"] = EdgeAddress;
        _machines["edge1"] = await _inner.AddOuterNetworkAsync(EdgeAddress, Correct.Select(id => (_machines[id], OuterAddressOf(id))));
        var rule = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "configs", "rules", "ssh-bruteforce.yaml"));
        _domain = new(
            options => options with { Address = OwnNetwork.Here, Addresses = addresses, Relays = 0, Gateways = 1, RulesText = rule });
        foreach (var core in Correct)
        {
            _domain.Edit(core, $"{_domain[core].BusListen}", $"0.0.0.0:{_domain[core].BusListen!.Port}");
            Start("core", core);
        }

        await Wait.UntilAsync(async () => (await _domain.Client.GetStatusAsync(default)).Replicas.Count(IsUp) == Correct.Length, LastWords);
        var description = await _domain.RunAsync("domain", "show", "--yaml");
        foreach (var core in Correct)
            description = description.Replace($"\"{_domain[core].BusListen}\"", $"\"{_domain[core].BusListen}\", \"{OuterBusOf(core)}\"");
        await File.WriteAllTextAsync(_domain.At("dual-homed.yaml"), description);
        await _domain.RunAsync("domain", "apply", _domain.At("dual-homed.yaml"), "--yes");
        _domain.ReadDescription();

        static bool IsUp(ReplicaStatus core) => core.Report is not null;
    }

    private async Task CheckListenersAsync()
    {
        foreach (var core in Correct)
        {
            var options = _domain[core];
            var api = $"{_machines[core].Address}:{options.Core!.ApiListen.Port}";
            string[] documented = [$"0.0.0.0:{options.BusListen!.Port}", api, $"127.0.0.1:{options.HttpListen.Port}"];
            Assert.Equal(documented.Order(), (await ListenersAsync(_machines[core])).Order());
        }
    }

    /// <summary>Tries the worst case: both sides route through a core that forwards packets, as a container engine makes it do.</summary>
    private async Task CheckFirewallAsync()
    {
        var core = _machines["core1"];
        using var inner = NamespaceSocket.Bind(Inside.Name, Inside.Address, OtherPort);
        using var outer = NamespaceSocket.Bind(Outside.Name, EdgeAddress, OtherPort);
        (OwnMachine From, IPEndPoint To)[] crossings =
        [
            (Outside, (IPEndPoint)inner.LocalEndPoint!), (Outside, _domain["core1"].Core!.ApiListen),
            (Inside, (IPEndPoint)outer.LocalEndPoint!),
        ];
        await RunAsync(core, "echo 1 >/proc/sys/net/ipv4/ip_forward");
        await RunAsync(Outside, $"ip route add default via {OuterAddressOf("core1")}");
        await RunAsync(Inside, $"ip route add {OuterNetwork} via {core.Address}");
        foreach (var (from, to) in crossings) Assert.True(await ReachesAsync(from, to), $"{to} is unreachable even without the rules");

        var page = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "docs", "operate", "network.md"));
        var rules = Regex.Match(page, "```nft\n(.*?)```", RegexOptions.Singleline).Groups[1].Value;
        foreach (var id in Correct)
        {
            var port = OuterBusOf(id).Port.ToString(CultureInfo.InvariantCulture);
            await RunAsync(_machines[id], $"nft -f - <<'END'\n{rules.Replace("7400", port, StringComparison.Ordinal)}END");
        }

        foreach (var (from, to) in crossings) Assert.False(await ReachesAsync(from, to), $"{to} is reachable from the other network");
        await RunAsync(Outside, "ip route delete default");
        await RunAsync(Inside, $"ip route delete {OuterNetwork}");
    }

    private async Task SendGarbageAsync()
    {
        using var socket = await ConnectAsync(Outside, OuterBusOf("core1"));
        await socket.SendAsync(Encoding.UTF8.GetBytes("<13>1 - web-1 load - - - straight to the core\n"));
        await RefusedAsync("core1", LinkRefusal.HandshakeFailed);
    }

    /// <summary>Sends a valid frame over TLS, with the certificate of edge1 in another domain of the same name.</summary>
    private async Task SendAsStrangerAsync()
    {
        await using var other = new LiveDomain(options => options with { Replicas = 1, Relays = 0 });
        var home = Path.GetDirectoryName(other.NodeFile("edge1"))!;
        using var certificate = X509Certificate2.CreateFromPemFile(Path.Combine(home, "cert.pem"), Path.Combine(home, "key.pem"));
        await using var tls = new SslStream(new NetworkStream(await ConnectAsync(Outside, OuterBusOf("core2")), ownsSocket: true));
        try
        {
            await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
            {
                TargetHost = "core2",
                ClientCertificateContext = SslStreamCertificateContext.Create(certificate, [], offline: true),
                RemoteCertificateValidationCallback = (_, shown, _, _) => shown is not null,
            });
            await tls.WriteAsync(ForgingCore.ItemOf(new(1, 1), 1, _domain.Description.Find("edge1")!.Index).Frame);
        }
        catch (Exception closed) when (closed is IOException or AuthenticationException)
        {
            // The core was faster.
        }

        await RefusedAsync("core2", LinkRefusal.WrongKey);
    }

    private Task RefusedAsync(string core, LinkRefusal reason) => Wait.UntilAsync(
        async () => MetricsText.Parse(await RunAsync(_machines[core], $"curl -s --noproxy '*' http://{_domain[core].HttpListen}/metrics"))
            .By("massif_connections_refused_total", "reason")
            .Any(one => one.Value > 0 && one.Label.Replace("_", "").Equals($"{reason}", StringComparison.OrdinalIgnoreCase)),
        () => $"{core} has refused nothing as {reason}. {LastWords()}");
}
