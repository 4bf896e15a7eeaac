using System.Text.RegularExpressions;
using Massif.Domain;
using Massif.Mis.Edge.Settings;

namespace Massif.Cli.Tests.Tenants;

/// <summary>A tenant whose nodes, keys and data all have its <paramref name="Word"/> in their names.</summary>
/// <param name="Name">The name of the tenant.</param>
/// <param name="Word">What no other tenant may ever see.</param>
/// <param name="Edge">Its edge.</param>
/// <param name="Admin">The ID of its administrator's key.</param>
internal sealed record MarkedTenant(string Name, string Word, string Edge, string Admin)
{
    /// <summary>The kinds of data that each tenant has.</summary>
    public static readonly string[] Kinds =
        ["event", "note", "user", "group", "token", "list", "table", "row", "asset", "scan", "dashboard", "rule", "block"];

    public string Alarm { get; set; } = "";

    public string Event { get; set; } = "";

    public string Token { get; set; } = "";

    public string Mark(string kind) => $"{Word}-mark-{kind}";
}

/// <summary>Four real cores with two tenants and the default one, which use the same addresses and are full of marked data.</summary>
public sealed partial class MarkedDomain : IAsyncLifetime
{
    public const string Collection = "marked domain", Attacker = "198.51.100.7", Holder = "notary";

    internal LiveDomain Live { get; } = new(options => options with { Relays = 0, PathFaults = 0 });

    internal MarkedTenant Acme { get; } = new("acme", "acme", "acme-edge", "acme-admin");

    internal MarkedTenant Globex { get; } = new("globex", "globex", "globex-edge", "globex-admin");

    internal MarkedTenant Provider { get; } = new(DomainTenant.DefaultName, "hoster", "edge1", "operator");

    internal MarkedTenant[] All => [Acme, Globex, Provider];

    /// <summary>Gets what acme must never see.</summary>
    internal string[] Foreign => [Globex.Word, Provider.Word, Provider.Edge];

    public async Task InitializeAsync()
    {
        await Live.StartAllHereAsync();
        await Live.ChangeAsync("tenant", "add", Globex.Name, Acme.Name);
        foreach (var tenant in new[] { Acme, Globex })
        {
            await Live.ChangeAsync("domain", "add", "operator", tenant.Admin, "--role", "admin", "--tenant", tenant.Name);
            await Live.ChangeAsync("domain", "add", "edge", tenant.Edge, "--address", Live.Address, "--tenant", tenant.Name);
        }

        await Live.ChangeAsync("domain", "add", "console", "acme-console", "--tenant", Acme.Name);
        await Live.ChangeAsync("domain", "add", "console", "main-console");
        await Live.ChangeAsync("domain", "add", "operator", Holder, "--role", "holder");
        await Live.StartHereAsync([Acme.Edge, Globex.Edge]);
        await Live.ReadyAsync(Acme.Edge, Globex.Edge);
        await Task.WhenAll(All.Select(FillAsync));
    }

    public async Task DisposeAsync() => await Live.DisposeAsync();

    /// <summary>Returns <see cref="Foreign"/> for a path. The examples of the built-in rules name an edge1 too.</summary>
    internal string[] ForeignAt(string path) => path.Contains("rules", StringComparison.Ordinal) ? [Globex.Word, Provider.Word] : Foreign;

    internal string HomeOf(string id) => Path.Combine(Live.Home, "clients", id);

    /// <summary>Runs a command with the key of a tenant's administrator.</summary>
    internal async Task<(int Code, string Text)> TryAsync(MarkedTenant tenant, params string[] arguments)
    {
        var (code, output, error) = await InProcess.RunAsync([.. arguments, "--domain", HomeOf(tenant.Admin)]);
        return (code, output + InProcess.WithoutSlowNotes(error));
    }

    /// <summary>The same, for a command that must succeed.</summary>
    internal async Task<string> RunAsync(MarkedTenant tenant, params string[] arguments)
    {
        var (code, text) = await TryAsync(tenant, arguments);
        Assert.True(code == 0, $"massif {string.Join(' ', arguments)} exited with {code} for {tenant.Name}: {text}");
        return text;
    }

    [GeneratedRegex("\"id\":\"([0-9a-f]{32})\".*?\"events\":\\[\"([^\"]+)\"")]
    private static partial Regex AlarmWithEvent();

    private async Task FillAsync(MarkedTenant tenant)
    {
        var listener = EdgeOptions.Of(Live[tenant.Edge]).Inputs.OfType<SyslogTcpOptions>()
            .First(input => input.Messages.Mode == InputMode.Live);
        await Senders.SendAsync(
            listener.Address, Senders.BruteForce(Attacker).Select(line => line.Replace("root", Mark("event"), StringComparison.Ordinal)));
        var (found, listed) = (Match.Empty, "");
        await Wait.UntilAsync(
            async () => (found = AlarmWithEvent().Match(listed = (await TryAsync(tenant, "alarm", "ls", "--json")).Text)).Success,
            () => $"{tenant.Name} has no alarm: {listed}");
        (tenant.Alarm, tenant.Event) = (found.Groups[1].Value, found.Groups[2].Value);

        await RunAsync(tenant, "incident", "comment", tenant.Alarm, "--text", Mark("note"));
        await RunAsync(tenant, "user", "set", Mark("user"), "administrator", "--yes");
        await RunAsync(tenant, "user", "group", "set", Mark("group"), "viewer", "--yes");
        tenant.Token = (await RunAsync(tenant, "token", "create", Mark("token"))).Split('\n')[0];
        await RunAsync(tenant, "intel", "add", Mark("list"), Write("list.txt", "203.0.113.9\n"));
        await RunAsync(tenant, "table", "set", Mark("table"), Write("table.csv", $"k,v\n1,{Mark("row")}\n"), "--key", "k", "--yes");
        var assets = $"assets: [{{name: {Mark("asset")}, worth: 3, hosts: [web-1]}}]";
        await RunAsync(tenant, "asset", "apply", Write("assets.yaml", assets), "--yes");
        await RunAsync(tenant, "scan", "import", "--from", "internet", Write("scan.xml", $"""
            <?xml version="1.0"?>
            <nmaprun scanner="nmap" start="{DateTimeOffset.UtcNow.ToUnixTimeSeconds() - 60}">
              <scaninfo type="syn" protocol="tcp" services="80"/>
              <host><status state="up"/><address addr="10.0.0.5" addrtype="ipv4"/><hostnames><hostname name="{Mark("scan")}"/></hostnames>
                <ports><port protocol="tcp" portid="80"><state state="open"/></port></ports></host>
              <runstats><finished time="{DateTimeOffset.UtcNow.ToUnixTimeSeconds() - 30}" exit="success"/></runstats>
            </nmaprun>
            """));
        var dashboard = $"title: {Mark("dashboard")}\npanels: [{{title: Users, chart: bars, field: user.name}}]\n";
        await RunAsync(tenant, "dashboard", "apply", Write("board.yaml", dashboard), "--name", "board", "--yes");
        var rule = $"""
            rules:
              - id: own
                version: 1
                title: {Mark("rule")}
                severity: low
                where: user.name == nobody
                key: [source.ip]

            """;
        await RunAsync(tenant, "rules", "add", Write("rules.yaml", rule), "--yes");
        await RunAsync(tenant, "block", Attacker, "--for", "1d", "--reason", Mark("block"), "--yes");

        string Mark(string kind) => tenant.Mark(kind);

        string Write(string name, string text)
        {
            var file = Live.At($"{tenant.Word}-{name}");
            File.WriteAllText(file, text);
            return file;
        }
    }
}

[CollectionDefinition(MarkedDomain.Collection)]
public sealed class MarkedDomainDefinition : ICollectionFixture<MarkedDomain>;
