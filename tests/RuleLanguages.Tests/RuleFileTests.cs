using Massif.Cep;
using Massif.Configuration;
using Massif.RuleFiles;

namespace Massif.RuleLanguages.Tests;

/// <summary>Writing rules in Massif's own language, and replacing those of one origin in a file.</summary>
public class RuleFileTests
{
    private const string Present = """
        # Ours.
        rules:
          - id: own-one  # stays
            version: 1
            title: One
            where: event.action == login
            key: [source.ip]

          # About the second.
          - id: own-two
            version: 1
            title: Two
            where: event.action == login
            key: [source.ip]
        """;

    [Fact]
    public void What_is_written_is_read_as_it_was()
    {
        RuleDefinition[] rules =
        [
            Rule("a") with
            {
                Description = "It's about \"this\"\nand that: # no comment", Attack = ["T1110.001"], Severity = AlarmSeverity.Critical,
                Where = """message like "C:\\\\x'*" """, Key = ["host.name?"],
            },
            Rule("b") with { Distinct = "user.name", Threshold = 5 },
            Rule("c") with { Sum = "network.bytes", Threshold = 5_000_000 },
            Rule("d") with { Percentile = "network.bytes", PercentileOf = 50, Threshold = 7 },
            Rule("e") with { FirstSeen = "user.name", LearnSeconds = 9 },
            Rule("f") with { Where = "", Steps = [Step(3), Step(1) with { Key = ["user.name"] }], InOrder = true },
            Rule("g") with { Steps = [Step(1), Step(2)] },
            Rule("h") with { Unless = Step(1) },
            Rule("i") with { Reaction = new() { Deny = "source.ip", Seconds = 90, IsAtOrigin = true } },
            Rule("j") with
            {
                Reaction = new()
                {
                    Deny = "source.ip", Seconds = 90, Mode = ReactionMode.On, Edges = ["edge1"], AtLeast = 7, Except = ["192.0.2.0/24"],
                    NeedsApproval = true,
                },
            },
        ];
        var text = RuleFileWriter.Items(rules);
        var errors = new ConfigErrors();
        var read = RuleFile.Parse("rules", $"rules:\n{text}", errors);
        Assert.True(errors.None, errors.None ? "" : errors.Items[0].ToString());
        Assert.Equal(text, RuleFileWriter.Items(read!.Rules.Select(rule => rule.Definition)));
        var first = read.Rules[0].Definition;
        Assert.Equal((rules[0].Description, rules[0].Where), (first.Description, first.Where));
    }

    [Fact]
    public void Rules_of_one_origin_are_replaced_and_all_other_lines_stay()
    {
        var once = Replace(Present, Rule("sigma-a"), Rule("sigma-b"));
        Assert.StartsWith(Present, once, StringComparison.Ordinal);
        Assert.Equal(["own-one", "own-two", "sigma-a", "sigma-b"], IdsOf(once));

        var twice = Replace(once, Rule("sigma-c"));
        Assert.StartsWith(Present, twice, StringComparison.Ordinal);
        Assert.Equal(["own-one", "own-two", "sigma-c"], IdsOf(twice));
        Assert.Equal(Replace(Present, Rule("sigma-c")), twice);
        Assert.Equal(Present.TrimEnd(), Replace(twice).TrimEnd());
    }

    [Theory]
    [InlineData(
        "rules:\n- id: own-one\n  version: 1\n  title: One\n  where: event.action == login\n  key: [source.ip]\n",
        "own-one sigma-a")]
    [InlineData(
        "rules:\n  - id: sigma-x\n    version: 1\n    title: One\n    where: event.action == login\n    key: [source.ip]\n",
        "sigma-a")]
    public void Other_indentation_and_a_file_without_others_are_fine(string present, string ids) =>
        Assert.Equal(ids.Split(' '), IdsOf(Replace(present, Rule("sigma-a"))));

    private static string Replace(string present, params RuleDefinition[] rules)
    {
        var errors = new ConfigErrors();
        var items = RuleFileWriter.Items(rules);
        var added = items.Length > 0 ? $"  # Written by a test\n{items}" : "";
        var text = RuleFileEdit.Replace(present, id => id.StartsWith("sigma-", StringComparison.Ordinal), added, errors);
        Assert.True(errors.None, errors.None ? "" : errors.Items[0].ToString());
        return text!;
    }

    private static IEnumerable<string> IdsOf(string text)
    {
        var errors = new ConfigErrors();
        var rules = RuleFile.Parse("rules", text, errors);
        Assert.True(errors.None, errors.None ? "" : errors.Items[0].ToString());
        return rules!.Rules.Select(rule => rule.Definition.Id);
    }

    private static RuleDefinition Rule(string id) =>
        new() { Id = id, Version = 7, Title = "A 'title'", Where = "event.action == login", Key = ["source.ip"] };

    private static RuleStep Step(int count) => new() { Where = "event.outcome == failure", Count = count };
}
