using Massif.Analysis.Policies;
using Massif.Contracts;

namespace Massif.Replicated.Policies;

/// <summary>The commands that an active context requires (rule X6).</summary>
/// <param name="Running">The context.</param>
/// <param name="Mode"><c>Enforced</c>, <c>Proposed</c> or <c>Simulated</c>.</param>
/// <param name="Keys">Its commands; empty if it is too large.</param>
/// <param name="IsTooLarge">Whether it exceeds a limit, alone or together with the contexts before it.</param>
internal sealed record ContextPlan(RunningContext Running, ContextState Mode, IReadOnlyList<CommandKey> Keys, bool IsTooLarge)
{
    /// <summary>The maximum number of commands of all contexts. It leaves room to renew them all.</summary>
    public const int MaxCommands = Restrictions.FlowsMax / 4;

    public Activation Activation { get; } = new(Running.Key, Running.Since);

    /// <summary>Plans all contexts. Those that log lines can start come last, so that they cannot displace the others.</summary>
    public static List<ContextPlan> Of(ResponsePolicy policy, IReadOnlyList<RunningContext> contexts)
    {
        var (plans, room, budget) = (new List<ContextPlan>(), MaxCommands, new WorkBudget());
        var permitting = contexts.Where(one => one is { IsReplayed: false, AwaitsApproval: false }).Select(one => one.Key)
            .Where(key => policy.Rules.Any(rule => rule.IsPermission && rule.Context == key.Name)).ToList();
        foreach (var running in contexts.OrderBy(one => (one.IsReplayed, one.AwaitsApproval, one.Rule is not null)))
        {
            var isSimulated = running.IsReplayed || !policy.IsEnforced;
            var mode = isSimulated ? ContextState.Simulated : running.AwaitsApproval ? ContextState.Proposed : ContextState.Enforced;
            var effect = policy.EffectOf(running.Key, permitting, budget);
            List<CommandKey> keys =
            [
                .. effect.Flows.Select(flow => new CommandKey(CommandVerb.Restrict, flow.ToString(), isSimulated)),
                .. effect.Accounts.Select(account => new CommandKey(CommandVerb.Suspend, account, isSimulated)),
            ];
            var isTooLarge = effect.IsTooLarge || keys.Count > room;
            plans.Add(new(running, mode, isTooLarge ? [] : keys, isTooLarge));
            room -= plans[^1].Keys.Count;
        }

        return plans;
    }
}
