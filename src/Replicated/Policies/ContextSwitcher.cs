using Massif.Analysis.Policies;
using Massif.Cep;
using Massif.Contracts;
using Massif.Replicated.Alarms;

namespace Massif.Replicated.Policies;

/// <summary>Starts and ends the contexts of one policy (rules X1 to X5 in docs/internals/protocols/policies.md).</summary>
internal sealed class ContextSwitcher(PolicyState state, ResponsePolicy policy, AlarmTriage triage, ContextLog log)
{
    /// <summary>The maximum number of contexts started by live alarms, by replayed alarms, by analysts and by operators each.</summary>
    private const int MaxActive = 64;

    private const int MaxAlarms = 16, MaxDismissed = 1_024, StartsPerSubject = 4;

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    public PolicyTriggers Triggers { get; } = new(policy);

    /// <summary>Gets when a context next starts or ends by itself.</summary>
    public DateTimeOffset? NextChange => state.Contexts.Select(running => running.Until)
        .Concat(policy.Contexts.Select(context => context.Hours?.NextChange(state.Now))).Min();

    public void OnAlarm(Alarm alarm, bool isReplayed)
    {
        if (!Triggers.Uses(alarm.RuleId) || alarm.Process is { CameTrue: true }) return;
        var id = alarm.Id.ToString();
        if (alarm.Process is { IsWithdrawn: true })
        {
            DropAlarms(known => known == id, "cause.withdrawn");
            return;
        }

        if (!alarm.CanReact) return;
        if (IsClosed(id)) return;
        foreach (var context in Triggers.Match(alarm))
        {
            var subject = context.About?.FindSubject(alarm.Target is { } target ? [target, .. alarm.Key] : [.. alarm.Key]);
            if (context.About is { } group && subject is null) Skip(new(context.Name), id, "cause.no_subject", group.Name);
            else if (!state.Dismissed.Contains(new(context.Name, id))) Trigger(context, new(context.Name, subject), id, isReplayed);
        }
    }

    /// <summary>Returns whether the rule that started a context can only propose it under this policy.</summary>
    public bool NeedsApproval(RunningContext running) =>
        running.Rule is { } rule && Triggers.Of(rule).All(context => context.Name != running.Key.Name || context.NeedsApproval);

    /// <summary>Returns the context that a user's request means, with its subject in canonical form.</summary>
    public ActiveContext KeyOf(ContextSwitch request) =>
        new(request.Context, request.Subject is { } text ? policy.FindContext(request.Context)?.About?.FindSubject(text) : null);

    /// <summary>Returns why a request is invalid; null if it is valid.</summary>
    public string? Validate(ContextSwitch request, bool isTrusted)
    {
        if (policy.CheckStart(request.Context, request.Subject) is { } error) return error;
        if (!request.Start) return Select(request).Count == 0 ? $"the context {request.Context} is not active" : null;
        if (Find(KeyOf(request)) is { } running)
        {
            if (!isTrusted) return "it has already been started; only an operator can change it";
            if (running.Rule is null || request.Seconds is null) return null;
        }

        var longest = policy.FindContext(request.Context)!.Duration;
        if (!isTrusted && DurationOf(request) > longest) return $"an analyst can propose it for at most {CommandRequest.Shown(longest)}";
        return state.Contexts.Count(one => one is { Rule: null, IsScheduled: false } && one.AwaitsApproval != isTrusted) >= MaxActive
            ? $"users have already started {MaxActive} contexts; end some first"
            : null;
    }

    public Change Describe(ContextSwitch request)
    {
        var key = KeyOf(request);
        if (!request.Start) return (request with { Subject = key.Subject }).Describe();
        var code = Find(key) is not { } running ? "context.started" : running.AwaitsApproval ? "context.approved" : "context.extended";
        return ContextLog.Describe(code, key)
            .With(("seconds", DurationOf(request)), ("mode", policy.IsEnforced ? null : "simulated"), ("reason", request.Reason));
    }

    public void Apply(ContextSwitch request, string by, bool isTrusted)
    {
        state.Invalidate();
        if (request.Start)
        {
            var running = Find(KeyOf(request)) ?? Add(new() { Key = KeyOf(request), Since = state.Now, By = by });
            (running.By, running.Until) = (by, state.Now + DurationOf(request));
            (running.AwaitsApproval, running.Reissues) = (!isTrusted, isTrusted);
            if (request.Seconds is not null) running.Rule = null;
            if (!isTrusted) Record("context.proposed", running.Key);
            return;
        }

        foreach (var running in Select(request))
        {
            state.Contexts.Remove(running);
            state.Dismissed.AddRange(running.Alarms.Select(alarm => new DismissedAlarm(request.Context, alarm)));
        }

        state.Dismissed.RemoveRange(0, Math.Max(0, state.Dismissed.Count - MaxDismissed));
    }

    /// <summary>Ends the contexts that no longer apply, and starts those whose hours have come.</summary>
    public void Update()
    {
        DropAlarms(IsClosed, "cause.alarm_closed");
        foreach (var running in state.Contexts.ToList())
        {
            if (running.Until <= state.Now) End(running, running.AwaitsApproval ? "cause.not_approved" : "cause.context_expired");
            else if (!IsDefined(running)) End(running, "cause.context_changed");
        }

        if (HasPermanentProhibitions()) Schedule(new(ResponsePolicy.Always), null);
        foreach (var context in policy.Contexts.Where(context => context.Hours?.Contains(state.Now) == true))
            Schedule(new(context.Name), context.Hours!.NextChange(state.Now));
    }

    private void Trigger(PolicyContext context, ActiveContext key, string alarm, bool isReplayed)
    {
        var running = Find(key, isReplayed);
        var replacesProposal = running is { AwaitsApproval: true, Rule: null } && !context.NeedsApproval;
        if (running is not null && !replacesProposal)
        {
            Join(running, context, alarm);
            return;
        }

        state.Starts.RemoveAll(start => start.Time + Minute <= state.Now);
        var peers = state.Contexts.FindAll(one => one.Rule is not null && one.IsReplayed == isReplayed);
        var isFull = peers.Count >= MaxActive || peers.Count(one => one.Key.Name == key.Name) >= context.Limit;
        var starts = state.Starts.Count(one => one.Context == key.Name && one.IsReplayed == isReplayed);
        if (isFull || starts >= StartsPerSubject * context.Limit)
        {
            var cause = isFull ? "cause.context_limit" : "cause.context_rate";
            log.Dropped.Add();
            if (Skip(key, alarm, cause)) Record("context.skipped", key, ("cause", cause), ("alarm", alarm));
            return;
        }

        if (running is not null) state.Contexts.Remove(running);
        state.Starts.Add(new(key.Name, isReplayed, state.Now));
        Add(new()
        {
            Key = key,
            Since = state.Now,
            By = $"rule {context.Alarm}",
            Until = state.Now + context.Duration,
            Rule = context.Alarm,
            Alarms = [alarm],
            IsReplayed = isReplayed,
            AwaitsApproval = context.NeedsApproval,
        });
        var mode = ModeOf(isReplayed, context.NeedsApproval);
        Record("context.started", key, ("seconds", context.Duration), ("mode", mode), ("alarm", alarm));
    }

    /// <summary>Adds an alarm to an active context. It never prolongs what needs approval.</summary>
    private void Join(RunningContext running, PolicyContext context, string alarm)
    {
        if (running.Alarms.Contains(alarm) || running.Alarms.Count == MaxAlarms) return;
        running.Alarms.Add(alarm);
        state.Invalidate();
        if (context.NeedsApproval || (!running.AwaitsApproval && running.Until >= state.Now + context.Duration)) return;
        (running.Until, running.AwaitsApproval) = (state.Now + context.Duration, false); // A proposal must not delay an automatic response.
        Record("context.extended", running.Key, ("seconds", context.Duration), ("alarm", alarm));
    }

    /// <summary>Notes an alarm that starts nothing, at most once a minute for each context and cause. Returns whether it did.</summary>
    private bool Skip(ActiveContext key, string alarm, string cause, string? group = null)
    {
        var last = state.Skipped.Find(one => one.Context == key.Name && one.Cause.Code == cause);
        if (last?.Time + Minute > state.Now) return false;
        if (last is not null) state.Skipped.Remove(last);
        state.Skipped.Add(new(key.Name, alarm, state.Now, Change.Of(cause, ("group", group))));
        state.Invalidate();
        return true;
    }

    private void Schedule(ActiveContext key, DateTimeOffset? until)
    {
        if (Find(key) is null) Record("context.started", key, ("mode", ModeOf(isReplayed: false, awaitsApproval: false)));
        (Find(key) ?? Add(new() { Key = key, Since = state.Now, By = "schedule", IsScheduled = true })).Until = until;
    }

    private RunningContext Add(RunningContext running)
    {
        state.Contexts.Add(running);
        state.Invalidate();
        log.Started.Add();
        return running;
    }

    private void DropAlarms(Predicate<string> isGone, string cause)
    {
        foreach (var running in state.Contexts.ToList())
        {
            if (running.Alarms.RemoveAll(isGone) == 0) continue;
            state.Invalidate();
            if (running is { Alarms.Count: 0, Rule: not null }) End(running, cause);
        }
    }

    private void End(RunningContext running, string cause)
    {
        state.Contexts.Remove(running);
        Record("context.ended", running.Key, ("cause", cause));
    }

    /// <summary>Returns whether the current policy and assets could have started a context.</summary>
    private bool IsDefined(RunningContext running)
    {
        var (name, subject) = running.Key;
        if (name == ResponsePolicy.Always) return HasPermanentProhibitions();
        if (running.IsScheduled) return policy.FindContext(name)?.Hours?.Contains(state.Now) == true;
        if (policy.CheckStart(name, subject) is not null) return false;
        return running.Rule is null || Triggers.Of(running.Rule).Any(one => one.Name == name && (one.About is null || subject is not null));
    }

    private bool HasPermanentProhibitions() => policy.Rules.Any(rule => rule is { IsPermission: false, Context: ResponsePolicy.Always });

    private bool IsClosed(string alarm) => triage.Find(alarm) is { State: AlarmState.Closed };

    private RunningContext? Find(ActiveContext key, bool isReplayed = false) =>
        state.Contexts.Find(running => running.Key == key && running.IsReplayed == isReplayed);

    private List<RunningContext> Select(ContextSwitch request) =>
        state.Contexts.FindAll(running => request.Subject is null ? running.Key.Name == request.Context : running.Key == KeyOf(request));

    private TimeSpan DurationOf(ContextSwitch request) => request.Seconds is { } seconds
        ? TimeSpan.FromSeconds(seconds)
        : policy.FindContext(request.Context)!.Duration;

    private string? ModeOf(bool isReplayed, bool awaitsApproval) =>
        isReplayed || !policy.IsEnforced ? "simulated" : awaitsApproval ? "proposed" : null;

    private void Record(string code, ActiveContext key, params ReadOnlySpan<(string, object?)> args) =>
        log.Record(state.Now, ContextLog.Describe(code, key).With(args));
}
