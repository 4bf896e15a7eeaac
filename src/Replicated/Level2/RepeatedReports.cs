using Massif.Contracts;

namespace Massif.Replicated.Level2;

/// <summary>Removes, in the migration to level 3, the differences that a repeated report of an edge caused between cores.</summary>
/// <remarks>
/// Levels 1 and 2 can cut a detail inside a surrogate pair. A restored core holds U+FFFD instead of the half pair, so only that core
/// takes the same report as a change. What the extra change displaced, a step or an ended command, cannot be recovered.
/// </remarks>
internal static class RepeatedReports
{
    /// <summary>Where counters of changes continue. No earlier one gets this far, so clients see everything as newer.</summary>
    public const long FirstChange = 1_000_000_000_000;

    /// <summary>Returns the commands without repeats and with new change numbers. Those that repeats may have moved come last.</summary>
    public static List<CommandRecord> Remove(IEnumerable<CommandRecord> commands) =>
    [
        .. commands.OrderBy(command => command.Steps.Any(IsCut) ? command.Id : "", StringComparer.Ordinal)
            .Select((command, at) => WithoutRepeats(command) with { Change = FirstChange + at }),
    ];

    private static bool IsCut(CommandStep step) => step.Text?.EndsWith('\uFFFD') == true;

    private static CommandRecord WithoutRepeats(CommandRecord command)
    {
        var steps = new List<CommandStep>();
        CommandStep? LastCutOf(string? edge) => steps.FindLast(step => step.By == edge) is { } last && IsCut(last) ? last : null;
        foreach (var step in command.Steps)
            if (LastCutOf(step.By) is not { } last || last with { Time = step.Time } != step) steps.Add(step);
        var places = command.Edges.Select(
            place => LastCutOf(place.Id) is { } last && last.Text == place.Detail ? place with { Since = last.Time } : place);
        return command with { Steps = [.. steps], Edges = [.. places] };
    }
}
