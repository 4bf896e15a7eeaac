using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.RuleFiles;
using Massif.RuleLanguages;

namespace Massif.Admin;

/// <summary>The rules that run in a tenant. Users see and edit one file, of which the cores get only what is not shared.</summary>
/// <param name="Shared">The file with the provider's shared rules.</param>
/// <param name="SharedDecided">The text that the cores have for it.</param>
/// <param name="Decided">The text that the cores have for the tenant's own rules; empty before its first decision.</param>
internal sealed record TenantRuleFiles(string Shared, string SharedDecided, string Decided)
{
    private const string Head = "rules:\n";

    /// <summary>Gets a text that changes whenever the shared or the own rules do.</summary>
    public string Revision => RulesDecision.HashOf(SharedDecided) + RulesDecision.HashOf(Decided);

    /// <summary>Gets the file with all rules that run.</summary>
    public string File => field ??= With(Decided);

    /// <summary>Gets the IDs of the tenant's own rules, including those that replace a shared one.</summary>
    public IReadOnlySet<string> OwnIds => field ??= IdsIn(AsBlocks(Decided));

    /// <summary>Gets the IDs of the shared rules.</summary>
    public IReadOnlySet<string> SharedIds => field ??= IdsIn(AsBlocks(Shared));

    /// <summary>Returns whether a client works in a tenant that runs the shared rules.</summary>
    public static bool ApplyTo(VotingClient cores) => cores.Options.Tenant != DomainTenant.DefaultName;

    /// <summary>Reads the rules of the client's tenant; null unless f + 1 cores agree.</summary>
    /// <param name="cores">The cores.</param>
    /// <param name="cancel">Ends the waiting.</param>
    /// <param name="known">An earlier result, which is returned if nothing has changed.</param>
    public static async Task<TenantRuleFiles?> ReadAsync(VotingClient cores, CancellationToken cancel, TenantRuleFiles? known = null)
    {
        var own = cores.GetRulesAsync(cancel);
        var shared = await cores.QueryAsync(SharedRuleApi.Get, Empty.Value, cancel);
        if (await own is not { } decided || shared is null) return null;
        if (known is not null && (known.SharedDecided, known.Decided) == (shared.Text, decided)) return known;
        return SharedRuleOperations.FileOf(shared) is { } file ? new(file, shared.Text, decided) : null;
    }

    /// <summary>Returns the shared rules with those of a file, plain or packed, which replace them by ID.</summary>
    public string With(string rules)
    {
        var own = AsBlocks(rules);
        if (own.Length == 0) return Shared;
        var errors = new ConfigErrors();
        return RuleFileEdit.Copy(AsBlocks(Shared), own, IdsIn(own), errors) ?? throw Failure.Of(errors.Items, FailureKind.NotDone);
    }

    /// <summary>Returns the rules of a complete file that are not shared, as a file.</summary>
    public string OwnPartOf(string file)
    {
        file = AsBlocks(file);
        var wanted = RuleFileEdit.BodiesOf(file)!;
        var shared = RuleFileEdit.BodiesOf(AsBlocks(Shared))!;
        RequireOwn(shared.Keys.Where(id => !wanted.ContainsKey(id)));
        var unchanged = wanted.Where(rule => shared.GetValueOrDefault(rule.Key) == rule.Value).Select(rule => rule.Key).ToHashSet();
        if (unchanged.Count == wanted.Count) return RulesDecision.NoRules;
        var rest = RuleFileEdit.Replace(file, unchanged.Contains, "", new())!;
        return Head + RuleFileEdit.ItemsOf("rules", rest, new());
    }

    /// <summary>Fails if any rules are to be removed that only the provider can remove.</summary>
    public static void RequireOwn(IEnumerable<string> removedShared)
    {
        if (removedShared.FirstOrDefault() is { } id)
            throw Failure.NotDone($"{id} is a shared rule, which a tenant cannot remove. To switch it off: massif rules disable {id}");
    }

    private static HashSet<string> IdsIn(string file) => file.Length == 0 ? [] : [.. RuleFileEdit.BodiesOf(file)!.Keys];

    /// <summary>Returns a file in which each rule begins on a line of its own; empty if it has no rules.</summary>
    public static string AsBlocks(string rules) => AsBlocks(rules, out _);

    /// <summary>The same, with the text of each rule.</summary>
    public static string AsBlocks(string rules, out Dictionary<string, string> bodies)
    {
        var file = PackedText.Unpack(rules, out _) ?? rules;
        bodies = [];
        if (file is "" or RulesDecision.NoRules) return "";
        if (RuleFileEdit.BodiesOf(file) is not { } found)
        {
            var errors = new ConfigErrors();
            var parsed = RuleFile.ParsePartial("rules", file, errors) ?? throw Failure.Of(errors.Items, FailureKind.NotDone);
            file = Head + RuleFileWriter.Items(parsed.Rules.Select(rule => rule.Definition));
            found = RuleFileEdit.BodiesOf(file)!;
        }

        bodies = found;
        return file;
    }
}
