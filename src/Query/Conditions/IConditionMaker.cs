using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Massif.Events;

namespace Massif.Query;

/// <summary>What the search syntax needs to know of a field.</summary>
/// <param name="Kind">How its values are compared.</param>
/// <param name="IsLabel">Whether its values can have any type.</param>
/// <param name="Words">The values of an enum.</param>
internal sealed record FieldShape(FieldKind Kind, bool IsLabel, ImmutableArray<string> Words);

/// <summary>Makes the conditions to which a syntax tree is bound, for one kind of record.</summary>
/// <remarks>A test throws <see cref="PredicateException"/> if the field cannot be tested like that, or never has the value.</remarks>
/// <typeparam name="TCondition">What it makes.</typeparam>
/// <typeparam name="TField">How the conditions name a field.</typeparam>
internal interface IConditionMaker<TCondition, TField>
{
    /// <summary>Gets what follows in the message when there is no field of a name; empty for nothing.</summary>
    string Hint { get; }

    /// <summary>Gets what the conditions mean.</summary>
    Dialect Dialect => Dialect.Untyped;

    /// <summary>Describes a field.</summary>
    FieldShape ShapeOf(TField field);

    /// <summary>Finds a field by its name.</summary>
    bool TryFind(string name, [MaybeNullWhen(false)] out TField field);

    /// <summary>True if all parts are true.</summary>
    TCondition All(ImmutableArray<TCondition> parts);

    /// <summary>True if a part is true.</summary>
    TCondition Any(ImmutableArray<TCondition> parts);

    /// <summary>True if the part is not.</summary>
    TCondition Not(TCondition part);

    /// <summary>True if the record has the field.</summary>
    TCondition Exists(TField field);

    /// <summary>True if the field has one of the values.</summary>
    TCondition Equal(TField field, List<Token> values);

    /// <summary>True if the text of the field begins so.</summary>
    TCondition StartsWith(TField field, Token op, Token value);

    /// <summary>True if the text of the field ends so.</summary>
    TCondition EndsWith(TField field, Token op, Token value);

    /// <summary>True if the text of the field matches one of the patterns (<see cref="LikePattern"/>).</summary>
    TCondition Like(TField field, Token op, List<Token> patterns, PatternBudget budget);

    /// <summary>True if the regular expression matches somewhere in the text of the field.</summary>
    TCondition Matches(TField field, Token op, Token expression, PatternBudget budget);

    /// <summary>True if both fields have the same text, whatever the case of their letters is.</summary>
    TCondition SameAs(TField field, Token op, TField other);

    /// <summary>True if this occurs in the text of the field.</summary>
    TCondition Contains(TField field, Token op, Token value);

    /// <summary>True if the set of the field has the value.</summary>
    TCondition Has(TField field, Token op, Token value);

    /// <summary>True if the field matches an entry of an indicator list.</summary>
    TCondition ListedIn(TField field, Token op, Token list) => throw new PredicateException(op, FieldTests.NoLists);

    /// <summary>True if the number of the field is less or more than the value, as the operator says.</summary>
    TCondition Compare(TField field, Token op, Token value);
}
