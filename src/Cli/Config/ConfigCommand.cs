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
            + "differences.\n1: There are differences, or cores are unavailable.\n2: Invalid arguments, or an error in a file.")
        {
            directory,
        };
        return SessionGroup.Bind(command, async (parse, domains, cancel) =>
        {
            var differs = false;
            await domains.EachAsync(async session =>
            {
                var plan = await CompareAsync(domains, session, parse.GetValue(directory)!, runsExamples: false, cancel);
                differs |= plan.Changes.Count > 0;
            });

            // A pipeline may publish only standard output.
            foreach (var session in domains.IsSeveral ? domains.Failed : []) session.Show(domains.Label(session, "Not compared."));
            var code = domains.Finish(names => $"The comparison is incomplete: it lacks {names}.");
            return code == ExitCodes.Ok && differs ? ExitCodes.Failed : code;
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
        return SessionGroup.Bind(command, async (parse, domains, cancel) =>
        {
            var (id, plans) = (parse.GetValue(commit), new Dictionary<DomainSession, ConfigPlan>());
            if (id is not null && !DecisionNotes.IsValue(id))
                throw Failure.Invalid("--commit takes 1 to 64 letters, digits, dots, hyphens and underscores.");
            await domains.EachAsync(async session =>
            {
                session.Require(Feature.DecisionNotes, "Applying a directory requires");
                if (id is not null) session.Notes = session.Notes.Add(DecisionNotes.Commit, id);
                var plan = await CompareAsync(domains, session, parse.GetValue(directory)!, runsExamples: true, cancel);
                if (plan.Changes.Count == 0) return;
                if (!parse.GetValue(removals)) plan.RefuseMassRemoval(removals.Name);
                plan.RequireRole();
                plans.Add(session, plan);
            });
            if (domains.Failed.Count > 0 || plans.Count == 0)
                return domains.Finish(names => $"No domain was changed, because the checks failed for {names}.");

            domains.All[0].Confirm(parse.GetValue(yes));
            await domains.EachAsync(session => plans.GetValueOrDefault(session)?.ApplyAsync(cancel) ?? Task.CompletedTask);
            return domains.Finish(names => $"Not finished: {names}.");
        }).WithDryRun().WithExamples("massif config apply detections", "massif config apply detections --commit 4f2a9c1e --yes");
    }

    /// <summary>Compares a directory with one of the domains, and prints the result.</summary>
    private static async Task<ConfigPlan> CompareAsync(
        SessionGroup domains, DomainSession session, string root, bool runsExamples, CancellationToken cancel)
    {
        var set = ConfigSet.Read(root, begun => _ = begun.Rules.BeginLoad(session, cancel));
        if (runsExamples) session.Notes = session.Notes.Add(DecisionNotes.Config, set.ComputeHash());
        set.Rules.OnlyCompares = !runsExamples;
        set.OtherDomains = [.. domains.All.Except([session])];
        await set.LoadAsync(session, cancel);
        set.Check();
        if (runsExamples) set.Rules.Test();
        var plan = await ConfigPlan.CreateAsync(set, cancel);
        foreach (var line in (await plan.DescribeAsync(cancel)).DefaultIfEmpty(NoDifference)) session.Show(domains.Label(session, line));
        Warn(set, Say);
        if (set.Kinds.Where(kind => kind.Source is null && kind.Count > 0).Select(kind => kind.Path).ToList() is [_, ..] absent)
            Say($"Absent, so left as the domain has them: {string.Join(", ", absent)}");
        return plan;

        void Say(string line) => session.Say(domains.Label(session, line));
    }

    private static void Warn(ConfigSet set, Action<string> say)
    {
        foreach (var line in set.Warnings.Distinct()) say(line.StartsWith("Warning", StringComparison.Ordinal) ? line : $"Warning: {line}");
    }
}
