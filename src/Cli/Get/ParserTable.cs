using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Ossim;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Cli;

/// <summary>Prints the parsers.</summary>
internal static class ParserTable
{
    private const string InCode = "(code)";

    /// <summary>Prints those in code and in files.</summary>
    public static void Print(ParseResult parse, ParserSet set, bool json)
    {
        var output = parse.InvocationConfiguration.Output;
        var all = ParserSet.InCode.Select(one => (one.Parser, one.Dataset, Examples: 0, File: "", Plugin: (OssimPlugin?)null))
            .Concat(set.Files.Select(one => (one.Parser, one.Dataset, Examples: one.Examples.Count, one.File, one.Plugin)));
        if (json)
        {
            foreach (var one in all)
            {
                var listed = new ListedParser(
                    one.Parser.Name!.Text, one.Parser.Version, one.Dataset.Text, one.Parser.Parser.Applications, one.Examples, one.File,
                    one.Plugin is { } plugin ? ListedPlugin.Of(plugin) : null);
                output.WriteLine(JsonSerializer.Serialize(listed, ListedParserJson.Default.ListedParser));
            }

            return;
        }

        var table = new TextTable("PARSER", "VERSION", "DATASET", "APPLICATIONS", "EXAMPLES");
        foreach (var one in all.Where(one => one.Plugin is null))
        {
            table.Row(
                one.Parser.Name!.Text,
                Text(one.Parser.Version),
                one.Dataset.Text,
                one.Parser.Parser.Applications is { Count: > 0 } names ? string.Join(", ", names) : "any",
                one.File.Length == 0 ? InCode : Text(one.Examples));
        }

        table.Print(parse);
        var plugins = set.Files.Where(one => one.Plugin is not null).ToList();
        if (plugins.Count > 0) PrintPlugins(parse, plugins);
    }

    /// <summary>Prints those of a running edge. Returns the exit code.</summary>
    public static int Print(ParseResult parse, ParserPage page, bool json)
    {
        if (json)
        {
            foreach (var one in page.Parsers) parse.InvocationConfiguration.Output.WriteLine(ParserPage.ToJson(one));
        }
        else
        {
            var table = new TextTable("PARSER", "VERSION", "DATASET", "FILE");
            foreach (var one in page.Parsers)
                table.Row(one.Parser, Text(one.Version), one.Dataset, one.File.Length == 0 ? InCode : one.File);
            table.Print(parse);
        }

        if (page.Refused.Count == 0) return ExitCodes.Ok;
        parse.InvocationConfiguration.Error.WriteLine("The edge skipped some parser files because of errors:");
        foreach (var reason in page.Refused) parse.InvocationConfiguration.Error.WriteLine(EventText.Printable(reason));
        return ExitCodes.Failed;
    }

    private static void PrintPlugins(ParseResult parse, List<ParserOfFile> plugins)
    {
        var output = parse.InvocationConfiguration.Output;
        output.WriteLine();
        var table = new TextTable("PLUG-IN OF OSSIM", "VERSION", "PLUGIN_ID", "SECTIONS", "USED");
        foreach (var one in plugins)
        {
            var plugin = one.Plugin!;
            table.Row(
                plugin.Name.Text, Text(plugin.Version), string.Join(", ", plugin.Ids), Text(plugin.Sections), Text(plugin.UsedSections));
        }

        table.Print(parse);
        foreach (var one in plugins)
            foreach (var note in one.Plugin!.Notes)
                output.WriteLine(EventText.Printable($"{one.File}:{note.Line}: [{note.Section}] {note.Effect}: {note.Reason}"));
        var whole = plugins.Count(one => one.Plugin!.Notes.All(note => note.IsCondition));
        var limited = whole - plugins.Count(one => one.Plugin!.Notes.Count == 0);
        var none = plugins.Count(one => one.Plugin!.UsedSections == 0);
        output.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{whole} plugins are used in full ({limited} of them have sections only for certain lines), " +
            $"{plugins.Count - whole - none} in part, {none} not at all. " +
            $"Of {plugins.Sum(one => one.Plugin!.Sections)} sections, {plugins.Sum(one => one.Plugin!.UsedSections)} are used."));
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
