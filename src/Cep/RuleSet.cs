using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Massif.Query;
using Massif.Query.Intel;
using Massif.Query.Tables;

namespace Massif.Cep;

/// <summary>The rules of a replica, checked and compiled. Replicas with different rules raise different alarms.</summary>
public sealed class RuleSet
{
    private Dictionary<string, Rule>? _byId;

    internal RuleSet(ImmutableArray<Rule> rules, Dialect dialect = Dialect.Decoded)
    {
        (Rules, Dialect) = (rules, dialect);
        ReadsTexts = rules.Any(rule => rule.ReadsTexts);
        Lists = [.. rules.SelectMany(rule => rule.Lists).Distinct()];
        HaveAbsence = rules.Any(rule => rule.Kind is RuleKind.Absence or RuleKind.Process);
        HaveChains = rules.Any(rule => rule.CountsAlarms);
        var chains = new RuleChains([.. rules.Select(rule => rule.Definition)], dialect);
        (IsComplete, ChainOrder) = (chains.IsComplete, [.. chains.Order]);
        Counting = (from rule in rules.Index()
                    from part in rule.Item.AlarmParts
                    from id in rule.Item.Definition.CountsAllRules() ? chains.CountedBy(rule.Item.Definition) : part.Rules
                    select (id, rule.Index, part))
            .ToLookup(one => one.id, one => (one.Index, one.part), StringComparer.Ordinal);
        Digest = [.. SHA256.HashData(rules.SelectMany(rule => rule.Digest.Concat(rule.Definition.Reaction?.Digest() ?? [])
            .Concat(Encoding.UTF8.GetBytes(rule.Definition.Keep ?? ""))).ToArray())];
    }

    /// <summary>Gets a set without rules.</summary>
    public static RuleSet Empty { get; } = new([]);

    /// <summary>Gets the rules in the order of the file, which is also the order of alarms for one event.</summary>
    public ImmutableArray<Rule> Rules { get; }

    /// <summary>Gets what the conditions mean.</summary>
    public Dialect Dialect { get; }

    /// <summary>Gets whether labels have types. At feature levels 1 and 2, they are text or integers.</summary>
    public bool IsTyped => Dialect >= Dialect.Typed;

    /// <summary>Gets what compiling the rules has cost.</summary>
    public PatternCost Cost => PatternCost.Sum(Rules.Select(rule => rule.Cost));

    /// <summary>Gets whether a rule reads a text. Otherwise the raw lines of a batch need not be unpacked.</summary>
    public bool ReadsTexts { get; }

    /// <summary>Gets the names of the indicator lists that the rules read, which needs feature level 2.</summary>
    public ImmutableArray<string> Lists { get; }

    /// <summary>Gets the lists with which a matcher of these rules starts. On a core, they come from the replicated state.</summary>
    public ImmutableArray<IndicatorList> Indicators { get; private init; } = [];

    /// <summary>Gets the names of the tables that its scheduled searches fill.</summary>
    public IEnumerable<string> FilledTables => Rules.Select(rule => rule.Definition.Schedule?.Into).OfType<string>();

    /// <summary>Gets the tables with which a backtest of scheduled searches starts.</summary>
    public ImmutableArray<LookupTable> Tables { get; private init; } = [];

    /// <summary>Gets whether a rule counts the alarms of others, which needs feature level 2.</summary>
    public bool HaveChains { get; }

    /// <summary>Gets whether every rule whose alarms are counted is in the set. Only a partial set can lack some.</summary>
    public bool IsComplete { get; }

    /// <summary>Gets the indexes of the rules, each after those whose alarms it counts.</summary>
    internal ImmutableArray<int> ChainOrder { get; }

    /// <summary>Gets, by the ID of a rule, what counts its alarms, in the order of the file.</summary>
    internal ILookup<string, (int Rule, AlarmPart Part)> Counting { get; }

    /// <summary>Gets, by dialect, the same rules in that dialect once they have been compiled.</summary>
    internal RuleSet?[] Counterparts { get; } = new RuleSet?[Enum.GetValues<Dialect>().Length];

    /// <summary>Gets whether a rule waits for events that do not come.</summary>
    internal bool HaveAbsence { get; }

    /// <summary>Gets SHA-256 over the digests of the rules and their reactions, which is compared between replicas.</summary>
    public ImmutableArray<byte> Digest { get; }

    /// <summary>
    /// Returns the most memory of the engine's state in bytes. Each rule has one table, and below feature level 5 another per edge for
    /// replayed events; all of them together also have a limit.
    /// </summary>
    public long StateBytesMax(int edges, CorrelationLimits limits)
    {
        var tables = Rules.Where(rule => rule.Model is null).Sum(rule => KeyTable.BytesMax(rule, limits)
            + ((long)(StreamTable.BytesPerEvent + (rule.CountsAlarms ? AlarmEvidence.Bytes : 0)) * limits.Occurrences));
        var copies = limits.CountsByArrival ? 1 + edges : 1;
        return Math.Min(copies * tables, KeyTable.BytesMaxInAll(Rules.Length * copies, limits))
            + (edges * (long)limits.StreamsPerEdge * EdgeState.StreamBytes)
            + (Rules.Any(rule => rule.Model is not null) ? 2 * limits.InstanceBytes : 0)
            + (ProcessDefinition.VersionsMax * Rules.Sum(rule => rule.Model?.MemoryBytes ?? 0))
            + (HaveChains ? limits.OpenAlarms * (1L + OpenAlarm.AlarmsMax) * AlarmEvidence.Bytes : 0)
            + (limits.OpenAlarms * (OpenAlarm.BytesMax + (long)Rules.Select(rule => rule.KeyBytesMax).DefaultIfEmpty().Max()));
    }

    /// <summary>Returns the rule with an ID; null if there is none.</summary>
    public Rule? Find(string id) => LazyInitializer.EnsureInitialized(ref _byId, IndexById).GetValueOrDefault(id);

    /// <summary>Returns whether each event of a rule's alarms has their key. A search can take it from a single one.</summary>
    public bool IsKeyedByEachEvent(string id) => Find(id) is { Search: null, CountsAlarms: false };

    /// <summary>Returns some rules with all those whose alarms they count, directly or not, in the order of evaluation.</summary>
    /// <param name="wanted">Rules of this set.</param>
    /// <param name="others">Where to look for counted rules that this set lacks; the first one with an ID is used.</param>
    public IReadOnlyList<RuleDefinition> WithCounted(IReadOnlyList<RuleDefinition> wanted, IEnumerable<RuleDefinition>? others = null)
    {
        if (!wanted.Any(rule => rule.CountedRules().Any())) return wanted;
        var own = Rules.Select(rule => rule.Definition).ToList();
        List<RuleDefinition> all = IsComplete ? own : [.. (others ?? []).ExceptBy(own.Select(rule => rule.Id), rule => rule.Id), .. own];
        var (byId, needed) = (all.ToDictionary(rule => rule.Id, StringComparer.Ordinal), new HashSet<string>(StringComparer.Ordinal));
        for (var next = new Stack<string>(wanted.Select(rule => rule.Id)); next.TryPop(out var id);)
        {
            if (!needed.Add(id) || !byId.TryGetValue(id, out var found)) continue;
            var direct = found.CountsAllRules() ? all.Where(AlarmRisk.IsAmongAllRules).Select(rule => rule.Id) : found.CountedRules();
            foreach (var counted in direct) next.Push(counted);
        }

        return all.FindAll(rule => needed.Contains(rule.Id));
    }

    /// <summary>Returns some rules with all that they depend on, directly or not, through counted alarms or through tables.</summary>
    public IReadOnlyList<RuleDefinition> WithSources(Func<RuleDefinition, bool> isWanted)
    {
        var all = Rules.Select(rule => rule.Definition).ToList();
        var needed = WithCounted([.. all.Where(isWanted)]);
        while (true)
        {
            var tables = TablesReadBy(needed);
            var fillers = all.Where(rule => rule.Schedule?.Into is { } table && tables.Contains(table))
                .ExceptBy(needed.Select(rule => rule.Id), rule => rule.Id).ToList();
            if (fillers.Count == 0) return needed;
            needed = WithCounted([.. needed, .. fillers]);
        }
    }

    /// <summary>Returns the names after <c>lookup</c> and <c>listed_in</c> in some rules of this set.</summary>
    public IReadOnlySet<string> TablesReadBy(IEnumerable<RuleDefinition> readers) =>
        readers.Select(rule => Find(rule.Id)!).SelectMany(rule => rule.Listed.Concat(rule.CompiledSearch?.Lookups ?? []))
            .ToHashSet(StringComparer.Ordinal);

    /// <summary>Returns why rules cannot be switched, or cannot get an exception with a condition; null if they can.</summary>
    /// <param name="ids">The rules.</param>
    /// <param name="where">The condition.</param>
    /// <param name="hasFuel">False for feature level 3, which lacks <see cref="BuiltInRule.RuleCost"/>.</param>
    /// <param name="dialect">What the condition means.</param>
    public string? TuningError(IReadOnlyList<string> ids, string? where, bool hasFuel, Dialect dialect)
    {
        // Receipts depend on this list, so later rules are not on it.
        BuiltInRule[] withFuel = [.. BuiltInRule.WithoutFuel, BuiltInRule.RuleCost, BuiltInRule.SearchFailed, BuiltInRule.WardenBypassed];
        if ((hasFuel ? withFuel : BuiltInRule.WithoutFuel).FirstOrDefault(rule => ids.Contains(rule.Id)) is { } own)
            return $"{own.Id} is part of the cores; it takes only exceptions for the key of an alarm";
        if (ids.Except(Rules.Select(rule => rule.Definition.Id)).FirstOrDefault() is { } unknown) return $"there is no rule \"{unknown}\"";
        if (where is null) return null;
        if (Rules.First(rule => rule.Definition.Id == ids[0]) is var only && only.CompiledSearch is null
            && (only.Parts.IsEmpty || only.Definition.AlarmsOf.Count > 0))
            return $"{ids[0]} counts alarms, not events; add the exception to {RuleError.Join(only.Definition.CountedRules().Distinct())}";
        if (only.Kind == RuleKind.Process)
            return $"{ids[0]} is a process, in which a missing event raises alarms; add an exception for the key of an alarm";
        return EventFilter.TryParse(where, out _, out var error, dialect, PatternBudget.Unlimited()) ? null : $"where: {error}";
    }

    /// <summary>Returns the same rules with <see cref="Indicators"/>, for tests outside of a core.</summary>
    public RuleSet With(ImmutableArray<IndicatorList> lists) => new(Rules, Dialect) { Indicators = lists };

    /// <summary>Returns the same rules with <see cref="Indicators"/> and <see cref="Tables"/>, for tests outside of a core.</summary>
    public RuleSet With(ImmutableArray<IndicatorList> lists, ImmutableArray<LookupTable> tables) =>
        new(Rules, Dialect) { Indicators = lists, Tables = tables };

    /// <summary>Returns the same rules, reading the lists of a source.</summary>
    internal RuleSet Reading(IndicatorSource source)
    {
        if (Lists.IsEmpty) return this;
        var (tests, chains) = (FieldTests.ForRules(source), new RuleChains([.. Rules.Select(rule => rule.Definition)], Dialect));
        return new([.. Rules.Select((rule, i) => rule.Lists.IsEmpty ? rule
            : new RuleCompiler(i, rule.Definition, [], Dialect) { Tests = tests, Chains = chains }.Compile()!)], Dialect);
    }

    private Dictionary<string, Rule> IndexById() => Rules.ToDictionary(rule => rule.Definition.Id, StringComparer.Ordinal);
}
