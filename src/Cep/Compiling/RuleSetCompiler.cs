using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Massif.Cep.Schedules;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Checks and compiles whole rule sets, with their scheduled searches, whose stages depend on most of this project.</summary>
[SuppressMessage("Naming", "CA1708:Identifiers should differ by more than case", Justification = "Extension blocks have no names.")]
public static class RuleSetCompiler
{
    extension(RuleSet)
    {
        /// <summary>Checks and compiles rules; all mistakes are reported together.</summary>
        /// <param name="definitions">The rules.</param>
        /// <param name="rules">Gets the set.</param>
        /// <param name="errors">Gets the mistakes.</param>
        /// <param name="isPartial">Whether they may count the alarms of rules that are not among them.</param>
        /// <param name="dialect">What the text means.</param>
        /// <param name="budget">Limits the cost of all rules together; null for no limit.</param>
        /// <returns>Whether there were no mistakes.</returns>
        public static bool TryCreate(
            IReadOnlyList<RuleDefinition> definitions,
            [NotNullWhen(true)] out RuleSet? rules,
            out ImmutableArray<RuleError> errors,
            bool isPartial = false,
            Dialect dialect = Dialect.Decoded,
            PatternBudget? budget = null)
        {
            rules = Create(definitions, out errors, isPartial, dialect, budget ?? PatternBudget.Unlimited(), previous: null);
            return rules is not null;
        }

        /// <summary>Checks and compiles rules that must be correct, for tests and benchmarks.</summary>
        /// <exception cref="ArgumentException">A rule has a mistake.</exception>
        public static RuleSet Of(params RuleDefinition[] definitions)
        {
            if (RuleSet.TryCreate(definitions, out var rules, out var errors)) return rules;
            throw new ArgumentException(
                string.Join("; ", errors.Select(error => $"{error.Property}:{error.Column}: {error.Message}")),
                nameof(definitions));
        }
    }

    extension(RuleSet rules)
    {
        /// <summary>Returns the same rules and digests in a dialect, or else in the latest earlier one that accepts them.</summary>
        /// <returns>This set if they are invalid in a dialect before its own.</returns>
        public RuleSet At(Dialect dialect) =>
            dialect == rules.Dialect ? rules : rules.Counterparts[(int)dialect] ??= Recompile(rules, dialect);

        /// <summary>Like <c>TryCreate</c>, but does not compile the definitions of this set again. Null on errors.</summary>
        /// <remarks>
        /// Each rule is compiled within a budget of its own, and charged afterward. So reusing rules does not change the result.
        /// </remarks>
        public RuleSet? Update(
            IReadOnlyList<RuleDefinition> definitions, Dialect dialect, PatternCost limit, out ImmutableArray<RuleError> errors) =>
            Create(definitions, out errors, isPartial: false, dialect, new(limit), previous: rules);

        /// <summary>Returns these rules with further ones, which replace those with their IDs in place. Null on errors.</summary>
        /// <param name="added">The further rules, which may count the alarms of these.</param>
        /// <param name="error">The first error, with the ID of its rule.</param>
        public RuleSet? Extend(RuleSet added, out string? error)
        {
            var replaced = rules.Rules.Select(rule => added.Find(rule.Definition.Id) ?? rule);
            var all = new RuleSet([.. replaced, .. added.Rules.Where(rule => rules.Find(rule.Definition.Id) is null)], rules.Dialect);
            List<RuleDefinition> definitions = [.. all.Rules.Select(rule => rule.Definition)];
            var extended = all.Update(definitions, rules.Dialect, PatternCost.OfPartedRules, out var errors);
            error = errors is [var first, ..] ? $"{definitions[first.Rule].Id}.{first.Property}: {first.Message}" : null;
            return extended;
        }
    }

    extension(Rule rule)
    {
        /// <summary>Gets the search of a scheduled rule; null for other rules.</summary>
        public ScheduledSearch? Search => (ScheduledSearch?)rule.CompiledSearch;
    }

    private static RuleSet? Create(
        IReadOnlyList<RuleDefinition> definitions, out ImmutableArray<RuleError> errors, bool isPartial, Dialect dialect,
        PatternBudget budget, RuleSet? previous)
    {
        if (AlarmRisk.CheckSet(definitions, dialect) is { } tooMany)
        {
            errors = [tooMany];
            return null;
        }

        var found = new List<RuleError>();
        var compiled = ImmutableArray.CreateBuilder<Rule>();
        var ids = new HashSet<string>(StringComparer.Ordinal);
        var chains = new RuleChains(definitions, dialect);
        if (!ScheduleCompiler.CheckSet(definitions, found)) definitions = [];
        for (int i = 0, processes = 0; i < definitions.Count && found.Count < RuleError.ErrorsMax && !budget.IsExceeded; i++)
        {
            if (definitions[i].Process is not null && ++processes > ProcessDefinition.ProcessesMax)
            {
                found.Add(new(i, "process", 0, $"the rules can have at most {ProcessDefinition.ProcessesMax} processes"));
                continue;
            }

            var charged = previous is null ? budget : new(PatternCost.OfRules);
            var rule = FindReusable(previous, definitions[i], dialect)
                ?? new RuleCompiler(i, definitions[i], found, dialect)
                {
                    Chains = chains,
                    Budget = charged,
                    CompileSearch = ScheduleCompiler.Compile,
                }.Compile();
            if (rule is not null) compiled.Add(rule);
            var cost = rule?.Cost ?? charged.Spent;
            if (previous is not null && budget.Add(cost.Bytes, cost.StepsPerByte) is { } excess) found.Add(new(i, "where", 0, excess));
            if (!ids.Add(definitions[i].Id)) found.Add(new(i, "id", 0, $"'{definitions[i].Id}' is a duplicate rule ID"));
        }

        if (!isPartial) chains.CheckIds(found);
        chains.CheckLimits(found);
        errors = [.. found.Distinct()]; // Several steps can use the rule's key.
        return errors.IsEmpty ? new(compiled.ToImmutable(), dialect) : null;
    }

    // A rule that counts alarms is compiled against the keys of other rules, which may have changed.
    private static Rule? FindReusable(RuleSet? previous, RuleDefinition definition, Dialect dialect) =>
        previous?.Dialect == dialect && previous.Find(definition.Id) is { CountsAlarms: false } rule
        && ReferenceEquals(rule.Definition, definition)
            ? rule
            : null;

    private static RuleSet Recompile(RuleSet rules, Dialect dialect)
    {
        if (RuleSet.TryCreate([.. rules.Rules.Select(rule => rule.Definition)], out var other, out _, !rules.IsComplete, dialect))
            return other.With(rules.Indicators);
        return dialect > rules.Dialect ? rules.At(dialect - 1) : rules;
    }
}
