using System.CommandLine;
using Massif.Client;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>The whole IDs of what a command line names, and of the alarms that this selects.</summary>
internal sealed record ChosenAlarms(IEnumerable<string> Named, IReadOnlyList<string> Alarms);

/// <summary>What a command line names to work with alarms: alarms themselves, or incidents.</summary>
internal interface IWorkChoice
{
    /// <summary>Gets the command above the others, as in <c>massif alarm</c>.</summary>
    string Name { get; }

    /// <summary>Gets what help texts call the alarms.</summary>
    string Alarms { get; }

    /// <summary>Gets the argument with the ids.</summary>
    Argument<string[]> Ids { get; }

    /// <summary>Gets the options that limit the choice.</summary>
    IReadOnlyList<Option> Limits { get; }

    /// <summary>Returns the ids of the alarms; null if there are none, which is told.</summary>
    /// <param name="parse">The command line.</param>
    /// <param name="client">The cores.</param>
    /// <param name="verb">What will be done with them.</param>
    /// <param name="say">Takes what people have to know.</param>
    /// <param name="cancel">Ends the questions.</param>
    Task<ChosenAlarms?> FindAsync(
        ParseResult parse, VotingClient client, AlarmVerb verb, Action<string> say, CancellationToken cancel);
}

/// <summary>Alarms by their ids.</summary>
internal sealed class AlarmIds : IWorkChoice
{
    /// <inheritdoc />
    public string Name => "alarm";

    /// <inheritdoc />
    public string Alarms => "alarms";

    /// <inheritdoc />
    public Argument<string[]> Ids { get; } = AlarmChoice.Several();

    /// <inheritdoc />
    public IReadOnlyList<Option> Limits => [];

    /// <inheritdoc />
    public async Task<ChosenAlarms?> FindAsync(
        ParseResult parse, VotingClient client, AlarmVerb verb, Action<string> say, CancellationToken cancel) =>
        (await AlarmChoice.FindAsync(client, parse.GetValue(Ids)!, say, cancel))?.Select(alarm => alarm.Id).ToList() is { } ids
            ? new(ids, ids)
            : null;
}
