using Massif.Configuration;
using Massif.RuleFiles;

namespace Massif.Cli.Tests;

/// <summary>"Did you mean" for keys in configuration files.</summary>
public sealed class KeySuggestionTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData("nodes/edge1/node.yaml", "batch_delay_ms", "batch_dealy_ms")]
    [InlineData("domain.yaml", "channels", "chanels")]
    [InlineData("nodes/core1/rules.yaml", "threshold", "treshold")]
    public async Task A_misspelled_key_of_a_domain_gets_a_suggestion(string name, string key, string wrong)
    {
        Assert.Equal(0, (await InProcess.RunAsync("init", _directory["d"])).Code);
        var text = await File.ReadAllTextAsync(_directory[$"d/{name}"]);
        var file = _directory.Write($"d/{name}", text.Replace($"{key}:", $"{wrong}:", StringComparison.Ordinal));
        var (code, _, error) = await InProcess.RunAsync("check-config", file);
        Assert.Equal(2, code);
        Assert.Contains($"{wrong}: unknown key. Did you mean {key}?\n", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task So_do_the_keys_of_agents_their_parsers_and_outputs()
    {
        _directory.Write("parsers/own.yaml", "parser: own\nexampels: []\n");
        var agent = _directory.Write("agent.yaml", "send_to: 127.0.0.1:1\ninputs: {}\nlog_levl: debug\nparsers: parsers\n");
        var errors = (await InProcess.RunAsync("check-config", agent)).Error
            + (await InProcess.RunAsync("output", "test", "--to", "file", "pth=x")).Error;
        foreach (var key in new[] { "log_level", "examples", "path" })
            Assert.Contains($"unknown key. Did you mean {key}?\n", errors, StringComparison.Ordinal);
    }

    /// <summary>Replicas of different versions must reject a decision with the same bytes.</summary>
    [Fact]
    public void The_text_that_replicas_use_has_no_suggestion()
    {
        var errors = new ConfigErrors();
        RuleFile.Parse("rules", "rulse: []\n", errors);
        var error = errors.Items.Single(one => one.Key == "rulse");
        Assert.Equal(("rules", "unknown key"), (error.Suggestion, error.Message));
        Assert.Equal("rules:1: rulse: unknown key (allowed: rules)", error.ToString());
    }
}
