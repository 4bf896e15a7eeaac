namespace Massif.Query;

/// <summary>Selects what creates the conditions on events.</summary>
internal static class ConditionMakers
{
    /// <summary>Returns the maker for a dialect, which builds on the tests of the schema's fields.</summary>
    public static IConditionMaker<Condition, ConditionField> At(this FieldTests plain, Dialect dialect) => dialect switch
    {
        Dialect.Untyped => plain,
        Dialect.Typed => new TypedTests(plain, dialect),
        _ => new DecodedTests(new(plain, dialect)),
    };
}
