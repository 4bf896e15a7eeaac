using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Massif.Admin;
using Massif.Client;
using Massif.Client.Queries;

namespace Massif.Cli;

/// <summary>Runs the requests of one search, and collects the reasons why its result may be incomplete.</summary>
internal sealed class SearchWarnings(ParseResult parse, DomainSet domains)
{
    private readonly Dictionary<string, ReplicaStatus> _abstained = [];
    private readonly OrderedDictionary<string, Coverage> _coverage = [];
    private (SearchRequest, SearchAnswer)? _firstPage;

    /// <summary>Prepares a search in one domain.</summary>
    public SearchWarnings(ParseResult parse, VotingClient client)
        : this(parse, new DomainSet([new(client.Options.Domain, client)]))
    {
    }

    /// <summary>Gets the text before each warning.</summary>
    public string Prefix { get; init; } = "";

    /// <summary>Gets the faults of cores that have been reported. The searches in several tenants share them.</summary>
    public HashSet<string> Reported { get; init; } = [];

    /// <summary>Gets the limits of the searched history that fall within the time range.</summary>
    public IReadOnlyList<KeptSince> Limits => [.. _coverage.Values.SelectMany(own => own.Limits)];

    /// <summary>Gets the domains that were not searched.</summary>
    public IReadOnlyList<MissingDomain> Missing { get; private set; } = [];

    /// <summary>Gets whether a domain is missing, or older events exist that too few cores returned. The command then fails.</summary>
    public bool IsIncomplete => Missing.Count > 0 || Limits.Any(limit => limit.IsIncomplete);

    /// <summary>Gets the exit code of a search that has a result. Events that the archives have lost fail it too.</summary>
    public int ExitCode => IsIncomplete || Limits.Any(limit => limit.IsLost) ? ExitCodes.Failed : ExitCodes.Ok;

    /// <summary>Gets whether part of the time range was not searched, for any reason.</summary>
    public bool HasGaps => Limits.Count > 0 || HasLag;

    private bool HasLag => _coverage.Values.Any(own => own.Lag is not null);

    /// <summary>Returns the time by which a search on a clock has ordered an event.</summary>
    public static DateTimeOffset OrderTimeOf(JsonElement found, SearchClock clock)
    {
        var times = FoundTimes.Of(found);
        return DateTimeOffset.Parse(clock == SearchClock.Event ? times.Happened : times.Arrived, CultureInfo.InvariantCulture);
    }

    /// <summary>Requests one page, and reports each faulty or unresponsive core once.</summary>
    public async Task<SearchAnswer> SearchAsync(SearchRequest page, CancellationToken cancel)
    {
        var answer = await new ProgressLine(parse.InvocationConfiguration.Error).SearchAsync(domains, page, cancel);
        _firstPage ??= (page, answer);
        lock (Reported) // Several tenants are searched at once.
        {
            foreach (var core in answer.Replicas.Where(core => core.State != ReplicaState.Agrees))
            {
                // A core without these events, such as a new one, matters only if the others could not confirm the result.
                if (core.State == ReplicaState.Behind) _abstained[core.Id] = core;
                else if (Reported.Add($"{core.Id} {core.State}")) Output.Notes(parse, [core]);
            }

            if (answer.Json is null) ReportAbstentions();
        }

        if (answer.Json is null || answer.Scope == page.Scope) return answer;

        // This is the first page, or cores have failed or deleted events since then.
        Missing = answer.Missing;
        var found = await Task.WhenAll(answer.Domains.Select(one => FindCoverageAsync(one, page, cancel)));
        foreach (var (one, coverage) in answer.Domains.Zip(found)) _coverage[one.Domain.Name] = coverage;
        return answer;
    }

    /// <summary>Explains an empty result, warns of fields that no event has, and offers the corrections that find something.</summary>
    public async Task ExplainAsync(UserQuery query, CancellationToken cancel)
    {
        if (_firstPage is not var (request, answer)) return;
        var advice = await new ResultCheck(domains.SearchAsync).ExplainAsync(KnownValues.AddHints(query), request, answer, cancel);
        var explanations = IsIncomplete ? [] : advice.Explanations; // The matches may be in the part that was not searched.
        IEnumerable<string> lines =
        [
            .. explanations.Select(hint => $"Hint: {hint.Message}{RemedyOf(hint)}"),
            .. advice.Warnings.Select(warning => $"Warning: {warning.Message}"),
            .. advice.Corrections.Select(corrected => $"Hint: This query has matches: {corrected}"),
        ];
        foreach (var line in lines) await parse.InvocationConfiguration.Error.WriteLineAsync(Output.Printable(line));

        static string RemedyOf(QueryHint hint) => hint switch
        {
            { Corrected: { } corrected } => $" This query has matches: {corrected}",
            { Clock: { } clock } => $" Use --clock {(clock == SearchClock.Event ? "event" : "arrival")}.",
            _ => "",
        };
    }

    /// <summary>Drops the warnings about events before a time, for a result that only wants later ones.</summary>
    public void IgnoreBefore(DateTimeOffset time)
    {
        foreach (var (name, (limits, lag, singleCore)) in _coverage.ToList())
            _coverage[name] = new([.. limits.Where(limit => limit.Concerns(time))], lag, singleCore?.Until < time ? null : singleCore);
    }

    /// <summary>Prints the warnings on standard error.</summary>
    public void Print()
    {
        var error = parse.InvocationConfiguration.Error;
        if (IsIncomplete || HasLag) ReportAbstentions();
        foreach (var (name, (limits, lag, singleCore)) in _coverage)
        {
            var prefix = Prefix + domains.PrefixOf(name);
            if (lag is not null) error.WriteLine($"{prefix}{lag.Message} See: massif status");
            foreach (var limit in limits) error.WriteLine(prefix + limit.Sentence(Format));
            if (singleCore is not null) error.WriteLine(prefix + singleCore.Sentence(Format));
        }

        foreach (var missing in Missing) error.WriteLine($"{Output.Printable(missing.Sentence)} The result is incomplete.");

        static string Format(DateTimeOffset time) => time.ToString("u", CultureInfo.InvariantCulture);
    }

    private async Task<Coverage> FindCoverageAsync(DomainAnswer searched, SearchRequest page, CancellationToken cancel)
    {
        var ((name, client), answer) = searched;
        var lag = client.GetLagAsync(answer, page.Until, cancel);
        var limits = (await client.KeptSinceAsync(answer, cancel)).Where(limit => limit.Concerns(page.Since))
            .Select(limit => limit with { Domain = domains.Domains.Count > 1 ? name : null });
        var singleCore = _coverage.GetValueOrDefault(name)?.SingleCore
            ?? await new ArchiveClient(client).FindSingleCoreEventsAsync(answer, page.Since, cancel);
        return new([.. limits], await lag, singleCore);
    }

    private void ReportAbstentions()
    {
        foreach (var core in _abstained.Values) parse.InvocationConfiguration.Error.WriteLine($"{core.Id}: {core.Note}");
        _abstained.Clear();
    }

    /// <summary>What limits the search in one domain.</summary>
    private sealed record Coverage(IReadOnlyList<KeptSince> Limits, SearchLag? Lag, SingleCoreEvents? SingleCore);
}
