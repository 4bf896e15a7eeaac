using Massif.Configuration;
using Massif.Contracts;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Settings;

/// <summary>
/// The limits that an edge sets itself for commands, and where they take effect: <c>edge.commands</c> in its <c>node.yaml</c>. No core can
/// change them (K7).
/// </summary>
public sealed record CommandOptions
{
    /// <summary>Gets the settings of an edge that names none.</summary>
    public static CommandOptions Default { get; } = new();

    /// <summary>Gets addresses that are never blocked, besides those of the edge, its network and its domain.</summary>
    public IReadOnlyList<AddressRange> Never { get; init; } = [];

    /// <summary>Gets the flows that no restrict command blocks.</summary>
    public IReadOnlyList<Flow> NeverFlows { get; init; } = [];

    /// <summary>Gets the accounts that are never suspended, besides root.</summary>
    public IReadOnlyList<string> NeverAccounts { get; init; } = [];

    /// <summary>Gets whether root may be suspended.</summary>
    public bool SuspendsRoot { get; init; }

    /// <summary>Gets the largest network of IPv4, as the length of its prefix.</summary>
    public int PrefixMinIPv4 { get; init; } = CommandLimits.PrefixMinIPv4;

    /// <summary>Gets the largest network of IPv6, as the length of its prefix.</summary>
    public int PrefixMinIPv6 { get; init; } = CommandLimits.PrefixMinIPv6;

    /// <summary>Gets the most ranges, flows and accounts that are blocked at once.</summary>
    public int Most { get; init; } = CommandState.CommandsMax;

    /// <summary>Gets the longest time for which something is blocked.</summary>
    public TimeSpan Longest { get; init; } = TimeSpan.FromDays(30);

    /// <summary>Gets the settings that commands can change.</summary>
    public IReadOnlyList<string> Settings { get; init; } = EdgeSetting.Names;

    /// <summary>Gets the file whose existence stops all commands; null for <c>commands.stop</c> in the data directory.</summary>
    public string? StopFile { get; init; }

    /// <summary>Gets where commands take effect.</summary>
    public IReadOnlyList<EnforcerOptions> Enforcers { get; init; } = [];

    /// <summary>Returns whether a network is larger than this edge blocks.</summary>
    public bool IsLarge(AddressRange range) => range.Prefix < (range.IsIPv6 ? PrefixMinIPv6 : PrefixMinIPv4);

    /// <summary>Returns the names of the enforcers for a kind of command; null if there are none.</summary>
    public string? EnforcersOf(CommandKind kind) =>
        string.Join(", ", Enforcers.Where(one => one.Applies(kind)).Select(one => one.Name)) is { Length: > 0 } names ? names : null;

    /// <summary>Reads the section.</summary>
    /// <param name="section">The section; null if there is none.</param>
    /// <param name="kinds">The kinds of enforcers.</param>
    public static CommandOptions Read(YamlMap? section, IReadOnlyList<EnforcerKind> kinds)
    {
        if (section is null) return Default;
        var options = new CommandOptions
        {
            Never = CommandRequest.ReadRanges(section, "never", 0),
            NeverFlows = CommandRequest.ReadFlows(section, "never_flows", 0),
            NeverAccounts = AccountName.ReadList(section, "never_accounts", 0),
            SuspendsRoot = section.Flag("suspend_root", false),
            PrefixMinIPv4 = (int)section.Integer("largest_ipv4", CommandLimits.PrefixMinIPv4, 32, CommandLimits.PrefixMinIPv4),
            PrefixMinIPv6 = (int)section.Integer("largest_ipv6", CommandLimits.PrefixMinIPv6, 128, CommandLimits.PrefixMinIPv6),
            Most = (int)section.Integer("most", 0, CommandState.CommandsMax, CommandState.CommandsMax),
            Longest = section.Duration("longest", CommandRequest.LengthMin, CommandRequest.LengthMax, Default.Longest, isLocal: true),
            Settings = section.Has("settings") ? ReadSettings(section) : EdgeSetting.Names,
            StopFile = section.Has("stop_file")
                ? Path.Combine(Path.GetDirectoryName(Path.GetFullPath(section.File)) ?? "", section.Text("stop_file"))
                : null,
            Enforcers = ReadEnforcers(section, kinds),
        };
        section.End();
        return options;
    }

    private static List<string> ReadSettings(YamlMap section)
    {
        var names = new List<string>();
        foreach (var item in section.List("settings", 0, EdgeSetting.Names.Count))
        {
            if (item is YamlScalar { Text: var name } && EdgeSetting.Names.Contains(name)) names.Add(name);
            else section.Error(item, "is not a setting that a command can change", string.Join(", ", EdgeSetting.Names));
        }

        return names;
    }

    private static List<EnforcerOptions> ReadEnforcers(YamlMap section, IReadOnlyList<EnforcerKind> kinds)
    {
        var all = new List<EnforcerOptions>();
        foreach (var kind in kinds)
        {
            if (!section.Has(kind.Section)) continue;
            var maps = kind.Most > 1 ? section.Maps(kind.Section, 1, kind.Most) : section.Map(kind.Section) is { } one ? [one] : [];
            foreach (var map in maps)
            {
                var options = kind.Read(map);
                map.End();
                if (all.Exists(other => other.Name == options.Name))
                    section.Error(kind.Section, $"\"{options.Name}\" is a duplicate enforcer name");
                all.Add(options);
            }
        }

        return all;
    }
}
