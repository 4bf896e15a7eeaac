using System.Globalization;

namespace Massif.Contracts;

/// <summary>Something that a person should know before ordering a block or an allow.</summary>
/// <param name="Text">What it is.</param>
/// <param name="IsInVain">Whether the block will not take effect at some edge because of it.</param>
public sealed record CommandNote(string Text, bool IsInVain);

/// <summary>Compares a new block or allow with the commands that are in force.</summary>
public static class CommandForecast
{
    private const int EdgesShown = 5;

    /// <summary>Returns why nothing that somebody has allowed can be blocked, and how that can be changed.</summary>
    public static Change CauseOf(CommandRecord allow) =>
        Change.Of("cause.allowed_by", ("by", allow.By), ("address", allow.Target), ("until", allow.Until), ("command", allow.Id));

    /// <summary>Returns where a block would not take effect and which blocks it would make shorter, or which ones an allow lifts.</summary>
    /// <param name="request">What somebody wants to order.</param>
    /// <param name="commands">The known commands.</param>
    /// <param name="now">The time.</param>
    public static IReadOnlyList<CommandNote> Of(CommandRequest request, IEnumerable<CommandRecord> commands, DateTimeOffset now)
    {
        if (request.Verb is not (CommandVerb.Deny or CommandVerb.Allow)) return [];
        var inForce = commands.Where(one => one.Action is CommandVerb.Deny or CommandVerb.Allow)
            .Select(one => (Command: one, Where: WhereOf(one, request))).Where(one => one.Where.Length > 0).ToList();
        if (request.Verb == CommandVerb.Allow) return OfAllow(request, inForce.FindAll(one => one.Command.Action == CommandVerb.Deny));
        var denied = inForce.Where(one => one.Command.Action == CommandVerb.Deny).ToLookup(one => one.Command.Target);
        var allowed = inForce.Where(one => one.Command.Action == CommandVerb.Allow)
            .Select(one => (one.Command, one.Where, Range: AddressRange.Parse(one.Command.Target, out _))).ToList();
        var notes = new List<CommandNote>();
        foreach (var address in request.Addresses)
        {
            foreach (var (command, where, _) in allowed.Where(one => one.Range?.Contains(address) == true))
                notes.Add(new($"{address} stays allowed at {where}: {ChangeWording.Of(CauseOf(command))}", IsInVain: true));
            foreach (var (command, where) in denied[address.ToString()].Where(one => one.Command.Until > now + request.Length))
            {
                notes.Add(new(
                    $"{address} is denied at {where} until {Time(command.Until)} (command {command.Id} by {command.By}): this one " +
                    "replaces it, and ends earlier",
                    IsInVain: false));
            }
        }

        return notes;
    }

    private static List<CommandNote> OfAllow(CommandRequest request, List<(CommandRecord Command, string Where)> denied) =>
    [
        .. request.Addresses.Where(CommandLimits.IsLarge).Select(range => new CommandNote(
            $"{range} is a large network: no user or rule can block an address in it meanwhile", IsInVain: false)),
        .. denied.Where(one => AddressRange.Parse(one.Command.Target, out _) is { } range && request.Addresses.Any(range.Overlaps))
            .Select(one => new CommandNote(
                $"this overrides the block of {one.Command.Target} at {one.Where} (command {one.Command.Id} by {one.Command.By})",
                IsInVain: false)),
    ];

    private static string Time(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>Returns at which edges of a request a command is in force; empty for none.</summary>
    private static string WhereOf(CommandRecord command, CommandRequest request)
    {
        var edges = command.Edges
            .Where(place => place.State is CommandStage.Sent or CommandStage.Active or CommandStage.Failed)
            .Select(place => place.Id).Where(id => request.Edges.Count == 0 || request.Edges.Contains(id)).ToList();
        if (edges.Count > 1 && command.IsForAll && edges.Count == command.Edges.Length) return "all edges";
        var more = edges.Count > EdgesShown ? string.Create(CultureInfo.InvariantCulture, $" and {edges.Count - EdgesShown} more") : "";
        return string.Join(", ", edges.Take(EdgesShown)) + more;
    }
}
