using Massif.Admin;
using Massif.Configuration;
using Massif.RuleFiles;

namespace Massif.Cli.Tests;

/// <summary>Rules run over lines that only a team's own parsers read.</summary>
public sealed class OwnParsersTests : OperatorCommands
{
    private const string Line = "<13>Jun  8 09:00:01 gate-2 doord[7]: badge denied reader=192.0.2.72";

    private const string Parser =
        $$$"""
        parser: doord
        version: 1
        dataset: doord
        applications: [doord]
        messages: [{text: 'badge <labels.verdict word> reader=<source.ip>'}]
        examples: [{line: '{{{Line}}}', fields: {labels.verdict: denied}}]

        """;

    private static readonly string Central =
        $"pipeline:\n  - {{if: labels.verdict == denied, tag: [door]}}\nparsers:\n  doord: |\n    {Parser.Replace("\n", "\n    ")}";

    [Fact]
    public async Task Commands_use_a_directory_of_parsers_and_those_of_the_domain()
    {
        var order = new FakeOrder(Configs[0].Domain);
        foreach (var replica in Replicas) replica.Order = order;
        foreach (var file in Directory.GetFiles(DomainDirectory, "rules.yaml", SearchOption.AllDirectories))
            await File.WriteAllTextAsync(file, Rule("user.name == root")); // The built-in rules take seconds to compile.
        var rules = Path.GetDirectoryName(Write("rules/door.yaml", Rule("labels.verdict == denied")))!;
        var parsers = Path.GetDirectoryName(Write("parsers/doord.yaml", Parser))!;
        Assert.Equal(1, (await InProcess.RunAsync("rules", "test", rules)).Code);
        Assert.Equal(0, (await InProcess.RunAsync("rules", "test", rules, "--parsers", parsers)).Code);
        Assert.Equal(0, (await InProcess.RunAsync("check-config", $"{rules}/door.yaml", "--parsers", parsers)).Code);

        var tagged = Write("rules/door.yaml", Rule("tags has door"));
        Assert.Contains("the rule raises no alarm", (await DoAsync("rules", "apply", tagged)).Error, StringComparison.Ordinal);
        await DoAsync("fleet", "apply", "edge/edge1", Write("edge.yaml", Central), "--yes", "--wait", "1s"); // No edge confirms it.
        Assert.Equal(0, (await DoAsync("rules", "test", rules)).Code);
        var backtest = await DoAsync("rules", "backtest", "--rules", tagged, "--input", Write("door.log", $"{Line}\n"), "--json");
        Assert.Contains("192.0.2.72", backtest.Output, StringComparison.Ordinal);
        var (code, _, error) = await DoAsync("rules", "apply", tagged, "--yes");
        Assert.True(code == 0, error);
    }

    [Fact]
    public void Errors_name_the_file_and_line()
    {
        var errors = new ConfigErrors();
        var central = ("edge/edge1", "edge1.yaml", Central.Replace("version: 1", "version: x"));
        Assert.Null(OwnParsers.Read([("doord.yaml", Parser.Replace(": denied", ": granted"))], [central], errors));
        Assert.Equal([("doord.yaml", 6), ("edge1.yaml", 6)], errors.Items.Select(error => (error.File, error.Line)).Order());
    }

    [Theory]
    [InlineData("source.ip", "2001:db8::1", null)]
    [InlineData("massif.count", "7", null)]
    [InlineData("network.transport", "tcp", null)]
    [InlineData("massif.channel", "doors", null)]
    [InlineData("source.ip", "web-1", "source.ip: 'web-1' is not an IP address")]
    [InlineData("network.transport", "pigeon", "'pigeon' is not a value of network.transport")]
    [InlineData("log.syslog.severity.code", "9", "'9' is not a value of log.syslog.severity.code")]
    public void An_example_sets_any_field(string field, string value, string? error)
    {
        var text = $"rules:\n  - {{id: a, version: 1, title: A, where: host.name == web, key: [{field}],\n" +
            $"     examples: [{{lines: [{{fields: {{host.name: web, {field}: '{value}'}}}}], alarms: ['{value}']}}]}}\n";
        Assert.Equal(error, Assert.Single(ExampleTest.Run(RuleFile.Parse("a", text, new())!)).Difference);
    }

    private static string Rule(string where) =>
        $"rules:\n  - {{id: door, version: 1, title: Refused, where: {where}, key: [source.ip],\n" +
        $"     examples: [{{lines: ['{Line}'], alarms: [192.0.2.72]}}]}}\n";

    private string Write(string name, string text)
    {
        var path = Path.Combine(DirectoryPath, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        return path;
    }
}
