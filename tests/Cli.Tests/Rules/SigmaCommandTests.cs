namespace Massif.Cli.Tests;

/// <summary><c>massif rules add sigma</c> without a domain.</summary>
public sealed class SigmaCommandTests : IDisposable
{
    private const string Rule = """
        title: A command
        id: 11111111-2222-3333-4444-555555555555
        logsource: {product: linux, category: process_creation}
        detection:
          selection: {CommandLine|contains: wget}
          condition: selection
        """;

    private readonly TemporaryDirectory _directory = new();

    public SigmaCommandTests()
    {
        Directory.CreateDirectory(_directory["rules/deep"]);
        File.WriteAllText(_directory["rules/deep/active.yml"], Rule);
        File.WriteAllText(_directory["rules/broken.yml"], "title: [\n");
        File.WriteAllText(_directory["rules/readme.txt"], "no rule");
        File.WriteAllText(_directory["rules/moon.yml"], Rule.Replace("linux", "moon", StringComparison.Ordinal));
        File.WriteAllText(_directory["rules/wrong.yml"], Rule.Replace("condition: selection", "condition: none", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_last_line_has_the_counts_and_what_was_not_understood()
    {
        var result = await InProcess.RunAsync("rules", "add", "sigma", _directory["rules"], "--json", "--out", _directory["out.yaml"]);
        Assert.Equal((0, ""), (result.Code, result.Error));
        Assert.Matches(
            """
            ^\{"active":1,"no_source":1,"not_understood":2,"errors":
            \[\{"file":"broken\.yml","reason":"broken\.yml:\d: is not valid YAML.*"\},
            \{"file":"wrong\.yml","reason":"the condition uses the undefined search identifier 'none'"\}\],"changed":\[\]\}
            $
            """.ReplaceLineEndings(""),
            result.Output.TrimEnd('\n'));
        Assert.Equal(0, (await InProcess.RunAsync("check-config", _directory["out.yaml"])).Code);
    }

    [Fact]
    public async Task People_get_a_table_and_the_reasons()
    {
        var result = await InProcess.RunAsync("rules", "add", "sigma", _directory["rules"], "--domain", _directory["none"]);
        Assert.Equal(2, result.Code); // The domain that was named does not exist.
        Assert.Matches("all +4 +1 +1 +2\n", result.Output);
        Assert.Contains("1      no parser provides events for moon process_creation\n", result.Output, StringComparison.Ordinal);

        result = await InProcess.RunAsync("rules", "add", "sigma", _directory["nothing"]);
        Assert.Equal((2, ""), (result.Code, result.Output));
        Assert.StartsWith($"{_directory["nothing"]}: cannot be read", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Of_a_checkout_only_the_directories_with_rules_count()
    {
        Directory.CreateDirectory(_directory["rules-more"]);
        Directory.CreateDirectory(_directory["deprecated"]);
        File.WriteAllText(_directory["rules-more/own.yml"], Rule.Replace("1111-2", "1112-2", StringComparison.Ordinal));
        File.WriteAllText(_directory["deprecated/old.yml"], Rule);
        var result = await InProcess.RunAsync("rules", "add", "sigma", _directory[""], "--json");
        Assert.Contains("""{"active":2,"no_source":1,"not_understood":2,""", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Several_directories_count_together_and_none_that_is_active_changes_nothing()
    {
        Directory.CreateDirectory(_directory["more"]);
        File.WriteAllText(_directory["more/own.yml"], Rule.Replace("1111-2", "1112-2", StringComparison.Ordinal));
        var result = await InProcess.RunAsync("rules", "add", "sigma", _directory["rules/deep"], _directory["more"], "--json");
        Assert.Contains("""{"active":2,"no_source":0,"not_understood":0,""", result.Output, StringComparison.Ordinal);

        string[] into = ["--domain", _directory["none"], "--yes"];
        result = await InProcess.RunAsync(["rules", "add", "sigma", _directory["rules/moon.yml"], .. into]);
        const string Refusal = "No rule is active, so nothing was changed. To remove earlier ones: massif rules rm 'sigma-*'\n";
        Assert.Equal((1, Refusal), (result.Code, result.Error));
    }

    public void Dispose() => _directory.Dispose();
}
