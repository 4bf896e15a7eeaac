using System.CommandLine;
using Massif.Cli;
using Massif.Telemetry;

namespace Massif.Compatibility.Tests.Interface;

/// <summary>Apart from <see cref="Removals"/>, all that a release offered to scripts, configuration files and dashboards remains.</summary>
[Trait(TestLoad.Name, TestLoad.Cpu)]
public sealed class InterfaceTests
{
    public static TheoryData<string> Releases => [.. Corpus.Releases];

    [Theory]
    [MemberData(nameof(Releases))]
    public void Every_command_and_option_exists(string release)
    {
        var root = CommandLine.Create();
        var lines = Corpus.Lines(release, "commands.txt").Select(line => line.Split(' ', 2).ElementAtOrDefault(1)).OfType<string>();
        AssertNone(lines.Where(line => !Exists(root, Removals.Replace(line).Split(' '))));
    }

    [Fact]
    public void The_changelog_lists_the_removals_with_their_replacements()
    {
        var lines = File.ReadAllLines(Path.Combine(Checkout.Root, "CHANGELOG.md"));
        var rows = lines.SkipWhile(line => line != "**Removed commands**").SkipWhile(line => line is not ['|', ' ', '`', ..])
            .TakeWhile(line => line.StartsWith('|')).Select(line => line.Split('`'));
        Assert.Equal(Removals.All.Select(one => ($"massif {one.Old}", $"massif {one.New}")), rows.Select(row => (row[1], row[3])));
    }

    [Fact]
    public async Task A_removed_command_fails_as_unknown()
    {
        foreach (var (old, _) in Removals.All)
        {
            using var error = new StringWriter();
            Assert.Equal(2, await CommandLine.RunAsync(old.Split(' '), TextWriter.Null, error));
            Assert.Matches($"^Unrecognized (command or argument|option) '{old.Split(' ')[^1]}'", error.ToString());
        }
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public async Task Every_configuration_key_is_known(string release)
    {
        var (directory, missing) = (Directory.CreateTempSubdirectory("massif-keys-"), new List<string>());
        try
        {
            foreach (var row in Corpus.Lines(release, "configuration-keys.tsv").Select(line => line.Split('\t')))
            {
                var keys = row[2].Split(' ', StringSplitOptions.RemoveEmptyEntries);
                var unknown = await ConfigProbe.UnknownKeysAsync(directory.FullName, row[0], row[1], keys) ?? ["the whole section"];
                missing.AddRange(unknown.Select(key => $"{row[0]}, {row[1]}: {key}"));
            }
        }
        finally
        {
            directory.Delete(recursive: true);
        }

        AssertNone(missing);
    }

    // Architecture.Tests checks that the catalog matches the metrics that nodes expose.
    [Theory]
    [MemberData(nameof(Releases))]
    public void Every_metric_and_label_is_in_the_catalog(string release)
    {
        var labels = MetricHelp.Groups.SelectMany(group => group.Metrics).ToLookup(metric => metric.Name, metric => metric.Labels);
        AssertNone(
            from line in Corpus.Lines(release, "metrics.txt")
            let words = line.Split(' ')
            where !labels[words[0]].Any(known => words.Skip(1).All(known.Contains))
            select line);
    }

    private static bool Exists(Command command, ReadOnlySpan<string> words)
    {
        if (words.IsEmpty) return true;
        var word = words[0];
        if (word[0] is '-' or '/') return command.Options.Any(option => option.Name == word || option.Aliases.Contains(word));
        return command.Subcommands.FirstOrDefault(child => child.Name == word || child.Aliases.Contains(word)) is { } found
            && Exists(found, words[1..]);
    }

    private static void AssertNone(IEnumerable<string> missing)
    {
        var lines = string.Join(Environment.NewLine, missing);
        Assert.True(lines.Length == 0, $"Released, but missing:{Environment.NewLine}{lines}");
    }
}
