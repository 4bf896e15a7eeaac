using Massif.Configuration;
using static System.FormattableString;

namespace Massif.Domain;

/// <summary>When each core is renewed (W1). It follows from the description alone, so cores and wardens compute the same times.</summary>
/// <remarks>
/// Periods count from 1970. A period is divided into equal turns, one for each group of k cores. A turn begins with the slot of its group.
/// The time from the middle of the slot to the end of the turn is the reserve for suspected cores.
/// </remarks>
public sealed class RenewalSchedule
{
    private readonly DomainDescription _domain;
    private readonly long _period;
    private readonly long _turn;

    private RenewalSchedule(DomainDescription domain, RecoverySchedule settings)
    {
        (_domain, Settings, _period) = (domain, settings, settings.Every.Ticks);
        _turn = _period / Turns(domain.Replicas.Count, domain.Quorums.Recovering);
    }

    /// <summary>Gets the period and the length of a slot.</summary>
    public RecoverySchedule Settings { get; }

    /// <summary>Returns the schedule of a domain; null if its cores are renewed only on an administrator's request.</summary>
    public static RenewalSchedule? Of(DomainDescription domain) =>
        domain is { Recovery: { } settings, Quorums.Recovering: > 0 } ? new(domain, settings) : null;

    /// <summary>Returns why the slots of all cores do not fit into the period, or null. With k = 0 there are no slots.</summary>
    public static string? Validate(RecoverySchedule settings, int cores, int recovering) =>
        recovering > 0 && settings.Slot * Turns(cores, recovering) is var needed && needed > settings.Every
            ? Invariant($"{cores} cores with k = {recovering} and slots of {YamlMap.DurationText(settings.Slot)} need a period of ")
                + $"at least {YamlMap.DurationText(needed)}, but every is {YamlMap.DurationText(settings.Every)}"
            : null;

    /// <summary>Returns the start of a core's first slot after a time.</summary>
    public DateTimeOffset NextSlot(string core, DateTimeOffset after)
    {
        var group = _domain.Replicas.TakeWhile(other => other.Id != core).Count() / _domain.Quorums.Recovering;
        return after.AddTicks(_period - ((IntoPeriod(after) - (group * _turn) + _period) % _period));
    }

    /// <summary>Returns the start of the reserve in the turn that contains a time.</summary>
    public DateTimeOffset ReserveOf(DateTimeOffset time) => time.AddTicks((Settings.Slot.Ticks / 2) - (IntoPeriod(time) % _turn));

    private static int Turns(int cores, int recovering) => (cores + recovering - 1) / recovering;

    private long IntoPeriod(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Ticks % _period;
}
