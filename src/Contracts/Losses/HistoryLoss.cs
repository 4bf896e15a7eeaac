using System.Globalization;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A part of the history that is missing.</summary>
/// <param name="Channel">A channel with its own files, empty for the other channels, <c>*</c> for all, or <c>#seals</c>.</param>
/// <param name="First">The first feed position; for seals, the first index in the ledger.</param>
/// <param name="Last">The last one. Both are 0 for a period that has no positions.</param>
/// <param name="Since">The start of its period.</param>
/// <param name="Until">The end of its period, inclusive.</param>
public sealed record HistoryLoss(string Channel, ulong First, ulong Last, DateTimeOffset Since, DateTimeOffset Until)
{
    /// <summary>Stands for the events of every channel.</summary>
    public const string AllChannels = "*";

    /// <summary>Stands for the ledger's seals. Their events can still be searched, but not proved.</summary>
    public const string Seals = "#seals";

    /// <summary>Gets the number of its events. Absent if unknown.</summary>
    public long? Events { get; init; }

    /// <summary>Gets the only tenant that lacks it. Absent if all do.</summary>
    public string? Tenant { get; init; }

    /// <summary>Returns what is wrong with its values; null if they are valid.</summary>
    public string? FindError()
    {
        if (Channel is not ("" or AllChannels or Seals) && !Person.IsChannel(Channel)) return "a channel name is invalid";
        if (Tenant is not null && (!DomainNames.IsValid(Tenant) || Channel == Seals)) return "a tenant is invalid";
        if (First > Last || Last >= long.MaxValue) return "a range of positions is invalid";
        if (Since > Until || Until == DateTimeOffset.MaxValue) return "a period is invalid";
        return Events < 0 ? "a number of events is negative" : null;
    }

    /// <summary>Returns whether it concerns a channel, the empty name of the shared channels, or <see cref="Seals"/>.</summary>
    public bool Concerns(string channel) => Channel == channel || (Channel == AllChannels && channel != Seals);

    /// <summary>Returns it as a phrase, such as "12 events of channel web from TIME to TIME".</summary>
    public string Describe()
    {
        var events = Events is { } count ? count.ToString("N0", CultureInfo.InvariantCulture) + " events" : "events";
        var what = Channel switch
        {
            Seals => "the ledger's seals",
            "" or AllChannels => events,
            _ => $"{events} of channel {Channel}",
        };
        return string.Create(CultureInfo.InvariantCulture, $"{what} from {Since.UtcDateTime:s}Z to {Until.UtcDateTime:s}Z");
    }
}
