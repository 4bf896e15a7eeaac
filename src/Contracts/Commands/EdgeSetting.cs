using System.Globalization;

namespace Massif.Contracts;

/// <summary>The settings of an edge that a command can change for some time.</summary>
public static class EdgeSetting
{
    /// <summary>The lowest severity of events that the edge keeps.</summary>
    public const string Verbosity = "verbosity";

    /// <summary>The most events of one source in a second.</summary>
    public const string Rate = "rate";

    /// <summary>A condition: events that meet it are dropped.</summary>
    public const string Filter = "filter";

    /// <summary>The parsers that are switched off.</summary>
    public const string Parser = "parser";

    /// <summary>What each of them is, for people.</summary>
    public const string Description =
        "The setting to override: verbosity (lowest severity to keep, such as warning), rate (maximum events per second per source), " +
        "filter (condition for events to drop), or parser (name of a parser to disable).";

    private const int RateMax = 1_000_000;

    /// <summary>The longest time for which a command changes a setting: some settings drop events.</summary>
    public static readonly TimeSpan LengthMax = TimeSpan.FromDays(1);

    /// <summary>Gets all names.</summary>
    public static IReadOnlyList<string> Names { get; } = [Verbosity, Rate, Filter, Parser];

    /// <summary>Gets the severities of syslog. The place of each is its number (RFC 5424 section 6.2.1): the highest comes first.</summary>
    public static IReadOnlyList<string> Severities { get; } =
        ["emergency", "alert", "critical", "error", "warning", "notice", "informational", "debug"];

    /// <summary>Returns the number of a severity; -1 if there is none with this name.</summary>
    public static int SeverityOf(string name) => Severities.ToList().IndexOf(name);

    /// <summary>Returns the value of <see cref="Rate"/>, in events per second; null if it is none.</summary>
    public static int? RateOf(string value) =>
        int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var rate) && rate is >= 1 and <= RateMax ? rate : null;

    /// <summary>
    /// Returns why a setting cannot have a value; null if it can. This does not read conditions, and does not know the parsers of edges.
    /// </summary>
    public static string? RefusalOf(string setting, string value) => setting switch
    {
        Verbosity when SeverityOf(value) < 0 => $"{Verbosity} cannot be \"{value}\", only one of {string.Join(", ", Severities)}",
        Rate when RateOf(value) is null => string.Create(
            CultureInfo.InvariantCulture, $"{Rate} cannot be \"{value}\", only a number of events per second from 1 to {RateMax}"),
        _ when Names.Contains(setting) => null,
        _ => $"edges have no setting {setting}",
    };
}

/// <summary>What a command can ask an edge.</summary>
public static class EdgeQuestion
{
    /// <summary>Which addresses it blocks.</summary>
    public const string Blocks = "blocks";

    /// <summary>What its own limits are.</summary>
    public const string Limits = "limits";

    /// <summary>Who sends events to it.</summary>
    public const string Sources = "sources";

    /// <summary>What each of them is, for people.</summary>
    public const string Description =
        "What to query: blocks (currently blocked addresses), limits (never-block list and other limits), or sources (event senders).";

    /// <summary>Gets all names.</summary>
    public static IReadOnlyList<string> Names { get; } = [Blocks, Limits, Sources];
}
