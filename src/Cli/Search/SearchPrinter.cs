using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Archive.Sql;
using Massif.Cep;
using Massif.Cli.Commands;
using Massif.Client;

namespace Massif.Cli.Search;

/// <summary>The form in which a search is printed; a table for people if nothing is set.</summary>
/// <param name="Json">JSON lines.</param>
/// <param name="Csv">Comma-separated values.</param>
/// <param name="Parquet">Path of a Parquet file.</param>
internal sealed record SearchForm(bool Json, bool Csv, string? Parquet)
{
    /// <summary>Gets whether a program reads it, so that everything is wanted.</summary>
    public bool IsForPrograms => Json || Csv || Parquet is not null;
}

/// <summary>Runs a search and prints it.</summary>
internal sealed class SearchPrinter(ParseResult parse, VotingClient client, SearchRequest request, int? limit, SearchForm form)
{
    private const int LimitDefault = 100;
    private const int PageMax = 10_000;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private IReadOnlyList<KeptSince> _kept = []; // Only those that matter for this search.

    private TextWriter Text { get; } = PipeOutput.Of(parse);

    private TextWriter Error => parse.InvocationConfiguration.Error;

    private bool IsIncomplete => _kept.Any(kept => kept.IsIncomplete);

    /// <summary>Runs the command.</summary>
    public static async Task<int> RunAsync(
        ParseResult parse,
        SearchRequest request,
        int? limit,
        SearchForm form,
        string directory,
        int? timeout,
        CancellationToken cancel)
    {
        if (!OperatorAccess.TryOpen(directory, parse, out var options)) return ExitCodes.Usage;
        using var client = new VotingClient(options.Within(timeout));
        return await new SearchPrinter(parse, client, request, limit, form).RunAsync(cancel);
    }

    private async Task<int> RunAsync(CancellationToken cancel)
    {
        if (await PrintAsync(cancel) is not ExitCodes.Ok and var code) return code;
        foreach (var kept in _kept)
        {
            await Error.WriteLineAsync(kept.Sentence(time => time.ToString("u", CultureInfo.InvariantCulture)));
            if (form.Json && kept.IsIncomplete) await Text.WriteLineAsync(JsonOf(kept));
        }

        return IsIncomplete ? ExitCodes.Failed : ExitCodes.Ok;
    }

    private static string JsonOf(KeptSince kept)
    {
        var gap = new JsonObject { ["before"] = kept.Time?.UtcDateTime, ["have"] = kept.Have, ["silent"] = kept.Silent };
        gap["needed"] = kept.Needed;
        if (kept.Channel is not null) gap["channel"] = kept.Channel;
        return new JsonObject { ["incomplete"] = gap }.ToJsonString();
    }

    private async Task<int> PrintAsync(CancellationToken cancel)
    {
        if (form.Csv || form.Parquet is not null) return await ExportAsync(cancel);
        if (request.Kind != SearchKind.Events) return await PrintOneAsync(cancel);
        if (form.Json && limit is null)
            return await EachAsync(request, int.MaxValue, one => Text.WriteLineAsync(Output.Json(parse, one)), cancel);

        var newest = new List<string>(); // They come newest first, and a reader wants them in order.
        var code = await EachAsync(
            request with { NewestFirst = true },
            limit ?? LimitDefault,
            one =>
            {
                newest.Add(one);
                return Task.CompletedTask;
            },
            cancel);
        newest.Reverse();
        foreach (var one in newest)
            await Text.WriteLineAsync(form.Json ? Output.Json(parse, one) : TailCommand.EventLine(one, asRulesSeeIt: true));
        if (newest.Count == 0 && code == ExitCodes.Ok && !form.Json) await SayNothingFoundAsync();
        return code;
    }

    /// <summary>Hands on the events page by page.</summary>
    private async Task<int> EachAsync(SearchRequest all, int most, Func<string, Task> take, CancellationToken cancel)
    {
        for (var page = all with { Limit = Math.Min(most, PageMax) }; ;)
        {
            var answer = await AskAsync(page, cancel);
            if (answer.Json is not { } json) return await RefuseAsync(answer);
            foreach (var one in json.GetProperty("events").EnumerateArray())
            {
                await take(one.GetRawText());
                most--;
            }

            if (!json.TryGetProperty("next", out var next)) return ExitCodes.Ok;
            if (most > 0)
            {
                page = page with { From = next.GetString(), Scope = answer.Scope, Limit = Math.Min(most, PageMax) };
                continue;
            }

            // The newest ones are the same whatever came before them.
            if (all.NewestFirst && json.GetProperty("events").EnumerateArray().LastOrDefault() is { ValueKind: JsonValueKind.Object } last)
                _kept = [.. _kept.Where(kept => kept.Concerns(last.GetProperty("event.created").GetDateTimeOffset()))];
            if (!form.IsForPrograms) await Error.WriteLineAsync("There are earlier ones. --limit N shows more, --count how many.");
            return ExitCodes.Ok;
        }
    }

    private async Task<int> PrintOneAsync(CancellationToken cancel)
    {
        var answer = await AskAsync(request with { Limit = Math.Min(limit ?? LimitDefault, PageMax) }, cancel);
        if (answer.Json is not { } json) return await RefuseAsync(answer);
        if (request.Kind == SearchKind.Count)
        {
            await Text.WriteLineAsync(json.GetProperty("count").GetRawText());
            if (json.GetProperty("count").GetInt64() == 0) await SuggestAsync();
        }
        else if (form.Json) foreach (var row in RowsOf(json)) await Text.WriteLineAsync(Output.Json(parse, row.GetRawText()));
        else if (RowsOf(json).Any()) PrintTable([.. RowsOf(json)]);
        else await SayNothingFoundAsync();
        if (json.TryGetProperty("more", out var more) && more.GetBoolean()) await Error.WriteLineAsync("There are more rows; see --limit.");
        if (json.TryGetProperty("different", out var values) && values.GetInt64() is var different && different > RowsOf(json).Count())
            await Error.WriteLineAsync(string.Create(CultureInfo.InvariantCulture, $"{different:N0} different values; see --limit."));
        return ExitCodes.Ok;
    }

    private async Task SayNothingFoundAsync()
    {
        if (!IsIncomplete) await Error.WriteLineAsync("No such events.");
        await SuggestAsync();
    }

    private async Task SuggestAsync()
    {
        if (request.Where is { } where && CaselessCondition.Of(where) is { } caseless)
            await Error.WriteLineAsync($"Upper and lower case differ here. To ignore them: {Output.Printable(caseless)}");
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
            var code = await EachAsync(
                request,
                limit ?? int.MaxValue,
                one =>
                {
                    rows.AddEvent(one);
                    return Task.CompletedTask;
                },
                cancel);
            if (code != ExitCodes.Ok) return code;
        }
        else
        {
            var answer = await AskAsync(request with { Limit = Math.Min(limit ?? PageMax, PageMax) }, cancel);
            if (answer.Json is not { } json) return await RefuseAsync(answer);
            if (request.Kind == SearchKind.Count) rows.Add(json.GetRawText());
            else foreach (var row in RowsOf(json)) rows.Add(row.GetRawText());
        }

        if (form.Parquet is { } file) rows.WriteParquet(file);
        else await rows.WriteCsvAsync(line => Text.WriteLineAsync(Output.Json(parse, line)));
        return ExitCodes.Ok;
    }

    private async Task<SearchAnswer> AskAsync(SearchRequest page, CancellationToken cancel)
    {
        var answer = client.SearchAsync(page, cancel);
        if (!Console.IsErrorRedirected && await Task.WhenAny(answer, Task.Delay(Patience, cancel)) != answer)
            await Error.WriteLineAsync("searching ... (Ctrl-C ends it)");
        var found = await answer;
        Output.Notes(parse, found.Replicas);
        if (page.Scope is null) _kept = [.. (await client.KeptSinceAsync(found, cancel)).Where(kept => kept.Concerns(request.Since))];
        return found;
    }

    private async Task<int> RefuseAsync(SearchAnswer answer)
    {
        await Error.WriteLineAsync($"massif search: {Output.Printable(answer.Trouble!)}");
        return ExitCodes.Failed;
    }

    private static JsonElement.ArrayEnumerator RowsOf(JsonElement answer) =>
        answer.GetProperty(answer.TryGetProperty("rows", out _) ? "rows" : "values").EnumerateArray();
}
