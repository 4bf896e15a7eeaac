using System.Globalization;

namespace Massif.Client;

/// <summary>Why a search may have missed recent events.</summary>
public enum SearchLagReason
{
    /// <summary>The cores have agreed on events that too few archives have stored.</summary>
    ArchiveBehind,

    /// <summary>The cores cannot reach consensus, so events may be waiting at the edges.</summary>
    NoQuorum,

    /// <summary>Too few cores reported the end of their feed.</summary>
    Unknown,
}

/// <summary>A warning that the end of a search's time range may be incomplete.</summary>
/// <param name="Reason">The reason.</param>
/// <param name="Events">How many events were not searched, whether or not they match; null if unknown.</param>
public sealed record SearchLag(SearchLagReason Reason, long? Events = null)
{
    /// <summary>Gets the warning as text.</summary>
    public string Message => Reason switch
    {
        SearchLagReason.ArchiveBehind => "The archive is behind: " + Events switch
        {
            null => "recent events were not searched.",
            1 => "1 recent event was not searched.",
            _ => string.Create(CultureInfo.InvariantCulture, $"{Events:N0} recent events were not searched."),
        },
        SearchLagReason.NoQuorum => "Recent events may be missing: the cores cannot reach consensus on new events.",
        _ => "Recent events may be missing: too few cores responded to confirm that the archive is up to date.",
    };
}
