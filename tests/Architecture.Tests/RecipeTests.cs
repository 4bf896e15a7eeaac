using System.Text.RegularExpressions;

namespace Massif.Architecture.Tests;

/// <summary>Users copy sender configurations from the manual.</summary>
public sealed partial class RecipeTests
{
    [Theory]
    [InlineData("omfwd")]
    [InlineData("omrelp")]
    public void The_syslog_page_has_an_rsyslog_recipe(string module) => Assert.Contains(
        ActionsIn(Path.Combine(Repository.Root, "docs/collect/inputs/syslog.md")),
        action => action.Contains(module, StringComparison.Ordinal));

    [Fact]
    public void Rsyslog_keeps_its_lines_while_the_edge_is_away()
    {
        // The failover recipe for paired edges is exempt: a queue or endless retries would keep rsyslog from failing over.
        var actions = Directory.GetFiles(Path.Combine(Repository.Root, "docs"), "*.md", SearchOption.AllDirectories)
            .Where(path => Path.GetFileName(path) != "paired-edges.md")
            .Append(Path.Combine(Repository.Root, "README.md"))
            .SelectMany(ActionsIn);
        Assert.All(actions, action =>
        {
            Assert.Contains("queue.type=", action, StringComparison.Ordinal);
            Assert.Contains("action.resumeRetryCount=\"-1\"", action, StringComparison.Ordinal);
        });
    }

    private static IEnumerable<string> ActionsIn(string path) => Forwarding().Matches(File.ReadAllText(path)).Select(match => match.Value);

    [GeneratedRegex("""action\(type="om(fwd|relp)"[^)]*\)""")]
    private static partial Regex Forwarding();
}
