using Massif.Configuration;

namespace Massif.Cli;

/// <summary>The file in which a configuration directory names its tenant, and what it leaves out.</summary>
internal sealed class ConfigSettings
{
    public const string Name = "massif.yaml";

    private const string TenantKey = "tenant", UnmanagedKey = "unmanaged", RemovedKey = "removed_rules", BuiltInKey = "built_in_rules";
    private const int MaxItems = 10_000;

    private static readonly string[] Folders = ["lists", "tables", "dashboards", "searches"];

    /// <summary>Gets the tenant that the directory describes; null if it suits any.</summary>
    public string? Tenant { get; private set; }

    /// <summary>Gets the items that something else maintains, as in <c>lists/botnets</c>.</summary>
    public SortedSet<string> Unmanaged { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets the built-in rules that the domain must not have, with their lines.</summary>
    public SortedDictionary<string, int> RemovedRules { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets or sets whether the domain has built-in rules at all.</summary>
    public bool HasBuiltInRules { get; set; } = true;

    /// <summary>Gets whether the file exists. Without it, removed built-in rules stay removed.</summary>
    public bool IsRead { get; private set; }

    /// <summary>Prepares an export. It keeps the choices of an earlier file, or else names the tenant.</summary>
    public void Continue(ConfigSettings earlier, string tenant)
    {
        Tenant = earlier.IsRead ? earlier.Tenant : tenant;
        Unmanaged.UnionWith(earlier.Unmanaged);
    }

    public void Read(string file, ConfigErrors errors)
    {
        IsRead = true;
        if (YamlDocument.Load(file, errors) is not { } root) return;
        foreach (var item in root.List(UnmanagedKey, 0, MaxItems))
        {
            if (item is YamlScalar { Text: var path } && path.Split('/', 2) is [var folder, [_, ..]] && Folders.Contains(folder))
                Unmanaged.Add(path);
            else root.Error(item, "is not FOLDER/NAME", string.Join(", ", Folders.Select(one => $"{one}/NAME")));
        }

        foreach (var item in root.List(RemovedKey, 0, MaxItems))
        {
            if (item is YamlScalar id) RemovedRules[id.Text] = id.Line;
            else root.Error(item, "is not the ID of a rule");
        }

        Tenant = root.Has(TenantKey) ? root.Text(TenantKey) : null;
        HasBuiltInRules = root.Flag(BuiltInKey, true);
        root.End();
    }

    public override string ToString() =>
        (Tenant is null ? "" : $"{TenantKey}: {Tenant}\n")
        + $"# What apply leaves as it is, such as lists/botnets.\n{ListOf(UnmanagedKey, Unmanaged)}"
        + (HasBuiltInRules
            ? $"# Built-in rules that the domain does without.\n{ListOf(RemovedKey, RemovedRules.Keys)}"
            : $"{BuiltInKey}: false\n");

    private static string ListOf(string key, IEnumerable<string> items) => ConfigKind.ListOf(key, items.Select(YamlText.Value));
}
