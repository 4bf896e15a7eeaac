using Massif.Configuration;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of one enforcer: an entry in <c>edge.commands</c> of <c>node.yaml</c>.</summary>
/// <param name="Name">Its name in messages, events and metrics.</param>
public abstract record EnforcerOptions(string Name)
{
    /// <summary>Gets the address on which it listens; null if it does not.</summary>
    public virtual ListenAddress? Listens => null;

    /// <summary>Gets whether the enforcer only serves a list, so that a block has no effect until a firewall fetches it.</summary>
    public virtual bool IsPolled => false;

    /// <summary>Returns whether the enforcer applies commands of a kind: deny, restrict or suspend.</summary>
    public virtual bool Applies(CommandKind kind) => kind == CommandKind.Deny;
}

/// <summary>A kind of enforcer: the key of its settings, and the function that reads them.</summary>
/// <param name="Section">The key under <c>edge.commands</c>.</param>
/// <param name="Read">
/// Reads the settings of one enforcer. Mistakes are reported in the map. The reader of the section reports unknown keys.
/// </param>
public sealed record EnforcerKind(string Section, Func<YamlMap, EnforcerOptions> Read)
{
    /// <summary>Gets the most enforcers of this kind. If it is above 1, the value is a list with an entry for each.</summary>
    public int Most { get; init; } = 1;
}
