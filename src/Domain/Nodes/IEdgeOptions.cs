using System.Net;
using Massif.Configuration;

namespace Massif.Domain;

/// <summary>The settings of an edge. The project of the edge reads them, because this project does not know the inputs.</summary>
public interface IEdgeOptions
{
    /// <summary>Gets the listeners of the inputs; no two listeners of a node may use the same port.</summary>
    IEnumerable<ListenAddress> Listens { get; }

    /// <summary>Gets the channels into which the edge puts events, each with the part of the file that names it.</summary>
    IEnumerable<NamedChannel> Channels { get; }

    /// <summary>Gets the tenants of the inputs, each with the part of the file that names it.</summary>
    IEnumerable<(string Name, YamlMap Entry)> Tenants => [];
}

/// <summary>Reads the section <c>edge</c> of a <c>node.yaml</c>. Mistakes are recorded in the map, and reading continues.</summary>
/// <param name="section">The section.</param>
/// <param name="data">The full path of the data directory.</param>
public delegate IEdgeOptions EdgeSectionReader(YamlMap section, string data);

/// <summary>An address on which a node listens.</summary>
/// <param name="Name">Its key in the configuration, such as <c>bus.listen</c>.</param>
/// <param name="IsUdp">Whether it is UDP; otherwise it is TCP, which has separate ports.</param>
/// <param name="Address">The address and port.</param>
public sealed record ListenAddress(string Name, bool IsUdp, IPEndPoint Address);

/// <summary>A channel that the settings of an edge name.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Entry">The map that has the name under the key <c>channel</c>.</param>
public sealed record NamedChannel(string Name, YamlMap Entry)
{
    /// <summary>Gets whether it must have <c>ledger: true</c>.</summary>
    public bool NeedsLedger { get; init; }

    /// <summary>Returns those that a domain does not have.</summary>
    public static IEnumerable<NamedChannel> Unknown(IEdgeOptions edge, DomainDescription domain) =>
        edge.Channels.Where(used => !domain.Channels.Any(known => known.Name == used.Name));
}
