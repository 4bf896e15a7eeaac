using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Massif.Cep.Intel;
using Massif.Events;

namespace Massif.Cep;

/// <summary>A condition on events in the language of rules, for users other than rules.</summary>
public sealed class EventFilter
{
    private EventFilter(Condition condition, IReadOnlyList<string> sources) => (Condition, Sources) = (condition, sources);

    internal Condition Condition { get; }

    /// <summary>Gets the texts that it was parsed from. It is true if all of them are.</summary>
    public IReadOnlyList<string> Sources { get; }

    /// <summary>Gets the names of the fields that it tests.</summary>
    public IReadOnlyList<string> Fields =>
    [
        .. Sources.SelectMany(TypedSearch.WordsOf).Where(word => word.Role == TypedRole.Field).Select(word => word.Text).Distinct(),
    ];

    /// <summary>Gets the words in <c>tags</c> that it tests, without the flags.</summary>
    public IEnumerable<string> Tags => Condition.Tags;

    /// <summary>Gets the names of the indicator lists that it reads. They count as empty, except after <see cref="With"/>.</summary>
    public IEnumerable<string> Lists => Condition.Lists;

    /// <summary>Reads a condition. The error names the column of the first mistake.</summary>
    public static bool TryParse(string text, [NotNullWhen(true)] out EventFilter? filter, [NotNullWhen(false)] out string? error) =>
        TryParse(text, FieldTests.Maker, out filter, out error);

    /// <summary>Reads the condition of a search, which may also test <see cref="EventField.Late"/>.</summary>
    public static bool TryParseSearch(string text, [NotNullWhen(true)] out EventFilter? filter, [NotNullWhen(false)] out string? error) =>
        TryParse(text, FieldTests.SearchMaker, out filter, out error);

    /// <summary>Reads the condition of a subscription, which also compares labels that have a fraction.</summary>
    public static EventFilter? ParseSubscription(string text, out string? error) =>
        TryParse(text, FieldTests.SubscriptionMaker, out var filter, out error) ? filter : null;

    /// <summary>Returns the same search condition, reading these indicator lists.</summary>
    public EventFilter With(ImmutableArray<IndicatorList> lists) => Sources
        .Select(text => TryParse(text, FieldTests.ForSearch(new() { Lists = lists }), out var part, out var error)
            ? part
            : throw new InvalidOperationException(error))
        .Aggregate((all, part) => all.And(part));

    /// <summary>Returns a condition that is true if both are.</summary>
    public EventFilter And(EventFilter other) => new(new AllOf([Condition, other.Condition]), [.. Sources, .. other.Sources]);

    /// <summary>Returns whether the condition is true for a valid event.</summary>
    public bool Holds(in EventView view) => Condition.Holds(view);

    /// <summary>Translates the condition into another form, for example into SQL.</summary>
    public T Translate<T>(IFilterTranslator<T> translator) => Condition.Translate(translator);

    private static bool TryParse(
        string text, FieldTests maker, [NotNullWhen(true)] out EventFilter? filter, [NotNullWhen(false)] out string? error)
    {
        (filter, error) = (null, null);
        if (PredicateParser.TryParse(text, out var condition, out var failure, maker: maker))
        {
            filter = new(condition, [text]);
            return true;
        }

        error = string.Create(CultureInfo.InvariantCulture, $"column {failure.Column}: {failure.Message}");
        return false;
    }
}
