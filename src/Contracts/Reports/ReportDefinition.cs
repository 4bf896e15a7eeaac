using System.Globalization;
using System.Text.Json.Serialization;
using Massif.Configuration;

namespace Massif.Contracts;

/// <summary>The period that a scheduled report covers, in UTC.</summary>
public enum ReportInterval
{
    /// <summary>A calendar day.</summary>
    [JsonStringEnumMemberName("day")]
    Day,

    /// <summary>Monday to Sunday.</summary>
    [JsonStringEnumMemberName("week")]
    Week,

    /// <summary>A calendar month.</summary>
    [JsonStringEnumMemberName("month")]
    Month,
}

/// <summary>The format of a report's file.</summary>
public enum ReportFormat
{
    /// <summary>One document without scripts.</summary>
    [JsonStringEnumMemberName("html")]
    Html,

    /// <summary>Comma-separated values.</summary>
    [JsonStringEnumMemberName("csv")]
    Csv,
}

/// <summary>What a scheduled report shows, and when and where it is sent.</summary>
/// <param name="Name">Its unique name.</param>
/// <param name="Every">The period that each report covers.</param>
/// <param name="Minute">When it is sent, in minutes after the end of the period.</param>
/// <param name="Format">The format of the attachment.</param>
/// <param name="Output">The mail output that sends it.</param>
/// <param name="Dashboard">The name of the dashboard. Absent for a search.</param>
/// <param name="Search">The query. Absent for a dashboard.</param>
/// <param name="To">The recipients, separated by commas. Absent for those of the output.</param>
/// <param name="Filter">A condition for all panels of the dashboard. Absent for none.</param>
/// <param name="Columns">The fields of the events that the search finds, separated by commas. Absent for the usual ones.</param>
public sealed record ReportDefinition(
    string Name, ReportInterval Every, int Minute, ReportFormat Format, string Output, string? Dashboard = null, string? Search = null,
    string? To = null, string? Filter = null, string? Columns = null)
{
    /// <summary>The default time of day, which leaves late events some hours to arrive.</summary>
    public const string DefaultTime = "06:00";

    private const int MinutesPerDay = 24 * 60, MaxName = 64, MaxSearch = 2_000, MaxRecipients = 1_000, MaxColumnText = 1_000;

    /// <summary>Returns the minutes since midnight of a time such as 06:00; null for any other text.</summary>
    public static int? ParseTime(string text) =>
        TimeOnly.TryParseExact(text, ["H:mm", "H:mm:ss"], CultureInfo.InvariantCulture, DateTimeStyles.AllowWhiteSpaces, out var time)
        && !text.TrimStart().StartsWith("24", StringComparison.Ordinal) // Cores of earlier releases refuse it.
            ? (time.Hour * 60) + time.Minute
            : null;

    /// <summary>Returns why it is invalid; null if it is not. The syntax of the search is checked by whoever runs it.</summary>
    public string? Check() => this switch
    {
        _ when !Person.IsName(Name) => $"the name of a report must have {Person.NameForm}",
        _ when !Enum.IsDefined(Every) || !Enum.IsDefined(Format) => "the interval or the format is unknown",
        { Minute: < 0 or >= MinutesPerDay } => "the time must be between 00:00 and 23:59",
        _ when !IsShortName(Output) => "the name of the output is invalid",
        _ when Dashboard is null == Search is null => "a report has either a dashboard or a search",
        { Dashboard: { } dashboard } when !IsShortName(dashboard) => "the name of the dashboard is invalid",
        { Search.Length: > MaxSearch } => "the search must have at most 2,000 characters",
        { Filter: not null, Dashboard: null } => "only a dashboard has a filter",
        { Filter.Length: > MaxSearch } => "the filter must have at most 2,000 characters",
        { Columns: not null, Search: null } => "only a search has columns",
        { Columns.Length: > MaxColumnText } => "the columns must have at most 1,000 characters",
        { To: { } to } when to.Length > MaxRecipients || MailAddresses.Parse(to) is null =>
            $"the recipients must be {MailAddresses.ListForm}, in at most 1,000 characters",
        _ => null,
    };

    /// <summary>Returns when it is sent, in words.</summary>
    public string DescribeTime()
    {
        var day = Every switch { ReportInterval.Day => "daily", ReportInterval.Week => "Mondays", _ => "on the 1st" };
        return FormattableString.Invariant($"{day} at {Minute / 60:00}:{Minute % 60:00} UTC");
    }

    /// <summary>Returns what it shows, without the query, which can quote events.</summary>
    public string DescribeContent()
    {
        var content = Dashboard is null ? "a search" : $"dashboard {Dashboard}";
        return $"{content}{(Filter is null ? "" : " with a filter")} as {YamlMap.Word(Format)}";
    }

    /// <summary>Returns when the period that ends at a time is sent.</summary>
    public DateTimeOffset RunOf(DateTimeOffset end) => end.AddMinutes(Minute);

    /// <summary>Returns the end of the first period that is sent after a time.</summary>
    public DateTimeOffset FirstEndAfter(DateTimeOffset time)
    {
        var day = new DateTimeOffset(time.AddMinutes(-Minute).UtcDateTime.Date, TimeSpan.Zero);
        var start = Every switch
        {
            ReportInterval.Day => day,
            ReportInterval.Week => day.AddDays(-(((int)day.DayOfWeek + 6) % 7)),
            _ => day.AddDays(1 - day.Day),
        };
        return Shift(start, 1);
    }

    /// <summary>Returns the time that is some periods later.</summary>
    public DateTimeOffset Shift(DateTimeOffset time, int periods) => Every switch
    {
        ReportInterval.Day => time.AddDays(periods),
        ReportInterval.Week => time.AddDays(7 * periods),
        _ => time.AddMonths(periods),
    };

    /// <summary>Returns the number of periods from the end of one to the end of another.</summary>
    public int Distance(DateTimeOffset from, DateTimeOffset to) => Every switch
    {
        ReportInterval.Day => (to - from).Days,
        ReportInterval.Week => (to - from).Days / 7,
        _ => (12 * (to.Year - from.Year)) + to.Month - from.Month,
    };

    private static bool IsShortName(string name) =>
        name.Length is > 0 and <= MaxName && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_' or '.');
}
