namespace Massif.Mcp;

/// <summary>Reads the domains that a tool call or a request to the API names.</summary>
internal static class DomainChoice
{
    /// <summary>Returns the names in a list with commas, in the order of the server's domains.</summary>
    /// <exception cref="FormatException">One is unknown or repeated.</exception>
    public static IReadOnlyList<string> Parse(string text, IReadOnlyList<string> domains)
    {
        var names = new HashSet<string>();
        foreach (var name in text.Split(',', StringSplitOptions.TrimEntries))
        {
            if (!domains.Contains(name))
                throw new FormatException($"there is no domain '{name}'. The domains are: {string.Join(", ", domains)}.");
            if (!names.Add(name)) throw new FormatException($"{name} is given more than once.");
        }

        return [.. domains.Where(names.Contains)];
    }
}
