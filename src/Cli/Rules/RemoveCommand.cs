using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.RuleFiles;
using Massif.RuleLanguages;

namespace Massif.Cli;

/// <summary><c>massif rules rm</c>: the domain does without some rules from now on.</summary>
internal static class RemoveCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var yes = Help.YesOption();
        var ids = new Argument<string[]>("RULE")
        {
            Description = "Rule IDs. A trailing * matches any suffix, as in 'sigma-*'.",
            Arity = ArgumentArity.OneOrMore,
        };
        var command = new Command("rm", "Remove rules from the domain.") { ids, yes };
        command.Bind(async (parse, session, cancel) =>
        {
            var present = await RuleOperations.ReadAsync(session, cancel);
            var errors = new ConfigErrors();
            var rules = RuleFile.Parse("rules", present, errors)?.Rules.Select(rule => rule.Definition.Id).ToList() ?? [];
            var unknown = parse.GetValue(ids)!.Where(name => !rules.Exists(id => IsMeant(name, id))).ToList();
            if (unknown.Count > 0) throw Failure.Invalid(unknown.Select(name => $"There is no rule \"{name}\". See: massif rules ls"));
            var next = RuleFileEdit.Replace(present, id => parse.GetValue(ids)!.Any(name => IsMeant(name, id)), "", errors);
            errors.ThrowIfAny(FailureKind.NotDone);
            await RuleOperations.ReplaceAsync(session, present, next!, null, parse.GetValue(yes), cancel);
        });
        return command.WithExamples("massif rules rm my-rule", "massif rules rm 'sigma-*'");
    }

    private static bool IsMeant(string name, string id) =>
        name.EndsWith('*') ? id.StartsWith(name[..^1], StringComparison.Ordinal) : id == name;
}
