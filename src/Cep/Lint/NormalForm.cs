using System.Collections.Immutable;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Lint;

/// <summary>A condition in which only single tests are negated.</summary>
internal abstract record NormalForm
{
    public abstract IEnumerable<NormalTest> Tests { get; }

    /// <summary>Reads a condition on events. An empty or invalid one always holds.</summary>
    public static NormalForm Parse(string text) =>
        ConditionReader.Read(text, NormalFormMaker.Fields, int.MaxValue) is { Tree: { } tree }
            ? new ConditionBinder<NormalForm, ConditionField>(new NormalFormMaker()).Bind(tree)
            : All();

    public static NormalForm All(params IEnumerable<NormalForm> parts) => new NormalGroup(IsAll: true, [.. parts]);

    public abstract NormalForm Negated();
}

/// <summary>All parts are true, or one is.</summary>
internal sealed record NormalGroup(bool IsAll, ImmutableArray<NormalForm> Parts) : NormalForm
{
    public override IEnumerable<NormalTest> Tests => Parts.SelectMany(part => part.Tests);

    public override NormalForm Negated() => new NormalGroup(!IsAll, [.. Parts.Select(part => part.Negated())]);
}

/// <summary>A field passes a test with one of some values, or with none of them.</summary>
internal sealed record NormalTest(ConditionField Field, string Operator, List<Token> Values, bool IsNegated = false) : NormalForm
{
    public const string Existence = "exists", Equality = "==";

    private const int ShownMax = 100;

    public override IEnumerable<NormalTest> Tests => [this];

    public bool IsComparison => Operator[0] is '<' or '>';

    /// <summary>Gets whether only events with the field pass. <c>event.kind</c> has a default, and an absent text reads as empty.</summary>
    public bool NeedsField => !IsNegated
        && (Operator == Existence || (Field.Name != "event.kind" && Values.TrueForAll(value => value.Text.Length > 0)));

    /// <summary>Gets the test of a comparison; null for the times of the schema, whose limits can depend on the clock.</summary>
    public ComparesTo? Limit => Field.Kind == FieldKind.Time
        ? null
        : ComparesTo.Natural(NormalFormMaker.Fields.ShapeOf(Field), Field.Name, new(TokenKind.Symbol, Operator, 0), Values[0]);

    public static NormalTest Of(ConditionField field, string op, string value = "") => new(field, op, [new(TokenKind.Word, value, 0)]);

    public static string Shorten(string text) => EventText.Printable(text.Length > ShownMax ? $"{text[..ShownMax]}..." : text);

    public override NormalForm Negated() => this with { IsNegated = !IsNegated };

    public override string ToString()
    {
        var (name, values) = (FieldSyntax.Quote(Field.Name), string.Join(", ", Values.Take(ShownMax).Select(value => value.InCondition)));
        return Shorten((IsNegated ? "not " : "") + (Operator == Existence ? $"exists {name}"
            : Values.Count == 1 ? $"{name} {Operator} {values}"
            : $"{name} {(Operator == Equality ? "in" : Operator)} ({values})"));
    }
}

/// <summary>Makes the normal form of a valid condition.</summary>
internal sealed class NormalFormMaker : IConditionMaker<NormalForm, ConditionField>
{
    public static IConditionMaker<Condition, ConditionField> Fields { get; } = FieldTests.SearchMaker.At(Dialect.Decoded);

    public string Hint => "";

    public Dialect Dialect => Fields.Dialect;

    public FieldShape ShapeOf(ConditionField field) => Fields.ShapeOf(field);

    public bool TryFind(string name, out ConditionField field) => Fields.TryFind(name, out field);

    // The bounds of a range apply to the same item of an array, so they are one test.
    public NormalForm All(ImmutableArray<NormalForm> parts) =>
        parts is [NormalTest low, NormalTest high] && IsBound(low) && IsBound(high) && low.Field.Name == high.Field.Name
            ? high with { Operator = $"both {low.Operator} {low.Values[0].Text} and {high.Operator}" }
            : NormalForm.All(parts);

    public NormalForm Any(ImmutableArray<NormalForm> parts) => new NormalGroup(IsAll: false, parts);

    public NormalForm Not(NormalForm part) => part.Negated();

    public NormalForm Exists(ConditionField field) => NormalTest.Of(field, NormalTest.Existence);

    public NormalForm Equal(ConditionField field, List<Token> values) => new NormalTest(field, NormalTest.Equality, values);

    public NormalForm StartsWith(ConditionField field, Token op, Token value) => Compare(field, op, value);

    public NormalForm EndsWith(ConditionField field, Token op, Token value) => Compare(field, op, value);

    public NormalForm Like(ConditionField field, Token op, List<Token> patterns, PatternBudget budget) =>
        new NormalTest(field, op.Text, patterns);

    public NormalForm Matches(ConditionField field, Token op, Token expression, PatternBudget budget) => Compare(field, op, expression);

    public NormalForm SameAs(ConditionField field, Token op, ConditionField other) => NormalTest.Of(field, op.Text, other.Name);

    public NormalForm Contains(ConditionField field, Token op, Token value) => Compare(field, op, value);

    public NormalForm Has(ConditionField field, Token op, Token value) => field.IsLabel ? Equal(field, [value]) : Compare(field, op, value);

    public NormalForm ListedIn(ConditionField field, Token op, Token list) => Compare(field, op, list);

    public NormalForm Compare(ConditionField field, Token op, Token value) => new NormalTest(field, op.Text, [value]);

    private static bool IsBound(NormalTest test) =>
        test is { Field.IsLabel: true, IsComparison: true, IsNegated: false, Values: [{ Kind: TokenKind.Quoted }] };
}
