using System.Text.Json;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary>The commands for the pipeline of an edge.</summary>
public sealed class PipelineCommandTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();
    private readonly string _node;

    public PipelineCommandTests()
    {
        Assert.Empty(DomainMaker.Create(_directory["domain"], new() { Name = "acme", RulesText = "rules: []\n" }));
        _node = _directory["domain/nodes/edge1/node.yaml"];
    }

    [Theory]
    [InlineData("node.yaml")]
    [InlineData("agent.yaml")]
    public async Task The_check_of_an_upgraded_node_names_the_conditions_that_keep_their_meaning(string name)
    {
        const string Steps = "pipeline: [{drop: a, if: 'user.name == \"\"'}]\n";
        var file = _directory[$"domain/nodes/edge1/{name}"];
        File.AppendAllText(file, file == _node ? $"  {Steps}" : $"send_to: localhost:2514\nfleet: {{}}\n{Steps}");
        Assert.DoesNotContain("keeps its meaning", (await InProcess.RunAsync("check-config", file)).Error, StringComparison.Ordinal);

        Directory.CreateDirectory(_directory["domain/nodes/edge1/data/sources"]);
        var result = await InProcess.RunAsync("check-config", file);
        Assert.Equal(0, result.Code);
        Assert.Matches("keeps its meaning.*missing field.*parentheses", result.Error);
    }

    [Fact]
    public async Task A_preview_shows_what_each_step_does_with_real_lines()
    {
        Assert.Equal(0, (await InProcess.RunAsync("edge", "new-key", _directory["domain/nodes/edge1/pseudonyms.key"])).Code);
        File.AppendAllText(_node, """
              pipeline:
                - {drop: disconnects, if: event.action == disconnected}
                - aggregate: {seconds: 60, key: [source.ip, event.action]}
                - anonymise: {fields: [user.name], how: pseudonym, key_file: pseudonyms.key}

            """);
        var result = await Preview("--json");
        var lines = result.Output.TrimEnd('\n').Split('\n').Select(line => JsonSerializer.Deserialize<JsonElement>(line)).ToList();
        var (before, after) = (lines[^1].GetProperty("before"), lines[^1].GetProperty("after"));
        Assert.Equal(File.ReadLines(Sample).Count(), before.GetProperty("events").GetInt32());
        Assert.Equal(lines.Count(IsGoingOn), after.GetProperty("events").GetInt32());
        Assert.InRange(after.GetProperty("bytes").GetInt64(), 1, before.GetProperty("bytes").GetInt64() - 1);
        Assert.InRange(after.GetProperty("packed_bytes").GetInt64(), 1, after.GetProperty("bytes").GetInt64() / 2);
        Assert.Contains("user.name: \"root\" -> \"", (await Preview()).Output, StringComparison.Ordinal);

        var name = lines.Where(IsGoingOn).Select(line => line.GetProperty("after")).First(one => one.TryGetProperty("user.name", out _));
        var reveal = await InProcess.RunAsync(
            "edge", "reveal", "--key", _directory["domain/nodes/edge1/pseudonyms.key"], name.GetProperty("user.name").GetString()!, "bob");
        Assert.Equal((1, "root\n", "bob: not a pseudonym created with this key\n"), reveal);
    }

    [Fact]
    public async Task A_preview_shows_the_line_after_a_merged_event()
    {
        File.AppendAllText(_node, """
              pipeline:
                - aggregate: {seconds: 10, key: [source.ip]}
                  if: event.dataset == bind

            """);
        const string Query = "client @0x7f 192.0.2.7#53124 (a.example): query: a.example IN A +E(0)K (198.51.100.53)";
        File.WriteAllLines(_directory["log"],
        [
            $"<30>Dec  1 10:00:00 ns-1 named[700]: {Query}",
            $"<30>Dec  1 10:00:01 ns-1 named[700]: {Query}",
            "<38>Dec  1 10:00:20 ns-1 sshd[7]: Accepted password for intruder from 203.0.113.7 port 1 ssh2",
        ]);
        var result = await PreviewOf(_directory["log"], "--json");
        var last = result.Output.TrimEnd('\n').Split('\n').Select(line => JsonSerializer.Deserialize<JsonElement>(line)).Last(IsGoingOn);
        Assert.Equal("intruder", last.GetProperty("after").GetProperty("user.name").GetString());
    }

    [Fact]
    public async Task A_preview_reads_the_own_log_of_a_program()
    {
        File.AppendAllText(_node, "  pipeline:\n    - {keep: shop, if: process.name == shop}\n");
        File.WriteAllText(_directory["log"], "20 <b>first line\nsecond line\nthird line\n");
        var result = await PreviewOf(_directory["log"], "--json", "--totals", "--app", "shop");
        Assert.Equal(3, JsonSerializer.Deserialize<JsonElement>(result.Output).GetProperty("after").GetProperty("events").GetInt32());
    }

    [Fact]
    public async Task A_preview_that_anonymises_ends_with_the_number_of_lines_that_no_parser_understood()
    {
        File.WriteAllLines(_directory["log"],
        [
            "<38>Dec  1 10:00:00 web-1 sshd[7]: Accepted password for alice from 203.0.113.7 port 1 ssh2",
            "<38>Dec  1 10:00:01 web-1 shop[8]: alice has paid",
            "<38>Dec  1 10:00:02 web-1 noise[9]: alice is dropped",
        ]);
        File.AppendAllText(_node, "  pipeline:\n    - {drop: noise, if: process.name == noise}\n");
        Assert.DoesNotContain("parser", (await PreviewOf(_directory["log"])).Output, StringComparison.Ordinal);
        File.AppendAllText(_node, "    - anonymise: {fields: [user.name], how: mask}\n");
        Assert.Equal(
            "Lines that no parser understood: 1. They may still contain names.",
            (await PreviewOf(_directory["log"])).LastLine);
        Assert.Contains("\"not_understood\":1", (await PreviewOf(_directory["log"], "--json")).LastLine, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_preview_without_steps_or_with_an_error_says_so()
    {
        File.WriteAllText(_node, File.ReadAllText(_node).Replace("  probes: [all]", "  probes: []", StringComparison.Ordinal));
        Assert.Equal(new(2, "", $"{_node}: edge.pipeline: has no steps, and edge.probes is empty\n"), await Preview());
        File.AppendAllText(_node, "  pipeline:\n    - {sample: 1}\n");
        var result = await Preview();
        Assert.Equal((2, ""), (result.Code, result.Output));
        Assert.EndsWith("edge.pipeline[0].sample: is 1 (allowed: 2 to 1000000)\n", result.Error, StringComparison.Ordinal);
    }

    public void Dispose() => _directory.Dispose();

    private static string Sample => Path.Combine(Checkout.Root, "samples", "sshd-bruteforce.log");

    private static bool IsGoingOn(JsonElement line) =>
        line.TryGetProperty("result", out _) && line.GetProperty("after").ValueKind == JsonValueKind.Object;

    private Task<ShellResult> Preview(params string[] options) => PreviewOf(Sample, options);

    private async Task<ShellResult> PreviewOf(string log, params string[] options)
    {
        var lines = await File.ReadAllTextAsync(log);
        var (code, output, error) = await InProcess.PipeAsync(lines, ["edge", "preview", "-c", _node, .. options]);
        return new(code, output, error);
    }
}
