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
            await edge.StandardInput.WriteLineAsync("<13>1 - web-1 app - - - a line after the restart");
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
    public async Task A_failed_query_saves_nothing_and_runs_with_a_damaged_startup_profile_or_without_a_cache()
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
        Assert.Equal("damaged", await File.ReadAllTextAsync(profile));
    }

    [Fact]
    public async Task The_first_successful_query_saves_the_profile_of_its_requests_and_the_next_writes_nothing()
    {
        await using var domain = new LiveDomain(options => options with { Replicas = 1, Relays = 0 });
        await domain.StartHereAsync("core1");
        var directory = Directory.CreateDirectory(domain.At("cache/massif")).FullName;
        var profile = Path.Join(directory, "search.startup");
        await File.WriteAllTextAsync(profile, "damaged");
        await Wait.UntilAsync(SucceedsAsync, () => "the search fails");
        Assert.Contains("System.Net.Security", await File.ReadAllTextAsync(profile), StringComparison.Ordinal);

        var saved = File.GetLastWriteTimeUtc(profile);
        await Wait.UntilAsync(SucceedsAsync, () => "the search fails");
        Assert.Equal(saved, File.GetLastWriteTimeUtc(profile));
        Assert.Equal(profile, Assert.Single(Directory.GetFileSystemEntries(directory)));

        async Task<bool> SucceedsAsync()
        {
            string[] line = [.. SelfCommand.Line, "search", "--count", "--domain", domain.Home];
            var own = new Dictionary<string, string>
            {
                ["XDG_CACHE_HOME"] = domain.At("cache"),
                ["DOTNET_MultiCoreJitMinNumCpus"] = "1",
            };
            using var search = Shell.Start(line[0], line[1..], environment: own);
            await search.WaitForExitAsync();
            return search.ExitCode == ExitCodes.Ok;
        }
    }
}
