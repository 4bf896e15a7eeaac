using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Admin;
using Massif.Analysis.Policies;
using Massif.Configuration;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif response try</c>.</summary>
internal static class TryCommand
{
    private const int MaxRows = 20;

    private static readonly JsonSerializerOptions JsonOptions = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var (name, subject) = (ContextCommands.NameArgument(), ContextCommands.SubjectArgument("the whole role or view"));
        var file = new Option<string>("--policy") { Description = "Use this file instead of the applied policy.", HelpName = "FILE" };
        var start = PastTime.Option("--since", "The start of the period. Default: 7d before its end.");
        var json = new Option<bool>("--json") { Description = "Print the result as one JSON object." };
        var command = new Command("try", "Show which past connections and logins a context would have blocked. Changes nothing.")
        {
            name, subject, file, start, PastTime.Option("--until", "The end of the period. Default: now."), json,
        };
        return command.Bind(async (parse, session, cancel) =>
        {
            var current = await PolicyOperations.ReadAsync(session, cancel);
            var (path, errors) = (parse.GetValue(file), new ConfigErrors());
            if (path is null && current.Revision == 0)
                throw Failure.NotDone("The domain has no response policy. To try a file, add: --policy FILE");
            var assets = await AssetOperations.ReadAsync(session.Cores, session.Home, cancel);
            if ((path is null ? current.Text : YamlDocument.ReadText(path, errors)) is not { } text
                || PolicyReader.Parse(path ?? "policy", text, assets, errors, path is null ? null : session.View)
                    is not { } policy)
                return Report.Errors(errors.Items, parse) ?? ExitCodes.Usage;

            var trial = new ContextTrial(policy, assets, TrialSources.Of(session.Cores)) { Until = TimeRange.Of(parse).Until };
            var since = parse.GetValue(start) ?? (trial.Until ?? DateTimeOffset.UtcNow).AddDays(-7);
            if (trial.Check(parse.GetValue(name)!, parse.GetValue(subject), since) is { } error) throw Failure.Invalid($"Error: {error}.");
            var result = await trial.RunAsync(parse.GetValue(name)!, parse.GetValue(subject), since, cancel);
            if (parse.GetValue(json)) Output.PrintJson(parse, JsonSerializer.SerializeToElement(result, JsonOptions));
            else Print(parse, result);
            foreach (var warning in result.Warnings) session.Say($"Warning: {warning}");
            ActiveContext[] tried = [new(parse.GetValue(name)!, parse.GetValue(subject))];
            foreach (var warning in await PolicyOperations.FindWarningsAsync(session, policy, tried, cancel)) session.Say(warning);
            return result.Failed ? ExitCodes.Failed : ExitCodes.Ok;
        }).WithExamples("massif response try web-taken", "massif response try account-taken alice --policy policy.yaml --since 30d");
    }

    private static void Print(ParseResult parse, TrialResult result)
    {
        var output = parse.InvocationConfiguration.Output;
        output.WriteLine(result.Summarize());
        foreach (var alarms in result.Alarms) output.WriteLine(Output.Printable(alarms.Summarize()));
        Table(new("COMMAND", "HITS"), result.Commands, PolicyEffect.MaxCommands, one => [$"{one.Action} {one.Target}", Count(one.Hits)]);
        Table(new("SOURCE", "DESTINATION", "PORT", "CONNECTIONS"), result.Connections, MaxRows, one =>
            [one.Source, one.Destination, one.FormatPort(), Count(one.Count)]);
        Table(new("ACCOUNT", "SOURCE", "HOST", "SERVICE", "LOGINS"), result.Logins, MaxRows, one =>
            [one.User, one.Source ?? "-", one.Host, one.Service, Count(one.Count)]);

        static string Count(long? count) => count is null ? "unknown" : Invariant($"{count:N0}");

        void Table<T>(TextTable table, IReadOnlyList<T> rows, int max, Func<T, Cell[]> cells)
        {
            if (rows.Count == 0) return;
            foreach (var row in rows.Take(max)) table.Row(cells(row));
            output.WriteLine();
            table.Print(parse);
            if (rows.Count > max) output.WriteLine($"--json lists {Count(rows.Count - max)} more.");
        }
    }
}
