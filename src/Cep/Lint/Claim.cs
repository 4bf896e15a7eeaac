using System.Collections.Immutable;
using Massif.Events;

namespace Massif.Cep.Lint;

/// <summary>A condition in which only single tests are negated.</summary>
internal abstract record Claim
{
    public abstract IEnumerable<FieldClaim> Tests { get; }

    /// <summary>Reads a condition on events. An empty or invalid one claims nothing.</summary>
    public static Claim Parse(string text) =>
        ConditionReader.Read(text, ClaimMaker.Fields, int.MaxValue) is (not null, var expanded, _)
        && PredicateParser<Claim, ConditionField>.TryParse(expanded, new ClaimMaker(), out var claim, out _, int.MaxValue)
            ? claim
            : All();

    public static Claim All(params IEnumerable<Claim> parts) => new ClaimGroup(IsAll: true, [.. parts]);

    public abstract Claim Negated();
}

/// <summary>All parts are true, or one is.</summary>
internal sealed record ClaimGroup(bool IsAll, ImmutableArray<Claim> Parts) : Claim
{
    public override IEnumerable<FieldClaim> Tests => Parts.SelectMany(part => part.Tests);

    public override Claim Negated() => new ClaimGroup(!IsAll, [.. Parts.Select(part => part.Negated())]);
}

/// <summary>A field passes a test with one of some values, or with none of them.</summary>
internal sealed record FieldClaim(ConditionField Field, string Operator, List<Token> Values, bool IsNegated = false) : Claim
{
    public const string Existence = "exists", Equality = "==";

    private const int ShownMax = 100;

    public override IEnumerable<FieldClaim> Tests => [this];

    public bool IsComparison => Operator[0] is '<' or '>';

    /// <summary>Gets whether only events with the field pass. <c>event.kind</c> has a default, and an absent text reads as empty.</summary>
    public bool NeedsField => !IsNegated
        && (Operator == Existence || (Field.Name != "event.kind" && Values.TrueForAll(value => value.Text.Length > 0)));

    public static FieldClaim Of(ConditionField field, string op, string value = "") => new(field, op, [new(TokenKind.Word, value, 0)]);

    public static string Shorten(string text) => EventText.Printable(text.Length > ShownMax ? $"{text[..ShownMax]}..." : text);

    public override Claim Negated() => this with { IsNegated = !IsNegated };

    public override string ToString()
    {
        var (name, values) = (FieldSyntax.Quote(Field.Name), string.Join(", ", Values.Take(ShownMax).Select(value => value.InCondition)));
        return Shorten((IsNegated ? "not " : "") + (Operator == Existence ? $"exists {name}"
            : Values.Count == 1 ? $"{name} {Operator} {values}"
            : $"{name} {(Operator == Equality ? "in" : Operator)} ({values})"));
    }
}

/// <summary>Makes the claims of a valid condition.</summary>
internal sealed class ClaimMaker : IConditionMaker<Claim, ConditionField>
{
    public static TypedTests Fields { get; } = new(FieldTests.SearchMaker);

    public string Hint => "";

    public bool IsTyped => true;

    public FieldShape ShapeOf(ConditionField field) => Fields.ShapeOf(field);

    public bool TryFind(string name, out ConditionField field) => Fields.TryFind(name, out field);

    // The bounds of a range apply to the same item of an array, so they are one test.
    public Claim All(ImmutableArray<Claim> parts) =>
        parts is [FieldClaim low, FieldClaim high] && IsBound(low) && IsBound(high) && low.Field.Name == high.Field.Name
            ? high with { Operator = $"both {low.Operator} {low.Values[0].Text} and {high.Operator}" }
            : Claim.All(parts);

    public Claim Any(ImmutableArray<Claim> parts) => new ClaimGroup(IsAll: false, parts);

    public Claim Not(Claim part) => part.Negated();

    public Claim Exists(ConditionField field) => FieldClaim.Of(field, FieldClaim.Existence);

    public Claim Equal(ConditionField field, List<Token> values) => new FieldClaim(field, FieldClaim.Equality, values);

    public Claim StartsWith(ConditionField field, Token op, Token value) => Compare(field, op, value);

    public Claim EndsWith(ConditionField field, Token op, Token value) => Compare(field, op, value);

    public Claim Like(ConditionField field, Token op, List<Token> patterns, PatternBudget budget) =>
        new FieldClaim(field, op.Text, patterns);

    public Claim Matches(ConditionField field, Token op, Token expression, PatternBudget budget) => Compare(field, op, expression);

    public Claim SameAs(ConditionField field, Token op, ConditionField other) => FieldClaim.Of(field, op.Text, other.Name);

    public Claim Contains(ConditionField field, Token op, Token value) => Compare(field, op, value);

    public Claim Has(ConditionField field, Token op, Token value) => field.IsLabel ? Equal(field, [value]) : Compare(field, op, value);

    public Claim ListedIn(ConditionField field, Token op, Token list) => Compare(field, op, list);

    public Claim Compare(ConditionField field, Token op, Token value) => new FieldClaim(field, op.Text, [value]);

    private static bool IsBound(FieldClaim test) =>
        test is { Field.IsLabel: true, IsComparison: true, IsNegated: false, Values: [{ Kind: TokenKind.Quoted }] };
}
