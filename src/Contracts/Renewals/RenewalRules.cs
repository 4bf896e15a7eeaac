using Massif.Domain;

namespace Massif.Contracts;

/// <summary>Decides who may be renewed when (W1 to W7, W11). Cores apply it in agreed time; clients use it to predict them.</summary>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="state">The agreed state.</param>
public sealed class RenewalRules(DomainDescription domain, RenewalState state)
{
    /// <summary>The most grants that administrators can request for one core in a period (W5).</summary>
    public const int RequestsPerPeriod = 3;

    private const int DetectionsPerPeriod = 2;
    private const int GraceSlots = 3; // A core that is due can have to wait for others.

    private readonly RenewalSchedule? _schedule = RenewalSchedule.Of(domain);

    /// <summary>Gets the period and the slot, which is also the time that a grant lasts.</summary>
    public RecoverySchedule Settings { get; } = domain.Recovery ?? RecoverySchedule.Default;

    /// <summary>Returns whether a core has a grant that has neither finished nor expired.</summary>
    public static bool IsAway(CoreRenewal core, DateTimeOffset now) => now <= core.Grant?.Deadline;

    /// <summary>Returns the start of the first slot that a core has not used, which can be in the past; null without one.</summary>
    public DateTimeOffset? NextSlot(CoreRenewal core) => core.FreshAt is { } fresh ? _schedule?.NextSlot(core.Core, fresh) : null;

    /// <summary>Returns the time after which a core's renewal is overdue; null if none is expected.</summary>
    public DateTimeOffset? OverdueAfter(CoreRenewal core)
    {
        if (core.Grant is { } grant) return core.Attempts > 1 ? grant.Granted : grant.Deadline;
        DateTimeOffset?[] due = [NextSlot(core), core.Requested, _schedule is null ? null : core.Detected?.Time];
        return due.Min() + (Settings.Slot * GraceSlots);
    }

    /// <summary>Returns whether a suspicion is in force. It lasts for two slots.</summary>
    public bool IsSuspected(CoreRenewal core, DateTimeOffset now) => now < core.Suspected?.Time + (Settings.Slot * 2);

    /// <summary>Returns why a core is due for a new grant; null if it is not.</summary>
    public RenewalReason? ReasonFor(CoreRenewal core, DateTimeOffset now)
    {
        if (IsAway(core, now)) return null;
        if (core.Requested is not null) return RenewalReason.Requested;
        if (_schedule is null) return null;
        var isScheduled = now >= (core.Grant is { } expired ? expired.Deadline + Backoff(core.Attempts) : NextSlot(core));
        if (core.Detected is not null && (isScheduled || Count(core, RenewalReason.Detected, now - Settings.Every) < DetectionsPerPeriod))
            return RenewalReason.Detected;
        if (isScheduled) return core.Grant?.Reason ?? RenewalReason.Scheduled;
        if (core.Grant is not null) return null;
        return IsSuspected(core, now) && Count(core, RenewalReason.Suspected, now - Settings.Every) == 0 && IsReserveFree(now)
            ? RenewalReason.Suspected
            : null;
    }

    /// <summary>Returns until when a core's requested renewals are used up; null if another can be requested.</summary>
    public DateTimeOffset? RequestsBlockedUntil(CoreRenewal core, DateTimeOffset now) =>
        Count(core, RenewalReason.Requested, now - Settings.Every) < RequestsPerPeriod
            ? null
            : core.Reactive.Where(grant => grant.Reason == RenewalReason.Requested).ElementAt(^RequestsPerPeriod).Granted + Settings.Every;

    /// <summary>Returns why a core that is due has to wait, or null.</summary>
    /// <param name="core">The core.</param>
    /// <param name="now">The time.</param>
    /// <param name="down">The cores that are known to be down.</param>
    public string? Blocker(CoreRenewal core, DateTimeOffset now, IEnumerable<string> down)
    {
        var away = state.Cores.Where(other => IsAway(other, now)).Select(other => other.Core).ToList();
        if (away.Count >= Math.Max(1, domain.Quorums.Recovering)) return $"waiting for the renewal of {string.Join(", ", away)}";
        // Otherwise a release that does not start would take out one core after the other.
        var missing = state.Cores.Where(other => other.Grant is not null).Select(other => other.Core).Union(down).ToList();
        return missing.Contains(core.Core) || missing.Count < domain.Quorums.Faults + domain.Quorums.Recovering
            ? null
            : $"no further core can be spared; down or not fully renewed: {string.Join(", ", missing)}";
    }

    private static int Count(CoreRenewal core, RenewalReason reason, DateTimeOffset since) =>
        core.Reactive.Count(grant => grant.Reason == reason && grant.Granted >= since);

    private TimeSpan Backoff(int attempts) =>
        TimeSpan.FromTicks(Math.Min(Settings.Every.Ticks, Settings.Slot.Ticks << Math.Min(attempts - 1, 16)));

    private bool IsReserveFree(DateTimeOffset now)
    {
        var reserve = _schedule!.ReserveOf(now);
        return now >= reserve
            && state.Cores.Sum(core => Count(core, RenewalReason.Suspected, reserve)) < domain.Quorums.Faults
            && !state.Cores.Any(core => core.Grant is null && now >= NextSlot(core) && now <= OverdueAfter(core));
    }
}
