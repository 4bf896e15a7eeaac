using Massif.Events;

namespace Massif.Analysis.Exposure;

/// <summary>Groups the names and addresses that denote the same machine, with a union-find structure.</summary>
internal sealed class HostAliases
{
    private readonly Dictionary<string, string> _parents = [];

    public static string Normalize(string name) =>
        IpAddress.TryParse(name, out var address) ? address.ToString() : name.TrimEnd('.').ToLowerInvariant();

    /// <summary>Returns whether unrelated machines commonly report this name.</summary>
    public static bool IsGeneric(string name) => Normalize(name) is "" or "-" or "unknown" or "localhost" or "localhost.localdomain";

    /// <summary>Returns the first label of a qualified DNS name; null for anything else, such as an address or an image.</summary>
    public static string? ShortName(string name) =>
        name.AsSpan().ContainsAny(':', '/') || IpAddress.TryParse(name, out _) || name.Split('.') is not [var first, _, ..] ? null : first;

    /// <summary>Records aliases of one machine.</summary>
    public void Add(params IEnumerable<string> aliases)
    {
        string? root = null;
        foreach (var alias in aliases.Select(Normalize))
        {
            _parents.TryAdd(alias, alias);
            _parents[RootOf(alias)] = root ??= RootOf(alias);
        }
    }

    /// <summary>Returns the aliases of each machine. A short name joins a qualified one only if that is unambiguous.</summary>
    public List<string[]> Group()
    {
        var addressed = _parents.Keys.Where(alias => IpAddress.TryParse(alias, out _)).ToList().Select(RootOf).ToHashSet();
        foreach (var qualified in _parents.Keys.Order(StringComparer.Ordinal).ToLookup(ShortName))
        {
            if (qualified.Key is not { } name || qualified.Select(RootOf).Distinct().ToList() is not [var root]) continue;
            if (!_parents.ContainsKey(name)) continue;
            if (!addressed.Contains(RootOf(name))) Add(root, name);
            else if (!addressed.Contains(root)) Add(name, root);
        }

        return [.. _parents.Keys.Order(StringComparer.Ordinal).ToList().GroupBy(RootOf).Select(group => group.ToArray())];
    }

    private string RootOf(string alias)
    {
        while (_parents[alias] != alias) alias = _parents[alias] = _parents[_parents[alias]];
        return alias;
    }
}
