using System.CommandLine;
using Massif.Configuration;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Cli;

/// <summary><c>massif get</c>: what an edge makes of the lines that it receives.</summary>
internal static class GetCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create() => new("get", "Test parsers.") { TestCommand(), ParsersCommand() };

    private static Command TestCommand()
    {
        var parser = new Option<string?>("--parser")
        {
            Description = "Use only this parser. It also receives lines that have no application name.",
            HelpName = "NAME",
        };
        var lines = new LineInput();
        var (parsers, json) = (DirectoryOption(), JsonOption());
        var command = new Command(
            "test",
            "Parse log lines and print the resulting events. Text or EVTX is read from standard input; empty lines are skipped.\n\n" +
            "Exit status:\n0: All lines were read, including those that no parser recognizes.\n1: The input is truncated, corrupt " +
            "or unreadable.\n2: Invalid arguments, or an error in a parser file.")
        {
            parser, lines.App, lines.Zone, parsers, json,
        };
        command.SetAction(parse =>
        {
            if (Load(parse, parse.GetValue(parsers)) is not { } set) return ExitCodes.Usage;
            if (parse.GetValue(parser) is { } name)
            {
                if (set.Only(name) is not { } only)
                {
                    parse.InvocationConfiguration.Error.WriteLine(
                        $"There is no parser \"{name}\". Available: {string.Join(", ", set.Names.Order(StringComparer.Ordinal))}");
                    return ExitCodes.Usage;
                }

                set = only;
            }

            using var input = CommandStreams.OpenInput(parse);
            LineTest.Run(input, set.Translator, lines.Of(parse), parse.InvocationConfiguration.Output, parse.GetValue(json));
            return ExitCodes.Ok;
        });
        return command.WithExamples(
            "massif get test < /var/log/auth.log",
            "massif get test --json --parser apache.access < access.log",
            "massif get test --app nginx < /var/log/nginx/error.log",
            "massif get test --parsers ./my-parsers < lines.log");
    }

    private static Command ParsersCommand()
    {
        var (parsers, edge, json) = (DirectoryOption(), new RunningEdge(), JsonOption());
        var command = new Command(
            "parsers",
            "List parsers and run their examples. For OSSIM plugins, the command also reports which sections are unused and why. With " +
            "--config or --address, it lists the parsers of a running edge.\n\n" +
            "Exit status:\n0: All parsers are valid.\n1: The edge did not respond, or it rejected changed parser files.\n2: A parser " +
            "has an error, or an example failed.")
        {
            parsers, edge.File, edge.Address, json,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(edge.File) is null && result.GetResult(edge.Address) is null) return;
            edge.Check(result);
            if (result.GetValue(parsers) is not null) result.AddError("--parsers is for files, -c and --address for a running edge.");
        });
        command.SetAction(async (parse, cancel) =>
        {
            if (edge.IsNamed(parse))
            {
                var (code, page) = await edge.AskAsync(parse, ParserPage.Path, bytes => ParserPage.Parse(bytes), cancel);
                return page is null ? code : ParserTable.Print(parse, page, parse.GetValue(json));
            }

            if (Load(parse, parse.GetValue(parsers)) is not { } set) return ExitCodes.Usage;
            ParserTable.Print(parse, set, parse.GetValue(json));
            return RunExamples(set, parse.InvocationConfiguration.Error);
        });
        return command.WithExamples(
            "massif get parsers",
            "massif get parsers --parsers ./my-parsers",
            "massif get parsers -c /etc/massif/nodes/edge1/node.yaml");
    }

    // Loading has already run the examples of custom parsers. They may take over the lines of a shipped parser on purpose.
    private static int RunExamples(ParserSet set, TextWriter error)
    {
        foreach (var file in set.Files.Except(ParserSet.Standard.Files))
            foreach (var warning in file.Warnings.Concat(UnreachedMessages.Of(file))) error.WriteLine(warning.Explain());
        var failures = ShippedExamples.FailuresIn(set);
        var isCustom = set.Directory is not null;
        foreach (var failure in failures) error.WriteLine(isCustom ? failure with { Message = $"warning: {failure.Message}" } : failure);
        return failures.Count == 0 || isCustom ? ExitCodes.Ok : ExitCodes.Usage;
    }

    private static Option<string?> DirectoryOption() => new("--parsers")
    {
        Description = "Also load the parser files in this directory, like edge.parsers in node.yaml.",
        HelpName = "DIR",
    };

    private static Option<bool> JsonOption() => new("--json") { Description = "Print one JSON object per line." };

    private static ParserSet? Load(ParseResult parse, string? directory)
    {
        if (directory is null) return ParserSet.Standard;
        var errors = new ConfigErrors();
        var set = ParserSet.Load(directory, errors);
        foreach (var error in errors.Items) parse.InvocationConfiguration.Error.WriteLine(error.Explain());
        return set;
    }
}
