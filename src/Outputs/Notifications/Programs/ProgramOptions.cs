using System.Text.RegularExpressions;
using Massif.Configuration;

namespace Massif.Outputs.Notifications.Programs;

/// <summary>The settings of notifications to a program at the gateway.</summary>
/// <param name="Settings">What all kinds have.</param>
/// <param name="Path">Its full path.</param>
/// <param name="Sha256">The SHA-256 of the file, 64 hex digits. Another file is not started.</param>
public sealed partial record ProgramOptions(NotificationSettings Settings, string Path, string Sha256) : NotificationOptions(Settings)
{
    /// <summary>Gets how long it may run for one message.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <inheritdoc />
    public override string Target => Path;

    /// <summary>Reads the settings.</summary>
    public static ProgramOptions Read(YamlMap map)
    {
        var path = map.Text("path", pattern: FullPath(), allowed: "an absolute path on the gateway");
        var hash = map.Text("sha256", pattern: Hash(), allowed: "64 hex digits, as printed by sha256sum");
        return new(NotificationSettings.Read(map), path, hash.ToLowerInvariant())
        {
            Timeout = map.Duration("timeout", TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(10), TimeSpan.FromSeconds(30)),
        };
    }

    /// <inheritdoc />
    internal override ITransport CreateTransport(DestinationContext context) => new ProgramTransport(this, context);

    [GeneratedRegex(@"^/.*[^/]\z")]
    private static partial Regex FullPath();

    [GeneratedRegex(@"^[0-9A-Fa-f]{64}\z")]
    private static partial Regex Hash();
}
