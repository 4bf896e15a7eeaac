using System.CommandLine;
using System.Globalization;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Cli;

/// <summary><c>massif fields</c>: lists the fields that stored events have.</summary>
internal static class FieldsCommand
{
    private const int ValueLengthMax = 32;

    private static readonly QueryAdvice Advice = new("Use massif search for stages.");

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var where = QueryArgument.Argument(Advice, "A filter, as in \"massif search\". Default: all events.");
        var times = new ClockOptions();
        var since = times.Time("--since", "Read events from this time on: 7d, 12h, 30m, or a timestamp such as 2026-12-01T08:00:00Z.");
        var until = times.Time("--until", "Read events before this time.");
        var top = Number("--top", 20, "Show this many values of each field. Default: 3, or 10 with --json.");
        var sample = Number("--sample", 100_000, "Read only the newest N matching events, which is faster.");
        var json = new Option<bool>("--json") { Description = "Print one JSON object per field." };
        var command = new Command(
            "fields",
            "List the fields that stored events have, with their types and most frequent values. If a field has more than 500 values, " +
            "those come from a sample and have no counts.")
        {
            where, since, until, times.Clock, times.Zone, top, sample, json, new TenantOption(),
            DomainLocation.CreateRepeatedOption(), OperatorAccess.TimeoutOption(),
        };
        command.SetAction((parse, cancel) =>
        {
            var query = QueryArgument.Read(parse.GetValue(where), Advice, parse, parse.GetValue(times.Zone));
            var request = new SearchRequest
            {
                Kind = SearchKind.Fields,
                Where = query.Condition,
                Clock = parse.GetValue(times.Clock),
                Since = parse.GetValue(since),
                Until = parse.GetValue(until),
                Sample = parse.GetValue(sample),
                Limit = parse.GetValue(top) ?? (parse.GetValue(json) ? 10 : 3),
            };
            return RunAsync(parse, query, request, parse.GetValue(json), cancel);
        });
        return command.WithExamples("massif fields --since 1h", "massif fields process.name:api --top 10");
    }

    private static Option<int?> Number(string name, int most, string description)
    {
        var option = new Option<int?>(name) { Description = description, HelpName = "N" };
        option.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value: var text }] && int.TryParse(text, CultureInfo.InvariantCulture, out var n)
                && (n < 1 || n > most))
                result.AddError($"{name} must be between 1 and {most}.");
        });
        return option;
    }

    private static async Task<int> RunAsync(ParseResult parse, UserQuery query, SearchRequest request, bool json, CancellationToken cancel)
    {
        using var domains = await OperatorAccess.ConnectAllAsync(parse, cancel);
        var warnings = new SearchWarnings(parse, domains.Set);
        var (output, error) = (PipeOutput.Of(parse), parse.InvocationConfiguration.Error);
        var answer = await warnings.SearchAsync(request, cancel);
        if (answer is not { Json: { } result } || answer.Read() is not { Fields: { } fields, Notes: { } notes })
        {
            await error.WriteLineAsync($"massif fields: {Output.Printable(answer.Error!)}");
            return ExitCodes.Failed;
        }

        if (fields.Count == 0 && !warnings.IsIncomplete) await error.WriteLineAsync("No matching events.");
        else if (fields.Count > 0 && !json) Print(parse, fields);
        foreach (var one in result.GetProperty("fields").EnumerateArray().Where(_ => json))
            await output.WriteLineAsync(Output.Json(parse, one.GetRawText()));
        foreach (var note in notes) await error.WriteLineAsync($"Note: {Output.Printable(note.Text)}");
        await warnings.ExplainAsync(query, cancel);
        warnings.Print();
        return warnings.ExitCode;
    }

    private static void Print(ParseResult parse, IReadOnlyList<FieldSummary> fields)
    {
        var table = new TextTable("FIELD", "TYPE", "EVENTS", "VALUES", "TOP VALUES");
        foreach (var field in fields)
        {
            var top = string.Join(", ", field.Top.Select(one => Short(one.Value) + (one.Count is null ? "" : $" ({Count(one.Count)})")));
            var (values, source) = field.Sampled == true ? (">500", "in a sample: ") : (Count(field.Distinct), "");
            table.Row(FieldSyntax.Quote(field.Name), string.Join(", ", field.Types), Count(field.Count), values, source + top);
        }

        table.Print(parse);

        static string Count(long? count) => count?.ToString("N0", CultureInfo.InvariantCulture) ?? "";

        static string Short(string value) =>
            value.Length > ValueLengthMax ? string.Concat(value.EnumerateRunes().Take(ValueLengthMax - 1)) + "…" : value;
    }
}
