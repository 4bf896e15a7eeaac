using System.Text;
using System.Text.RegularExpressions;
using Massif.Analysis.Rori;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;

namespace Massif.Analysis.Policies;

/// <summary>Reads a response policy (docs/respond/policies.md). The cores store its error messages in receipts.</summary>
public static class PolicyReader
{
    /// <summary>The maximum size of a policy in UTF-8.</summary>
    public const int MaxBytes = 128 * 1024;

    /// <summary>The maximum number of rules, and of roles, activities and views each.</summary>
    public const int MaxRules = 500;

    /// <summary>The highest priority.</summary>
    public const int MaxPriority = 1_000_000;

    internal const string TooComplex = "the policy is too complex to check; use fewer rules, or networks instead of single addresses";

    private const int MaxContexts = 64, MaxConflicts = 50;

    private static readonly Regex TitleForm = new(@"^.{1,64}\z");

    /// <summary>Reads a policy, and checks it for conflicts, for size and against a domain. Returns null after adding errors.</summary>
    public static ResponsePolicy? Parse(string name, string text, Assets assets, ConfigErrors errors, DomainDescription? domain = null)
    {
        var (before, budget) = (errors.Count, new WorkBudget());
        var policy = Read(name, text, assets, errors, budget);
        if (policy is not null && errors.Count == before && (domain is null || PolicyLimits.Check(name, policy, domain, errors)))
            Check(name, policy, errors, budget);
        if (budget.IsExhausted) errors.Add(name, 0, "", TooComplex);
        return errors.Count == before ? policy : null;
    }

    /// <summary>Reads a policy without comparing its rules.</summary>
    internal static ResponsePolicy? Read(string name, string text, Assets assets, ConfigErrors errors, WorkBudget budget)
    {
        if (Encoding.UTF8.GetByteCount(text) > MaxBytes)
        {
            errors.Add(name, 0, "", "a policy must not exceed 128 KiB");
            return null;
        }

        if (YamlDocument.Parse(name, text, errors) is not { } root) return null;
        var names = new PolicyNames(root, assets, budget);
        var contexts = PolicyNames.ReadSection(root, "contexts", MaxContexts, [ResponsePolicy.Always], (section, key) =>
            section.Map(key) is { } map ? ReadContext(new(key, section.LineOf(key)), map, names) : new(key, 0));
        var policy = new ResponsePolicy(
            root.Text(root.Has("organisation") ? "organisation" : "organization", null, TitleForm, "at most 64 characters"),
            root.Value("mode", mode => mode is "simulated" or "enforced" ? mode : null, "simulated, enforced", false) == "enforced",
            [.. PolicyNames.Texts(root, "edges").Select(edge => edge.Text).Distinct()],
            root.Duration("lease", TimeSpan.FromMinutes(2), TimeSpan.FromDays(30), TimeSpan.FromDays(1)),
            [.. contexts.Values],
            [.. root.Maps("rules", 0, MaxRules).Take(MaxRules).Select(map => ReadRule(map, names, contexts)).OfType<PolicyRule>()],
            [.. root.Maps("threats", 0, MaxContexts).Take(MaxContexts).Select(map => ReadThreat(map, contexts))]);
        foreach (var (alarm, _) in policy.Threats.CountBy(threat => threat.Alarm).Where(one => one.Value > 1))
            root.Error("threats", $"the alarm {alarm} has more than one threat");
        root.End();
        return policy;
    }

    private static void Check(string name, ResponsePolicy policy, ConfigErrors errors, WorkBudget budget)
    {
        foreach (var rule in policy.Rules.Where(rule => rule is { IsPermission: false, Role.Set.IsEmpty: false, View.Set.IsEmpty: false }))
            if (WhyIneffective(rule) is { } cause) errors.Add(name, rule.Line, "rules", $"has no effect: {cause}");
        foreach (var conflict in PolicyConflict.Find(policy, budget).Take(MaxConflicts))
            errors.Add(name, conflict.Prohibition.Line, "rules", conflict.ToString());
        foreach (var context in policy.Contexts.Prepend(new(ResponsePolicy.Always, 0)))
        {
            // A context with a subject can be about a group that is too large as a whole.
            var subject = context.About switch
            {
                { Accounts: [var account, ..] } => account,
                { Set.IsEmpty: false } group => AddressSets.Sample(group.Set).ToString(),
                _ => null,
            };
            var effect = policy.EffectOf(new(context.Name, subject), null, budget);
            if (effect.Flows.FirstOrDefault(flow => CommandLimits.IsLarge(flow.From) && CommandLimits.IsLarge(flow.To)) is { } wide)
            {
                errors.Add(name, context.Line, "", $"the context {context.Name} would restrict {wide}, which could cut off the cores; "
                    + "one end must be at most a /24 of IPv4 or a /48 of IPv6");
            }

            if (!effect.IsTooLarge || budget.IsExhausted) continue;
            errors.Add(name, context.Line, "", $"the context {context.Name} needs more than {PolicyEffect.MaxCommands} commands; "
                + "use whole networks, or narrower prohibitions with fewer exceptions");
        }
    }

    private static PolicyContext ReadContext(PolicyContext context, YamlMap map, PolicyNames names)
    {
        if (map.Has("hours"))
        {
            context = context with { Hours = WeeklyHours.Read(map) };
            map.End();
            return context;
        }

        string? Optional(string key) => map.Text(key, "") is { Length: > 0 } text ? text : null;
        var (alarm, prediction, classification) = (Optional("alarm"), Optional("prediction"), Optional("classification"));
        var isExposure = PolicyTriggers.IsExposure(alarm ?? prediction);
        context = context with
        {
            Alarm = alarm ?? prediction ?? (classification is null ? null : PolicyTriggers.IdmefRule),
            IsPrediction = prediction is not null || isExposure,
            Goal = Optional("goal"),
            Classification = classification,
            About = Optional("about") is { } about ? names.FindGroup(map, "about", about) : null,
            Duration = map.Duration("for", TimeSpan.FromSeconds(10), TimeSpan.FromDays(366), TimeSpan.FromHours(1)),
            NeedsApproval = map.Flag("approval", prediction is not null || isExposure),
            Limit = (int)map.Integer("limit", 1, 64, 8),
        };
        if (alarm is not null && prediction is not null) map.Error("prediction", "cannot be combined with alarm");
        if (context is { Goal: not null, Alarm: null }) map.Error("goal", "requires alarm or prediction");
        if (isExposure && !context.NeedsApproval) map.Error("approval", $"{context.Alarm} always requires approval");
        map.Know(known => known.List("hours", 0, 1));
        map.End();
        return context;
    }

    private static PolicyRule? ReadRule(YamlMap map, PolicyNames names, OrderedDictionary<string, PolicyContext> contexts)
    {
        var verb = map.Has("permit") ? "permit" : "prohibit";
        if (verb == "permit") map.Refuse("prohibit", "cannot be combined with permit");
        var role = names.FindGroup(map, verb, map.Text(verb));
        var activity = names.FindActivity(map, map.Text("activity"));
        var isLogin = activity?.Name == ResponsePolicy.Login;
        var view = names.FindGroup(map, "view", map.Text("view", isLogin ? ResponsePolicy.Any : null));
        var context = map.Text("context");
        if (context != ResponsePolicy.Always) PolicyNames.Find(contexts, map, "context", context, "context");
        var priority = (int)map.Integer("priority", 0, MaxPriority, 0);
        map.End();
        if (role is null || activity is null || view is null) return null;
        if (isLogin != (role.Accounts.Count > 0))
            map.Error("activity", isLogin ? "login requires a role with accounts" : "must be login for a role with accounts");
        else if (isLogin && view.Name != ResponsePolicy.Any) map.Error("view", "must be omitted: an account is suspended everywhere");
        else if (view.Accounts.Count > 0) map.Error("view", $"{view.Name} has accounts, but a view needs addresses");
        return new(map.Line, verb == "permit", role, activity, view, context, priority);
    }

    private static string? WhyIneffective(PolicyRule rule)
    {
        if (Array.Find([rule.Role, rule.View], group => group.Families.Count == 0) is { } special)
        {
            return $"{special.Name} has only loopback, link-local or multicast addresses, "
                + "which are never blocked because that could cut off the cores";
        }

        return rule.Role.Families.Intersect(rule.View.Families).Any() ? null : "one end has only IPv4 addresses, and the other only IPv6";
    }

    private static PolicyThreat ReadThreat(YamlMap map, OrderedDictionary<string, PolicyContext> contexts)
    {
        var threat = new PolicyThreat(map.Text("alarm"), RoriReader.Read(map), map.Flag("automatic", false));
        foreach (var name in threat.Model.Countermeasures.Select(one => one.Context).OfType<string>())
        {
            if (PolicyNames.Find(contexts, map, "countermeasures", name, "context") is { Hours: not null })
                map.Error("countermeasures", $"the context {name} has hours, so a countermeasure cannot start it");
        }

        map.End();
        return threat;
    }
}
