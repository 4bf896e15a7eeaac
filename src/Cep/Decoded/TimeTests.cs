namespace Massif.Cep;

/// <summary>Creates the comparisons of times.</summary>
internal static class TimeTests
{
    /// <summary>Returns the test of a field of the schema that holds a time.</summary>
    public static Condition Compare(ConditionField field, Token op, Token value) => FieldTests.Maker.Compare(field, op, value);
}
