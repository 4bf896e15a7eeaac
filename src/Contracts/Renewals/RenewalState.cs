using System.Text.Json.Serialization;

namespace Massif.Contracts;

/// <summary>Why a core is renewed.</summary>
public enum RenewalReason
{
    /// <summary>Its slot has begun, or was missed.</summary>
    [JsonStringEnumMemberName("scheduled")]
    Scheduled,

    /// <summary>f + 1 cores have evidence of a fault.</summary>
    [JsonStringEnumMemberName("detected")]
    Detected,

    /// <summary>f + 1 cores suspect it.</summary>
    [JsonStringEnumMemberName("suspected")]
    Suspected,

    /// <summary>An administrator requested it.</summary>
    [JsonStringEnumMemberName("requested")]
    Requested,
}

/// <summary>The right of a warden to renew its core once.</summary>
/// <param name="Number">Identifies it. Later grants have higher numbers.</param>
/// <param name="Reason">Why it was granted.</param>
/// <param name="Granted">When it was granted, in agreed time.</param>
/// <param name="Deadline">After this time its permits are invalid, and an unfinished renewal is overdue.</param>
/// <param name="NewEpoch">The first epoch with the new keys. Absent until they are ordered.</param>
/// <param name="Finished">When the warden reported that the core has caught up. Absent until then.</param>
public sealed record RenewalGrant(
    long Number, RenewalReason Reason, DateTimeOffset Granted, DateTimeOffset Deadline, uint? NewEpoch = null,
    DateTimeOffset? Finished = null);

/// <summary>An accusation against the current keys of a core, on which f + 1 cores agree.</summary>
/// <param name="Time">When it was agreed.</param>
/// <param name="Causes">The kinds of fault or suspicion that f + 1 cores name. Empty if the accusers have different ones.</param>
public sealed record Accusation(DateTimeOffset Time, IReadOnlyList<string> Causes);

/// <summary>The renewal state of one core.</summary>
/// <param name="Core">Its ID.</param>
/// <param name="KeysSince">The first epoch with its current keys.</param>
public sealed record CoreRenewal(string Core, uint KeysSince)
{
    /// <summary>Gets when it got these keys or joined the schedule. Absent before the first cut.</summary>
    public DateTimeOffset? FreshAt { get; init; }

    /// <summary>Gets its unfinished renewal, whose deadline may have passed.</summary>
    public RenewalGrant? Grant { get; init; }

    /// <summary>Gets its last finished renewal.</summary>
    public RenewalGrant? Last { get; init; }

    /// <summary>Gets the number of its finished renewals.</summary>
    public long Renewals { get; init; }

    /// <summary>Gets the number of grants since its last finished renewal.</summary>
    public int Attempts { get; init; }

    /// <summary>Gets when an administrator requested a renewal that has not been granted yet.</summary>
    public DateTimeOffset? Requested { get; init; }

    /// <summary>Gets its proven faults.</summary>
    public Accusation? Detected { get; init; }

    /// <summary>Gets the latest suspicion, which may have expired.</summary>
    public Accusation? Suspected { get; init; }

    /// <summary>Gets its recent grants after an accusation, which count against the rate limits.</summary>
    public IReadOnlyList<RenewalGrant> Reactive { get; init; } = [];

    /// <summary>Gets whether the alarm for an overdue renewal has been raised.</summary>
    public bool Alarmed { get; init; }
}

/// <summary>The agreed state of renewals.</summary>
/// <param name="Epoch">The current epoch.</param>
/// <param name="Version">Rises with every change.</param>
/// <param name="Cores">The cores that have a warden.</param>
public sealed record RenewalState(uint Epoch, long Version, IReadOnlyList<CoreRenewal> Cores)
{
    /// <summary>Returns the state of a core; null if it has no warden.</summary>
    public CoreRenewal? Find(string core) => Cores.FirstOrDefault(one => one.Core == core);
}
