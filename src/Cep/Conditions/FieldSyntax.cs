namespace Massif.Cep;

/// <summary>Spells the names of fields.</summary>
public static class FieldSyntax
{
    /// <summary>Returns a name as a condition must spell it.</summary>
    public static string Quote(string name) => Token.Quote(name);
}
