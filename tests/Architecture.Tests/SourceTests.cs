using System.Text.RegularExpressions;

namespace Massif.Architecture.Tests;

public sealed partial class SourceTests
{
    private const int LinesMax = 500;
    private const int LineCharactersMax = 140;
    private const int LiteralCharactersMax = 100;

    [Fact]
    public void A_file_is_short_enough_to_be_read_from_top_to_bottom()
    {
        var tooLong = Repository.Sources()
            .Select(source => (source.Name, Lines: File.ReadLines(source.Path).Count()))
            .Where(file => file.Lines > LinesMax)
            .Select(file => $"{file.Name} has {file.Lines} lines; at most {LinesMax}");
        AssertNone(tooLong);
    }

    [Fact]
    public void A_line_is_short_enough_to_be_read_without_scrolling()
    {
        // A longer line is allowed if it has a long string literal, because such data should not be split.
        var tooLong = Repository.Sources().Concat(Repository.TestSources())
            .SelectMany(source => File.ReadLines(source.Path).Select((line, index) => (source.Name, Number: index + 1, Line: line)))
            .Where(line => line.Line.Length > LineCharactersMax)
            .Where(line => !Literal().Matches(line.Line).Any(literal => literal.Length > LiteralCharactersMax))
            .Select(line => $"{line.Name}:{line.Number} has {line.Line.Length} characters; at most {LineCharactersMax}");
        AssertNone(tooLong);
    }

    [Fact]
    public void A_namespace_is_the_folder_or_one_above_when_the_folder_only_sorts_files()
    {
        var errors = new List<string>();
        foreach (var source in Repository.Sources())
        {
            var match = NamespaceLine().Match(File.ReadAllText(source.Path));
            if (!match.Success) continue; // Program.cs and assembly attributes have none.
            var name = match.Groups[1].Value;
            var folder = Path.GetRelativePath(source.Project.Directory, Path.GetDirectoryName(source.Path)!);
            var wanted = $"Massif.{source.Project.Name}" + (folder == "." ? "" : "." + folder.Replace(Path.DirectorySeparatorChar, '.'));
            if (!$"{wanted}.".StartsWith($"{name}.", StringComparison.Ordinal) || !IsOfProject(name, source.Project.Name))
                errors.Add($"{source.Name}: {name}, the folder says {wanted}");
        }

        AssertNone(errors);
    }

    [Fact]
    public void Nothing_is_left_for_later()
    {
        var errors = Repository.Sources()
            .SelectMany(source => File.ReadLines(source.Path).Select((line, index) => (source.Name, Number: index + 1, Line: line)))
            .Where(line => LeftForLater().IsMatch(line.Line))
            .Select(line => $"{line.Name}:{line.Number}: {line.Line.Trim()}");
        AssertNone(errors);
    }

    private static bool IsOfProject(string name, string project) => $"{name}.".StartsWith($"Massif.{project}.", StringComparison.Ordinal);

    private static void AssertNone(IEnumerable<string> errors)
    {
        var all = errors.ToList();
        Assert.True(all.Count == 0, string.Join(Environment.NewLine, all));
    }

    [GeneratedRegex(@"^namespace\s+([\w.]+)\s*[;{]", RegexOptions.Multiline)]
    private static partial Regex NamespaceLine();

    // Raw, verbatim or ordinary strings, and characters, which may be a quote. The order matters: the third pattern would also
    // match parts of the first two.
    [GeneratedRegex("""
        "{3,}.*?"{3,}|@\$?"(""|[^"])*"|"(\\.|[^"\\])*"|'(\\.|[^'\\])'
        """)]
    private static partial Regex Literal();

    [GeneratedRegex(@"\b(TODO|FIXME|HACK|XXX|NotImplementedException)\b")]
    private static partial Regex LeftForLater();
}
