namespace Massif.Cep.Lint;

/// <summary>Recognizes the named classes of grep. The syntax of .NET accepts them with another meaning, so they find nothing.</summary>
public static class PosixClasses
{
    private static readonly (string Name, string Replacement)[] Classes =
    [
        ("alnum", "A-Za-z0-9"), ("alpha", "A-Za-z"), ("blank", @" \t"), ("cntrl", @"\x00-\x1f\x7f"), ("digit", "0-9"),
        ("graph", "!-~"), ("lower", "a-z"), ("print", " -~"), ("punct", @"!-/:-@\[-`{-~"), ("space", @"\s"),
        ("upper", "A-Z"), ("word", @"\w"), ("xdigit", "0-9A-Fa-f"),
    ];

    /// <summary>Returns a sentence about such a class in an expression; null if it has none.</summary>
    public static string? WarningFor(string expression) => Classes
        .Where(one => expression.Contains($"[:{one.Name}:]", StringComparison.Ordinal))
        .Select(one => $"POSIX classes are not supported. Write [{one.Replacement}] instead of [[:{one.Name}:]].")
        .FirstOrDefault();
}
