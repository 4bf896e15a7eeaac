using System.CommandLine;
using Massif.Admin;
using Massif.RuleFiles;

namespace Massif.Cli;

/// <summary><c>massif rules diff</c>: what a file would change.</summary>
internal static class DiffCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var domain = OperatorAccess.DomainOption();
        var file = new Argument<string>("FILE") { Description = "Rule file. See docs/detect/rules.md." };
        var command = new Command(
            "diff",
            "Show what \"massif rules apply\" would change.\n\n" +
            "Exit status:\n0: There are no differences.\n1: There are differences, or the cores disagree.\n2: Invalid arguments, or an " +
            "error in the file.")
        {
            file, domain,
        };
        command.SetAction(async (parse, cancel) =>
        {
            var source = LoadedRules.Read(parse.GetValue(file), parse);
            using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
            var after = await LoadedRules.AdmitAsync(source, parse.GetValue(file) ?? "rules", session, cancel);
            var changes = RuleChanges.Between(await RuleOperations.CompileAsync(session, cancel), after);
            Print(parse.InvocationConfiguration.Output, changes);
            await WarnOfTuningAsync(session, cancel);
            return changes.None ? ExitCodes.Ok : ExitCodes.Failed;
        });
        return command.WithExamples("massif rules diff rules.yaml --domain /root/massif");
    }

    /// <summary>A rule file cannot say that a rule is disabled, so equal files do not prove equal detection.</summary>
    private static async Task WarnOfTuningAsync(DomainSession session, CancellationToken cancel)
    {
        if (session.IsRestricted || session.UsesSharedRules) return;
        var set = new ConfigSet();
        await set.LoadAsync(session, cancel, set.Tuning);
        if (set.Tuning.Stored.Count == 0) return;
        session.Show("Also in effect, and compared only by \"massif config diff\":");
        foreach (var entry in set.Tuning.Stored) session.Show($"  {entry}");
    }

    /// <summary>Prints the changes, one rule after another.</summary>
    public static void Print(TextWriter output, RuleChanges changes)
    {
        foreach (var line in RuleLines.Of(changes).DefaultIfEmpty("No difference.")) output.WriteLine(Output.Printable(line));
    }
}
