namespace Massif.Archive.Tests;

/// <summary>The type of a term, which decides where a random query may use it.</summary>
internal enum OracleKind
{
    Number,
    Word,
    Mixed,
    Boolean,
    Address,
    Time,
    Base64,

    /// <summary>The texts <c>True</c> and <c>False</c>.</summary>
    Flag,

    /// <summary>Text that is grouped and sorted, but is no argument of functions.</summary>
    Opaque,
}

/// <summary>A column or an expression in both languages.</summary>
internal sealed record OracleTerm(string Text, string Sql, OracleKind Kind)
{
    /// <summary>The relative error of what DuckDB computes in floating point.</summary>
    public const double Rounding = 1e-12;

    public bool IsArray { get; init; }

    /// <summary>Gets the relative error allowed. Later stages only pass on a column that has one.</summary>
    public double Tolerance { get; init; }

    public string Name => Text.Trim('`');

    /// <summary>Gets the SQL that orders distinct values, including two spellings of a number.</summary>
    public string Ascending => $"{Order("ASC")}, {Sql}";

    public static string Quote(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";

    public string Order(string direction) => Kind switch
    {
        OracleKind.Number => $"num({Sql}) {direction}",
        OracleKind.Mixed => $"num({Sql}) {direction}, if(num({Sql}) IS NULL, {Sql}, NULL) {direction}",
        OracleKind.Address => $"ip({Sql}) {direction}",
        _ => $"{Sql} {direction}",
    };
}

internal static class OracleChoices
{
    public static T Pick<T>(this Random random, params T[] choices) => choices[random.Next(choices.Length)];
}
