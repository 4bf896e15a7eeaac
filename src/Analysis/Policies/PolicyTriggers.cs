using Massif.Cep;
using Massif.Query;

namespace Massif.Analysis.Policies;

/// <summary>The contexts of a policy, by the detection rules that start them.</summary>
/// <param name="policy">The policy.</param>
public sealed class PolicyTriggers(ResponsePolicy policy)
{
    /// <summary>The shipped rule for incoming IDMEF alerts.</summary>
    public const string IdmefRule = "idmef-alert";

    private readonly ILookup<string, PolicyContext> _byRule = policy.Contexts.Concat(OfThreats(policy))
        .Where(context => context.Alarm is not null).ToLookup(context => context.Alarm!, StringComparer.Ordinal);

    /// <summary>Returns whether a detection rule can start a context.</summary>
    public bool Uses(string rule) => _byRule.Contains(rule);

    /// <summary>Returns whether a detection rule can cause enforced commands without approval.</summary>
    public bool ActsWithoutApproval(string rule) => policy.IsEnforced && _byRule[rule].Any(context => !context.NeedsApproval);

    /// <summary>Returns the contexts that a detection rule can start.</summary>
    public IEnumerable<PolicyContext> Of(string rule) => _byRule[rule];

    /// <summary>Returns the contexts that an alarm starts, if it names a member of their group.</summary>
    public IEnumerable<PolicyContext> Match(Alarm alarm) => Match(alarm.RuleId, alarm.Key, alarm.Process);

    /// <summary>Returns the contexts that an alarm with this rule, key and finding starts.</summary>
    public IEnumerable<PolicyContext> Match(string rule, IReadOnlyList<AlarmKeyField> key, ProcessFinding? process)
    {
        var isPrediction = IsExposure(rule) || process is { IsPrediction: true };
        return _byRule[rule].Where(context => context.IsPrediction == isPrediction
            && (context.Goal is null || context.Goal == process?.Goal)
            && (context.Classification is null || key.Contains(new("rule.name", context.Classification))));
    }

    /// <summary>Returns whether a rule reports predictions of the attack graph, which a compromised edge could invent.</summary>
    internal static bool IsExposure(string? rule) => rule is "exposure-path" or "exposure-next";

    private static IEnumerable<PolicyContext> OfThreats(ResponsePolicy policy)
    {
        foreach (var threat in policy.Threats)
        {
            if (threat.AutomaticContext is not { } name || policy.FindContext(name) is not { } context) continue;
            yield return context with
            {
                Alarm = threat.Alarm,
                IsPrediction = IsExposure(threat.Alarm),
                Goal = null,
                Classification = null,
                NeedsApproval = context.NeedsApproval || IsExposure(threat.Alarm),
            };
        }
    }
}
