using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Sources;

/// <summary>The name of a source, with its own copy of the texts.</summary>
public sealed class SourceName
{
    private readonly byte[] _origin;
    private readonly byte[] _host;
    private readonly byte[] _application;

    /// <summary>Copies a name.</summary>
    public SourceName(in SourceKey key) =>
        (Input, Address, _origin, _host, _application) =
        (key.Input, key.Address, [.. key.Origin], [.. key.Host], [.. key.Application]);

    /// <summary>Gets the number of the input.</summary>
    public int Input { get; }

    /// <summary>Gets the address of the sender; the default if there is none.</summary>
    public IpAddress Address { get; }

    /// <summary>Gets the texts.</summary>
    public SourceKey Key => new(Input, Address, _origin, _host, _application);

    /// <summary>Returns what all sources of the same host have in common.</summary>
    internal (int Input, IpAddress Address, string Host) OfHost() => (Input, Address, Convert.ToHexString(_host));
}
