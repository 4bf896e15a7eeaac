using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Configuration;
using Massif.Contracts;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif incident keep</c>: puts an incident into resilient storage.</summary>
internal sealed class KeepCommand
{
    private static readonly QueryAdvice Advice = new("Only events can be kept.");

    private readonly Argument<string> _id = AlarmChoice.One();
    private readonly Option<DateTimeOffset?> _since = PastTime.Option("--since", "Start of the search: 7d, 12h, or a timestamp.");
    private readonly Option<DateTimeOffset?> _until = PastTime.Option("--until", "End of the search, in the same forms.");
    private readonly Option<string?> _search = new("--search")
    {
        Description = "Also keep the events that match this query, at most 10,000.",
        HelpName = "QUERY",
    };

    private readonly Option<string> _period = new("--for")
    {
        Description = "The retention period, such as 7y, 12w or 90d; at most 100 years.",
        HelpName = "PERIOD",
        DefaultValueFactory = _ => KeepPeriod.Default,
    };

    public static Command Create()
    {
        var keep = new KeepCommand();
        keep._id.Description = "ID of the incident or of one of its alarms; a prefix of at least 6 digits is enough.";
        var command = new Command(
            "keep",
            "Keep an incident's alarms and events as evidence. The cores seal them in an encrypted record that outlasts the archive. " +
            "See docs/detect/evidence.md.\n\n" +
            "Exit status:\n0: n - f cores hold the record.\n1: That is not confirmed, or none of the events could be kept.")
        {
            keep._id, keep._period, keep._search, keep._since, keep._until,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(keep._period)?.Tokens is [{ Value: var period }] && !KeepPeriod.IsValid(Normalize(period)))
                result.AddError($"--for is {period}; expected {KeepPeriod.Syntax}.");
            if (result.GetResult(keep._search)?.Tokens is [{ Value: var query }] && QueryArgument.ErrorIn(query, Advice) is { } error)
                result.AddError($"--search: {(string.IsNullOrWhiteSpace(query) ? "the query is empty." : error)}");
            if (result.GetResult(keep._search) is null && (result.GetResult(keep._since) ?? result.GetResult(keep._until)) is not null)
                result.AddError("--since and --until require --search.");
        });
        return EvidenceAction.Bind(command, keep.RunAsync).WithExamples(
            "massif incident keep 1db601c0", "massif incident keep 1db601c0 --for 10y --search host.name:web-1 --since 2h");
    }

    private async Task<int> RunAsync(ParseResult parse, EvidenceOperations evidence, CancellationToken cancel)
    {
        var (label, alarms) = await RecordChoice.FindIncidentAsync(evidence.Cores, parse.GetValue(_id)!, cancel)
            ?? throw new EvidenceException($"{parse.GetValue(_id)}: no such incident or alarm. See: massif incident ls --all");
        var (events, code) = (await SearchAsync(parse, evidence.Cores, cancel), ExitCodes.Ok);
        var kept = new List<string>();
        var keeper = new IncidentKeeper(
            evidence.Session, evidence.Session.Directory.Rules(), warning => evidence.Session.Say($"WARNING: {warning}"));
        await foreach (var record in keeper.KeepAsync(new(label, alarms, Normalize(parse.GetValue(_period)!), events), cancel))
        {
            var manifest = record.Header!.ReadManifest()!;
            EvidenceAction.Print(
                parse,
                RecordView.JsonOf(record),
                Invariant($"Kept {RecordView.Contents(manifest)} until {record.Until:yyyy-MM-dd} as record {record.Id}."));
            kept.Add(record.Id);
            RecordView.WarnOfGaps(parse, manifest);
            if (manifest is { Events: 0, Missing: > 0 }) code = ExitCodes.Failed;
        }

        try
        {
            await evidence.EnsureKeyAsync(cancel);
            RecordChoice.NameOthers(evidence, await evidence.Store.ListAsync(null, cancel), [.. alarms], kept);
        }
        catch (EvidenceException error)
        {
            evidence.Session.Say($"WARNING: the signing key or earlier records could not be checked. {error.Message}");
        }

        if (!parse.GetValue<bool>("--json"))
            kept.ForEach(id => EvidenceAction.Print(parse, id, $"Export it: massif evidence export {id[..8]} --out DIR"));
        return code;
    }

    private async Task<List<string>?> SearchAsync(ParseResult parse, VotingClient cores, CancellationToken cancel)
    {
        if (parse.GetValue(_search) is not { } query) return null;
        var (where, ids) = (QueryArgument.Of(query, Advice, parse), new List<string>());
        var request = new SearchRequest { Where = where, Since = parse.GetValue(_since), Until = parse.GetValue(_until), Limit = 2_000 };
        var search = new SearchWarnings(parse, cores);
        do
        {
            var answer = await search.SearchAsync(request, cancel);
            var page = answer.Json ?? throw new EvidenceException($"Nothing was kept, because the search failed: {answer.Error}");
            ids.AddRange(page.GetProperty("events").EnumerateArray().Select(one => one.GetProperty("event.id").GetString()!));
            if (ids.Count > KeepRequest.MaxEvents)
                throw new EvidenceException("Nothing was kept: more than 10,000 events match. Split the search with --since and --until.");
            request = request with { From = answer.Read()?.Next, Scope = answer.Scope };
        }
        while (request.From is not null);

        search.Print();
        if (search.IsIncomplete) throw new EvidenceException("Nothing was kept, because the search is incomplete.");
        return ids.Count > 0 ? ids : throw new EvidenceException("Nothing was kept: no event matches the search.");
    }

    // The cores know fewer units. "6m" stays an error: a user who means months would lose the record within minutes.
    private static string Normalize(string period) =>
        !KeepPeriod.IsValid(period) && UserTime.ParseDuration(period) is { Days: > 0 } span ? $"{Math.Ceiling(span.TotalDays)}d" : period;
}
