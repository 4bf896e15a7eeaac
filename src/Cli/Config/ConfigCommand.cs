using System.CommandLine;
using Massif.Admin;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif config</c>: the whole configuration as a directory.</summary>
internal static class ConfigCommand
{
    private const string NoDifference = "No difference.";

    public static Command Create() => new Command(
        "config",
        "Keep rules, parsers, outputs and users in a directory, such as a git repository. A file or folder that is absent is left as the "
        + "domain has it. Within one that is present, what is missing is removed. See docs/guide/git.md.")
    {
        Export(), Test(), Diff(), Apply(),
    }.PerTenant().WithExamples("massif config export detections", "massif config diff detections");

    private static Argument<string> DirectoryArgument() => new("DIR") { Description = "The directory of the configuration." };

    private static Command Export()
    {
        var (directory, yes) = (DirectoryArgument(), Help.YesOption());
        return new Command("export", "Write what the team has changed in the domain. It asks before it replaces or deletes a file.")
        {
            directory, yes,
        }.Bind((parse, session, cancel) => ConfigExport.RunAsync(session, parse.GetValue(directory)!, parse.GetValue(yes), cancel))
            .WithDryRun().WithExamples("massif config export detections");
    }

    private static Command Test()
    {
        var directory = DirectoryArgument();
        var junit = new Option<string?>("--junit") { Description = "Also write the results as JUnit XML.", HelpName = "FILE" };
        var command = new Command(
            "test",
            "Check every file, and run the rules' examples through the directory's parsers. It needs no domain.\n\n"
            + "Exit status:\n0: Everything passed.\n1: An example failed.\n2: Invalid arguments, or an error in a file.")
        {
            directory, junit,
        };
        command.SetAction(parse =>
        {
            var (set, terminal) = (ConfigSet.Read(parse.GetValue(directory)!), new CommandTerminal(parse));
            set.Check();
            var results = set.Rules.Test();
            Warn(set, terminal.Say);
            var failed = results.Count(one => one.Result.Difference is not null);
            if (parse.GetValue(junit) is { } path) JUnitReport.Write(path, results, set.Errors.Items);
            set.Errors.ThrowIfAny(set.Errors.Count == failed ? FailureKind.NotDone : FailureKind.Invalid);
            terminal.Show(Invariant($"Configuration {set.ComputeHash()[..12]} is valid (examples passed: {results.Count:N0})."));
        });
        return command.WithExamples("massif config test detections", "massif config test detections --junit results.xml");
    }

    private static Command Diff()
    {
        var directory = DirectoryArgument();
        var command = new Command(
            "diff",
            "Show what \"massif config apply\" would change, and who changed it in the domain.\n\nExit status:\n0: There are no "
            + "differences.\n1: There are differences, or the cores disagree.\n2: Invalid arguments, or an error in a file.")
        {
            directory,
        };
        return command.Bind(async (parse, session, cancel) =>
        {
            var plan = await CompareAsync(session, parse.GetValue(directory)!, runsExamples: false, cancel);
            return plan.Changes.Count == 0 ? ExitCodes.Ok : ExitCodes.Failed;
        }).WithExamples("massif config diff detections");
    }

    private static Command Apply()
    {
        var (directory, yes) = (DirectoryArgument(), Help.YesOption());
        var commit = new Option<string?>("--commit") { Description = "The commit to record with each decision.", HelpName = "ID" };
        var removals = new Option<bool>("--allow-removals") { Description = "Proceed even if most of the domain's own items would go." };
        var command = new Command(
            "apply",
            "Apply a directory. It runs the tests, shows the differences and asks first. Changes that need approval become one "
            + "proposal file, and the exit status is 6. After an interruption, run it again.")
        {
            directory, commit, removals, yes,
        };
        return command.Bind(async (parse, session, cancel) =>
        {
            session.Require(Feature.DecisionNotes, "Applying a directory requires");
            if (parse.GetValue(commit) is { } id)
            {
                session.Notes = DecisionNotes.IsValue(id)
                    ? session.Notes.Add(DecisionNotes.Commit, id)
                    : throw Failure.Invalid("--commit takes 1 to 64 letters, digits, dots, hyphens and underscores.");
            }

            var plan = await CompareAsync(session, parse.GetValue(directory)!, runsExamples: true, cancel);
            if (plan.Changes.Count == 0) return;
            if (!parse.GetValue(removals)) plan.RefuseMassRemoval(removals.Name);
            plan.RequireRole();
            session.Confirm(parse.GetValue(yes));
            await plan.ApplyAsync(cancel);
        }).WithDryRun().WithExamples("massif config apply detections", "massif config apply detections --commit 4f2a9c1e --yes");
    }

    /// <summary>Compares a directory with the domain, and prints the result.</summary>
    private static async Task<ConfigPlan> CompareAsync(DomainSession session, string root, bool runsExamples, CancellationToken cancel)
    {
        var set = ConfigSet.Read(root, begun => _ = begun.Rules.BeginLoad(session, cancel));
        if (runsExamples) session.Notes = session.Notes.Add(DecisionNotes.Config, set.ComputeHash());
        set.Rules.OnlyCompares = !runsExamples;
        await set.LoadAsync(session, cancel);
        set.Check();
        if (runsExamples) set.Rules.Test();
        var plan = await ConfigPlan.CreateAsync(set, cancel);
        session.Print(new([.. (await plan.DescribeAsync(cancel)).DefaultIfEmpty(NoDifference)]));
        Warn(set, session.Say);
        if (set.Kinds.Where(kind => kind.Source is null && kind.Count > 0).Select(kind => kind.Path).ToList() is [_, ..] absent)
            session.Say($"Absent, so left as the domain has them: {string.Join(", ", absent)}");
        return plan;
    }

    private static void Warn(ConfigSet set, Action<string> say)
    {
        foreach (var line in set.Warnings.Distinct()) say(line.StartsWith("Warning", StringComparison.Ordinal) ? line : $"Warning: {line}");
    }
}
