namespace Massif.Integration.Tests.Cli;

/// <summary>The environment of the program. No directory exists, so an error shows which one was used.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class VariableTests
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

    [Theory]
    [InlineData("50", 50)]
    [InlineData("120", 120)]
    [InlineData("wide", 80)]
    public async Task The_variable_COLUMNS_sets_the_width(string columns, int width)
    {
        var result = await ProgramRun.WithAsync("COLUMNS", columns, "help", "init");
        Assert.InRange(result.Output.Split('\n').Max(line => line.Length), width - 5, width);
    }
}
