using System.CommandLine;
using System.CommandLine.Parsing;
using Massif.Client;
using Massif.Domain;

namespace Massif.Cli;

/// <summary><c>massif sources</c>: who has sent the stored events. It asks the cores, because edges serve only their own machine.</summary>
internal static class SourceListCommand
{
    public static Command Create()
    {
        var json = new Option<bool>("--json") { Description = "Print one JSON object per source." };
        var sort = new Option<string>("--sort")
        {
            Description = "Order of the list. The others put the busiest, the largest or the longest quiet source first.",
            HelpName = "ORDER",
            DefaultValueFactory = _ => "name",
        };
        sort.AcceptOnlyFromAmong([.. SourceListing.Orders.Keys]);
        var edge = new RunningEdge();
        var command = new Command(
            "sources",
            "List the log sources of all edges, or add one. The list comes from the stored events, so --since makes it faster. " +
            "Generic events are those of no known program, and unparsed ones have only the fields of their header. " +
            "It names the Linux hosts that lack audit rules.\n\n" +
            "With --config or --address, it asks one running edge instead. That shows each source's detected type, the confidence " +
            "of the detection, the share of unparsed lines, the event rate, and whether it has been silent for unusually long. " +
            "With --config and read access to the edge's data directory, it also shows samples of the unparsed lines.")
        {
            SourceAddCommand.Create(), AuditRulesCommand.Create(), json, sort, edge.File, edge.Address, OperatorAccess.DomainOption(),
            OperatorAccess.TimeoutOption(), new TenantOption(),
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(edge.File) is null && result.GetResult(edge.Address) is null) return;
            edge.Check(result);
            var given = result.Children.OfType<OptionResult>().Where(one => !one.Implicit).Select(one => one.Option);
            if (given.Except([json, edge.File, edge.Address]).FirstOrDefault() is { } other)
                result.AddError($"{other.Name} is for the stored events, -c and --address for a running edge.");
        });
        TimeRange.AddTo(command, "events").SetAction((parse, cancel) => edge.IsNamed(parse)
            ? EdgeSourceList.RunAsync(parse, edge, parse.GetValue(json), cancel)
            : RunAsync(parse, parse.GetValue(json), parse.GetRequiredValue(sort), cancel));
        return command.WithExamples(
            "massif sources", "massif sources --since 1d --sort bytes", "massif sources -c /etc/massif/nodes/edge1/node.yaml");
    }

    private static async Task<int> RunAsync(ParseResult parse, bool json, string order, CancellationToken cancel)
    {
        var (range, terminal) = (TimeRange.Of(parse), new CommandTerminal(parse));
        using var client = await OperatorAccess.ConnectAsync(parse, cancel);
        var warnings = new SearchWarnings(parse, client);
        var listing = new SourceListing(page => warnings.SearchAsync(page, cancel), page => client.SearchAsync(page, cancel));
        var sources = await listing.ReadAsync(range, order, TimeProvider.System.GetUtcNow());
        var gaps = await AuditGaps.FindAsync(sources, range, page => client.SearchAsync(page, cancel));
        if (json) SourcePrinter.PrintJson(parse, sources, gaps);
        else if (sources.Count > 0) SourcePrinter.PrintTable(parse, sources);
        foreach (var note in listing.Notes.Distinct().Concat(gaps.Notes())) terminal.Say(Output.Printable(note));
        warnings.Print();
        if (warnings.IsIncomplete) return ExitCodes.Failed;
        if (sources.Count > 0) return ExitCodes.Ok;
        Action<string> print = json ? terminal.Say : terminal.Show;
        print(range.IsLimited || warnings.HasGaps ? "No source has events in the searched period." : "No source has sent events yet.");
        var isOfProvider = client.Options.Tenant == DomainTenant.DefaultName; // The steps name the provider's edge.
        foreach (var line in range.IsLimited || !isOfProvider ? [] : FirstSource.Steps(DomainLocation.Of(parse))) print(line);
        return ExitCodes.Ok;
    }
}
