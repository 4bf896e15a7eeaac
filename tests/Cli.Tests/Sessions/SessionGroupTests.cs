using System.Text.Json;
using Massif.Contracts;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary>Configuration and tokens in several domains.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class SessionGroupTests : IDisposable
{
    private const string Pipeline = "pipeline:\n  - {drop: noise, if: process.name == CRON}\n";

    private readonly TemporaryDirectory _files = new();

    private string Repository => _files["repository"];

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task A_directory_changes_all_domains_or_none()
    {
        await using var both = await TwoDomains.StartAsync();
        _files.Write("repository/lists/ours.txt", "198.51.100.7\n");
        _files.Write("repository/fleet/edge/edge2.yaml", Pipeline);
        var differences = await DiffAsync(both, ExitCodes.Failed);
        Assert.Equal(
            ["eu: lists/ours.txt", "us: lists/ours.txt", "us: fleet/edge/edge2.yaml"],
            differences.Split('\n').Where(line => line is [_, _, ':', ' ', not ' ', ..]));

        // An edge that no domain has, and a table that only one has.
        var stranger = _files.Write("repository/fleet/edge/edge3.yaml", Pipeline);
        Assert.Matches("eu, us: .*no edge edge3", (await ApplyAsync(both, ExitCodes.Usage)).Error);
        File.Delete(stranger);
        await both.Eu.RunAsync("table", "set", "staff", _files.Write("staff.csv", "user,team\nann,desk\n"), "--key", "user", "--yes");
        var lookup = _files.Write("repository/fleet/edge/edge1.yaml", "pipeline:\n  - lookup: {table: staff, by: user.name}\n");
        Assert.Matches("(?m)^us: .*no table staff.*\nNo domain was changed.* us", (await ApplyAsync(both, ExitCodes.Usage)).Error);
        File.Delete(lookup);

        await both.Us.StopHereAsync("core1");
        Assert.Matches("(?m)^us: .+\nNo domain was changed.* us", (await ApplyAsync(both, ExitCodes.Failed)).Error);
        await both.Us.StartHereAsync("core1");
        await both.RunAsync(ExitCodes.Ok, "config", "apply", Repository, "--dry-run");
        Assert.Equal(differences, await DiffAsync(both, ExitCodes.Failed));

        Assert.Matches("Applied to eu: lists/ours.txt.\nApplied to us: .*edge2", (await ApplyAsync(both, ExitCodes.Ok)).Output);
        Assert.Equal("eu: No difference.\nus: No difference.\n", await DiffAsync(both, ExitCodes.Ok));
        await both.Us.StopHereAsync("core1");
        Assert.Equal("eu: No difference.\nus: Not compared.\n", await DiffAsync(both, ExitCodes.Failed));
    }

    [Fact]
    public async Task An_approval_rule_holds_back_only_its_own_domain()
    {
        await using var both = await TwoDomains.StartAsync();
        await both.Eu.ChangeAsync("domain", "add", "operator", "bob", "--role", "admin");
        var description = await both.Eu.RunAsync("domain", "show", "--yaml") + "approvals:\n  users: {admins: 2}\n";
        await both.Eu.ChangeAsync("domain", "apply", _files.Write("domain.yaml", description));
        _files.Write("repository/users.yaml", "people:\n  - {name: carol, role: analyst}\n");

        var (output, error) = await ApplyAsync(both, ExitCodes.Proposed);
        Assert.Matches("Proposed to eu: users.yaml.\nApplied to us: users.yaml.\nProposal: ", output);
        Assert.Contains("eu: Nothing is in force yet", error, StringComparison.Ordinal);
        Assert.EndsWith("us: No difference.\n", await DiffAsync(both, ExitCodes.Failed), StringComparison.Ordinal);

        (output, error) = await both.RunAsync(ExitCodes.Proposed, "token", "create", "soar");
        Assert.Matches(@"\Amassif_\S+\n\z", output);
        Assert.Matches("eu: Token soar works once .*\nus: Token soar created", error);
    }

    [Fact]
    public async Task One_secret_is_created_in_all_domains_and_revoked_wherever_that_is_possible()
    {
        await using var both = await TwoDomains.StartAsync();
        await both.Us.RunAsync("token", "create", "taken");
        Assert.Matches("^us: The token .* exists", (await both.RunAsync(ExitCodes.Usage, "token", "create", "taken")).Error);
        var secret = (await both.RunAsync(ExitCodes.Ok, "token", "create", "grafana")).Output.Trim();
        foreach (var domain in new[] { both.Eu, both.Us })
            Assert.Equal(TokenApi.HashOf(secret), (await domain.Client.QueryAsync(TokenApi.Get, Empty.Value, default))!.Tokens[^1].Sha256);
        await both.RunAsync(ExitCodes.Ok, "token", "revoke", "grafana", "--dry-run");
        Assert.Equal(["eu/grafana", "us/taken", "us/grafana"], await ListAsync(ExitCodes.Ok));

        await both.Eu.StopHereAsync("core1");
        Assert.Equal("", (await both.RunAsync(ExitCodes.Failed, "token", "create", "late")).Output);
        var (output, error) = await both.RunAsync(ExitCodes.Failed, "token", "revoke", "grafana");
        Assert.Equal("us: Token grafana revoked.\n", output);
        Assert.Contains("may still be valid in eu", error, StringComparison.Ordinal);
        Assert.Equal(["us/taken"], await ListAsync(ExitCodes.Failed));

        await both.Eu.StartHereAsync("core1");
        Assert.Equal("eu: Token grafana revoked.\n", (await both.RunAsync(ExitCodes.Ok, "token", "revoke", "grafana")).Output);
        await both.RunAsync(ExitCodes.Usage, "token", "revoke", "grafana");

        async Task<IEnumerable<string>> ListAsync(int code) =>
            from line in (await both.RunAsync(code, "token", "ls", "--json")).Output.TrimEnd().Split('\n')
            let token = JsonElement.Parse(line)
            select $"{token.GetProperty("domain")}/{token.GetProperty("name")}";
    }

    [Fact]
    public async Task The_same_domain_twice_and_two_with_one_name_are_refused()
    {
        var options = new DomainMakerOptions { Name = "eu", Address = $"{OwnAddress.Another()}", RulesText = "rules: []\n" };
        foreach (var directory in new[] { "first", "second" }) Assert.Empty(DomainMaker.Create(_files[directory], options));
        string[][] commands = [["config", "diff", Repository], ["config", "apply", Repository], ["token", "create", "a"], ["mcp"]];
        foreach (var (command, other) in commands.SelectMany(command => new[] { (command, "first"), (command, "second") }))
        {
            var (code, output, error) = await InProcess.RunAsync([.. command, "--domain", _files["first"], "--domain", _files[other]]);
            Assert.Equal((ExitCodes.Usage, ""), (code, output));
            Assert.Matches(@"\beu\b", error);
        }
    }

    private async Task<string> DiffAsync(TwoDomains both, int code) => (await both.RunAsync(code, "config", "diff", Repository)).Output;

    private Task<(string Output, string Error)> ApplyAsync(TwoDomains both, int code) =>
        both.RunAsync(code, "config", "apply", Repository, "--yes");
}
