using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary><c>massif diversity</c>: the vulnerabilities that cores share, and the pool from which wardens draw images.</summary>
internal static class DiversityCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var faults = new Option<byte?>("--faults")
        {
            Description = "List what more than F running systems share. Default: the maximum for their number, and at least 1.",
            HelpName = "F",
        };
        var all = new Option<bool>("--all") { Description = "List all shared flaws and packages, not only the first 20." };
        var json = JsonOption();
        var command = new Command(
            "diversity",
            "Score the vulnerabilities that systems share. Reads JSON reports of Trivy, Grype and OSV-Scanner, and needs no domain. " +
            "The score of two systems is the sum of the CVSS scores of their common flaws.")
        {
            faults, all, json, Apply(), Show(), Clear(),
        };
        var read = AddReports(command, "[NAME=]REPORT", "The report of a running system. NAME defaults to the file's name.");
        command.SetAction(parse =>
        {
            if (read(parse) is not { } images) return ExitCodes.Usage;
            if (images.Pool.Images.Count < 2 && images.Running.Count < 2) return Reject(parse, "A comparison needs at least two systems.");
            var view = new ComparisonView(parse, images, parse.GetValue(faults) ?? Math.Max(1, (images.Running.Count - 1) / 3));
            if (parse.GetValue(json)) view.PrintJson();
            else view.Print(parse.GetValue(all) ? int.MaxValue : 20);
            return ExitCodes.Ok;
        });
        return command.WithExamples(
            "massif diversity core1.json core2.json core3.json core4.json",
            "massif diversity core1=debian.json core2=alma.json --candidate suse.json --kev kev.json");
    }

    private static Command Apply()
    {
        var command = new Command("apply", "Replace the domain's image pool. Wardens draw each renewed core's image from the candidates.");
        var read = AddReports(command, "[CORE=]REPORT", "The report of the image that a core runs. Other cores keep their known image.");
        return SessionCommand.Bind(command, async (parse, session, cancel) => read(parse) is { } images
                ? await ReplaceAsync(parse, session, new(0, images.Pool, images.Running), cancel)
                : ExitCodes.Usage)
            .WithExamples("massif diversity apply core1=pool/debian.json core2=pool/alma.json --candidate pool/*.json");
    }

    private static Command Clear() => SessionCommand.Bind(
            new("clear", "Remove the image pool, so that wardens stop drawing images."),
            (parse, session, cancel) => ReplaceAsync(parse, session, new(0, DiversityState.None.Pool, []), cancel))
        .WithExamples("massif diversity clear");

    private static Command Show()
    {
        var json = JsonOption();
        var command = new Command("show", "Show the image pool, what each core runs, and the odds of its next draw.") { json };
        return SessionCommand.Bind(command, async (parse, session, cancel) =>
        {
            if (await ReadAsync(session, cancel) is not { } state) return ExitCodes.Failed;
            using var cores = session.Connect();
            var starts = state.Running.Any(one => one.Drawn) ? await AttestClient.ReadAsync(cores, cancel) : [];
            if (starts is null) session.Say("WARNING: the cores do not confirm that the drawn images were started.");
            if (parse.GetValue(json)) PoolView.PrintJson(parse, state, session.Domain, starts ?? []);
            else if (state.Pool.Images.Count == 0) session.Say("The domain has no image pool. To define one, run: massif diversity apply");
            else PoolView.Print(parse, state, session.Domain, starts ?? []);
            return ExitCodes.Ok;
        }).WithExamples("massif diversity show");
    }

    private static async Task<int> ReplaceAsync(ParseResult parse, DomainSession session, DiversityDecision next, CancellationToken cancel)
    {
        if (await ReadAsync(session, cancel) is not { } state) return ExitCodes.Failed;
        if ((next.Pool.Check() ?? next.Check(state, session.Domain)) is { } error) return Reject(parse, $"Cannot apply the pool: {error}.");
        var code = await Decision.MakeAsync(session, DecisionKind.Diversity, (next with { Replaces = state.Revision }).ToString(), cancel);
        if (code != ExitCodes.Ok) return code;
        foreach (var change in next.Describe()) session.Output.WriteLine(ChangeWording.Of(change));
        return code;
    }

    private static async Task<DiversityState?> ReadAsync(DomainSession session, CancellationToken cancel)
    {
        if (!session.Domain.Has(Feature.Diversity))
        {
            session.Say(Feature.Diversity.UpgradeMessage("An image pool requires"));
            return null;
        }

        using var cores = session.Connect();
        var state = await DiversityClient.ReadAsync(cores, cancel);
        if (state is null) session.Say($"Cannot read the image pool: fewer than {cores.Options.OneCorrect} cores return the same one.");
        return state;
    }

    /// <summary>Adds the arguments that name reports. The returned function reads them, or prints the error and returns null.</summary>
    private static Func<ParseResult, ImageComparison?> AddReports(Command command, string name, string description)
    {
        var systems = new Argument<string[]>(name) { Description = $"{description} Repeat a name to merge several reports." };
        var candidates = new Option<string[]>("--candidate")
        {
            Description = "The reports of images that a core could run next. Takes several values, so put it after the running systems.",
            HelpName = "[NAME=]REPORT",
            AllowMultipleArgumentsPerToken = true,
        };
        var kev = new Option<string>("--kev") { Description = "CISA's KEV catalog, as JSON or CSV.", HelpName = "FILE" };
        command.Add(systems);
        command.Add(candidates);
        command.Add(kev);
        return parse =>
        {
            try
            {
                var images = ImageComparison.Read(parse.GetValue(systems) ?? [], parse.GetValue(candidates) ?? [], parse.GetValue(kev));
                foreach (var scan in images.Scans.Where(scan => !scan.HasOsFindings))
                {
                    parse.InvocationConfiguration.Error.WriteLine(Output.Printable(
                        $"warning: {scan.Name} has no findings in OS packages, so it scores low and draws favor it. " +
                        "Check that the scanner supports its distribution."));
                }

                return images.Scans.Count > 0 ? images : throw new FormatException("No reports were given. See: massif diversity --help");
            }
            catch (FormatException invalid)
            {
                _ = Reject(parse, invalid.Message);
                return null;
            }
        };
    }

    private static Option<bool> JsonOption() => new("--json") { Description = "Print one JSON object." };

    private static int Reject(ParseResult parse, string error)
    {
        parse.InvocationConfiguration.Error.WriteLine(Output.Printable(error));
        return ExitCodes.Usage;
    }
}
