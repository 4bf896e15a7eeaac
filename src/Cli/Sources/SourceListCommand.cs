using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Domain;
using Massif.Events;

namespace Massif.Cli;

/// <summary><c>massif sources</c>: who has sent the stored events. It asks the cores, because edges serve only their own machine.</summary>
internal static class SourceListCommand
{
    private const int RowsMax = 100_000;
    private const string Logs = $"not event.dataset in (massif, {ProbeFinding.Dataset})";
    private const string Stages = """
        * | rex field=event.id "^(?<edge>[^/]+)" | eval generic = if(event.dataset == "generic", 1, 0)
        | stats values(event.dataset) as datasets, count() as events, sum(generic) as generic_events, max(event.created) as last_seen
          by host.name, process.name, log.source.address, edge
        | rename host.name as host, process.name as application, log.source.address as address | sort host, application
        """;

    public static Command Create()
    {
        var json = new Option<bool>("--json") { Description = "Print one JSON object per source." };
        var command = new Command(
            "sources",
            "List the log sources of all edges, or add one. The list comes from the stored events, so --since makes it faster. " +
            "Generic events are those of no known program. For rates and samples of unparsed lines, run \"massif get sources\" at an edge.")
        {
            SourceAddCommand.Create(), json, OperatorAccess.DomainOption(), OperatorAccess.TimeoutOption(),
        };
        TimeRange.AddTo(command, "events").SetAction((parse, cancel) => RunAsync(parse, parse.GetValue(json), cancel));
        return command.WithExamples("massif sources", "massif sources --since 1h --json");
    }

    private static async Task<int> RunAsync(ParseResult parse, bool json, CancellationToken cancel)
    {
        var (range, terminal) = (TimeRange.Of(parse), new CommandTerminal(parse));
        var query = UserQuery.Parse(Stages, new(Statistics: null));
        var request = new SearchRequest { Where = Logs, Since = range.Since, Until = range.Until };
        using var client = await OperatorAccess.ConnectAsync(parse, cancel);
        if ((await client.GetFeaturesAsync(cancel)).ActiveLevel is { } level && !Feature.Stages.IsAt(level))
        {
            terminal.Say(Feature.Stages.UpgradeMessage("Only hosts are listed, because the other columns require"));
            request = request with { Kind = SearchKind.Values, Field = "host.name" };
            query = UserQuery.Parse(Logs, new(Statistics: null));
            return await SearchPrinter.RunAsync(parse, request, RowsMax, new(json, false, null, query), cancel);
        }

        var (warnings, table) = (new SearchWarnings(parse, client), new TablePrinter(parse, query.Plan!, new(json, false, null, query)));
        request = request with { Kind = SearchKind.Table, Stages = query.Plan!.Text };
        if (await table.PrintAsync(request, RowsMax, page => warnings.SearchAsync(page, cancel)) is { } failed)
            throw Failure.NotDone($"The sources are unknown: {failed.Error}");
        warnings.Print();
        if (warnings.IsIncomplete) return ExitCodes.Failed;
        if (table.Rows > 0) return ExitCodes.Ok;
        Action<string> print = json ? terminal.Say : terminal.Show;
        print(range.IsLimited || warnings.HasGaps ? "No source has events in the searched period." : "No source has sent events yet.");
        var isOfProvider = client.Options.Tenant == DomainTenant.DefaultName; // The steps name the provider's edge.
        foreach (var line in range.IsLimited || !isOfProvider ? [] : FirstSource.Steps(DomainLocation.Of(parse))) print(line);
        return ExitCodes.Ok;
    }
}
