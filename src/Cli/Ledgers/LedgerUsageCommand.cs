using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Massif.Configuration;
using Massif.Ledger;

namespace Massif.Cli;

/// <summary><c>massif ledger usage</c>: the running time of containers.</summary>
internal static class LedgerUsageCommand
{
    // No relative times and no local ones: they would differ between the parties.
    private static readonly string[] TimeFormats = ["yyyy-MM-dd", "yyyy-MM-dd'T'HH:mm:ss.FFFFFFF'Z'", "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFzzz"];

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var by = new Option<string>("--by") { Description = "What each row stands for.", DefaultValueFactory = _ => "service" };
        by.AcceptOnlyFromAmong([.. Enum.GetValues<UsageGroup>().Select(group => YamlMap.Word(group))]);
        var month = TimeOption("--month", "YYYY-MM", "Count this calendar month, in UTC.", ["yyyy-MM"], "2026-12");
        const string Examples = "2026-12-01 or 2026-12-01T08:00:00Z";
        var from = TimeOption("--from", "TIME", "Count from this UTC date or RFC 3339 time. Default: the start.", TimeFormats, Examples);
        var until = TimeOption("--until", "TIME", "Count up to this date or time, exclusive. Default: the end.", TimeFormats, Examples);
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
            if (Has(month) && (Has(from) || Has(until))) result.AddError("Use either --month, or --from and --until.");
            if (TimeOf(result.GetResult(from), TimeFormats) >= TimeOf(result.GetResult(until), TimeFormats))
                result.AddError("--from must be before --until.");

            bool Has(Option option) => result.GetResult(option) is { Implicit: false };
        });
        return LedgerView.Bind(command, async (parse, ledger, cancel) =>
        {
            var first = Nanoseconds(parse.GetValue(month) ?? parse.GetValue(from));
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

    private static Option<DateTimeOffset?> TimeOption(string name, string form, string description, string[] formats, string examples) =>
        new(name)
        {
            Description = description,
            HelpName = form,
            CustomParser = result =>
            {
                var time = TimeOf(result, formats);
                if (time is null) result.AddError($"{name} must be like {examples}, in the years 1970 to 2099.");
                return time;
            },
        };

    private static DateTimeOffset? TimeOf(SymbolResult? result, string[] formats) =>
        result?.Tokens is [{ Value: var text }]
        && DateTimeOffset.TryParseExact(text, formats, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
        && time.UtcDateTime.Year is >= 1970 and < 2100
            ? time
            : null;

    private static long? Nanoseconds(DateTimeOffset? time) => (time - DateTimeOffset.UnixEpoch)?.Ticks * 100;
}
