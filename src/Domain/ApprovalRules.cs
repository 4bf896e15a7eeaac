using Massif.Configuration;
using static System.FormattableString;

namespace Massif.Domain;

/// <summary>How many administrators must sign a decision.</summary>
/// <param name="Admins">The number of distinct administrators.</param>
/// <param name="Organizations">The number of distinct organizations among them; 0 if organizations do not matter.</param>
public sealed record ApprovalRule(int Admins, int Organizations)
{
    /// <summary>Returns whether the signatures of these operators are enough. Only administrators count.</summary>
    public bool IsMetBy(IEnumerable<DomainOperator> signers)
    {
        var admins = signers.Where(one => one.Role == OperatorRole.Admin).DistinctBy(one => one.Id).ToList();
        return admins.Count >= Admins && admins.Select(one => one.Organization).OfType<string>().Distinct().Count() >= Organizations;
    }

    /// <inheritdoc />
    public override string ToString() => (Admins == 1 ? "1 administrator" : Invariant($"{Admins} administrators"))
        + (Organizations > 1 ? Invariant($" from {Organizations} organizations") : Organizations == 1 ? " with an organization" : "");
}

/// <summary>The section <c>approvals</c> of a domain description (docs/operate/organizations.md). Requires feature level 2.</summary>
/// <param name="rules">The rules as written, by the names in <see cref="Kinds"/>.</param>
/// <param name="validHours">How long a proposal can collect signatures.</param>
public sealed class ApprovalRules(IReadOnlyDictionary<string, ApprovalRule> rules, int validHours = ApprovalRules.DefaultHours)
{
    /// <summary>The key in <c>domain.yaml</c>.</summary>
    public const string Key = "approvals";

    /// <summary>The default of <c>valid_hours</c>.</summary>
    public const int DefaultHours = 72;

    private const int MaxHours = 30 * 24;
    private const int MaxAdmins = 64;

    /// <summary>Gets the kinds that can have a rule.</summary>
    public static IReadOnlyList<string> Kinds { get; } = KindsAt(FeatureLevels.Newest);

    /// <summary>Gets the default: every decision needs one signature.</summary>
    public static ApprovalRules None { get; } = new(new Dictionary<string, ApprovalRule>());

    /// <summary>Gets whether there is any rule.</summary>
    public bool Any => rules.Count > 0;

    /// <summary>Gets how long a proposal can collect signatures, in hours.</summary>
    public int ValidHours => validHours;

    /// <summary>Gets the rules as written, in the order of <see cref="Kinds"/>.</summary>
    public IEnumerable<(string Kind, ApprovalRule Rule)> Written => Kinds.Where(rules.ContainsKey).Select(kind => (kind, rules[kind]));

    /// <summary>Returns the name under which a kind of decision appears in <see cref="Kinds"/>.</summary>
    public static string NameOf(string kind) => kind == "people" ? "users" : kind;

    /// <summary>Returns what a kind of decision needs, including what other rules imply; null if it has no rule.</summary>
    public ApprovalRule? For(string kind)
    {
        var names = DecisionKinds.Find(kind)?.Approvals ?? [kind];
        // Whoever can change the domain can remove any rule, and a recovery can install any state.
        return Strongest(names is ["domain" or "recovery"] ? Kinds : names);
    }

    /// <summary>Returns the rule of a kind if these signers do not meet it; otherwise null.</summary>
    public ApprovalRule? Missing(string kind, IEnumerable<DomainOperator> signers) =>
        For(kind) is { } rule && !rule.IsMetBy(signers) ? rule : null;

    /// <summary>Reads the section, and checks that the operators can meet it.</summary>
    internal static ApprovalRules Read(YamlMap domain, int level, IReadOnlyList<DomainOperator> operators)
    {
        if (!Feature.Approvals.IsAt(level)) domain.Refuse(Key, Feature.Approvals.UpgradeMessage());
        if (!Feature.Approvals.IsAt(level) || domain.Map(Key, required: false) is not { } section) return None;
        var written = new Dictionary<string, ApprovalRule>(StringComparer.Ordinal);
        foreach (var kind in KindsAt(level))
        {
            if (section.Map(kind, required: false) is { } rule) written.Add(kind, ReadRule(rule));
            else if (!section.Has(kind)) section.Refuse(kind, "is empty; write {admins: N} or {organizations: N}");
        }

        var read = new ApprovalRules(written, (int)section.Integer("valid_hours", 1, MaxHours, DefaultHours));
        section.End();
        if (!read.Any) domain.Error(Key, "has no rule", string.Join(", ", KindsAt(level)));
        if (read.For("domain") is { } strongest && !strongest.IsMetBy(operators))
        {
            var admins = operators.Where(one => one.Role == OperatorRole.Admin)
                .Select(one => $"{one.Id} ({one.Organization ?? "no organization"})");
            domain.Error(Key, $"cannot be met: it needs {strongest}, and the administrators are: {string.Join(", ", admins)}");
        }

        return read;
    }

    private static string[] KindsAt(int level) =>
        [.. DecisionKinds.All.Where(row => row.IsAt(level)).SelectMany(row => row.Approvals.Take(1))
            .Prepend("recovery").Prepend("domain").Distinct()];

    private static ApprovalRule ReadRule(YamlMap map)
    {
        var organizations = (int)map.Integer(map.Has("organisations") ? "organisations" : "organizations", 1, MaxAdmins, 0);
        var admins = (int)map.Integer("admins", 1, MaxAdmins, organizations > 0 ? organizations : null);
        map.End();
        return new(Math.Max(admins, organizations), organizations);
    }

    private ApprovalRule? Strongest(IEnumerable<string> kinds) =>
        kinds.Where(rules.ContainsKey).Select(kind => rules[kind]).ToList() is [_, ..] found
            ? new(found.Max(rule => rule.Admins), found.Max(rule => rule.Organizations))
            : null;
}
