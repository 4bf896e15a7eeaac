namespace Massif.Query;

/// <summary>What the search syntax needs to know of the records and of the caller.</summary>
/// <param name="Dialect">The dialect.</param>
/// <param name="ShapeOf">Describes a field; null if the records have none of that name.</param>
/// <param name="IsValid">Returns whether a test suits its field.</param>
internal sealed record SearchRules(Dialect Dialect, Func<string, FieldShape?> ShapeOf, Predicate<Node> IsValid)
{
    /// <summary>Gets whether to apply <see cref="StrictSyntax"/>.</summary>
    public bool IsStrict { get; init; }

    /// <summary>Gets whether a name that is no field can be an alias or a label. Only events have those.</summary>
    public bool HasShortNames { get; init; } = ShapeOf(ConditionField.AllValuesName) is not null;

    /// <summary>Gets what resolves relative times and those without a zone; null if they are errors.</summary>
    public SearchMoment? Moment { get; init; }

    /// <summary>Returns the rules for the records of a maker.</summary>
    public static SearchRules For<TCondition, TField>(IConditionMaker<TCondition, TField> make)
        where TCondition : class => new(
        make.Dialect,
        name => make.TryFind(name, out var field) ? make.ShapeOf(field) : null,
        test => ConditionReader.Bind(test, make, int.MaxValue).Error is null);

    /// <summary>Returns whether a name is that of a field. Without an operator of the rule language, <c>_all</c> is text.</summary>
    public bool IsField(string name) => name != ConditionField.AllValuesName && ShapeOf(name) is not null;
}
