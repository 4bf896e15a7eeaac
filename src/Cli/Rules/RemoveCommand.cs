using System.CommandLine;
using Massif.Admin;
using Massif.Cep;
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
        var ids = RuleChoice.Many();
        var command = new Command("rm", "Remove rules from the domain.") { ids, yes };
        command.Bind(async (parse, session, cancel) =>
        {
            var present = await RuleOperations.ReadAsync(session, cancel);
            var errors = new ConfigErrors();
            var meant = RuleChoice.Select(PartedRules.Parse(present, errors) ?? RuleSet.Empty, parse.GetValue(ids)!).ToHashSet();
            if (session.TenantRules is { } files) TenantRuleFiles.RequireOwn(meant.Where(id => !files.OwnIds.Contains(id)));
            var next = RuleFileEdit.Replace(present, meant.Contains, "", errors);
            errors.ThrowIfAny(FailureKind.NotDone);
            await RuleOperations.ReplaceAsync(session, present, next!, null, parse.GetValue(yes), cancel);
        });
        return command.WithExamples("massif rules rm my-rule", "massif rules rm 'sigma-*'");
    }
}
