using System.CommandLine;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>The name of the file to which a report is written.</summary>
internal static class ReportFileName
{
    /// <summary>Prints a warning if the extension promises another format.</summary>
    public static void WarnIfMisleading(ParseResult parse, string? path, ReportFormat format)
    {
        var extension = Path.GetExtension(path ?? "").TrimStart('.').ToUpperInvariant();
        var actual = YamlMap.Word(format).ToUpperInvariant();
        if (extension.Length == 0 || (extension == "HTM" ? "HTML" : extension) == actual) return;
        parse.InvocationConfiguration.Error.WriteLine(Output.Printable($"Warning: {path} is {actual}, despite its name."));
    }
}
