using System.Net;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of the list for remediation components of CrowdSec: <c>edge.commands.decisions</c>.</summary>
/// <param name="Address">The address on which components ask.</param>
/// <param name="KeyFile">The path of the file with their keys. It is made if it is missing.</param>
public sealed record DecisionsOptions(IPEndPoint Address, string KeyFile) : EnforcerOptions("decisions")
{
    /// <summary>The port if the settings do not say another one.</summary>
    public const int DefaultPort = 7800;

    /// <summary>Gets the files for TLS; null for plain HTTP.</summary>
    public TlsFiles? Tls { get; init; }

    /// <inheritdoc />
    public override ListenAddress Listens => new("edge.commands.decisions", IsUdp: false, Address);

    /// <inheritdoc />
    public override bool IsPolled => true;

    /// <summary>Reads the map, and checks the files that exist.</summary>
    public static DecisionsOptions Read(YamlMap map)
    {
        var address = map.Listen("listen", new(IPAddress.Loopback, DefaultPort));
        var directory = Path.GetDirectoryName(Path.GetFullPath(map.File)) ?? "/";
        var keys = Path.GetFullPath(map.Text("api_keys", ComponentKeyFile.DefaultName), directory);
        try
        {
            if (File.Exists(keys)) ComponentKeyFile.Load(keys);
        }
        catch (IOException error)
        {
            map.Error("api_keys", error.Message);
        }

        return new(address, keys) { Tls = TlsFiles.Read(map, required: false) };
    }
}
