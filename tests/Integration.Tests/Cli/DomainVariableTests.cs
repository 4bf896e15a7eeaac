namespace Massif.Integration.Tests.Cli;

/// <summary><c>MASSIF_DOMAIN</c>. None of the directories exists, so the error shows which one was used.</summary>
public sealed class DomainVariableTests
{
    [Theory]
    [InlineData("/missing/variable", "status", "/missing/variable", "MASSIF_DOMAIN")]
    [InlineData("/missing/variable", "rules ls", "/missing/variable", "MASSIF_DOMAIN")] // Not the built-in rules instead.
    [InlineData("/missing/variable", "status --domain /missing/option", "/missing/option", "--domain")]
    [InlineData("", "status", ".", "--domain")]
    public async Task The_option_overrides_the_variable_and_errors_name_the_source(string value, string line, string used, string source)
    {
        var result = await ProgramRun.WithAsync("MASSIF_DOMAIN", value, line.Split(' '));
        Assert.NotEqual(0, result.Code);
        Assert.StartsWith($"{used}/domain.yaml", result.Error, StringComparison.Ordinal);
        Assert.Contains($"\n{source} must name the directory", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Up_runs_the_domain_that_the_variable_names()
    {
        var result = await ProgramRun.WithAsync("MASSIF_DOMAIN", "/missing/variable", ["up"]);
        Assert.Equal(2, result.Code);
        Assert.StartsWith("/missing/variable has no nodes", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void The_option_of_a_parent_command_counts_too()
    {
        var parse = Massif.Cli.CommandLine.Create().Parse("rules add --domain chosen sigma rules");
        var option = parse.CommandResult.Command.Options.OfType<System.CommandLine.Option<string>>().Single(one => one.Name == "--domain");
        Assert.Equal("chosen", parse.GetValue(option));
    }
}
