using System.Text.RegularExpressions;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary>The examples for the settings of an edge in docs/ are settings that an edge accepts.</summary>
public sealed partial class DocumentTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();

    [Theory]
    [InlineData("collect/inputs/README.md", 1)]
    [InlineData("collect/inputs/syslog.md", 3)]
    [InlineData("collect/inputs/files.md", 3)]
    [InlineData("collect/inputs/integrity.md", 1)]
    [InlineData("collect/inputs/containers.md", 1)]
    [InlineData("collect/inputs/http.md", 1)]
    [InlineData("collect/pipeline.md", 1)]
    [InlineData("collect/probes.md", 1)]
    public async Task A_node_can_have_each_example_for_an_edge(string document, int count)
    {
        Assert.Empty(DomainMaker.Create(_directory["domain"], new() { Name = "acme", RulesText = "rules: []\n" }));
        var node = _directory["domain/nodes/edge1/node.yaml"];
        var certificates = new TestCertificates(_directory["tls"]);
        File.Copy(certificates.Certificate("server"), Beside("listener.pem"));
        File.Copy(certificates.Key("server"), Beside("listener.key"));
        File.Copy(certificates.Authority, Beside("senders-ca.pem"));
        File.WriteAllText(Beside("tokens"), "secret\n");
        Assert.Equal(0, (await InProcess.RunAsync("edge", "new-key", Beside("pseudonyms.key"))).Code);

        var text = await File.ReadAllTextAsync(node);
        text = text[..text.IndexOf("\nedge:\n", StringComparison.Ordinal)];
        var examples = ExamplesIn(document, "edge:").ToArray();
        Assert.Equal(count, examples.Length);
        foreach (var example in examples)
        {
            var input = document.StartsWith("collect/inputs/", StringComparison.Ordinal) ? "" : "  stdin: [{name: stdin}]\n";
            File.WriteAllText(node, $"{text}\n{example.Replace("channel: payments", "channel: urgent", StringComparison.Ordinal)}{input}");
            Assert.Equal((0, $"{node}: OK\n", ""), await InProcess.RunAsync("check-config", node));
        }

        string Beside(string file) => _directory[$"domain/nodes/edge1/{file}"];
    }

    [Theory]
    [InlineData("collect/parsers.md", "parser: doord", "source.port", "source.prt")]
    [InlineData("collect/parsers.md", "parser: pam", "parser: pam", "parser: pan")]
    [InlineData("collect/probes.md", "probe:", "next: new", "next: nowhere")]
    public async Task A_parser_and_a_probe_can_be_checked_alone(string document, string start, string old, string wrong)
    {
        var example = Assert.Single(ExamplesIn(document, start));
        var file = _directory.Write("own.yaml", example);
        Assert.Equal((0, $"{file}: OK\n", ""), await InProcess.RunAsync("check-config", file));

        Assert.Contains(old, example, StringComparison.Ordinal);
        _directory.Write("own.yaml", example.Replace(old, wrong, StringComparison.Ordinal));
        var (code, _, error) = await InProcess.RunAsync("check-config", file);
        Assert.Equal(2, code);
        Assert.StartsWith($"{file}:", error, StringComparison.Ordinal);
    }

    public void Dispose() => _directory.Dispose();

    private static IEnumerable<string> ExamplesIn(string document, string start) =>
        Example().Matches(File.ReadAllText(Path.Combine(Checkout.Root, "docs", document)))
            .Select(match => match.Groups[1].Value)
            .Where(text => text.StartsWith(start, StringComparison.Ordinal));

    [GeneratedRegex("^```yaml\n(.*?)^```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex Example();
}
