using Massif.Cep;
using Massif.Contracts;
using Massif.RuleFiles;

namespace Massif.Admin;

/// <summary>Combines newly imported rules with the earlier import from the same sources, and with what users have changed in it.</summary>
/// <remarks>
/// The key <c>imported</c> has a checksum of each aspect of the rule as it was imported. An aspect that no longer matches was edited. The
/// name of the source follows. A rule without one is never removed, and belongs to the first source that has its ID.
/// </remarks>
internal sealed class ImportMerge
{
    /// <summary>How the IDs of imported Sigma rules begin.</summary>
    public const string SigmaPrefix = "sigma-";

    // An edit goes unnoticed once in a million.
    private const int ChecksumLength = 5;

    // All other properties together, which say how events are counted.
    private const string Counting = "counting";

    private static readonly string[] Aspects = ["title", "description", "severity", "attack", "where", Counting];
    private static readonly string[] OtherProperties = ["version", "author", "reaction", "keep"];

    private readonly bool _hasChecksums;

    /// <summary>Merges an import into the rules of a domain.</summary>
    /// <param name="current">The rules of the domain.</param>
    /// <param name="prefix">How the IDs of all rules from this language begin.</param>
    /// <param name="sources">The names of the sources that were read, including those that have no active rule.</param>
    /// <param name="imported">The new import.</param>
    public ImportMerge(RuleSet current, string prefix, IReadOnlyCollection<string> sources, IReadOnlyList<RuleDefinition> imported)
    {
        var all = current.Rules.Select(rule => rule.Definition).ToList();
        var ofLanguage = all.FindAll(rule => rule.Id.StartsWith(prefix, StringComparison.Ordinal));
        Earlier = ofLanguage.FindAll(rule => OriginOf(rule) is [_, ..] source && sources.Contains(source));

        // Release 0.4.0 wrote no checksums for other languages, so their absence says nothing there.
        _hasChecksums = prefix == SigmaPrefix && 2 * ofLanguage.Count(rule => rule.Imported.Length > 0) > ofLanguage.Count;
        foreach (var rules in imported.GroupBy(OriginOf))
            AddSource([.. rules.Select(rule => (rule, current.Find(rule.Id)?.Definition))], sources);

        // Without a rule whose alarms they count, the rules that stay would be invalid.
        var ids = imported.Select(rule => rule.Id).ToHashSet();
        var gone = Earlier.FindAll(rule => !ids.Contains(rule.Id));
        var counted = all.ExceptBy(Earlier.Select(rule => rule.Id), rule => rule.Id).SelectMany(rule => rule.CountedRules()).ToHashSet();
        Orphaned.AddRange(gone.Where(rule => IsEdited(rule) || counted.Contains(rule.Id)));
        Replaced = [.. gone.Except(Orphaned).Concat(Written).Select(rule => rule.Id)];
        WithoutSource = ofLanguage.FindAll(rule => OriginOf(rule).Length == 0 && !ids.Contains(rule.Id));
    }

    /// <summary>Gets the rules of the domain that came from these sources.</summary>
    public List<RuleDefinition> Earlier { get; }

    /// <summary>Gets the rules to write.</summary>
    public List<RuleDefinition> Written { get; } = [];

    /// <summary>Gets the IDs of the rules that are removed or written anew. The lines of all others stay as they are.</summary>
    public HashSet<string> Replaced { get; }

    /// <summary>Gets the rules of other sources that stay although the import has their IDs.</summary>
    public List<RuleDefinition> Foreign { get; } = [];

    /// <summary>Gets the rules that the import lacks, and that stay because their source is unknown.</summary>
    public List<RuleDefinition> WithoutSource { get; }

    /// <summary>Gets the rules of the import that keep a user's edits.</summary>
    public List<RuleDefinition> Edited { get; } = [];

    /// <summary>Gets the rules that stay although the import lacks them, because they are edited or counted.</summary>
    public List<RuleDefinition> Orphaned { get; } = [];

    /// <summary>Returns a newly translated rule with its checksums and the name of its source.</summary>
    public static RuleDefinition WithOrigin(RuleDefinition rule, string source) =>
        rule with { Imported = string.Join('-', ChecksumsOf(rule).Append(source)) };

    /// <summary>Returns the name of a rule's source; empty if it is unknown.</summary>
    public static string OriginOf(RuleDefinition rule) =>
        rule.Imported.Split('-', Aspects.Length + 1).ElementAtOrDefault(Aspects.Length) ?? "";

    private static IEnumerable<string> ChecksumsOf(RuleDefinition rule)
    {
        var values = RuleChanges.Properties(rule).Where(one => one.Value.Length > 0 && !OtherProperties.Contains(one.Name))
            .ToLookup(one => Aspects.Contains(one.Name) ? one.Name : Counting, one => $"{one.Name}: {one.Value.Trim()}");
        return Aspects.Select(aspect => RulesDecision.HashOf(string.Join('\n', values[aspect]))[..ChecksumLength]);
    }

    private static HashSet<string> EditedAspects(RuleDefinition rule) => rule.Imported.Length == 0
        ? []
        : [.. Aspects.Zip(rule.Imported.Split('-'), ChecksumsOf(rule)).Where(one => one.Second != one.Third).Select(one => one.First)];

    private static RuleDefinition Merge(RuleDefinition imported, RuleDefinition local)
    {
        var edited = EditedAspects(local);

        // An import without checksums is followed by one with them. Within one dated version, a new severity is probably the user's.
        if (local.Imported.Length == 0 && imported.Imported.Length > 0 && imported.Version > 1 && local.Version == imported.Version
            && local.Severity != imported.Severity) edited.Add("severity");
        return SourceOf(Counting) with
        {
            Version = edited.Count > 0 ? Math.Max(local.Version, imported.Version) : imported.Version,
            Title = SourceOf("title").Title,
            Description = SourceOf("description").Description,
            Severity = SourceOf("severity").Severity,
            Attack = SourceOf("attack").Attack,
            Where = SourceOf("where").Where,
            Author = imported.Author,
            Imported = imported.Imported,
            Reaction = imported.Reaction ?? local.Reaction,
            Keep = imported.Keep ?? local.Keep,
        };

        RuleDefinition SourceOf(string aspect) => edited.Contains(aspect) ? local : imported;
    }

    private void AddSource(List<(RuleDefinition Imported, RuleDefinition? Local)> rules, IReadOnlyCollection<string> sources)
    {
        // A source that mostly repeats others is their successor, such as a directory that was moved or the next release of an archive.
        var isSuccessor = 2 * rules.Count(one => IsForeign(one.Local)) > rules.Count;
        foreach (var (imported, local) in rules)
        {
            if (!isSuccessor && IsForeign(local)) Foreign.Add(local!);
            else Add(imported, local);
        }

        bool IsForeign(RuleDefinition? local) => local is not null && OriginOf(local) is [_, ..] source && !sources.Contains(source);
    }

    private void Add(RuleDefinition imported, RuleDefinition? local)
    {
        var merged = local is null ? imported : Merge(imported, local);
        if (local is null || (!IsUsersOwn(local) && RuleChanges.Differences(imported, merged).Count == 0))
        {
            Written.Add(merged);
            return;
        }

        Edited.Add(local);
        var isCurrent = merged.Imported == local.Imported && RuleChanges.Differences(local, merged).Count == 0;

        // An edit can contradict the new rule, such as a reaction to a field that its key no longer has.
        if (!isCurrent && !IsUsersOwn(local) && RuleSet.TryCreate([merged], out _, out _, isPartial: true)) Written.Add(merged);
    }

    // Examples might fail with a new condition.
    private bool IsUsersOwn(RuleDefinition rule) => rule.Examples.Count > 0 || (_hasChecksums && rule.Imported.Length == 0);

    private bool IsEdited(RuleDefinition rule) =>
        IsUsersOwn(rule) || rule.Reaction is not null || rule.Keep is not null || EditedAspects(rule).Count > 0;
}
