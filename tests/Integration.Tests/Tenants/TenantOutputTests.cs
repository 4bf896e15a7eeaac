using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Integration.Tests.Tenants;

/// <summary>Each output gets the events of its own tenant only, on a gateway of the provider and on one of the tenant.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class TenantOutputTests : IAsyncLifetime
{
    private readonly ConcurrentQueue<string> _received = new();

    private LiveDomain It { get; } = new(options => options with { Gateways = 1 });

    public Task InitializeAsync() => It.StartAllHereAsync();

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task Outputs_send_only_their_tenants_events_and_only_where_they_may()
    {
        await ChangeAsync("tenant", "add", "acme", "beta");
        await ChangeAsync("domain", "add", "edge", "acme1", "--address", It.Address, "--tenant", "acme", "--yes");
        await ChangeAsync("domain", "add", "gateway", "acme-out", "--address", It.Address, "--tenant", "acme", "--yes");
        await It.StartHereAsync(["acme1", "acme-out"]);
        using var siem = new TcpListener(IPAddress.Loopback, 0);
        siem.Start();
        var (ofProvider, ofAcme) = (It.At("out/provider.jsonl"), It.At("out/acme.jsonl"));
        string[] syslog = ["--to", "syslog", "host=127.0.0.1", "protocol=tcp", $"port={((IPEndPoint)siem.LocalEndpoint).Port}"];
        string[] file = ["--to", "file", $"path={ofAcme}"];

        await RefusesAsync("needs a gateway that belongs to acme", ["--tenant", "acme", "--gateway", "gateway1", .. file]);
        await RefusesAsync("is an internal address", ["--tenant", "acme", "--gateway", "gateway1", .. syslog]);
        await RefusesAsync("has no gateway acme-out", ["--tenant", "beta", "--gateway", "acme-out", .. file]);
        await RefusesAsync("has no gateway acme-out", ["--gateway", "acme-out", .. file]);

        await ChangeAsync("tenant", "set", "acme", "--output-network", "127.0.0.0/8", "--yes");
        await It.RunAsync("output", "add", "out", "--to", "file", $"path={ofProvider}");
        await It.RunAsync(["output", "add", "out", "--tenant", "acme", .. file]);
        await It.RunAsync(["output", "add", "siem", "--tenant", "acme", "--gateway", "gateway1", .. syslog]);
        var receiving = ReceiveAsync(siem);

        // Each output's last line is ordered after the other tenant's first.
        await SendAsync("edge1", "provider-first", () => Read(ofProvider));
        await SendAsync("acme1", "acme-only", () => Read(ofAcme));
        await SendAsync("edge1", "provider-last", () => Read(ofProvider));
        await receiving;
        Assert.DoesNotContain("acme-only", Read(ofProvider), StringComparison.Ordinal);
        Assert.DoesNotContain("provider-first", Read(ofAcme) + string.Concat(_received), StringComparison.Ordinal);
        Assert.DoesNotContain("provider.jsonl", await It.RunAsync("output", "show", "--tenant", "acme"), StringComparison.Ordinal);
        await It.PrintsAsync("acme/siem", "output", "ls");
    }

    private static string Read(string path) => File.Exists(path) ? File.ReadAllText(path) : "";

    private async Task ReceiveAsync(TcpListener siem)
    {
        using var connection = await siem.AcceptTcpClientAsync();
        using var reader = new StreamReader(connection.GetStream());
        var buffer = new char[4096];
        while (!string.Concat(_received).Contains("acme-only", StringComparison.Ordinal))
        {
            var length = await reader.ReadAsync(buffer);
            Assert.NotEqual(0, length);
            _received.Enqueue(new(buffer, 0, length));
        }
    }

    private async Task SendAsync(string edge, string marker, Func<string> output)
    {
        await It.ReadyAsync(edge);
        var listener = EdgeOptions.Of(It[edge]).Inputs.Single(input => input.Name == "syslog-tcp").Listens!.Address;
        await Senders.SendAsync(listener, [$"<13>1 - web-1 app - - - {marker}"]);
        await Wait.UntilAsync(() => Task.FromResult(output().Contains(marker, StringComparison.Ordinal)), () => $"{marker} is missing");
    }

    private async Task RefusesAsync(string reason, string[] options)
    {
        var (code, _, error) = await It.TryAsync(["output", "add", "out", .. options]);
        Assert.NotEqual(0, code);
        Assert.Contains(reason, error, StringComparison.Ordinal);
    }

    private async Task ChangeAsync(params string[] arguments)
    {
        await It.RunAsync(arguments);
        It.ReadDescription();
    }
}
