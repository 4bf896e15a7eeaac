using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Alarms;
using Massif.Replicated.Commands;
using Massif.Replicated.Evidence;
using Massif.Replicated.Feeds;
using Massif.Replicated.Modules;
using Massif.Replicated.Policies;

namespace Massif.Replicated.Detection;

/// <summary>Publishes each revision of an alarm and runs its rule's reaction, unless the alarm stays closed.</summary>
internal sealed class AlarmEffects(ModuleSet state, AgreedFeed feed)
{
    private readonly RuleKeeper? _keeper =
        state.Find<AgreedEvidence>() is { } evidence ? new(evidence, state.Domain.Tenant, state.Find<UnlistedEvents>()) : null;
    private Reactions _reactions = new(RuleSet.Empty);

    public void Raise(Alarm alarm, RuleSet rules)
    {
        state.Get<AlarmTriage>().Casework?.OnAlarm(alarm);
        feed.Add(state.Domain.Has(Feature.ExtendedRules) ? alarm.WithAttack(rules) : alarm, state.Domain.Tenant);
        var isUntraced = alarm.Events.IsEmpty && rules.Find(alarm.RuleId)?.Search is not null; // Its row may come from old logs.
        state.Get<AgreedPolicy>().OnAlarm(alarm, mayBeReplayed: alarm.Replayed || isUntraced);
        _keeper?.OnAlarm(alarm, rules);
        if (_reactions.Rules != rules) _reactions = new(rules, state.Domain.Demo);
        if (_reactions.OrderOf(alarm) is { } order && state.Get<AlarmTriage>().Find(order.Alarm) is not { State: AlarmState.Closed })
            state.Get<CommandBook>().Automatic.React(order);
    }
}
