using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Text;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>A part of a condition with its text, so that one can see which part is not true for an event.</summary>
public sealed class ConditionPart
{
    private readonly Condition _condition;

    internal ConditionPart(string text, Condition condition, ImmutableArray<ConditionPart> parts, ImmutableArray<string> fields) =>
        (Text, _condition, Parts, Fields) = (text, condition, parts, fields);

    /// <summary>Gets a comparison as a rule has it, or <c>all of</c>, <c>one of</c> or <c>not</c> before <see cref="Parts"/>.</summary>
    public string Text { get; }

    /// <summary>Gets the parts of which it consists; empty for a comparison.</summary>
    public ImmutableArray<ConditionPart> Parts { get; }

    /// <summary>Gets the names of the fields that a comparison reads.</summary>
    public ImmutableArray<string> Fields { get; }

    /// <summary>Gets the names of all fields that it and its parts read, each once.</summary>
    public IEnumerable<string> AllFields => Fields.Concat(Parts.SelectMany(part => part.AllFields)).Distinct();

    /// <summary>Reads a condition; false if it is invalid. It reads the indicator lists of <paramref name="rules"/>.</summary>
    public static bool TryParse(string text, [NotNullWhen(true)] out ConditionPart? condition, RuleSet? rules = null) =>
        (condition = ConditionReader.Read(text, new ConditionPartMaker(rules), RuleDefinition.SearchesMax).Condition) is not null;

    /// <summary>Reads a condition in which the patterns of other fields become <c>exists</c>; null if it is invalid.</summary>
    public static ConditionPart? ParseOutline(string text, IReadOnlyList<string> fields) =>
        ConditionReader.Read(text, new ConditionPartMaker(null, fields), RuleDefinition.SearchesMax).Condition;

    /// <summary>Returns whether it is true for a valid event.</summary>
    public bool Holds(in EventView view) => _condition.Holds(view);

    /// <summary>Returns a field of an event as text; null if the event lacks it, or if there is no such field.</summary>
    public static string? ValueOf(in EventView view, string name)
    {
        if (!ConditionField.TryParse(name, Dialect.Decoded, out var field)) return null;
        if (field.Kind == FieldKind.Set) return EventTags.Any(view) ? string.Join(", ", EventTags.NamesOf(view)) : null;
        Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
        return FieldText.TryRead(view, field, Encoding.UTF8.GetBytes(field.Label), buffer, out var text) && text.Length > 0
            ? EventText.Decode(text)
            : null;
    }

    internal Condition Condition => _condition;
}

/// <summary>Makes the same conditions as <see cref="FieldTests"/>, and keeps their texts.</summary>
internal sealed class ConditionPartMaker(RuleSet? rules, IReadOnlyList<string>? outlined = null)
    : IConditionMaker<ConditionPart, ConditionField>
{
    private IConditionMaker<Condition, ConditionField> Tests { get; } =
        FieldTests.ForRules(new() { Lists = rules?.Indicators ?? [] }).At(rules?.Dialect ?? Dialect.Decoded);

    /// <inheritdoc />
    public Dialect Dialect => Tests.Dialect;

    /// <inheritdoc />
    public FieldShape ShapeOf(ConditionField field) => Tests.ShapeOf(field);

    /// <inheritdoc />
    public string Hint => Tests.Hint;

    /// <inheritdoc />
    public bool TryFind(string name, out ConditionField field) => Tests.TryFind(name, out field);

    /// <inheritdoc />
    public ConditionPart All(ImmutableArray<ConditionPart> parts) =>
        new("all of", Tests.All([.. parts.Select(part => part.Condition)]), parts, []);

    /// <inheritdoc />
    public ConditionPart Any(ImmutableArray<ConditionPart> parts) =>
        new("one of", Tests.Any([.. parts.Select(part => part.Condition)]), parts, []);

    /// <inheritdoc />
    public ConditionPart Not(ConditionPart part) => part.Parts.IsEmpty
        ? new($"not {part.Text}", Tests.Not(part.Condition), [], part.Fields)
        : new("not", Tests.Not(part.Condition), [part], []);

    /// <inheritdoc />
    public ConditionPart Exists(ConditionField field) => new($"exists {field.Name}", Tests.Exists(field), [], [field.Name]);

    /// <inheritdoc />
    public ConditionPart Equal(ConditionField field, List<Token> values) =>
        Test(field, values is [var one] ? $"== {Shown(one)}" : $"in {Shown(values)}", Tests.Equal(field, values));

    /// <inheritdoc />
    public ConditionPart StartsWith(ConditionField field, Token op, Token value) =>
        Test(field, op, value, Tests.StartsWith(field, op, value));

    /// <inheritdoc />
    public ConditionPart EndsWith(ConditionField field, Token op, Token value) => Test(field, op, value, Tests.EndsWith(field, op, value));

    /// <inheritdoc />
    public ConditionPart Like(ConditionField field, Token op, List<Token> patterns, PatternBudget budget) => Skips(field)
        ? Exists(field)
        : Test(field, patterns is [var one] ? $"like {Shown(one)}" : $"like {Shown(patterns)}", Tests.Like(field, op, patterns, budget));

    /// <inheritdoc />
    public ConditionPart Matches(ConditionField field, Token op, Token expression, PatternBudget budget) =>
        Skips(field) ? Exists(field) : Test(field, op, expression, Tests.Matches(field, op, expression, budget));

    /// <inheritdoc />
    public ConditionPart SameAs(ConditionField field, Token op, ConditionField other) =>
        new($"{field.Name} same_as {other.Name}", Tests.SameAs(field, op, other), [], [field.Name, other.Name]);

    /// <inheritdoc />
    public ConditionPart Contains(ConditionField field, Token op, Token value) => Test(field, op, value, Tests.Contains(field, op, value));

    /// <inheritdoc />
    public ConditionPart Has(ConditionField field, Token op, Token value) => Test(field, op, value, Tests.Has(field, op, value));

    /// <inheritdoc />
    public ConditionPart ListedIn(ConditionField field, Token op, Token list) => Test(field, op, list, Tests.ListedIn(field, op, list));

    /// <inheritdoc />
    public ConditionPart Compare(ConditionField field, Token op, Token value) => Test(field, op, value, Tests.Compare(field, op, value));

    private bool Skips(ConditionField field) => outlined?.Contains(field.Name) == false;

    private static ConditionPart Test(ConditionField field, Token op, Token value, Condition condition) =>
        Test(field, $"{op.Text} {Shown(value)}", condition);

    private static ConditionPart Test(ConditionField field, string rest, Condition condition) =>
        new($"{FieldSyntax.Quote(field.Name)} {rest}", condition, [], [field.Name]);

    private static string Shown(List<Token> values) => $"({string.Join(", ", values.Select(Shown))})";

    private static string Shown(Token value) =>
        value.Kind == TokenKind.Quoted ? $"\"{value.Text.Replace("\"", "\\\"", StringComparison.Ordinal)}\"" : value.Text;
}
