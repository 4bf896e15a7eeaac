using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;

namespace Massif.Cep;

/// <summary>The rules of a replica, checked and compiled. Replicas with different rules raise different alarms.</summary>
public sealed class RuleSet
{
    internal RuleSet(ImmutableArray<Rule> rules)
    {
        Rules = rules;
        ReadsTexts = rules.Any(rule => rule.ReadsTexts);
        HaveAbsence = rules.Any(rule => rule.Kind == RuleKind.Absence);
        Digest = [.. SHA256.HashData(rules.SelectMany(rule => rule.Digest.Concat(rule.Definition.Reaction?.Digest() ?? [])).ToArray())];
    }

    /// <summary>Gets a set without rules.</summary>
    public static RuleSet Empty { get; } = new([]);

    /// <summary>Gets the rules in the order of the file, which is also the order of alarms for one event.</summary>
    public ImmutableArray<Rule> Rules { get; }

    /// <summary>Gets whether a rule reads a text. Otherwise the raw lines of a batch need not be unpacked.</summary>
    public bool ReadsTexts { get; }

    /// <summary>Gets whether a rule waits for events that do not come.</summary>
    internal bool HaveAbsence { get; }

    /// <summary>Gets SHA-256 over the digests of the rules and their reactions, which is compared between replicas.</summary>
    public ImmutableArray<byte> Digest { get; }

    /// <summary>
    /// Returns the most memory of the engine's state in bytes. Each rule has one table for live events, and one per edge for replayed
    /// events; all of them together also have a limit.
    /// </summary>
    public long StateBytesMax(int edges, CorrelationLimits limits)
    {
        ArgumentNullException.ThrowIfNull(limits);
        var tables = Rules.Sum(rule => KeyTable.BytesMax(rule, limits) + ((long)StreamTable.BytesPerEvent * limits.Occurrences));
        return Math.Min((1 + edges) * tables, KeyTable.BytesMaxInAll(Rules.Length * (1 + edges), limits))
            + (edges * (long)limits.StreamsPerEdge * EdgeState.StreamBytes)
            + (OpenAlarms.Most * (OpenAlarm.BytesMax + (long)Rules.Select(rule => rule.KeyBytesMax).DefaultIfEmpty().Max()));
    }

    /// <summary>Checks and compiles rules; all mistakes are reported together.</summary>
    /// <returns>Whether there were no mistakes.</returns>
    public static bool TryCreate(
        IReadOnlyList<RuleDefinition> definitions,
        [NotNullWhen(true)] out RuleSet? rules,
        out ImmutableArray<RuleError> errors)
    {
        ArgumentNullException.ThrowIfNull(definitions);
        var found = new List<RuleError>();
        var compiled = ImmutableArray.CreateBuilder<Rule>();
        var ids = new HashSet<string>(StringComparer.Ordinal);
        for (var i = 0; i < definitions.Count; i++)
        {
            if (new RuleCompiler(i, definitions[i], found).Compile() is { } rule) compiled.Add(rule);
            if (!ids.Add(definitions[i].Id)) found.Add(new(i, "id", 0, $"'{definitions[i].Id}' is a duplicate rule ID"));
        }

        errors = [.. found];
        rules = errors.IsEmpty ? new(compiled.ToImmutable()) : null;
        return rules is not null;
    }

    /// <summary>Checks and compiles rules that must be correct, for tests and benchmarks.</summary>
    /// <exception cref="ArgumentException">A rule has a mistake.</exception>
    public static RuleSet Of(params RuleDefinition[] definitions)
    {
        if (TryCreate(definitions, out var rules, out var errors)) return rules;
        throw new ArgumentException(
            string.Join("; ", errors.Select(error => $"{error.Property}:{error.Column}: {error.Message}")),
            nameof(definitions));
    }
}
