using System.Security.Cryptography;
using System.Text;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Replicated.Reports;

/// <summary>The stored reports of a tenant.</summary>
/// <param name="Reports">The reports, oldest first.</param>
/// <param name="Version">The number of changes so far.</param>
public sealed record ReportState(IReadOnlyList<ScheduledReport> Reports, long Version);

/// <summary>Where a schedule stood before a period was finished.</summary>
/// <param name="At">The agreed time at which the period was finished.</param>
/// <param name="Next">The end of the first period that was open until then.</param>
/// <param name="Dropped">The reports that were given up until then.</param>
public sealed record ReportStep(DateTimeOffset At, DateTimeOffset Next, long Dropped);

/// <summary>A schedule and how far it has got.</summary>
/// <param name="Definition">The schedule.</param>
/// <param name="Creator">The signer of the definition.</param>
/// <param name="Began">The agreed time from which its periods count. It is part of each ID, so a period after a time reset is new.</param>
/// <param name="Next">The end of the first period that is neither sent nor counted as dropped.</param>
/// <param name="Dropped">The reports that were given up.</param>
/// <param name="LastSent">When the last delivery was recorded.</param>
/// <param name="Requested">The end of an extra period that somebody has asked for.</param>
/// <param name="Error">The error of the last attempt.</param>
/// <param name="Steps">Its last steps, oldest first, which a time reset can undo.</param>
/// <param name="Stopped">True once its creator has lost the right to schedule it, from <see cref="Feature.Accounts"/> on.</param>
public sealed record ScheduledReport(
    ReportDefinition Definition, string Creator, DateTimeOffset Began, DateTimeOffset Next, long Dropped = 0,
    DateTimeOffset? LastSent = null, DateTimeOffset? Requested = null, string? Error = null,
    IReadOnlyList<ReportStep>? Steps = null, bool? Stopped = null)
{
    // The backlog after a jump of the clock, and 25 more periods until somebody resets the time.
    private const int MaxSteps = ReportApi.MaxBacklog + 25;

    /// <summary>Returns how many of the periods that are due at a time exceed the backlog.</summary>
    internal int SkippedAt(DateTimeOffset now) =>
        Math.Max(0, Definition.Distance(Next, Definition.FirstEndAfter(now)) - ReportApi.MaxBacklog);

    /// <summary>Returns the period to send at a time: a requested one, or else the oldest of the backlog. Null if none is due.</summary>
    internal DueReport? DueAt(DateTimeOffset now, DomainDescription domain)
    {
        var skipped = Requested is null ? SkippedAt(now) : 0;
        var until = Requested ?? Definition.Shift(Next, skipped);
        if (Requested is null && Definition.RunOf(until) > now) return null;
        return new(IdOf(until, domain), domain.Tenant.Name, Definition, Definition.Shift(until, -1), until, skipped, Error);
    }

    /// <summary>Returns whether a time is the end of a period that is due and not yet sent.</summary>
    internal bool IsWaiting(DateTimeOffset until, DateTimeOffset now) => until == Requested
        || (until >= Next && until < Definition.FirstEndAfter(now) && until == Definition.Shift(Next, Definition.Distance(Next, until)));

    internal string IdOf(DateTimeOffset until, DomainDescription domain)
    {
        var period = FormattableString.Invariant(
            $"{domain.Name} {domain.Tenant.Name} {Definition.Name} {Began.UtcTicks} {until.UtcTicks}");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(period)).AsSpan(0, 16));
    }

    /// <summary>Returns it after an attempt for a period that was waiting.</summary>
    internal ScheduledReport After(ReportPost post, DateTimeOffset now)
    {
        var next = this with { Error = post.Error };
        if (post.Outcome == ReportOutcome.Failed) return next;
        next = post.Outcome == ReportOutcome.Sent ? next with { LastSent = now } : next with { Dropped = Dropped + 1 };
        if (post.Until == Requested) return next with { Requested = null };
        var until = post.Until.ToUniversalTime();
        return next with
        {
            Next = Definition.Shift(until, 1),
            Dropped = next.Dropped + Definition.Distance(Next, until),
            Steps = [.. (Steps ?? []).TakeLast(MaxSteps - 1), new(now, Next, Dropped)],
        };
    }

    /// <summary>Returns it without the steps after a time, which only a wrong clock can have caused.</summary>
    internal ScheduledReport Before(DateTimeOffset now) => Steps?.FirstOrDefault(step => step.At > now) is { } wrong
        ? this with { Began = now, Next = wrong.Next, Dropped = wrong.Dropped, Steps = [.. Steps.Where(step => step.At <= now)] }
        : this;
}
