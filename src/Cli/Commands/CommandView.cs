using System.Globalization;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>Formats commands for output.</summary>
/// <param name="connected">The edges that are connected to the cores.</param>
internal sealed class CommandView(IReadOnlySet<string> connected)
{
    private const string Unconfirmed = "unconfirmed";
    private const string Lifting = "lifting";

    /// <summary>Creates a view for some commands. It requests the status of the cores only if a block among them needs it.</summary>
    public static async Task<CommandView> CreateAsync(VotingClient client, IEnumerable<CommandRecord> commands, CancellationToken cancel)
    {
        if (!commands.Any(BlockEnforcement.AppliesTo)) return new(new HashSet<string>());
        var status = await client.GetStatusAsync(cancel);
        return new(BlockEnforcement.ConnectedEdges(status.Replicas, status.Faults));
    }

    /// <summary>Returns the state of a command in one word.</summary>
    public static string WordOf(CommandRecord command) => BlockEnforcement.WordOf(command);

    /// <summary>Returns the state of a command at an edge in one word.</summary>
    public static string WordOf(CommandPlace place) =>
        place.Detail == CommandPlace.NeverConfirmed ? Unconfirmed : place.IsNotLifted ? Lifting : YamlMap.Word(place.State);

    /// <summary>Formats a time.</summary>
    public static string Time(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>Returns the enforcement of a block; null for other commands.</summary>
    public BlockEnforcement? EnforcementOf(CommandRecord command) => BlockEnforcement.Of(command, connected);

    /// <summary>Returns the state of a command as a phrase.</summary>
    public string StateOf(CommandRecord command) => BlockEnforcement.StateOf(command, connected);

    /// <summary>Returns the state of a command at an edge, with its reason.</summary>
    public string StateOf(CommandRecord command, CommandPlace place) =>
        place.State == CommandStage.Active && EnforcementOf(command)?.At(place.Id) is { } edge
            ? $"{BlockEnforcement.Describe(edge.State)}: {edge.Detail}"
            : BlockEnforcement.Describe(place.State) + (place.Detail is null ? "" : $": {ChangeWording.Of(place.Cause, place.Detail)}");

    /// <summary>Returns the record of a command as JSON, with the enforcement of a block in additional fields.</summary>
    public string ToJson(CommandRecord command) => BlockEnforcement.ToJson(command, connected);
}
