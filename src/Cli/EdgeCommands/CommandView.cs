using System.Globalization;
using Massif.Domain;

namespace Massif.Cli.EdgeCommands;

/// <summary>Shows commands to people.</summary>
internal static class CommandView
{
    private const string Unconfirmed = "unconfirmed";
    private const string Lifting = "lifting";

    /// <summary>Returns where a command stands, in words.</summary>
    public static string StateOf(CommandRecord command) => command.IsNeverConfirmed ? "over, and no edge ever confirmed it"
        : IsLifting(command) ? $"{Words(command.State)}, but may still take effect"
        : Words(command.State);

    /// <summary>Returns where a command stands in one word.</summary>
    public static string WordOf(CommandRecord command) =>
        command.IsNeverConfirmed ? Unconfirmed : IsLifting(command) ? Lifting : YamlMap.Word(command.State);

    /// <summary>Returns where a command stands at an edge in one word.</summary>
    public static string WordOf(CommandPlace place) =>
        place.Detail == CommandPlace.NeverConfirmed ? Unconfirmed : place.IsNotLifted ? Lifting : YamlMap.Word(place.State);

    /// <summary>Returns where a command stands at an edge, and why.</summary>
    public static string StateOf(CommandPlace place) => place.Detail switch
    {
        null => Words(place.State),
        CommandPlace.NeverConfirmed => $"over: {place.Detail}",
        _ => $"{Words(place.State)}: {place.Detail}",
    };

    /// <summary>Returns a time as people read it.</summary>
    public static string Time(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    private static bool IsLifting(CommandRecord command) => command.IsNotLiftedAt(TimeProvider.System.GetUtcNow());

    private static string Words(CommandStage stage) => stage switch
    {
        CommandStage.Proposed => "proposed, waits for approval",
        CommandStage.Simulated => "simulated, has no effect",
        CommandStage.Sent => "sent, not confirmed yet",
        _ => YamlMap.Word(stage),
    };
}
