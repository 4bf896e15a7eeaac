using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.RuleFiles;
using Massif.RuleLanguages;

namespace Massif.Cli;

/// <summary><c>massif rules show</c>: one rule.</summary>
internal static class ShowCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var (domain, json) = (OperatorAccess.DomainOption(), LoadedRules.JsonOption("Print one JSON object."));
        var id = new Argument<string>("RULE") { Description = "Rule ID." };
        var command = new Command(
            "show",
            "Print one rule as a rule file. You can edit it and submit it with \"massif rules add\". Without a domain, the command " +
            "prints a built-in rule.")
        {
            id, domain, json,
        };
        command.SetAction(async (parse, cancel) =>
        {
            var file = await DomainRules.FileOrIncludedAsync(parse, FailureKind.NotDone, cancel);
            var rule = LoadedRules.Only(LoadedRules.Parse(file), parse.GetValue(id)!).Rules[0].Definition;
            if (parse.GetValue(json))
            {
                var properties = RuleChanges.Properties(rule).Where(one => one.Value.Length > 0).Prepend(("id", rule.Id));
                Output.PrintJson(parse, properties.ToDictionary(one => one.Item1, one => one.Item2));
                return;
            }

            var lines = RuleFileEdit.ItemsOf("rules", file, new ConfigErrors(), rule.Id) ?? RuleFileWriter.Items([rule]);
            await parse.InvocationConfiguration.Output.WriteLineAsync("rules:");
            foreach (var line in lines.TrimEnd().Split('\n'))
                await parse.InvocationConfiguration.Output.WriteLineAsync(Output.Printable(line));
        });
        return command.WithExamples("massif rules show ssh-bruteforce > my-rule.yaml");
    }
}
