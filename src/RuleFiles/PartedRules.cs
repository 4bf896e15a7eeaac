using System.Runtime.CompilerServices;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Query;
using static System.FormattableString;

namespace Massif.RuleFiles;

/// <summary>Compiles a rule file from its parts. What an earlier version shares with it is neither read nor compiled again.</summary>
public static class PartedRules
{
    /// <summary>The length above which a file is split. A shorter one fits a decision, and compiles within a second or two.</summary>
    public const int MaxWholeLength = 1024 * 1024;

    // Examples and lists are held in memory, where a value takes far more than its text. This allows 100 for each rule.
    private const int MaxValues = 100 * RuleFile.RulesMax;

    private const string Name = "rules";

    private static readonly ConditionalWeakTable<RuleSet, Dictionary<string, RuleFileChunk>> ChunksOfSets = [];
    private static readonly ConditionalWeakTable<string, RuleSet> SetsOfFiles = [];

    /// <summary>Like <see cref="RuleFile.Parse"/> for a client, which compiles a large file and then an edited version of it.</summary>
    public static RuleSet? Parse(string file, ConfigErrors errors, RuleSet? previous = null)
    {
        if (file.Length <= MaxWholeLength) return RuleFile.Parse(Name, file, errors);
        if (SetsOfFiles.TryGetValue(file, out var known)) return known;
        if (file.Length > RulePartList.MaxFileLength)
        {
            errors.Add(Name, 0, "", Invariant($"the file exceeds {RulePartList.MaxFileLength >> 20} MiB"));
            return null;
        }

        // Only the whole file gives errors with their lines, and it may be valid although it cannot be split.
        var rules = Compile(RuleFilePart.Split(file), new(), previous)
            ?? RuleFile.Parse(Name, file, errors, limit: PatternCost.OfPartedRules);
        if (rules is not null) SetsOfFiles.AddOrUpdate(file, rules);
        return rules;
    }

    /// <summary>Compiles parts as the cores do; null if there are errors.</summary>
    public static RuleSet? Compile(IReadOnlyList<RuleFilePart> parts, ConfigErrors errors, RuleSet? previous) =>
        Compile([.. parts.Select(part => part.Hash)], index => parts[index], errors, previous, Dialect.Decoded);

    /// <summary>Compiles parts; null if there are errors. Neither the rules nor the errors depend on the earlier version.</summary>
    /// <param name="hashes">The hashes of the parts, in the order of the file.</param>
    /// <param name="load">Returns the part at an index.</param>
    /// <param name="errors">Receives the errors.</param>
    /// <param name="previous">The earlier version; null for none.</param>
    /// <param name="dialect">What the text means.</param>
    public static RuleSet? Compile(
        IReadOnlyList<string> hashes, Func<int, RuleFilePart> load, ConfigErrors errors, RuleSet? previous, Dialect dialect)
    {
        var known = previous?.Dialect == dialect && ChunksOfSets.TryGetValue(previous, out var found) ? found : [];
        var chunks = new Dictionary<string, RuleFileChunk>(StringComparer.Ordinal);
        var definitions = new List<RuleDefinition>();
        var values = 0;
        foreach (var (index, hash) in hashes.Index())
        {
            var isFirst = index == 0;
            var chunk = known.TryGetValue(hash, out var same) && same.IsFirst == isFirst
                ? same
                : RuleFileChunk.Read(Invariant($"part {index + 1} of the rules"), load(index), isFirst, dialect, errors);
            if (chunk is null) return null;
            chunks[hash] = chunk;
            definitions.AddRange(chunk.Rules);
            values += chunk.Values;
            var error = chunk.ItemStart != chunks[hashes[0]].ItemStart ? RuleFileChunk.CutError : CheckSize(definitions.Count, values);
            if (error is null) continue;
            errors.Add(Name, 0, "", error);
            return null;
        }

        var rules = Create(definitions, errors, previous ?? RuleSet.Empty, dialect);
        if (rules is not null) ChunksOfSets.Add(rules, chunks);
        return rules;
    }

    private static string? CheckSize(int rules, int values)
    {
        if (rules > RuleFile.RulesMax) return Invariant($"there are more than {RuleFile.RulesMax:N0} rules");
        return values > MaxValues ? Invariant($"the rules have more than {MaxValues:N0} values in all; use fewer examples") : null;
    }

    private static RuleSet? Create(List<RuleDefinition> definitions, ConfigErrors errors, RuleSet previous, Dialect dialect)
    {
        if (definitions.Count == 0)
        {
            errors.Add(Name, 0, "", "there are no rules");
            return null;
        }

        if (previous.Update(definitions, dialect, PatternCost.OfPartedRules, out var failures) is { } rules) return rules;
        foreach (var failure in failures) errors.Add(Name, 0, $"{definitions[failure.Rule].Id}.{failure.Property}", failure.Message);
        return null;
    }
}
