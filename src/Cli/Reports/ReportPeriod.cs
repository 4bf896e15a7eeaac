using System.CommandLine;
using System.Globalization;
using Massif.Configuration;
using Massif.WebConsole;

namespace Massif.Cli;

/// <summary>The options that choose the period of a report.</summary>
/// <param name="days">Its default length.</param>
internal sealed class ReportPeriod(int days)
{
    private readonly Option<DateTimeOffset?> _since =
        PastTime.Option("--since", $"Start of the period. Default: {(days == 1 ? "one day" : $"{days} days")} before its end.");

    private readonly Option<DateTimeOffset?> _until = PastTime.Option("--until", "End of the period. Default: now.");
    private readonly Option<string> _month = new("--month")
    {
        Description = "A calendar month in UTC as the period: 2026-11, or last for the previous month.",
        HelpName = "MONTH",
    };

    /// <summary>Adds the options to a command.</summary>
    public void AddTo(Command command)
    {
        foreach (var option in new Option[] { _since, _until, _month }) command.Add(option);
        command.Validators.Add(result =>
        {
            if (Has(_month) && (Has(_since) || Has(_until))) result.AddError("--month cannot be combined with --since or --until.");

            bool Has(Option option) => result.GetResult(option)?.Tokens is [{ Value.Length: > 0 }];
        });
    }

    /// <summary>Returns the period, which is valid unless an error was added.</summary>
    public SearchSpan Read(ParseResult parse, ConfigErrors errors)
    {
        var now = DateTimeOffset.UtcNow;
        var (since, until, month) = (parse.GetValue(_since), parse.GetValue(_until) ?? now, parse.GetValue(_month));
        if (month == "last") month = now.AddMonths(-1).ToString("yyyy-MM", CultureInfo.InvariantCulture);
        if (DateTimeOffset.TryParseExact(month, "yyyy-M", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var first))
            (since, until) = (first, first < now ? first.AddMonths(1) : now);
        else if (month is not null) errors.Add("--month", 0, "", $"is {month}", "a month such as 2026-11, or last");
        if (until > now) until = now; // The heading must not claim a time that has not passed.
        var span = new SearchSpan(since ?? (until > DateTimeOffset.UnixEpoch ? until.AddDays(-days) : until), until);
        if (span.Since >= until || span.Since < DateTimeOffset.UnixEpoch)
            errors.Add(month is null ? "--since" : "--month", 0, "", "must be after 1970, in the past, and before --until");
        return span;
    }
}
