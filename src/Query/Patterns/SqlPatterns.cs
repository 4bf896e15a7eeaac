namespace Massif.Query;

/// <summary>Reads the patterns of SQL's <c>LIKE</c>, whose wildcards are <c>%</c> and <c>_</c>.</summary>
internal static class SqlPatterns
{
    /// <summary>Returns whether a pattern has a <c>%</c> and no <c>*</c>.</summary>
    public static bool IsMeant(string pattern) => pattern.AsSpan().Contains('%') && !pattern.AsSpan().Contains('*');

    /// <summary>Returns the <see cref="LikePattern"/> for a pattern with either kind of wildcards.</summary>
    public static string Read(string pattern) => IsMeant(pattern) ? ToWildcards(pattern) : pattern;

    /// <summary>Returns the <see cref="LikePattern"/> for a pattern of SQL.</summary>
    public static string ToWildcards(string sql) =>
        string.Concat(sql.Select(c => c switch { '%' => "*", '_' => "?", '?' or '\\' => $"\\{c}", _ => c.ToString() }));
}
