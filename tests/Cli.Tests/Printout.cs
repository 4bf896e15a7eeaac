using System.CommandLine;
using System.Text.RegularExpressions;

namespace Massif.Cli.Tests;

/// <summary>Collects what a printer writes without its command.</summary>
internal sealed class Printout
{
    public Printout()
    {
        Parse.InvocationConfiguration.Output = new StringWriter();
        Parse.InvocationConfiguration.Error = new StringWriter();
    }

    public ParseResult Parse { get; } = new RootCommand().Parse("");

    public string Output => Parse.InvocationConfiguration.Output.ToString()!;

    public string Error => Parse.InvocationConfiguration.Error.ToString()!;

    /// <summary>Gets the lines of the output, with | between the cells of a table.</summary>
    public string[] Rows => RowsOf(Output);

    public static string[] RowsOf(string text) =>
        Regex.Replace(text, @"(?<=\S) {2,}", "|").Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
