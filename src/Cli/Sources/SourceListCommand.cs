using System.CommandLine;
using Massif.Client;
using Massif.Client.Queries;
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
        var command = new Command(
            "sources",
            "List the log sources of all edges, or add one. The list comes from the stored events, so --since makes it faster. " +
            "Generic events are those of no known program, and unparsed ones have only the fields of their header. " +
            "For rates and samples of unparsed lines, run \"massif get sources\" at an edge.")
        {
            SourceAddCommand.Create(), json, sort, OperatorAccess.DomainOption(), OperatorAccess.TimeoutOption(),
        };
        TimeRange.AddTo(command, "events")
            .SetAction((parse, cancel) => RunAsync(parse, parse.GetValue(json), parse.GetRequiredValue(sort), cancel));
        return command.WithExamples("massif sources", "massif sources --since 1d --sort bytes", "massif sources --since 1h --json");
    }

    private static async Task<int> RunAsync(ParseResult parse, bool json, string order, CancellationToken cancel)
    {
        var (range, terminal) = (TimeRange.Of(parse), new CommandTerminal(parse));
        using var client = await OperatorAccess.ConnectAsync(parse, cancel);
        var level = (await client.GetFeaturesAsync(cancel)).ActiveLevel;
        if (level is not null && !Feature.Stages.IsAt(level.Value))
        {
            terminal.Say(Feature.Stages.UpgradeMessage("Only hosts are listed, because the other columns require"));
            return await ListHostsAsync(parse, range, json, cancel);
        }

        var warnings = new SearchWarnings(parse, client);
        var listing = new SourceListing(page => warnings.SearchAsync(page, cancel), page => client.SearchAsync(page, cancel));
        var countsBytes = level is null || Feature.DecodedValues.IsAt(level.Value);
        var sources = await listing.ReadAsync(range, order, countsBytes, TimeProvider.System.GetUtcNow());
        if (json) SourcePrinter.PrintJson(parse, sources);
        else if (sources.Count > 0) SourcePrinter.PrintTable(parse, sources);
        foreach (var note in listing.Notes.Distinct()) terminal.Say(Output.Printable(note));
        warnings.Print();
        if (warnings.IsIncomplete) return ExitCodes.Failed;
        if (sources.Count > 0) return ExitCodes.Ok;
        Action<string> print = json ? terminal.Say : terminal.Show;
        print(range.IsLimited || warnings.HasGaps ? "No source has events in the searched period." : "No source has sent events yet.");
        var isOfProvider = client.Options.Tenant == DomainTenant.DefaultName; // The steps name the provider's edge.
        foreach (var line in range.IsLimited || !isOfProvider ? [] : FirstSource.Steps(DomainLocation.Of(parse))) print(line);
        return ExitCodes.Ok;
    }

    private static Task<int> ListHostsAsync(ParseResult parse, TimeRange range, bool json, CancellationToken cancel)
    {
        var request = new SearchRequest
        {
            Kind = SearchKind.Values,
            Field = "host.name",
            Where = SourceEvents.Logs,
            Since = range.Since,
            Until = range.Until,
        };
        var query = UserQuery.Parse(SourceEvents.Logs, new(Statistics: null));
        return SearchPrinter.RunAsync(parse, request, SourceListing.RowsMax, new(json, false, null, query), cancel);
    }
}
