namespace Massif.Contracts;

/// <summary>A period whose events must not be deleted.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Since">The start of the period.</param>
/// <param name="By">Who signed the decision.</param>
/// <param name="Time">The agreed time of that decision.</param>
/// <param name="Administrators">The administrators at that time. Only their keys count for lifting it early.</param>
public sealed record LegalHold(
    string Name, DateTimeOffset Since, string By, DateTimeOffset Time, IReadOnlyList<HoldAdministrator> Administrators)
{
    /// <summary>Gets the end of the period, exclusive. Absent if it also covers what arrives later.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Gets its channel. Absent for all.</summary>
    public string? Channel { get; init; }

    /// <summary>Gets why it was added. Absent if no reason was given.</summary>
    public string? Reason { get; init; }

    /// <summary>Gets the time from which any administrator can lift it. Absent if that always takes two.</summary>
    public DateTimeOffset? ProtectedUntil { get; init; }

    /// <summary>Gets whether the provider has added it to a tenant, whose keys then cannot lift it. Absent otherwise.</summary>
    public bool? IsImposed { get; init; }

    /// <summary>Gets the removed tenant whose events it keeps. Absent unless the default tenant has taken it over.</summary>
    public string? RemovedTenant { get; init; }

    /// <summary>Gets the erasures that were under way when it was added, and that continue. Absent if none were.</summary>
    public UnfinishedErasures? EarlierErasures { get; init; }

    /// <summary>Returns whether it covers a part of a period, including both ends.</summary>
    /// <param name="channel">The channel of the events; null if it is unknown, or if they have several.</param>
    /// <param name="first">Their earliest time, in nanoseconds since 1970 UTC.</param>
    /// <param name="last">Their latest time.</param>
    public bool Covers(string? channel, long first, long last) =>
        RemovedTenant is null && (Channel is null || channel is null || Channel == channel)
        && TimeOf(last) >= Since && !(TimeOf(first) >= Until);

    private static DateTimeOffset TimeOf(long time) => DateTimeOffset.UnixEpoch.AddTicks(time / TimeSpan.NanosecondsPerTick);
}

/// <summary>Erasures that are decided, but not done.</summary>
/// <param name="Entries">The indexes of their decisions in the ledger.</param>
/// <param name="Events">The number of their events that the cores have not refused.</param>
public sealed record UnfinishedErasures(IReadOnlyList<long> Entries, long Events);

/// <summary>An administrator who was appointed before a hold.</summary>
/// <param name="Id">The operator's ID at that time.</param>
/// <param name="Key">The fingerprint of the operator's key.</param>
public sealed record HoldAdministrator(string Id, string Key);

/// <summary>The legal holds that are in effect.</summary>
/// <param name="Holds">The holds, in the order in which they were added.</param>
/// <param name="Version">The number of changes so far.</param>
public sealed record HoldsResponse(IReadOnlyList<LegalHold> Holds, long Version);
