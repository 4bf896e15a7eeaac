using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Settings;

/// <summary>Where the firewall sees packets.</summary>
public enum NftablesHook
{
    /// <summary>Packets to this machine and, for flows, from it.</summary>
    Input,

    /// <summary>Packets that this machine passes on to others.</summary>
    Forward,
}

/// <summary>The settings of the enforcer that blocks addresses with nftables.</summary>
public sealed partial record NftablesOptions() : EnforcerOptions("nftables")
{
    private const string TableForm = "massif, or massif_ followed by lowercase letters, digits or _";

    /// <summary>Gets the table. Everything in it belongs to this enforcer.</summary>
    public string Table { get; init; } = "massif";

    /// <summary>Gets where addresses are blocked.</summary>
    public IReadOnlyList<NftablesHook> Hooks { get; init; } = Enum.GetValues<NftablesHook>();

    /// <summary>Reads <c>edge.commands.nftables</c>.</summary>
    public static NftablesOptions Read(YamlMap map)
    {
        var hooks = map.Values<NftablesHook>("hooks", Hook, "input, forward", map.Has("hooks") ? 1 : 0, 2);
        // Another name could be that of the firewall of this machine, whose rules would be removed.
        var options = new NftablesOptions { Table = map.Text("table", "massif", IsTable(), TableForm) };
        return hooks.Count == 0 ? options : options with { Hooks = [.. hooks.Distinct()] };
    }

    /// <inheritdoc />
    public override bool Applies(CommandKind kind) => kind is CommandKind.Deny or CommandKind.Restrict;

    private static NftablesHook? Hook(string text) => text switch
    {
        "input" => NftablesHook.Input,
        "forward" => NftablesHook.Forward,
        _ => null,
    };

    [GeneratedRegex(@"^massif(_[a-z0-9_]{1,24})?\z")]
    internal static partial Regex IsTable();
}
