using System.CommandLine;
using Massif.Admin;
using Massif.Analysis.Inventory;
using Massif.Client;

namespace Massif.Cli;

/// <summary><c>massif scan</c>: the inventory of hosts, ports and vulnerabilities.</summary>
internal static class ScanCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create() => new Command(
        "scan", "Manage the reports of vulnerability and port scanners. Massif scans nothing itself.")
    {
        new ScanImportCommand().Create(),
        View(new("ls", "List the newest scans of each host.") { Aliases = { "list" } }, hasDetails: false)
            .WithExamples("massif scan ls", "massif scan ls --before 30d"),
        View(new("show", "Show open ports and findings, the most exploited first."), hasDetails: true)
            .WithExamples("massif scan show web-1"),
        Remove(),
    }.WithExamples("massif scan import outside.xml --from internet", "massif scan show web-1");

    /// <summary>Runs an action, and turns its errors into messages and exit codes.</summary>
    public static async Task<int> ReportErrorsAsync(ParseResult parse, Func<Task<int>> run, string? afterInvalid = null)
    {
        try
        {
            return await run();
        }
        catch (Exception failed) when (failed is FormatException or ScansUnavailableException or AssetsUnavailableException)
        {
            var text = failed is FormatException ? $"{failed.Message}.\n{afterInvalid}".TrimEnd() : failed.Message;
            foreach (var line in text.Split('\n')) await parse.InvocationConfiguration.Error.WriteLineAsync(Output.Printable(line));
            return failed is FormatException ? ExitCodes.Usage : ExitCodes.Failed;
        }
    }

    private static Command View(Command command, bool hasDetails)
    {
        var selection = new ScanSelection(command);
        var json = new Option<bool>("--json") { Description = "Print one JSON object per scan." };
        command.Add(json);
        return Bind(command, (parse, session, _, inventory, _) =>
        {
            var scans = selection.Apply(parse, inventory.Scans);
            if (inventory.Scans.Count == 0) session.Say("There are no scans. Import one with: massif scan import FILE --from ZONE");
            else if (scans.Count == 0) session.Say("No scan matches.");
            if (parse.GetValue(json)) ScanView.PrintJson(parse, scans, hasDetails);
            else ScanView.Print(parse, scans, inventory.Table, hasDetails);
            return Task.CompletedTask;
        });
    }

    private static Command Remove()
    {
        var all = new Option<bool>("--all") { Description = "Remove all scans." };
        var kev = new Option<bool>("--kev") { Description = "Remove the KEV catalog." };
        var epss = new Option<bool>("--epss") { Description = "Remove the EPSS scores." };
        var command = new Command("rm", "Remove the scans that massif scan ls shows for the same arguments.") { all, kev, epss };
        command.Aliases.Add("remove");
        var selection = new ScanSelection(command);
        return Bind(command, async (parse, session, cores, inventory, cancel) =>
        {
            var selects = parse.GetValue(all) || selection.IsGiven(parse);
            var lists = new[] { kev, epss }.Where(option => parse.GetValue(option)).Select(option => option.Name.TrimStart('-')).ToList();
            if (!selects && lists.Count == 0)
                throw new FormatException("Name a host, --from, --scanner, --before, --all, --kev, or --epss");
            lists.RemoveAll(name => inventory.Table.ReadRatings(name) is null);
            var (plan, scans) = (new ScanPlan(inventory.Table), selects ? selection.Apply(parse, inventory.Scans) : []);
            scans.ForEach(plan.Remove);
            lists.ForEach(plan.Remove);
            await ScanImport.SubmitAsync(session, cores, plan.ToEdits(), cancel);
            await session.Output.WriteLineAsync($"Removed scans: {scans.Count:N0}, rating lists: {lists.Count}");
        }).WithExamples("massif scan rm web-1", "massif scan rm --before 90d");
    }

    private static Command Bind(Command command, Func<ParseResult, DomainSession, VotingClient, ScanInventory, CancellationToken, Task> run)
    {
        var domain = OperatorAccess.DomainOption();
        command.Add(domain);
        command.SetAction((parse, cancel) => ReportErrorsAsync(parse, async () =>
        {
            if (await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is not { } session) return ExitCodes.Usage;
            using var cores = session.Connect();
            await run(parse, session, cores, await ScanClient.ReadAsync(cores, cancel), cancel);
            return ExitCodes.Ok;
        }));
        return command;
    }
}
