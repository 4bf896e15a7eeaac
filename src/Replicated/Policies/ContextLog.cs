using Massif.Analysis.Policies;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;
using Massif.Telemetry;

namespace Massif.Replicated.Policies;

/// <summary>Records in the history and the metrics what happens to contexts.</summary>
internal sealed class ContextLog(DecisionHistory history, Counters counters)
{
    /// <summary>The name under which the policy acts. No user has a name with a space.</summary>
    public const string Actor = "response policy";

    private readonly Counters.Counter _active = counters.Of("massif_policy_contexts");
    private readonly Counters.Counter _incomplete = counters.Of("massif_policy_contexts_incomplete");

    public Counters.Counter Started { get; } = counters.Of("massif_policy_contexts_started_total");

    public Counters.Counter Dropped { get; } = counters.Of("massif_policy_contexts_dropped_total");

    public static Change Describe(string code, ActiveContext context, Change? cause = null) =>
        Change.Of(code, ("context", context.Name), ("subject", context.Subject), ("cause", cause?.Code)).WithArgsOf(cause);

    public static long NanosecondsOf(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Ticks * 100;

    public void Record(DateTimeOffset time, Change change) =>
        history.RecordAutomatic(Actor, NanosecondsOf(time), [change], DecisionKind.Contexts);

    public void Measure(IReadOnlyList<ContextStatus> contexts) =>
        (_active.Value, _incomplete.Value) = (contexts.Count, contexts.Count(context => context.State == ContextState.Incomplete));
}
