using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Ledger;

namespace Massif.Cli;

/// <summary><c>massif ledger usage</c>: the running time of containers.</summary>
internal static class LedgerUsageCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var by = new Option<string>("--by") { Description = "What each row stands for.", DefaultValueFactory = _ => "service" };
        by.AcceptOnlyFromAmong([.. Enum.GetValues<UsageGroup>().Select(group => YamlMap.Word(group))]);
        var month = new Option<DateTimeOffset?>("--month")
        {
            Description = "Count this calendar month, in UTC.",
            HelpName = "YYYY-MM",
            CustomParser = result =>
            {
                if (UserTime.Parse($"{result.Tokens[0].Value}-01", default) is { Year: >= 1970 and < 2100 } time) return time;
                result.AddError("--month must be like 2026-12, in the years 1970 to 2099.");
                return null;
            },
        };
        var from = PastTime.Option("--since", "Count from this time. Parties that compare results need absolute times.", "--from");
        var until = PastTime.Option("--until", "Count up to this time, exclusive. Default: the end.");
        var json = new Option<bool>("--json") { Description = "Print one JSON object." };
        var csv = new Option<bool>("--csv") { Description = "Print comma-separated values." };
        var command = new Command(
            "usage",
            "Add up how long containers ran, without pauses, from the records that edges have signed. Every copy of the ledger gives " +
            "the same output for the same --size. Exits with 1 if there are no records, or if some may be missing.")
        {
            by, month, from, until, json, csv,
        };
        var records = new RecordOptions(command);
        command.Validators.Add(result =>
        {
            if (Has(json) && Has(csv)) result.AddError("Use either --json or --csv.");
            if (Has(month) && (Has(from) || Has(until))) result.AddError("Use either --month, or --since and --until.");

            bool Has(Option option) => result.GetResult(option) is { Implicit: false };
        });
        return LedgerView.Bind(command, async (parse, ledger, cancel) =>
        {
            var first = Nanoseconds(parse.GetValue(month) ?? TimeRange.Of(parse).Since);
            var end = Nanoseconds(parse.GetValue(month)?.AddMonths(1) ?? parse.GetValue(until)) ?? long.MaxValue;
            var reader = await records.OpenAsync(parse, ledger, cancel);
            var group = Enum.Parse<UsageGroup>(parse.GetValue(by)!, ignoreCase: true);
            var usage = await ContainerUsage.ComputeAsync(reader, group, first ?? 0, end, cancel);
            if (usage is { Keys.Count: 0, Problems.Count: 0 })
            {
                ledger.Say("The ledger has no container records. Set ledger: {channel: NAME} in the containers input of an edge.");
                return ExitCodes.Failed;
            }

            if (first >= usage.Until)
            {
                ledger.Say($"The period begins after the last entry, which is from {Events.Rfc3339.ToString(reader.Time)}.");
                return ExitCodes.Failed;
            }

            var printer = new UsagePrinter(parse, usage, reader.Head, group, first, records.ChannelsOf(parse));
            if (parse.GetValue(json)) printer.PrintJson();
            else if (parse.GetValue(csv)) printer.PrintCsv(ledger.Say);
            else printer.PrintText();
            return usage.Problems.Count == 0 ? ExitCodes.Ok : ExitCodes.Failed;
        }).WithExamples("massif ledger usage --month 2026-12", "massif ledger usage --by container --size 52817 --csv");
    }

    private static long? Nanoseconds(DateTimeOffset? time) => time?.UtcDateTime.Year is < 1970 or > 2100
        ? throw Failure.Invalid("The period must be in the years 1970 to 2100.")
        : (time - DateTimeOffset.UnixEpoch)?.Ticks * 100;
}
