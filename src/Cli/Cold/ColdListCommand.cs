using System.CommandLine;
using Massif.Archive;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif cold ls</c> and <c>massif cold verify</c>.</summary>
internal static class ColdListCommand
{
    public static Command CreateList() => Create(
        "ls",
        "List the periods in a cold store, the holes between them, and what cannot be read. It reads only the objects' tables, and needs "
        + "no domain.\n\nExit status:\n0: The store was listed.\n1: It is empty, or cannot be read.\n2: Invalid arguments.",
        verifies: false).WithExamples("massif cold ls --store s3://logs/massif --key cold.key --description domain.yaml");

    public static Command CreateVerify() => Create(
        "verify",
        "Read and verify every object in a cold store. It needs no domain, so it cannot tell if the oldest or newest are missing."
        + "\n\nExit status:\n0: Every object is intact, there is no hole, "
        + "and with --description f + 1 cores have signed each.\n1: One of these does not apply, or the store cannot be read.\n"
        + "2: Invalid arguments.",
        verifies: true).WithExamples("massif cold verify --store /mnt/cold --key cold.key --key old.key --description domain.yaml");

    private static Command Create(string name, string description, bool verifies)
    {
        var options = new OfflineColdOptions();
        var json = new Option<bool>("--json") { Description = "Print one JSON object per object and hole." };
        var command = new Command(name, description) { json };
        options.AddTo(command);
        command.SetAction(async (parse, cancel) =>
        {
            using var store = await options.OpenAsync(parse, cancel);
            return await RunAsync(parse, store, verifies, parse.GetValue(json), cancel);
        });
        return command;
    }

    private static async Task<int> RunAsync(
        ParseResult parse, OfflineColdStore store, bool verifies, bool json, CancellationToken cancel)
    {
        var inventory = store.CreateInventory(readsAll: verifies);
        var periods = new ColdPeriods();
        var findings = new ColdFindings();
        long objects = 0, unvouched = 0, seals = 0;
        await foreach (var found in inventory.ScanAsync(cancel))
        {
            findings.Add(found);
            if (found.Kind == FoundKind.Seals) seals++;
            if (found.Entry is null)
            {
                if (json) Output.PrintEach(parse, [ColdLine.Of(found)]);
                continue;
            }

            var (period, _) = store.Judge(found);
            periods.Add(period);
            objects++;
            if (!period.IsVouched) unvouched++;
            if (json) Output.PrintEach(parse, [ColdLine.Of("events", period) with { Name = found.Name, Vouched = period.IsVouched }]);
        }

        store.RequireNotEmpty(parse, inventory);
        var holes = periods.FindHoles().ToList();
        if (json)
        {
            Output.PrintEach(parse, holes.Select(hole => ColdLine.Of("hole", hole)));
        }
        else
        {
            PrintPeriods(parse, [.. periods.All, .. holes]);
            parse.InvocationConfiguration.Output.WriteLine($"{(verifies ? "Verified" : "Found")} {ColdFindings.Count(objects, "object")} "
                + $"with events, {ColdFindings.Count(seals, "file")} with seals, and {ColdFindings.Count(holes.Count, "hole")}.");
        }

        findings.Print(parse);
        var error = parse.InvocationConfiguration.Error;
        if (periods.Omitted > 0) error.WriteLine($"{ColdFindings.Count(periods.Omitted, "object")} did not fit in the list of periods.");
        if (unvouched > 0) error.WriteLine(ColdCommand.DescribeUnvouched(unvouched, store));
        var isSound = objects > 0 && !findings.HasUnreadable && holes.Count == 0 && periods.Omitted == 0
            && (unvouched == 0 || !store.KnowsCores);
        var isListed = objects > 0 || !findings.HasUnreadable;
        return (verifies ? isSound : isListed) ? ExitCodes.Ok : ExitCodes.Failed;
    }

    private static void PrintPeriods(ParseResult parse, List<ColdPeriod> periods)
    {
        if (periods.Count == 0) return;
        var table = new TextTable("DOMAIN", "CHANNEL", "SINCE", "UNTIL", "POSITIONS", "OBJECTS", "EVENTS", "STATE");
        var sorted = periods.OrderBy(period => period.Domain, StringComparer.Ordinal)
            .ThenBy(period => period.Channel, StringComparer.Ordinal).ThenBy(period => period.First);
        foreach (var period in sorted)
        {
            var isHole = period.Objects == 0;
            table.Row(
                period.Origin ?? period.Domain, period.Channel.Length == 0 ? "(shared)" : period.Channel,
                Invariant($"{period.Since:s}Z"), Invariant($"{period.Until:s}Z"), Invariant($"{period.First}-{period.Last}"),
                Invariant($"{period.Objects:N0}"), isHole ? "-" : Invariant($"{period.Events:N0}"),
                isHole ? "hole" : period.IsVouched ? "vouched" : "unvouched");
        }

        table.Print(parse);
    }
}
