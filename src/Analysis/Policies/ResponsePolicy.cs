using Massif.Analysis.Rori;
using Massif.Contracts;

namespace Massif.Analysis.Policies;

/// <summary>An OrBAC policy with its names resolved. <see cref="PolicyReader"/> creates it.</summary>
/// <param name="Organization">The name of the organization.</param>
/// <param name="IsEnforced">False if its commands are only simulated.</param>
/// <param name="Edges">The edges that get its commands; empty for all.</param>
/// <param name="Lease">The longest duration of one command. A context that lasts longer renews its commands.</param>
/// <param name="Contexts">The declared contexts, which excludes <see cref="Always"/>.</param>
/// <param name="Rules">The rules, in the order of the file.</param>
/// <param name="Threats">The threats.</param>
public sealed record ResponsePolicy(
    string Organization, bool IsEnforced, IReadOnlyList<string> Edges, TimeSpan Lease,
    IReadOnlyList<PolicyContext> Contexts, IReadOnlyList<PolicyRule> Rules, IReadOnlyList<PolicyThreat> Threats)
{
    /// <summary>The built-in context that is always active.</summary>
    public const string Always = "always";

    /// <summary>The built-in role, activity and view for all addresses or protocols.</summary>
    public const string Any = "any";

    /// <summary>The built-in activity of accounts.</summary>
    public const string Login = "login";

    /// <summary>Returns a declared context; null if there is none with this name.</summary>
    public PolicyContext? FindContext(string name) => Contexts.FirstOrDefault(context => context.Name == name);

    /// <summary>Returns the prohibitions of one context, minus the permissions of higher priority.</summary>
    /// <param name="context">The context. Its own permissions and those of <see cref="Always"/> apply.</param>
    /// <param name="others">Further active contexts, whose permissions also apply.</param>
    /// <param name="budget">A limit that several calls share; null for a new one.</param>
    public PolicyEffect EffectOf(ActiveContext context, IEnumerable<ActiveContext>? others = null, WorkBudget? budget = null) =>
        PolicyEffect.Of(this, context, others ?? [], budget ?? new());

    /// <summary>Returns why a context cannot be started for a subject; null if it can.</summary>
    public string? CheckStart(string name, string? subject)
    {
        var context = FindContext(name);
        if (name == Always || context?.Hours is not null) return $"the context {name} follows the policy and cannot be switched manually";
        if (context is null)
            return $"the policy has no context {name}; it has: {string.Join(", ", Contexts.Select(one => one.Name).Append(Always))}";
        if (subject is null) return null;
        if (context.About is not { } group) return $"the context {name} has no 'about', so it takes no subject";
        return group.FindSubject(subject) is null ? $"{subject} is not a member of {group.Name}" : null;
    }
}

/// <summary>A context that is switched on.</summary>
/// <param name="Name">The name of the context.</param>
/// <param name="Subject">The member to which its <see cref="PolicyContext.About"/> is narrowed; null for all members.</param>
public sealed record ActiveContext(string Name, string? Subject = null);

/// <summary>A situation in which rules apply. Without an alarm or hours, only users and threats start it.</summary>
/// <param name="Name">The name.</param>
/// <param name="Line">Its line in the file.</param>
public sealed record PolicyContext(string Name, int Line)
{
    /// <summary>Gets the ID of the rule whose alarms or predictions start it.</summary>
    public string? Alarm { get; init; }

    /// <summary>Gets whether the predictions of that rule start it, instead of its other alarms.</summary>
    public bool IsPrediction { get; init; }

    /// <summary>Gets the goal that the alarm of a process must name.</summary>
    public string? Goal { get; init; }

    /// <summary>Gets the <c>rule.name</c> that the alarm's key must have, such as an IDMEF classification text.</summary>
    public string? Classification { get; init; }

    /// <summary>Gets the hours in which it is active.</summary>
    public WeeklyHours? Hours { get; init; }

    /// <summary>Gets the role or view of which the alarm must name a member.</summary>
    public PolicyGroup? About { get; init; }

    /// <summary>Gets how long it lasts.</summary>
    public TimeSpan Duration { get; init; }

    /// <summary>Gets whether it awaits approval when an alarm starts it.</summary>
    public bool NeedsApproval { get; init; }

    /// <summary>Gets for how many subjects alarms can keep it active at once.</summary>
    public int Limit { get; init; }

    /// <summary>Gets a description of what starts it.</summary>
    public string Trigger => Hours?.ToString() ?? (Alarm is null
        ? "manual"
        : $"{(IsPrediction ? "prediction" : "alarm")} {Alarm}{((Goal ?? Classification) is { } detail ? $" ({detail})" : "")}");
}

/// <summary>A named set of ports.</summary>
/// <param name="Name">The name.</param>
/// <param name="Ports">The ports; empty for <see cref="ResponsePolicy.Login"/>.</param>
public sealed record PolicyActivity(string Name, IReadOnlyList<PortRange> Ports)
{
    internal IntervalSet Set { get; } = PortSets.Of(Ports);
}

/// <summary>A permission or a prohibition.</summary>
/// <param name="Line">Its line in the file.</param>
/// <param name="IsPermission">False for a prohibition.</param>
/// <param name="Role">Who acts.</param>
/// <param name="Activity">What they do.</param>
/// <param name="View">The destination.</param>
/// <param name="Context">The context in which it applies.</param>
/// <param name="Priority">The higher one wins.</param>
public sealed record PolicyRule(
    int Line, bool IsPermission, PolicyGroup Role, PolicyActivity Activity, PolicyGroup View, string Context, int Priority)
{
    internal int Cost => 4 + Role.Set.Count + View.Set.Count + Role.Accounts.Count;

    internal List<FlowSet> ToSets() => FlowSet.Between(Role.Set, View.Set, Activity.Set);
}

/// <summary>The countermeasures against the attack that a rule detects.</summary>
/// <param name="Alarm">The ID of the rule.</param>
/// <param name="Model">The inputs of the ranking.</param>
/// <param name="IsAutomatic">Whether an alarm starts the context of the best countermeasure.</param>
public sealed record PolicyThreat(string Alarm, RoriModel Model, bool IsAutomatic)
{
    /// <summary>Gets the context that an alarm starts; null unless the threat is automatic and the best RORI is above 0.</summary>
    public string? AutomaticContext =>
        IsAutomatic && RoriRanking.Rank(Model) is [{ Rori: > 0 } best, ..] ? best.Countermeasure.Context : null;
}
