using System.Text.Json;
using Massif.Cli;
using Massif.Cli.Simulate;
using Massif.Simulation;

namespace Massif.Integration.Tests.Cli;

public sealed class SimulateTests
{
    [Fact]
    public void The_command_offers_exactly_what_the_simulator_implements()
    {
        Assert.Equal(Worlds.Names, SimulateCommand.Worlds);
        Assert.Equal(Scenario.All.Select(scenario => scenario.Name).Order(), SimulateCommand.Scenarios.Order());
    }

    [Theory]
    [InlineData("--world moon", "--world is moon; allowed: protocol, domain.")]
    [InlineData("--replicas 3", "--replicas is 3; allowed: 4 to 16.")]
    [InlineData("--seeds 0", "--seeds is 0; allowed: 1 to 100000000.")]
    [InlineData("--scenario picnic", "--scenario is picnic; allowed: Broker, ")]
    [InlineData("--trace", "--trace needs --seeds 1.")]
    public async Task An_invalid_argument_is_reported_before_anything_runs(string arguments, string expected)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        Assert.Equal(ExitCodes.Usage, await SimulateProgram.RunAsync(arguments.Split(' '), output, error));
        Assert.Contains(expected, error.ToString(), StringComparison.Ordinal);
        Assert.Equal("", output.ToString());
    }

    [Fact]
    [Trait(Tier.Name, Tier.System)]
    public async Task Json_reports_the_seeds_that_ran()
    {
        using var output = new StringWriter();
        string[] arguments = ["--scenario", "pair", "--from", "5", "--seeds", "1", "--json"];
        Assert.Equal(ExitCodes.Ok, await SimulateProgram.RunAsync(arguments, output, TextWriter.Null));
        var result = JsonElement.Parse(output.ToString());
        Assert.Equal(
            ["world", "replicas", "from", "seeds", "events", "delivered", "seconds", "hash", "failure"],
            result.EnumerateObject().Select(field => field.Name));
        Assert.Equal(5, result.GetProperty("from").GetInt32());
        Assert.Equal(1, result.GetProperty("seeds").GetInt32());
        Assert.Equal(JsonValueKind.Null, result.GetProperty("failure").ValueKind);
    }
}
