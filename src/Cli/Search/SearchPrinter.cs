using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Admin;
using Massif.Archive.Sql;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Query.Highlights;

namespace Massif.Cli;

/// <summary>The form in which a search is printed; a table for people if nothing is set.</summary>
/// <param name="Json">JSON lines.</param>
/// <param name="Csv">Comma-separated values.</param>
/// <param name="Parquet">Path of a Parquet file.</param>
/// <param name="Query">The query as it was typed, with its stages and hints.</param>
internal sealed record SearchForm(bool Json, bool Csv, string? Parquet, UserQuery Query)
{
    /// <summary>Returns what marks the matches in printed events; null if the output has no colors.</summary>
    public Highlighter? HighlighterFor(ParseResult parse) => Output.HasColors(parse) ? Highlighter.Of(Query.Condition) : null;
}

/// <summary>Runs a search and prints it.</summary>
internal sealed class SearchPrinter(ParseResult parse, DomainSet domains, SearchRequest request, int? limit, SearchForm form)
{
    private const int LimitDefault = 100;
    private const int PageMax = 10_000;

    private readonly OrderedDictionary<string, SearchWarnings> _tenants = [];
    private readonly Highlighter? _highlighter = form.HighlighterFor(parse);
    private AllTenantsSearch? _all;
    private bool _isEmpty = true;

    private IEnumerable<SearchWarnings> Warnings => _tenants.Values;

    private IEnumerable<KeptSince> Limits => Warnings.SelectMany(warnings => warnings.Limits);

    private bool IsIncomplete => Warnings.Any(warnings => warnings.IsIncomplete);

    private TextWriter Text { get; } = PipeOutput.Of(parse);

    private TextWriter Error => parse.InvocationConfiguration.Error;

    /// <summary>Runs the command.</summary>
    public static async Task<int> RunAsync(
        ParseResult parse, SearchRequest request, int? limit, SearchForm form, CancellationToken cancel)
    {
        if (TenantOption.IsAll(parse) && DomainLocation.AllOf(parse).Count > 1)
            throw Failure.Invalid("--tenant all works in one domain. For several domains, name one tenant.");
        using var domains = await OperatorAccess.ConnectAllAsync(parse, cancel);
        request = request with { SubsearchColumns = form.Query.SubsearchColumns };
        if (form.Query.Plan is { } plan) request = request with { Kind = SearchKind.Table, Stages = plan.Text };
        return await new SearchPrinter(parse, domains.Set, request, limit, form).RunAsync(cancel);
    }

    private async Task<int> RunAsync(CancellationToken cancel)
    {
        var client = domains.Domains[0].Client;
        if (TenantOption.IsAll(parse)) await BeginAllAsync(client, cancel);
        else _tenants[client.Options.Tenant] = new(parse, domains);
        if (WiderRange.For(request.Where, request.Since, request.Until, TimeProvider.System.GetUtcNow()) is { } wider)
            await Error.WriteLineAsync($"Warning: {wider.WarningWithOptions}");
        if (await PrintAsync(cancel) is not ExitCodes.Ok and var code) return code;
        if (_isEmpty && request.Since >= (request.Until ?? TimeProvider.System.GetUtcNow()))
        {
            var reason = request.Until is null ? "in the future" : "not before --until";
            await Error.WriteLineAsync($"The time range is empty: --since is {reason}.");
        }
        else
        {
            if (_isEmpty) await ReportEmptyAsync();
            if (Warnings.ToList() is [var only]) await only.ExplainAsync(form.Query, cancel);
        }

        foreach (var warnings in Warnings) warnings.Print();
        foreach (var kept in Limits.Where(kept => form.Json && kept.IsIncomplete)) await Text.WriteLineAsync(JsonOf(kept));
        foreach (var missing in Warnings.SelectMany(one => one.Missing).Where(_ => form.Json)) await Text.WriteLineAsync(JsonOf(missing));
        // The search has succeeded, so standard output has nothing but its result.
        foreach (var loss in Limits.Where(_ => form.Json).Select(kept => kept.Loss).OfType<HistoryLoss>())
            await Error.WriteLineAsync($$"""{"written_off":{{ApiJson.Write(loss)}}}""");
        return Warnings.Max(warnings => warnings.ExitCode);
    }

    private static string JsonOf(KeptSince kept)
    {
        var gap = new JsonObject { ["before"] = kept.Time?.UtcDateTime, ["have"] = kept.Have, ["silent"] = kept.Silent };
        gap["needed"] = kept.Needed;
        if (kept.Channel is not null) gap["channel"] = kept.Channel;
        if (kept.Domain is not null) gap["domain"] = kept.Domain;
        return new JsonObject { ["incomplete"] = gap }.ToJsonString();
    }

    private static string JsonOf(MissingDomain missing) =>
        new JsonObject { ["incomplete"] = new JsonObject { ["domain"] = missing.Name, ["error"] = missing.Error } }.ToJsonString();

    /// <summary>Prepares a search in each tenant that the key may read.</summary>
    private async Task BeginAllAsync(VotingClient client, CancellationToken cancel)
    {
        if (request.Where?.Contains(TenantField.Name, StringComparison.Ordinal) is true)
            throw Failure.Invalid($"Only stages can use {TenantField.Name}. To search one tenant, use --tenant NAME.");
        IEnumerable<string> names = [client.Options.Tenant];
        if (client.Options is { Tenant: DomainTenant.DefaultName, IsRestricted: false, Follower: { } follower })
        {
            await follower.CatchUpAsync(cancel); // Another machine may have added a tenant.
            names = follower.Current.PresentTenants().Select(tenant => tenant.Name);
        }

        HashSet<string> reported = [];
        foreach (var name in names) _tenants[name] = new(parse, client.In(name)) { Prefix = $"Tenant {name}: ", Reported = reported };
        _all = new([.. _tenants.Keys], (tenant, page, end) => _tenants[tenant].SearchAsync(page, end));
        if (request.Kind is SearchKind.Table or SearchKind.Rows && _tenants.Count > 1)
        {
            await Error.WriteLineAsync(
                "Note: the query runs in each tenant alone, so totals, order and top lists hold only within one. Rows come " +
                $"tenant by tenant, as {TenantField.Name} shows. For totals of all tenants, use --count or --count-by.");
        }
    }

    private async Task<int> PrintAsync(CancellationToken cancel)
    {
        if (form.Query.Plan is { } plan) return await PrintStagesAsync(new(parse, plan, form), cancel);
        if (form.Csv || form.Parquet is not null) return await ExportAsync(cancel);
        if (request.Kind != SearchKind.Events) return await PrintOneAsync(cancel);
        if (form.Json && limit is null)
            return await EachAsync(request, int.MaxValue, one => Text.WriteLine(Output.Json(parse, PodLabels.AddTo(one))), cancel);

        var newest = new List<string>(); // They come newest first, and a reader wants them in order.
        try
        {
            return await EachAsync(request with { NewestFirst = true }, limit ?? LimitDefault, newest.Add, cancel);
        }
        finally
        {
            // After Ctrl-C, these are the newest matches.
            newest.Reverse();
            foreach (var one in newest)
                await Text.WriteLineAsync(form.Json ? Output.Json(parse, PodLabels.AddTo(one)) : LineOf(one));
        }
    }

    private string LineOf(string json)
    {
        var line = EventLine.Of(json, request.Clock, request.Zone, _highlighter);
        return _all is null ? line : $"{JsonElement.Parse(json).GetProperty(TenantField.Name)} {line}";
    }

    private async Task<int> PrintStagesAsync(TablePrinter table, CancellationToken cancel)
    {
        if (await table.PrintAsync(request, limit, page => AskAsync(page, cancel)) is { } failed) return await RefuseAsync(failed);
        _isEmpty = table.Rows == 0;
        return ExitCodes.Ok;
    }

    /// <summary>Hands on the events page by page.</summary>
    private async Task<int> EachAsync(SearchRequest all, int most, Action<string> take, CancellationToken cancel)
    {
        var wanted = most;
        for (var page = all with { Limit = Math.Min(most, PageMax) }; ;)
        {
            var events = new EarlyRows(one => take(one.GetRawText()));
            var answer = await AskAsync(page with { OnProgress = events.OnProgress }, cancel);
            if (answer.Json is not { } json) return await RefuseAsync(answer);
            events.Add(json.GetProperty("events").EnumerateArray());
            most -= events.Count;
            _isEmpty &= events.Count == 0;
            if (!json.TryGetProperty("next", out var next)) return ExitCodes.Ok;
            if (most > 0)
            {
                page = page with { From = next.GetString(), Scope = answer.Scope, Limit = Math.Min(most, PageMax) };
                continue;
            }

            // The newest ones are the same whatever came before them.
            if (all.NewestFirst && json.GetProperty("events").EnumerateArray().LastOrDefault() is { ValueKind: JsonValueKind.Object } last)
                foreach (var warnings in Warnings) warnings.IgnoreBefore(SearchWarnings.OrderTimeOf(last, all.Clock));
            await Error.WriteLineAsync(string.Create(
                CultureInfo.InvariantCulture,
                $"Result truncated to the {(all.NewestFirst ? "newest" : "oldest")} {wanted:N0} of the matching events. " +
                $"Raise --limit to get more, or use --count for the total."));
            return ExitCodes.Ok;
        }
    }

    private async Task<int> PrintOneAsync(CancellationToken cancel)
    {
        var answer = await AskAsync(request with { Limit = Math.Min(limit ?? LimitDefault, PageMax) }, cancel);
        if (answer.Json is not { } json) return await RefuseAsync(answer);
        if (request.Kind == SearchKind.Count) await Text.WriteLineAsync(json.GetProperty("count").GetRawText());
        else if (form.Json) foreach (var row in RowsOf(json)) await Text.WriteLineAsync(Output.Json(parse, row.GetRawText()));
        else if (RowsOf(json).Any()) PrintTable([.. RowsOf(json)]);
        await CheckSizeAsync(json, limit ?? LimitDefault);
        return ExitCodes.Ok;
    }

    /// <summary>Records whether a count or a table is empty, and warns if it is truncated.</summary>
    private async Task CheckSizeAsync(JsonElement result, int wanted)
    {
        var rows = request.Kind == SearchKind.Count ? result.GetProperty("count").GetInt64() : RowsOf(result).Count();
        _isEmpty = rows == 0;
        var remedy = rows == wanted && wanted < PageMax ? "Raise --limit to get more." : "A core returns no more; narrow the query.";
        if (result.TryGetProperty("more", out var more) && more.GetBoolean())
            await Error.WriteLineAsync(string.Create(CultureInfo.InvariantCulture, $"Result truncated after row {rows:N0}. {remedy}"));
        if (result.TryGetProperty("different", out var values) && values.GetInt64() is var all && all > rows)
        {
            await Error.WriteLineAsync(
                string.Create(CultureInfo.InvariantCulture, $"Result truncated to the top {rows:N0} of {all:N0} values. {remedy}"));
        }
    }

    private async Task ReportEmptyAsync()
    {
        var none = request.Kind switch
        {
            SearchKind.Rows => "The SQL statement returned no rows",
            SearchKind.Table => "The query returned no rows",
            SearchKind.Values => $"No matching events have the field {request.Field}",
            _ => "No matching events",
        };
        if (request.Kind != SearchKind.Count && form is { Json: false, Csv: false, Parquet: null } && !IsIncomplete)
        {
            var hasGaps = Warnings.Any(warnings => warnings.HasGaps);
            await Error.WriteLineAsync(hasGaps ? $"{none} in the part of the time range that was searched." : $"{none}.");
        }
    }

    private void PrintTable(List<JsonElement> rows)
    {
        var names = rows[0].EnumerateObject().Select(column => column.Name).ToArray();
        var table = new TextTable([.. names.Select(name => Output.Printable(name).ToUpperInvariant())]);
        foreach (var row in rows) table.Row([.. row.EnumerateObject().Select(column => new Cell(column.Value.ToString()))]);
        table.Print(parse);
    }

    /// <summary>Writes a file, or the same as text. It needs all rows before the first one, because only they show the columns.</summary>
    private async Task<int> ExportAsync(CancellationToken cancel)
    {
        using var rows = new TableFile();
        if (request.Kind == SearchKind.Events)
        {
            var code = await EachAsync(request, limit ?? int.MaxValue, rows.AddEvent, cancel);
            if (code != ExitCodes.Ok) return code;
        }
        else
        {
            var answer = await AskAsync(request with { Limit = Math.Min(limit ?? PageMax, PageMax) }, cancel);
            if (answer.Json is not { } json) return await RefuseAsync(answer);
            if (request.Kind == SearchKind.Count) rows.Add(json.GetRawText());
            else foreach (var row in RowsOf(json)) rows.Add(row.GetRawText());
            await CheckSizeAsync(json, limit ?? PageMax);
        }

        if (form.Parquet is { } file) rows.WriteParquet(file);
        else await rows.WriteCsvAsync(line => Text.WriteLineAsync(Output.Json(parse, line)));
        return ExitCodes.Ok;
    }

    private Task<SearchAnswer> AskAsync(SearchRequest page, CancellationToken cancel) =>
        _all?.SearchAsync(page, cancel) ?? Warnings.Single().SearchAsync(page, cancel);

    private async Task<int> RefuseAsync(SearchAnswer answer)
    {
        foreach (var missing in answer.Missing.Where(_ => form.Json)) await Text.WriteLineAsync(JsonOf(missing));
        await Error.WriteLineAsync($"massif search: {Output.Printable(answer.Error!)}");
        return ExitCodes.Failed;
    }

    private static JsonElement.ArrayEnumerator RowsOf(JsonElement answer) =>
        answer.GetProperty(answer.TryGetProperty("rows", out _) ? "rows" : "values").EnumerateArray();
}
