using Massif.RuleLanguages;

namespace Massif.Admin;

/// <summary>Tells the team's rules in a domain from the built-in ones. In a tenant, the shared rules count as built in.</summary>
internal sealed class BuiltInShare
{
    private static readonly Lazy<ILookup<string, string>> Released = new(() =>
        ShippedRules.Released.SelectMany(file => RuleFileEdit.BodiesOf(file)!).ToLookup(rule => rule.Key, rule => rule.Value));

    private static readonly Lazy<Dictionary<string, string>> Shipped = new(() => RuleFileEdit.BodiesOf(ShippedRules.Text)!);

    private readonly bool _isShared;

    /// <summary>Reads the rules of a domain; null for those of a new one.</summary>
    public BuiltInShare(string? present, TenantRuleFiles? tenant)
    {
        _isShared = tenant is not null;
        File = TenantRuleFiles.AsBlocks(present ?? ShippedRules.Text, out var bodies);
        Present = bodies;
        BuiltIn = tenant is not null ? RuleFileEdit.BodiesOf(TenantRuleFiles.AsBlocks(tenant.Shared))!
            : File == ShippedRules.Text ? bodies
            : Shipped.Value;
    }

    /// <summary>Gets the rule file of the domain, in which each rule begins on a line of its own.</summary>
    public string File { get; }

    /// <summary>Gets the text of each rule of the domain.</summary>
    public IReadOnlyDictionary<string, string> Present { get; }

    /// <summary>Gets the text of each built-in rule of this release.</summary>
    public IReadOnlyDictionary<string, string> BuiltIn { get; }

    /// <summary>Gets whether the domain has any built-in rule.</summary>
    public bool HasBuiltIn => Present.Keys.Any(BuiltIn.ContainsKey);

    /// <summary>Gets the built-in rules that the team has removed, without those that an upgrade has yet to add.</summary>
    public IEnumerable<string> Removed =>
        BuiltIn.Keys.Except(Present.Keys).Intersect(HasBuiltIn ? ShippedRules.OfferedTo(File) : BuiltIn.Keys);

    /// <summary>Begins to read the built-in rules on another thread.</summary>
    public static void Prepare() => _ = Task.Run(() => Shipped.Value);

    /// <summary>Returns whether the team has written or edited a rule of the domain.</summary>
    public bool IsOwn(string id) =>
        BuiltIn.GetValueOrDefault(id) != Present[id] && (_isShared || !Released.Value[id].Contains(Present[id]));
}
