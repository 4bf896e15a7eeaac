using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Matrix;

/// <summary>The settings of notifications to a room of Matrix.</summary>
/// <param name="Settings">What all kinds have.</param>
/// <param name="Http">The home server, and the file with the access token.</param>
/// <param name="Room">Id or alias of the room.</param>
public sealed partial record MatrixOptions(NotificationSettings Settings, HttpSettings Http, string Room) : NotificationOptions(Settings)
{
    /// <inheritdoc />
    public override string Target => $"{Room} at {Http.Target}";

    /// <summary>Reads the settings.</summary>
    public static MatrixOptions Read(YamlMap map)
    {
        var http = HttpSettings.Read(map) with { Gzip = false };
        if (http.TokenFile is null) map.Error("token_file", "is missing");
        var room = map.Text("room", pattern: RoomName(), allowed: "a room ID (!abc:example.org) or alias (#alerts:example.org)");
        return new(NotificationSettings.Read(map), http, room);
    }

    /// <inheritdoc />
    internal override ITransport CreateTransport(DestinationContext context) => new MatrixTransport(this, context.Time, context.Limit);

    [GeneratedRegex(@"^[!#][^\s\p{C}]{1,254}\z")]
    private static partial Regex RoomName();
}
