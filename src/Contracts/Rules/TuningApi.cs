using Massif.Domain;

namespace Massif.Contracts;

/// <summary>Disabled rules, and exceptions with a condition.</summary>
public static class TuningApi
{
    /// <summary>Gets how proposals and the history show a change.</summary>
    public static DecisionWording Wording { get; } = new(
        DecisionKind.Tuning, (text, errors) => TuningEdit.Parse(text, errors)?.Describe().Select(ChangeWording.Of), Render);

    /// <summary>Gets <c>GET /v1/disabled-rules</c>.</summary>
    public static ApiEndpoint<Empty, DisabledRules> Disabled { get; } =
        new("getDisabledRules", "/v1/disabled-rules", "List the disabled rules")
        {
            VersionOf = response => response.Version,
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    private static string? Render(Change c) => c.Code switch
    {
        "rule.disabled" => $"rule {c["rule"]} disabled{Terms(c)}",
        "rule.enabled" => $"rule {c["rule"]} enabled{Terms(c)}",
        "rule.excepted" => $"rule {c["rule"]} ignores events where ({c["where"]}){Terms(c)}",
        _ => null,
    };

    private static string Terms(Change c) => (c["seconds"] is null ? "" : $" for {ReleasedWording.Length(c)}")
        + (c["until"] is null ? "" : $" until {ReleasedWording.Until(c)}") + ReleasedWording.Reason(c);
}

/// <summary>The rules that are switched off.</summary>
/// <param name="Version">Increases with each change.</param>
/// <param name="Switches">Oldest first, including expired ones. A rule is in at most one.</param>
public sealed record DisabledRules(long Version, IReadOnlyList<RuleSwitch> Switches)
{
    /// <summary>Returns the switches that are in effect at a time, by rule ID.</summary>
    public Dictionary<string, RuleSwitch> At(DateTimeOffset now) =>
        Switches.Where(one => one.HoldsAt(now)).SelectMany(one => one.Rules.Select(rule => (rule, one))).ToDictionary();
}

/// <summary>Rules that one decision disabled.</summary>
/// <param name="Rules">Their IDs.</param>
/// <param name="Since">When, in agreed time.</param>
/// <param name="By">Who disabled them.</param>
/// <param name="Until">When they are enabled again. Absent if that takes a decision.</param>
/// <param name="Reason">Why. Absent if none was given.</param>
public sealed record RuleSwitch(
    IReadOnlyList<string> Rules, DateTimeOffset Since, string By, DateTimeOffset? Until = null, string? Reason = null)
{
    /// <summary>Returns whether it is in effect at a time.</summary>
    public bool HoldsAt(DateTimeOffset now) => Until is null || now < Until;
}
