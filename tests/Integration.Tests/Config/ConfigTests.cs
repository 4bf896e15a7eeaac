using Massif.Cli;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Integration.Tests.Config;

[Trait(Tier.Name, Tier.System)]
public sealed class ConfigTests : IDisposable
{
    private const string Rule = """
        rules:
          # The comment stays.
          - id: ours
            version: 1
            title: Login from a listed address
            where: event.action:login source.ip listed_in ours
            key: [source.ip]

        """;

    private static readonly string End = $"{DateTimeOffset.UtcNow.AddDays(30):yyyy-MM-dd}T00:00:00Z";

    private static readonly Dictionary<string, string> Everything = new()
    {
        ["massif.yaml"] = "removed_rules: [web-shell]\n",
        ["rules/ours.yaml"] = Rule,
        ["lists/ours.txt"] = "198.51.100.7\nevil.example\n",
        ["tables/staff.csv"] = "user,team\nann,\"desk, front\"\n",
        ["parsers/doord.yaml"] = "parser: doord\nversion: 1\ndataset: doord\napplications: [doord]\nmessages:\n"
            + "  - text: 'badge <user.name word>'\nexamples:\n"
            + "  - {line: '<13>Jun  8 09:00:01 gate doord: badge bob', fields: {user.name: bob}}\n",
        ["fleet/edge/edge1.yaml"] = "pipeline:\n  - {drop: noise, if: process.name == CRON}\n",
        ["dashboards/doors.yaml"] = "title: Doors\npanels:\n  - {title: All, chart: number}\n",
        ["searches/root.yaml"] = "name: Root & co\nsearch: {where: 'user.name:root', range: 7d}\n",
        ["assets.yaml"] = "assets:\n  - {name: Payroll, worth: 5, addresses: [10.0.5.1]}\n",
        ["policy.yaml"] = "organization: shop\nroles: {office: {addresses: [10.0.9.0/24]}}\nactivities: {ssh: [tcp/22]}\n"
            + "views: {databases: {assets: [Payroll]}}\nrules:\n  - {prohibit: office, activity: ssh, view: databases, context: always}\n",
        ["commands.yaml"] = "second_person: [network]\nnever: [203.0.113.0/24]\n",
        ["tuning.yaml"] = $"disabled:\n  - {{rule: ours, reason: new}}\nexceptions:\n"
            + $"  - {{rule: ssh-bruteforce, where: 'user.name:job', until: {End}, reason: known}}\n"
            + $"  - {{rule: ssh-bruteforce, key: {{source.ip: 10.1.0.0/16}}, until: {End}, reason: scanners}}\n",
        ["outputs.yaml"] = "outputs:\n  - {name: mail, gateway: gateway1, to: {kind: mail, address: soc@example.org}}\n",
        ["reports.yaml"] = "reports:\n  - {name: daily, every: day, output: mail, dashboard: doors}\n",
        ["users.yaml"] = "people:\n  - {name: carol, role: analyst}\n",
        ["groups.yaml"] = "groups:\n  - {name: soc team, role: operator}\n",
    };

    private readonly TemporaryDirectory _files = new();

    private string Repository => _files["repository"];

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task A_directory_and_a_domain_say_the_same_in_both_directions()
    {
        await using var it = await StartAsync();
        foreach (var (file, text) in Everything) Write(file, text);
        await it.RunAsync("config", "apply", Repository, "--commit", "4f2a9c1e", "--yes");
        Assert.Equal("No difference.\n", await it.RunAsync("config", "diff", Repository));
        var history = await DecisionsAsync(it);
        Assert.All(history, entry => Assert.Equal("4f2a9c1e", entry.Proof!.Notes![DecisionNotes.Commit]));

        // A feed stays, and files that agree with the domain keep their form.
        await it.RunAsync("intel", "add", "feed", _files.Write("feed.txt", "192.0.2.99\n"), "--expires", "7d");
        await it.RunAsync("config", "export", Repository, "--yes");
        Assert.Equal(Everything["tuning.yaml"], await File.ReadAllTextAsync(Path.Combine(Repository, "tuning.yaml")));
        await it.RunAsync("config", "export", _files["first"]);
        await it.RunAsync("config", "apply", _files["first"], "--yes");
        Assert.Equal(history.Count + 1, (await DecisionsAsync(it)).Count);
        var export = Contents(_files["first"]);
        Assert.Contains("# The comment stays.", export["rules/ours.yaml"], StringComparison.Ordinal);
        Assert.Equal(Everything["parsers/doord.yaml"], export["parsers/doord.yaml"]);
        Assert.Equal(Everything.Count, export.Count(file => file.Value.Length > 0));

        await using var other = await StartAsync();
        await other.RunAsync("config", "export", _files["empty"]);
        await other.RunAsync("config", "apply", _files["first"], "--yes");
        await other.RunAsync("config", "export", _files["second"]);
        Assert.Equal(export.Where(IsNoSetting), Contents(_files["second"]).Where(IsNoSetting));

        await it.RunAsync("rules", "disable", "ssh-bruteforce");
        var drift = await it.TryAsync("config", "diff", Repository);
        Assert.Equal(ExitCodes.Failed, drift.Code);
        Assert.Matches("^tuning.yaml\n  - disabled: rule: ssh-bruteforce\n  changed outside the directory by operator", drift.Output);

        Write("rules/ours.yaml", Rule.Replace("Login from", "Visit from", StringComparison.Ordinal));
        Assert.Matches("~ ours\n +title: Login from .* -> Visit from ", (await it.TryAsync("config", "diff", Repository)).Output);

        // Nothing is applied beside a broken file, nor from the export of a new domain.
        Write("tables/staff.csv", "user,team\nann,back\n");
        File.Delete(Path.Combine(Repository, "lists/ours.txt"));
        Assert.Contains("there is no list or table ours", (await ApplyAsync(it, Repository)).Error, StringComparison.Ordinal);
        Write("massif.yaml", "tenant: acme\n");
        Assert.Contains("describes the tenant acme", (await ApplyAsync(it, Repository)).Error, StringComparison.Ordinal);
        File.Delete(_files["empty/policy.yaml"]);
        File.Delete(_files["empty/assets.yaml"]);
        Assert.Contains("--allow-removals", (await ApplyAsync(it, _files["empty"])).Error, StringComparison.Ordinal);
        Assert.Equal(history.Count + 2, (await DecisionsAsync(it)).Count);

        await it.RunAsync("config", "apply", _files["empty"], "--allow-removals", "--yes");
        await it.RunAsync("config", "diff", _files["empty"]);
        Assert.Equal("192.0.2.99\n", await it.RunAsync("intel", "show", "feed"));
        await it.RunAsync("rules", "show", "web-shell");

        static bool IsNoSetting(KeyValuePair<string, string> file) => file.Key != ConfigSettings.Name;
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Changes_that_need_approval_become_one_proposal()
    {
        await using var it = await StartAsync();
        await it.ChangeAsync("domain", "add", "operator", "bob", "--role", "admin");
        var description = await it.RunAsync("domain", "show", "--yaml") + "approvals:\n  commands: {admins: 2}\n";
        await it.ChangeAsync("domain", "apply", _files.Write("domain.yaml", description));
        foreach (var (name, text) in Everything) Write(name, text);

        Assert.Equal(ExitCodes.Proposed, (await ApplyAsync(it, Repository)).Code);
        var file = Assert.Single(Directory.GetFiles(Path.Combine(it.Home, "proposals")));
        Assert.Contains("carol", await it.RunAsync("user", "ls"), StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Proposed, (await it.TryAsync("proposal", "submit", file)).Code);
        Assert.NotEqual(ExitCodes.Ok, (await it.TryAsync("rules", "show", "ours")).Code);

        await File.WriteAllTextAsync(file, (await File.ReadAllTextAsync(file)).ReplaceLineEndings("\r\n"));
        var signed = await InProcess.RunAsync("proposal", "sign", file, "--yes", "--domain", Path.Combine(it.Home, "clients", "bob"));
        Assert.True(signed.Code == ExitCodes.Ok, signed.Error);
        await it.RunAsync("proposal", "submit", file);
        await it.RunAsync("config", "diff", Repository);
    }

    private static async Task<LiveDomain> StartAsync()
    {
        var domain = new LiveDomain(options => options with { Replicas = 1, Relays = 0, Gateways = 1 });
        await domain.StartHereAsync(domain.Cores);
        return domain;
    }

    private static async Task<List<PastDecision>> DecisionsAsync(LiveDomain domain) =>
        [.. (await domain.Client.GetHistoryAsync(default))!.Where(entry => entry.Proof is not null)];

    private static Task<(int Code, string Output, string Error)> ApplyAsync(LiveDomain domain, string directory) =>
        domain.TryAsync("config", "apply", directory, "--yes");

    private static SortedDictionary<string, string> Contents(string root) => new(
        Directory.GetFiles(root, "*", SearchOption.AllDirectories)
            .ToDictionary(file => Path.GetRelativePath(root, file), File.ReadAllText));

    private void Write(string file, string text)
    {
        var path = Path.Combine(Repository, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }
}
