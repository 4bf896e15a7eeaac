using System.Text;
using Massif.Configuration;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of an input that reads files as they grow.</summary>
/// <param name="Name">Unique name at this edge.</param>
public sealed record FilesOptions(string Name) : InputOptions(Name)
{
    /// <summary>Most files that are followed.</summary>
    internal const int FilesLimit = 10_000;

    private const int PatternsMax = 256;
    private const string PathForm = "a path; * and ? match characters in a name, ** matches directories";

    /// <summary>Gets where reading begins in files that are there at the first start.</summary>
    public FirstRead From { get; init; }

    /// <summary>Gets which files are read.</summary>
    internal IReadOnlyList<FilePattern> Paths { get; init; } = [];

    /// <summary>Gets how many of them are followed at most.</summary>
    internal int FilesMax { get; init; } = FilesLimit;

    /// <summary>Gets which of them are left out.</summary>
    internal IReadOnlyList<FilePattern> Excluded { get; init; } = [];

    /// <summary>Gets the program that writes the files; empty if it is unknown, or the lines have headers of syslog.</summary>
    internal string App { get; init; } = "";

    /// <summary>Gets the host of messages whose header names none.</summary>
    internal string Host { get; init; } = Environment.MachineName;

    /// <summary>Gets which lines belong to one message; null if each line is one.</summary>
    internal LineRule? Lines { get; init; }

    /// <inheritdoc />
    public override bool HasMarks => true;

    /// <summary>Reads an entry of <c>edge.files</c>.</summary>
    public static FilesOptions Read(string name, YamlMap entry)
    {
        var directory = Path.GetDirectoryName(Path.GetFullPath(entry.File)) ?? "/";
        return new(name)
        {
            Paths = Patterns(entry, "paths", 1, text => Path.GetFullPath(text, directory), PathForm),
            Excluded = Patterns(entry, "exclude", 0, text => text, "a name such as *.old, or a path"),
            App = entry.Text("app", ""),
            Host = entry.Text("host", Environment.MachineName),
            Lines = LineRule.Read(entry),
            From = FirstReads.Read(entry),
            Messages = MessageOptions.Read(entry).WithYear(entry),
        };
    }

    internal override bool ReadsFile(string path) => Paths.Any(one => one.Covers(path)) && !Excluded.Any(one => one.Matches(path));

    /// <summary>Returns what is known of the messages of a file.</summary>
    internal MessageFacts FactsOf(string path) => new()
    {
        MayHaveHeader = App.Length == 0, // Who writes to the log of a program must not choose another host or program.
        Host = Encoding.UTF8.GetBytes(Host),
        App = Encoding.UTF8.GetBytes(App),
        Years = Messages.NewYears(),
        Origin = Encoding.UTF8.GetBytes(path),
        Labels = [MessageLabel.Of("file", path)],
    };

    private static List<FilePattern> Patterns(YamlMap entry, string key, int min, Func<string, string> complete, string allowed)
    {
        var patterns = new List<FilePattern>();
        foreach (var item in entry.List(key, min, PatternsMax))
        {
            if (item is YamlScalar { Text.Length: > 0 } scalar && !scalar.Text.EndsWith('/')) patterns.Add(new(complete(scalar.Text)));
            else entry.Error(item, "is not a file name", allowed);
        }

        return patterns;
    }
}
