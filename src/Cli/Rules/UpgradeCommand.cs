using System.CommandLine;
using Massif.Admin;
using Massif.Cep;
using Massif.Configuration;

namespace Massif.Cli;

/// <summary><c>massif rules upgrade</c>: brings the built-in rules of a domain up to date.</summary>
internal static class UpgradeCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var yes = Help.YesOption();
        var dryRun = new Option<bool>("--dry-run") { Description = "Show the changes without applying them." };
        var command = new Command(
            "upgrade",
            "Add new built-in rules and update unedited ones. Installing a new release never changes the rules of a domain. This " +
            "command shows the changes, asks for confirmation, and signs them. Rules that you have edited, added, or removed stay as " +
            "they are.")
        {
            yes, dryRun,
        };
        command.Bind(async (parse, session, cancel) =>
        {
            var present = await RuleOperations.ReadAsync(session, cancel);
            if (session.TenantRules is not null)
                throw Failure.NotDone("A tenant has the built-in rules from the provider, who runs: massif rules upgrade --shared");
            if (!session.UsesSharedRules && !await KnownRules.AreInUseAsync(present, session.Client, cancel))
            {
                throw Failure.NotDone(
                    "Nothing was changed: the cores use rules from their own files, and this directory has no matching copy.",
                    "Deploy the rules.yaml of a core first: massif rules apply FILE");
            }

            var upgrade = new RuleUpgrade(present, ShippedRules.Text);
            var output = parse.InvocationConfiguration.Output;
            Print(parse, upgrade);
            if (!upgrade.IsAvailable)
            {
                await output.WriteLineAsync("There are no built-in rules to add or update.");
                return;
            }

            if (upgrade.Updated.Count > 0)
                await output.WriteLineAsync("Updated rules keep their counts and learned values, unless their key changes.");

            var errors = new ConfigErrors();
            var next = upgrade.Apply(errors);
            errors.ThrowIfAny(FailureKind.NotDone);
            if (!parse.GetValue(dryRun)) await RuleOperations.ReplaceAsync(session, present, next!, null, parse.GetValue(yes), cancel);
        });
        return command.WithExamples("massif rules upgrade --dry-run", "massif rules upgrade --yes");
    }

    private static void Print(ParseResult parse, RuleUpgrade upgrade)
    {
        (string Action, List<RuleDefinition> Rules)[] groups =
        [
            ("add", upgrade.Added), ("update", upgrade.Updated), ("skip (edited)", upgrade.Edited), ("skip (removed)", upgrade.Removed),
            ("skip (needs a removed rule)", upgrade.Dependent),
        ];
        if (groups.All(group => group.Rules.Count == 0)) return;
        var table = new TextTable("ACTION", "RULE", "TITLE");
        foreach (var (action, rules) in groups)
            foreach (var rule in rules) table.Row(action, rule.Id, rule.Title);
        table.Print(parse);
    }
}
