namespace Massif.Cep;

/// <summary>Creates the comparisons of values other than the times of the schema.</summary>
internal static class OrderTests
{
    /// <summary>Returns the test of a field with a limit.</summary>
    public static Condition Compare(TypedTests typed, ConditionField field, Token op, Token value) => typed.Compare(field, op, value);
}
