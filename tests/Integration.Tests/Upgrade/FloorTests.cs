using System.CommandLine;
using System.Text.Json;
using Massif.Admin;
using Massif.Cli;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Upgrade;

/// <summary>The tools on a domain below the floor. Compatibility.Tests upgrades the data of each release.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class FloorTests
{
    private const int Level = FeatureLevels.Floor - 1;

    [Fact]
    public async Task Two_administrators_can_upgrade_and_then_directories_that_missed_it_work_again()
    {
        await using var domain = new LiveDomain(options => options with { FeatureLevel = Level, Replicas = 1, Relays = 0, PathFaults = 0 });
        await domain.StartAllHereAsync();
        await RequireBobAsync(domain);
        string[][] commands = [["search", "--count"], ["history"], ["rules", "ls"]];
        var copies = commands.Select((command, number) => (command, Home: CopyOfBob($"{number}"))).ToList();
        var (bob, assistant, refusal) = (CopyOfBob("bob"), CopyOfBob("assistant"), FeatureLevels.FloorError(Level)!);
        foreach (var (command, home) in copies)
        {
            var (code, output, error) = await InProcess.RunAsync([.. command, "--domain", home]);
            Assert.Equal((1, "", $"{refusal}\n"), (code, output, InProcess.WithoutSlowNotes(error)));
        }

        var refused = await CallToolAsync(assistant);
        Assert.True(refused.GetProperty("isError").GetBoolean());
        Assert.Contains(refusal, $"{refused.GetProperty("content")[0].GetProperty("text")}", StringComparison.Ordinal);
        await domain.PrintsAsync(Features.UpgradeCommand, "status");
        await domain.RunAsync("domain", "reset-time", "--yes");

        await domain.PrintsAsync("Proposal: ", "domain", "upgrade", "--yes");
        var proposal = Assert.Single(Directory.GetFiles(domain.Home, "*.proposal", SearchOption.AllDirectories));
        var signed = await InProcess.RunAsync("proposal", "sign", proposal, "--yes", "--domain", bob);
        Assert.True(signed.Code == 0, signed.Error);
        await domain.RunAsync("proposal", "submit", proposal);
        await domain.NextEpochAsync();
        await domain.ArchivedAsync("absent", 0);

        foreach (var (command, home) in copies)
        {
            Assert.Equal(Level, DomainDescription.Load(Path.Combine(home, "domain.yaml")).Domain!.FeatureLevel);
            var (code, _, error) = await InProcess.RunAsync([.. command, "--domain", home]);
            Assert.True(code == 0, error);
        }

        var answered = await CallToolAsync(assistant);
        Assert.False(answered.GetProperty("isError").GetBoolean(), $"{answered}");

        string CopyOfBob(string name)
        {
            var copy = Directory.CreateDirectory(domain.At(name)).FullName;
            foreach (var file in Directory.GetFiles(Path.Combine(domain.Home, "clients", "bob")))
                File.Copy(file, Path.Combine(copy, Path.GetFileName(file)));
            return copy;
        }
    }

    /// <summary>Adds a second administrator, who must approve changes, as the old release would have.</summary>
    private static async Task RequireBobAsync(LiveDomain domain)
    {
        var parse = new RootCommand().Parse([]);
        parse.InvocationConfiguration.Output = parse.InvocationConfiguration.Error = TextWriter.Null;
        using var session = OperatorAccess.OpenSession(parse, domain.Home)!;
        using var bob = NewOperator.Make(session.Domain, "bob", OperatorRole.Admin, tenant: null);
        var text = DomainText.Of(DomainEdit.Next(session.Domain, [.. session.Domain.Operators, bob.Operator]));
        var next = DomainDescription.Parse(text + "approvals:\n  domain: {admins: 2}\n").Domain!;
        await new DomainChange(session, yes: true).RunAsync(next, [bob], "", default);
        await domain.NextEpochAsync();
    }

    private static async Task<JsonElement> CallToolAsync(string home)
    {
        const string Input = """
            {"jsonrpc":"2.0","id":0,"method":"initialize","params":{"protocolVersion":"2025-11-25","capabilities":{},"clientInfo":
            """ + """
            {"name":"test","version":"1"}}}
            {"jsonrpc":"2.0","method":"notifications/initialized"}
            {"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"search","arguments":{"query":"absent"}}}

            """;
        var (_, output, _) = await InProcess.PipeAsync(Input, "mcp", "--domain", home);
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonElement.Parse(line))
            .Single(response => response.GetProperty("id").GetInt32() == 1).GetProperty("result");
    }
}
