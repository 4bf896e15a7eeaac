using System.IO.Enumeration;
using System.Text.RegularExpressions;

namespace Massif.Tests.Support;

/// <summary>A row of docs/internals/stores.md.</summary>
/// <param name="Section">The heading above its table, which names the nodes that have it.</param>
/// <param name="Cells">The store, its writers, and how it obeys erasure, holds, tenants and backup.</param>
public sealed record DeclaredStore(string Section, IReadOnlyList<string> Cells)
{
    /// <summary>Gets the names of its applications, or the patterns of its files.</summary>
    public IEnumerable<string> Names => StoreList.CodeIn(Cells[0]);

    /// <summary>Gets the types that write it, or projects and folders below <c>src</c>, which end with a slash.</summary>
    public IEnumerable<string> Writers => StoreList.CodeIn(Cells[1]);
}

/// <summary>The list of all stores.</summary>
public static partial class StoreList
{
    public const string Page = "docs/internals/stores.md";
    public const string State = "Replicated state";

    private const string EveryNode = "Every node";

    public static IReadOnlyList<DeclaredStore> Rows { get; } = [.. Read()];

    /// <summary>Fails if the data directory of a node with a role, such as <c>core</c>, has a file that the list lacks.</summary>
    public static void AssertDeclared(string role, string data)
    {
        var patterns = Rows.Where(row => row.Section == EveryNode || row.Section.Contains(role, StringComparison.OrdinalIgnoreCase))
            .SelectMany(row => row.Names).ToList();
        var files = Directory.GetFiles(data, "*", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(data, file));
        var undeclared = files.Where(file => !patterns.Exists(pattern => Matches(pattern, file))).ToList();
        Assert.True(undeclared.Count == 0, $"{Page} lacks these files of the role {role}: {string.Join(' ', undeclared)}");
    }

    internal static IEnumerable<string> CodeIn(string cell) => Code().Matches(cell).Select(match => match.Groups[1].Value);

    // A file that is being replaced has the suffix .new.
    private static bool Matches(string pattern, string file) =>
        FileSystemName.MatchesSimpleExpression(pattern, file) || FileSystemName.MatchesSimpleExpression($"{pattern}.new", file);

    private static IEnumerable<DeclaredStore> Read()
    {
        var section = "";
        foreach (var line in File.ReadLines(Path.Combine(Checkout.Root, Page)))
        {
            if (line.StartsWith("## ", StringComparison.Ordinal)) section = line[3..];
            if (line.StartsWith("| ", StringComparison.Ordinal) && !line.StartsWith("| Store |", StringComparison.Ordinal))
                yield return new(section, line.Split('|', StringSplitOptions.TrimEntries)[1..^1]);
        }
    }

    [GeneratedRegex("`([^`]+)`")]
    private static partial Regex Code();
}
