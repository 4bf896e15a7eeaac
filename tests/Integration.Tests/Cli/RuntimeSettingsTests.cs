using Massif.Cli;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Cli;

[Trait(Tier.Name, Tier.System)]
public sealed class RuntimeSettingsTests
{
    [Fact]
    public async Task An_edge_gets_its_settings_in_the_same_process_and_keeps_those_of_the_user()
    {
        using var directory = new TemporaryDirectory();
        Assert.Empty(DomainMaker.Create(directory["dömain x"], new() { RulesText = "rules: []\n" }));
        string[] line = [.. SelfCommand.Line, "edge", "preview", "-c", directory["dömain x/nodes/edge1/node.yaml"]];
        var own = new Dictionary<string, string> { ["DOTNET_GCConserveMemory"] = "3", ["DOTNET_PROCESSOR_COUNT"] = "1" };
        using var edge = Shell.Start(line[0], line[1..], environment: own);
        try
        {
            // This file shows the environment that the process was executed with, which is what the runtime has read.
            string[] variables = [];
            await Wait.UntilAsync(() =>
                (variables = File.ReadAllText($"/proc/{edge.Id}/environ").Split('\0')).Contains("DOTNET_GCGen0MaxBudget=0x800000")
                && variables.Contains("DOTNET_TC_DelaySingleProcMultiplier=1"));
            Assert.Contains("DOTNET_GCConserveMemory=3", variables);
            await edge.StandardInput.WriteLineAsync("<13>Nov 21 11:15:51 web-1 app: a line after the restart");
        }
        finally
        {
            edge.StandardInput.Close();
        }

        Assert.Contains("a line after the restart", await edge.StandardOutput.ReadToEndAsync(), StringComparison.Ordinal);
        await edge.WaitForExitAsync();
        Assert.Equal(0, edge.ExitCode);
    }

    [Fact]
    public async Task A_query_replaces_a_damaged_startup_profile_and_also_runs_without_a_cache()
    {
        using var directory = new TemporaryDirectory();
        var profile = Path.Join(Directory.CreateDirectory(directory["cache/massif"]).FullName, "search.startup");
        await File.WriteAllTextAsync(profile, "damaged");
        string[] line = [.. SelfCommand.Line, "search", "--domain", directory["none"]];
        foreach (var cache in new[] { directory["cache"], profile })
        {
            var own = new Dictionary<string, string> { ["XDG_CACHE_HOME"] = cache, ["DOTNET_MultiCoreJitMinNumCpus"] = "1" };
            using var search = Shell.Start(line[0], line[1..], environment: own);
            await search.WaitForExitAsync();
            Assert.Equal(ExitCodes.Usage, search.ExitCode);
        }

        Assert.Equal(profile, Assert.Single(Directory.GetFiles(directory["cache/massif"])));
        Assert.Contains("Massif.Client", await File.ReadAllTextAsync(profile), StringComparison.Ordinal);
    }
}
