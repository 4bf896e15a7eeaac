using System.Buffers;
using Massif.Analysis.Policies;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Reb.Kernel;
using Massif.Replicated.Alarms;
using Massif.Replicated.Commands;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;

namespace Massif.Replicated.Policies;

/// <summary>The response policy, its active contexts and their commands (docs/internals/protocols/policies.md).</summary>
/// <remarks>It runs after correlation and before the command book, so that an alarm and all its commands fall into one cut.</remarks>
public sealed class AgreedPolicy : StoredState, IOrderedApplication
{
    private static readonly StateFormat Format = new StateFormat(Level2Json.Api)
        .With<PolicyState>("published now due seen contexts commands skipped dismissed starts")
        .With<PolicyResponse>("version revision text author contexts skipped")
        .With<ContextStatus>("name subject state by since until alarms commands problem awaits_approval")
        .With<ContextState>("simulated proposed sent enforced incomplete")
        .With<ContextCommand>("id action target state")
        .With<SkippedAlarm>("context alarm time cause")
        .With<PolicyInputs>("assets cases commands epoch")
        .With<RunningContext>("key since by until rule alarms is_scheduled is_replayed awaits_approval reissues problem retry_at")
        .With<ActiveContext>("name subject")
        .With<IssuedCommand>("key id previous until is_proposal owners is_held undone_by")
        .With<CommandKey>("action target is_simulated")
        .With<Activation>("key since")
        .With<DismissedAlarm>("context alarm")
        .With<RecentStart>("context is_replayed time")
        .With<CommandVerb>("deny allow undo approve set query policy detail collect restrict suspend")
        .With<CommandStage>("proposed simulated sent active failed refused expired undone answered");

    private readonly DomainDescription _domain;
    private readonly AgreedAssets _assets;
    private readonly AlarmTriage _triage;
    private readonly CommandBook _book;
    private readonly ContextLog _log;
    private PolicyState _state = new();
    private Compiled? _compiled;

    internal AgreedPolicy(DomainDescription domain, AgreedAssets assets, AlarmTriage triage, CommandBook book, ContextLog log)
        : base("policy", Format, domain.FeatureLevel) =>
        (_domain, _assets, _triage, _book, _log) = (domain, assets, triage, book, log);

    /// <summary>Gets the policy and its effect at the end of the last cut. A change replaces this object.</summary>
    public PolicyResponse Current => _state.Published;

    /// <inheritdoc />
    public long? Deadline => _state.Due is { } due ? ContextLog.NanosecondsOf(due) : null;

    /// <summary>Gets the contexts; null without a policy.</summary>
    internal ContextSwitcher? Contexts => HasPolicy ? Compile().Contexts : null;

    private bool HasPolicy => Current.Revision > 0;

    private PolicyInputs Inputs => new(_assets.Revision, _triage.LastChange, _book.LastChange, _domain.Epoch);

    /// <inheritdoc />
    public void BeginCut(long time)
    {
        if (HasPolicy) _state.Now = DateTimeOffset.UnixEpoch.AddTicks(time / 100);
    }

    /// <inheritdoc />
    public void ResetTime(TimeReset reset)
    {
        if (!HasPolicy) return;
        foreach (var running in _state.Contexts)
        {
            if (running.Until is { } until) running.Until = reset.Move(until);
            (running.Since, running.RetryAt) = (reset.Clamp(running.Since), null);
        }

        foreach (var issued in _state.Commands)
        {
            issued.Until = reset.Move(issued.Until);
            issued.Owners = issued.Owners.ConvertAll(owner => owner with { Since = reset.Clamp(owner.Since) });
        }

        _compiled = null; // Its plans have the earlier times.
        _state.Starts.RemoveAll(start => start.Time > reset.Now);
        _state.Skipped.RemoveAll(skipped => skipped.Time > reset.Now);
        _state.Invalidate();
    }

    /// <inheritdoc />
    public void EndCut()
    {
        if (HasPolicy && (_state.Due <= _state.Now || _state.Seen != Inputs)) Update(Compile());
    }

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (HasPolicy) Json.Write(destination, _state);
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        _state = state.IsEmpty ? new() : json.Read<PolicyState>(state);
        if (HasPolicy && LeavesLevel2(json))
        {
            _state.Published = Current with { Version = RepeatedReports.FirstChange };
            _state.Seen = _state.Seen with { Commands = 0 };
        }

        _compiled = null; // The assets may not be restored yet.
        _log.Measure(Current.Contexts);
    }

    /// <summary>Handles a revision of an alarm that no exception covers.</summary>
    internal void OnAlarm(Alarm alarm, bool mayBeReplayed) => Contexts?.OnAlarm(alarm, mayBeReplayed && !_domain.Demo);

    /// <summary>Returns whether the alarms of a rule cause commands without approval, through its reaction or the policy.</summary>
    internal bool ActsWithoutApproval(RuleDefinition rule) =>
        Reactions.Blocks(rule) || Contexts?.Triggers.ActsWithoutApproval(rule.Id) == true;

    /// <summary>Reads a policy and checks it against the domain. Returns null after adding the first errors.</summary>
    internal ResponsePolicy? Read(string text, Assets assets, ConfigErrors errors)
    {
        var all = new ConfigErrors();
        if (PolicyReader.Parse(Name, text, assets, all, _domain) is { } policy) return policy;
        errors.AddRange(all.Items.Take(3));
        return null;
    }

    /// <summary>Returns why new assets would break the policy; null if they would not.</summary>
    internal string? CheckAssets(Assets assets)
    {
        var errors = new ConfigErrors();
        return HasPolicy && Read(Current.Text, assets, errors) is null
            ? $"the response policy would be invalid with these assets: {string.Join("; ", errors.Items)}"
            : null;
    }

    /// <summary>Replaces the policy. Active contexts continue if it still defines them.</summary>
    internal void Replace(string text, ResponsePolicy policy, PastDecision entry)
    {
        if (HasPolicy && !Compile().Policy.Edges.SequenceEqual(policy.Edges)) Compile().Commands.Clear();
        var (before, after) = (Contexts, Use(policy).Contexts);
        _state.Published = Current with { Version = Current.Version + 1, Revision = entry.Number, Text = text, Author = entry.Operator };
        _state.Now = entry.Time;
        _state.Skipped.Clear();
        _state.Invalidate();
        foreach (var running in _state.Contexts)
        {
            running.Reissues = true;
            running.AwaitsApproval |= after.NeedsApproval(running) && before?.NeedsApproval(running) == false;
        }
    }

    private void Update(Compiled compiled)
    {
        compiled.Contexts.Update();
        if (_domain.Approvals.For(DecisionKind.Contexts) == _domain.Approvals.For(DecisionKind.Commands))
            compiled.Commands.NoteApprovals(compiled.Plan(_state.Contexts));
        var plans = compiled.Plan(_state.Contexts);
        _state.Due = new[] { compiled.Commands.Update(plans), compiled.Contexts.NextChange }.Min();
        _state.Seen = Inputs;
        List<ContextStatus> contexts = [.. plans.OrderBy(plan => plan.Running.Since).Select(compiled.Commands.StatusOf)];
        // Clients vote on the response, so unrelated commands must not change its version.
        if (IsSame(contexts, Current.Contexts) && IsSame(_state.Skipped, Current.Skipped)) return;
        _state.Published = Current with { Version = Current.Version + 1, Contexts = contexts, Skipped = [.. _state.Skipped] };
        _log.Measure(contexts);
    }

    private bool IsSame<T>(IReadOnlyList<T> x, IReadOnlyList<T> y) => Json.ToBytes(x).AsSpan().SequenceEqual(Json.ToBytes(y));

    private Compiled Compile() => _compiled?.Assets == _assets.Current
        ? _compiled
        : Use(PolicyReader.Parse(Name, Current.Text, _assets.Current, new())
            ?? throw new FormatException("This version cannot read the response policy of the domain."));

    private Compiled Use(ResponsePolicy policy) =>
        _compiled = new(_assets.Current, policy, new(_state, policy, _triage, _log), new(_state, policy, _book, _log));

    /// <summary>A policy with the assets against which it was resolved.</summary>
    private sealed record Compiled(Assets Assets, ResponsePolicy Policy, ContextSwitcher Contexts, PolicyCommands Commands)
    {
        private List<(RunningContext, bool, string?)> _planned = [];
        private List<ContextPlan> _plans = [];

        /// <summary>Returns the plans, which are computed again only if the contexts have changed.</summary>
        public List<ContextPlan> Plan(List<RunningContext> contexts)
        {
            var inputs = contexts.ConvertAll(running => (running, running.AwaitsApproval, running.Rule));
            if (!inputs.SequenceEqual(_planned)) (_planned, _plans) = (inputs, ContextPlan.Of(Policy, contexts));
            return _plans;
        }
    }
}
