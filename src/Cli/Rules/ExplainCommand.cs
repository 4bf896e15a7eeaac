using System.CommandLine;
using Massif.Admin;
using Massif.Cep;
using Massif.Events;

namespace Massif.Cli;

/// <summary><c>massif rules explain</c>: why a rule counts a line, or does not.</summary>
internal static class ExplainCommand
{
    private const string ScheduledNote =
        "The rule is a scheduled search. This shows which lines its filter selects; rules backtest --input runs the stages too.";

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var rule = new Argument<string>("RULE") { Description = "Rule ID." };
        var domain = OperatorAccess.DomainOption();
        var rules = new Option<string?>("--rules")
        {
            Description = "Rule file. Default: the domain's rules, or the built-in rules if there is no domain.",
            HelpName = "FILE",
        };
        var json = LoadedRules.JsonOption("Print one JSON object per line.");
        var (lines, own) = (new LineInput(), new ParsersOption());
        var command = new Command(
            "explain",
            "Explain why a rule does or does not match log lines. Reads lines from standard input and shows, for each, the fields that " +
            "the rule reads and the result of each part of its conditions.\n\n" +
            "Exit status:\n0: All lines were read.\n1: The input is truncated, corrupt or unreadable.\n" +
            "2: Invalid arguments, or an error in a file.")
        {
            rule, rules, lines.App, lines.Zone, own, json, domain,
        };
        command.SetAction(async (parse, cancel) =>
        {
            var set = parse.GetValue(rules) is { } file
                ? LoadedRules.Load(file, parse)
                : await DomainRules.ReadOrIncludedAsync(parse, cancel);
            if (set is null) return ExitCodes.Usage;
            var only = LoadedRules.Only(set, parse.GetValue(rule)!);
            var directory = DomainRules.HasDomain(parse) ? parse.GetValue(domain) : null;
            var withLists = await DomainLists.AddAsync(only, directory, parse, cancel);
            var explanation = new RuleExplanation(only.Rules[0].Definition, withLists);
            if (string.Join(", ", only.Rules[0].Definition.CountedRules().Distinct()) is { Length: > 0 } counted)
            {
                await parse.InvocationConfiguration.Error.WriteLineAsync(
                    Output.Printable($"The rule counts alarms, not lines, of: {counted}. Explain those rules to see which lines match."));
                if (!explanation.ReadsEvents) return ExitCodes.Usage;
            }

            if (only.Rules[0].Search is not null)
                await parse.InvocationConfiguration.Error.WriteLineAsync(ScheduledNote);
            var parsers = await own.ReadAsync(parse, directory is not null, cancel);
            using var input = CommandStreams.OpenInput(parse);
            var (draft, isJson) = (new EventDraft(), parse.GetValue(json));
            var (number, steps) = (0, parsers.CreateSteps());
            LineInput.Read(input, parsers.Set.Translator, lines.Of(parse), draft, () =>
            {
                steps(draft);
                var line = explanation.Of(draft, ++number);
                if (isJson) Output.PrintJson(parse, line);
                else Print(parse, line);
            });
            return ExitCodes.Ok;
        });
        return command.WithExamples(
            "massif rules explain ssh-bruteforce < /var/log/auth.log",
            "massif rules explain my-rule --domain /root/massif < lines.log",
            "massif rules explain my-rule --rules my-rules.yaml < lines.log");
    }

    private static void Print(ParseResult parse, ExplainedLine line)
    {
        var output = parse.InvocationConfiguration.Output;
        output.WriteLine($"{line.Number}: {Output.Printable(line.Text)}");
        var activity = line.Activity is null ? "" : $" as \"{Output.Printable(line.Activity)}\"";
        output.WriteLine(line.Counts ? $"   counts{activity}" : $"   does not count: {line.Reason}");
        if (line.Reaction is { } reaction) output.WriteLine($"   if there is an alarm: {Output.Printable(reaction)}");
        foreach (var (name, value) in line.Fields)
            output.WriteLine($"     {name} = {(value is null ? "(missing)" : Output.Printable(value))}");
        foreach (var condition in line.Conditions)
        {
            output.WriteLine($"   {Output.Printable(condition.Name)}");
            Print(output, condition.Tree, "     ");
        }

        output.WriteLine();
    }

    private static void Print(TextWriter output, ExplainedPart part, string indent)
    {
        output.WriteLine($"{indent}{(part.True ? "\u2713" : "\u2717")} {Output.Printable(part.Text)}");
        foreach (var one in part.Parts ?? []) Print(output, one, indent + "  ");
    }
}
