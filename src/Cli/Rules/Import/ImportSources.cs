using System.CommandLine;

namespace Massif.Cli;

/// <summary>Names the sources of an import, by which a later one finds the rules that it replaces.</summary>
internal static class ImportSources
{
    /// <summary>Gets the option <c>--source</c>.</summary>
    public static Option<string?> Option { get; } = new("--source")
    {
        Description = "A name for these rules. The import replaces only earlier rules of the same source. Default: the full path of " +
            "each argument.",
        HelpName = "NAME",
    };

    /// <summary>Returns the files of an argument with the name of their source.</summary>
    public static RuleFiles Name(ParseResult parse, string path, RuleFiles read)
    {
        var name = parse.GetValue(Option) ?? NameOf(path);
        return read with { Origin = name, Files = [.. read.Files.Select(file => file with { Origin = name })] };
    }

    // All pipes have the same few paths, so they get no name.
    private static string NameOf(string path)
    {
        var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        return full.Split('/') is ["", "dev", "stdin" or "fd", ..] or ["", "proc", ..] ? "" : full;
    }
}
