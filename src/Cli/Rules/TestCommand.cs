using System.CommandLine;
using Massif.Admin;
using Massif.Cep;

namespace Massif.Cli;

/// <summary><c>massif rules test</c>: the examples of rules.</summary>
internal static class TestCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var files = new Argument<string[]>("FILE")
        {
            Description = "Rule files, or directories with them. Default: the built-in rules.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var junit = new Option<string?>("--junit") { Description = "Also write the results to this file as JUnit XML.", HelpName = "FILE" };
        var json = LoadedRules.JsonOption("Print one JSON object per example.");
        var own = new ParsersOption();
        var command = new Command(
            "test",
            "Run the examples in rule files. Each example's lines pass through the parsers and the rule, which must raise exactly the " +
            "expected alarms. Also prints the worst-case cost of the costliest rule.\n\n" +
            "Exit status:\n0: No example failed.\n1: An example failed.\n2: Invalid arguments, or an error in a file.")
        {
            files, own, junit, json, OperatorAccess.DomainOption(),
        };
        command.SetAction(async (parse, cancel) =>
        {
            if (LoadedRules.Load(parse.GetValue(files) ?? [], parse) is not { } texts) return ExitCodes.Usage;
            var others = texts.SelectMany(text => LoadedRules.DefinitionsOf(text.Rules)).Concat(LoadedRules.Included);
            if (texts.Any(text => text.Complete(text.Rules, others, parse) is null)) return ExitCodes.Usage;
            foreach (var text in texts) LoadedRules.Warn(text.Rules, parse);
            var parsers = await own.ReadAsync(parse, parse.GetValue(files) is [_, ..] && DomainRules.HasDomain(parse), cancel);
            var results = texts
                .SelectMany(text => ExampleTest.Run(text.Rules, others, parsers).Select(result => (text.File, Result: result))).ToList();
            if (parse.GetValue(json)) PrintJson(parse, texts, results);
            else Print(parse, texts, results);
            if (parse.GetValue(junit) is { } path) JUnitReport.Write(path, results, []);
            return results.Exists(one => one.Result.Difference is not null) ? ExitCodes.Failed : ExitCodes.Ok;
        });
        return command.WithExamples(
            "massif rules test my-rules.yaml",
            "massif rules test rules --parsers parsers --junit results.xml  # write a report for CI");
    }

    private static void Print(ParseResult parse, IReadOnlyList<LoadedRules> texts, List<(string File, ExampleResult Result)> results)
    {
        var failed = results.Where(one => one.Result.Difference is not null).ToList();
        foreach (var (file, result) in failed)
            parse.InvocationConfiguration.Error.WriteLine(
                Output.Printable($"{file}:{result.Example.Line}: {result.Rule}: {result.Difference}"));
        var rules = texts.SelectMany(text => text.Rules.Rules).Select(rule => rule.Definition).ToList();
        var untested = rules.Where(rule => rule.Examples.Count == 0).Select(rule => rule.Id).ToList();
        const int Shown = 10;
        if (untested.Count > 0)
        {
            var others = untested.Count > Shown ? $" and {untested.Count - Shown} more" : "";
            parse.InvocationConfiguration.Error.WriteLine($"Without examples: {string.Join(", ", untested.Take(Shown))}{others}");
        }

        PrintCost(parse, texts);
        var summary = results.Count == 0 ? "nothing was tested" : failed.Count == 0 ? "all passed" : $"{failed.Count} failed";
        parse.InvocationConfiguration.Output.WriteLine($"{Counted(rules.Count, "rule")}, {Counted(results.Count, "example")}: {summary}.");
    }

    private static void PrintCost(ParseResult parse, IReadOnlyList<LoadedRules> texts)
    {
        if (texts.SelectMany(text => text.Rules.Rules).MaxBy(rule => rule.StepsPerByte) is not { } costliest) return;
        var cost = FormattableString.Invariant($"{costliest.StepsPerByte:N0} ({costliest.Definition.Id})");
        parse.InvocationConfiguration.Output.WriteLine(
            FormattableString.Invariant($"Most steps per byte in the worst case: {cost}; a rule gets up to {RuleBudget.MaxRuleSteps}."));
    }

    private static string Counted(int number, string what) => $"{number} {what}{(number == 1 ? "" : "s")}";

    private static void PrintJson(ParseResult parse, IReadOnlyList<LoadedRules> texts, List<(string File, ExampleResult Result)> results)
    {
        var steps = texts.SelectMany(text => text.Rules.Rules.Select(rule => (text.File, Rule: rule)))
            .ToLookup(one => (one.File, one.Rule.Definition.Id), one => one.Rule.StepsPerByte);
        foreach (var (file, result) in results)
        {
            Output.PrintJson(parse, new
            {
                rule = result.Rule,
                file,
                line = result.Example.Line,
                ok = result.Difference is null,
                expected = result.Example.Alarms,
                actual = result.Alarms,
                difference = result.Difference,
                steps_per_byte = steps[(file, result.Rule)].First(),
            });
        }
    }
}
