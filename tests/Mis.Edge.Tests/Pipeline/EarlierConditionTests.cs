using Massif.Mis.Edge.Agent;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Query;

namespace Massif.Mis.Edge.Tests.Pipeline;

/// <summary>Which conditions keep their meaning after an upgrade from release 0.4.0 or earlier.</summary>
public sealed class EarlierConditionTests : IDisposable
{
    private const string Changed = "user.name == \"\"";

    private readonly TemporaryDirectory _directory = new();

    private string Data => _directory["data"];

    [Theory]
    [InlineData(".lock", Changed, Dialect.Typed)]
    [InlineData("sources", Changed, Dialect.Typed)]
    [InlineData("lost+found", Changed, Dialect.Decoded)]
    [InlineData(".lock", "event.action == denied", Dialect.Decoded)]
    [InlineData(".lock", "user == \"\"", Dialect.Decoded)]
    public void Only_a_changed_condition_in_a_used_directory_keeps_its_meaning(string entry, string condition, Dialect expected)
    {
        Use(entry);
        var agent = Load(condition);
        Assert.Equal(expected, agent.Pipeline[0].If!.Dialect);
        Assert.Equal(expected == Dialect.Typed ? 1 : 0, agent.Earlier.Warnings.Count());
    }

    [Fact]
    public void A_condition_that_is_invalid_today_does_not_prevent_the_start()
    {
        var condition = $"user.name IN ({string.Join(", ", Enumerable.Repeat("\"a*\"", 65))})";
        Assert.False(EventFilter.TryParse(condition, out _, out _));
        Use(".lock");
        Assert.Matches("it is invalid.*change its text", Assert.Single(Load(condition).Earlier.Warnings));
    }

    [Fact]
    public void A_probe_whose_example_needs_the_earlier_meaning_does_not_prevent_the_start()
    {
        Use(".lock");
        File.WriteAllText(
            $"{Directory.CreateDirectory(_directory["own"])}/a.yaml",
            $"{{probe: a, title: A, alert: a, key: [host.name], events: {{seen: '{Changed}'}}, states: {{idle: {{allow: {{}}}}}}, "
                + "examples: [{lines: ['<13>Dec  1 10:00:00 gate doord: opened'], alerts: []}]}");
        Assert.Equal([Changed], Load("exists message", "probes: [./own]").Earlier.Kept);
    }

    [Fact]
    public void A_corrupt_list_changes_no_meaning_and_a_full_disk_is_reported()
    {
        Use(EarlierConditions.FileName);
        Directory.CreateDirectory(Path.Combine(Data, EarlierConditions.FileName + ".new"));
        var earlier = Load(Changed).Earlier;
        Assert.Equal([Changed], earlier.Kept);
        Assert.StartsWith("cannot write", earlier.Store([]), StringComparison.Ordinal);
    }

    public void Dispose() => _directory.Dispose();

    private void Use(string entry) => File.WriteAllText($"{Directory.CreateDirectory(Data)}/{entry}", "");

    private AgentOptions Load(string condition, string more = "")
    {
        var file = _directory["agent.yaml"];
        File.WriteAllText(file, $"send_to: localhost:2514\nfleet: {{}}\npipeline: [{{drop: a, if: '{condition}'}}]\n{more}");
        var (options, errors) = AgentOptions.Load(file);
        Assert.Empty(errors);
        return options!;
    }
}
