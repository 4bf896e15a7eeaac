namespace Massif.Compatibility.Tests;

/// <summary>The released commands and options that are gone, as the changelog lists them.</summary>
internal static class Removals
{
    public static (string Old, string New)[] All { get; } =
    [
        ("domain history", "history"),
        ("command deny", "block"),
        ("get sources", "sources"),
        ("people", "user"),
        ("archive set --days", "retention set"),
        ("archive set --channel", "retention set --channel"),
        ("archive set --default", "retention set --default"),
    ];

    /// <summary>Returns a recorded command line, without the program's name, as it is written now.</summary>
    public static string Replace(string line) => All.Where(one => $"{line} ".StartsWith($"{one.Old} ", StringComparison.Ordinal))
        .Select(one => one.New + line[one.Old.Length..]).FirstOrDefault(line);
}
