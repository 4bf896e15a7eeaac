using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Massif.Cep.Intel;
using Massif.Cep.Level2;
using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Cep;

/// <summary>A condition on events, for users other than rules.</summary>
public sealed class EventFilter
{
    private EventFilter(Condition condition, IReadOnlyList<string> sources, IEnumerable<string> fields, bool isTyped) =>
        (Condition, Sources, Fields, IsTyped) = (condition, sources, [.. fields.Distinct()], isTyped);

    internal Condition Condition { get; }

    /// <summary>Gets its parts in the rule language. It is true if all of them are.</summary>
    public IReadOnlyList<string> Sources { get; }

    /// <summary>Gets the names of the fields that it tests, without quotes.</summary>
    public IReadOnlyList<string> Fields { get; }

    /// <summary>Gets whether labels have types. At feature levels 1 and 2, they are text or integers.</summary>
    public bool IsTyped { get; }

    /// <summary>Gets the words in <c>tags</c> that it tests, without the flags.</summary>
    public IEnumerable<string> Tags => Condition.Tags;

    /// <summary>Gets the names of the indicator lists that it reads. They count as empty, except after <see cref="With"/>.</summary>
    public IEnumerable<string> Lists => Condition.Lists;

    /// <summary>Gets what compiling it has cost.</summary>
    public PatternCost Cost { get; private init; }

    /// <summary>Gets the most steps that it takes for each byte of an event.</summary>
    public long StepsPerByte => field > 0 ? field : field = Fuel.PerByte(Condition.Steps(Fuel.MinEventBytes));

    /// <summary>Reads a condition, by default within <see cref="PatternCost.OfQuery"/>. An error has its column.</summary>
    public static bool TryParse(
        string text, [NotNullWhen(true)] out EventFilter? filter, [NotNullWhen(false)] out string? error, bool isTyped = true,
        PatternBudget? budget = null) =>
        TryParse(text, FieldTests.Maker.At(isTyped), budget ?? new(PatternCost.OfQuery), out filter, out error);

    /// <summary>Reads the condition of a search, which may also test <see cref="EventField.Late"/>.</summary>
    public static bool TryParseSearch(
        string text, [NotNullWhen(true)] out EventFilter? filter, [NotNullWhen(false)] out string? error, bool isTyped = true) =>
        TryParse(text, FieldTests.SearchMaker.At(isTyped), new(PatternCost.OfQuery), out filter, out error);

    /// <summary>Returns a valid condition in the rule language, in which conditions can be joined; any other text as it is.</summary>
    public static string Expand(string condition) => Inspect(condition, null).Text;

    /// <summary>Returns the fields outside the schema that a condition compares with a numeric limit.</summary>
    public static IEnumerable<string> ComparedLabels(string condition)
    {
        var uses = new List<FieldUse>();
        _ = Inspect(condition, uses);
        return uses.Where(use => use.Operator is ['<' or '>', ..] && !FieldNames.TryParse(use.Name, out _))
            .Select(use => use.Name).Distinct();
    }

    /// <summary>Returns what in a condition feature levels 1 and 2 cannot evaluate, as the subject of a sentence; or null.</summary>
    public static string? UntypedRefusal(string condition)
    {
        var uses = new List<FieldUse>();
        return Inspect(condition, uses).Error is null ? UntypedLimits.Refusal(condition, uses) : null;
    }

    /// <summary>Returns a sentence on the events that feature levels 1 and 2 miss with a condition; null if the levels agree.</summary>
    /// <param name="condition">The condition.</param>
    /// <param name="foundNothing">Whether to mention arrays too, which any label can hold.</param>
    public static string? UntypedWarning(string condition, bool foundNothing = false)
    {
        var uses = new List<FieldUse>();
        return Inspect(condition, uses).Error is null ? UntypedLimits.Warning(uses, foundNothing) : null;
    }

    /// <summary>Returns the same search condition, reading these indicator lists.</summary>
    public EventFilter With(ImmutableArray<IndicatorList> lists) => Sources
        .Select(text =>
            TryParse(text, FieldTests.ForSearch(new() { Lists = lists }).At(IsTyped), PatternBudget.Unlimited(), out var part, out var why)
                ? part
                : throw new InvalidOperationException(why))
        .Aggregate((all, part) => all.And(part));

    /// <summary>Returns a condition that is true if both are. If only one is typed, the other must not test labels.</summary>
    public EventFilter And(EventFilter other) => new(
        new AllOf([Condition, other.Condition]), [.. Sources, .. other.Sources], Fields.Concat(other.Fields), IsTyped || other.IsTyped);

    /// <summary>Returns whether the condition is true for a valid event.</summary>
    public bool Holds(in EventView view) => Condition.Holds(view);

    /// <summary>Returns whether the condition is true for a valid event; null if the fuel does not suffice to decide that.</summary>
    public bool? Decide(in EventView view, Fuel fuel)
    {
        ArgumentNullException.ThrowIfNull(fuel);
        fuel.IsExhausted = false;
        var holds = Condition.Holds(view, fuel);
        return fuel.IsExhausted ? null : holds;
    }

    /// <summary>Returns the condition for shaped columns.</summary>
    public ColumnFilter OnColumns() => Condition.OnColumns();

    /// <summary>Translates the condition into another form, for example into SQL.</summary>
    public T Translate<T>(IFilterTranslator<T> translator) => Condition.Translate(translator);

    private static (Condition? Condition, string Text, PredicateError? Error) Inspect(string condition, List<FieldUse>? uses) =>
        ConditionReader.Read(condition, FieldTests.SearchMaker.At(isTyped: true), int.MaxValue, uses);

    private static bool TryParse(
        string text,
        IConditionMaker<Condition, ConditionField> maker,
        PatternBudget budget,
        [NotNullWhen(true)] out EventFilter? filter,
        [NotNullWhen(false)] out string? error)
    {
        var uses = new List<FieldUse>();
        var before = budget.Spent;
        var read = ConditionReader.Read(text, maker, uses: uses, budget: budget);
        filter = read.Condition is null
            ? null
            : new(read.Condition, [read.Text], uses.Select(use => use.Name), maker.IsTyped) { Cost = budget.Since(before) };
        error = read.Error?.ToString();
        return filter is not null;
    }
}
