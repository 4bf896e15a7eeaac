using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary><c>massif rules history</c>: which rules held since when, for <c>massif rules rollback</c>.</summary>
internal static class RuleHistoryCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var domain = OperatorAccess.DomainOption();
        var json = new Option<bool>("--json") { Description = "Print one JSON object per version." };
        var since = PastTime.Option("--since", "List only versions from this time on.");
        var until = PastTime.Option("--until", "List only versions before this time.");
        var command = new Command(
            "history",
            "List the rule versions available for rollback. Shows who changed what and when, as confirmed by f + 1 cores; the last " +
            "version is the active one. The cores keep 20 versions, or fewer if they are large.")
        {
            domain, json, since, until,
        };
        command.Bind(async (parse, session, cancel) =>
        {
            var versions = await session.Cores.GetRuleHistoryAsync(cancel) ?? throw Failure.NotDone(RuleOperations.Unknown);
            var (from, to) = (parse.GetValue(since), parse.GetValue(until));
            var shown = versions.Where(one => (from is null || one.Time >= from) && !(one.Time >= to)).ToList();
            if (parse.GetValue(json)) Output.PrintEach(parse, shown);
            else if (versions.Count == 0) session.Show("The rules have not been changed yet.");
            else Print(parse, shown);
            if (session.Tenant != Domain.DomainTenant.DefaultName) session.Say("Changes of the provider's shared rules are not listed.");
        });
        return command.WithExamples("massif rules history", "massif rules rollback --to 3");
    }

    private static void Print(ParseResult parse, List<RuleVersion> versions)
    {
        var table = new TextTable("VERSION", "TIME", "OPERATOR", "RULES", "CHANGE");
        foreach (var one in versions)
        {
            table.Row(
                one.Number.ToString(CultureInfo.InvariantCulture),
                one.Time?.ToString("yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture) ?? "",
                one.Operator ?? "",
                one.Rules.ToString(CultureInfo.InvariantCulture),
                one.Time is null ? "initial rules" : string.Join("; ", one.Changes));
        }

        table.Print(parse);
    }
}
