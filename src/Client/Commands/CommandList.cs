using System.Collections.Immutable;
using System.Text.Json;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>The commands to edges, as f + 1 replicas report them identically.</summary>
public sealed record CommandList
{
    /// <summary>Gets the answer that knows nothing.</summary>
    public static CommandList None { get; } = new();

    /// <summary>Gets whether f + 1 replicas answered. Otherwise it is what was known before.</summary>
    public bool Answered { get; init; }

    /// <summary>Gets the commands by their ids.</summary>
    public ImmutableDictionary<string, CommandRecord> Commands { get; init; } =
        ImmutableDictionary.Create<string, CommandRecord>(StringComparer.Ordinal);

    /// <summary>Gets what the domain decided about commands.</summary>
    public CommandPolicy Policy { get; init; } = CommandPolicy.Default;

    /// <summary>Gets the addresses of edges, which no command blocks.</summary>
    public ImmutableArray<EdgeAddress> Addresses { get; init; } = [];

    /// <summary>Returns why a range cannot be blocked, as far as edges and the policy are concerned; null if it can.</summary>
    public string? RefusalOf(AddressRange range) => EdgeAddress.RefusalOf(range, Addresses)
        ?? (Policy.Never.Where(range.Hits).Select(never => (AddressRange?)never).FirstOrDefault() is { } exempt
            ? $"{range}: the policy of the domain never blocks {exempt}"
            : null);

    /// <summary>Gets the number of the last change up to which everything is known.</summary>
    internal long Change { get; init; }
}

/// <summary>Compares what the replicas say about commands. A pure function.</summary>
internal static class CommandVote
{
    private const int CommandsMax = 20_000; // Replicas keep 12,000. Above it all are asked for again.

    /// <summary>Returns what f + 1 replicas report identically, with what was known before.</summary>
    /// <param name="options">The replicas.</param>
    /// <param name="answers">Their answers; null for those that have none.</param>
    /// <param name="before">What was known when they were asked for later changes.</param>
    public static CommandList Count(ClientOptions options, IEnumerable<JsonElement?> answers, CommandList before)
    {
        var read = answers.Select(answer => ApiJson.TryRead<CommandsResponse>(answer)).OfType<CommandsResponse>().ToList();
        if (read.Count < options.OneCorrect) return before with { Answered = false };
        var told = options.Votes.ReachedByCorrect(read.Select(answer => answer.Change));
        // A replica may be behind, or the domain was restarted with an earlier state. The next question asks for everything.
        if (told < before.Change && read.Count > 2 * options.Faults) return before with { Answered = false, Change = 0 };
        var commands = (before.Change == 0 ? CommandList.None : before).Commands.ToBuilder();
        foreach (var text in options.Votes.JsonItems(read.Select(answer => answer.Commands)))
        {
            if (CommandRecord.FromJson(text) is { } next && !(commands.GetValueOrDefault(next.Id)?.Change >= next.Change))
                commands[next.Id] = next;
        }

        var policy = options.Votes.Identical(read.Select(answer => answer.Policy))
            .Select(text => CommandRequest.Parse($"do: policy\n{text}", new())?.Policy).FirstOrDefault(one => one is not null);
        var addresses = options.Votes.Group(read.Select(answer => answer.Addresses), ApiJson.Write).FirstOrDefault()?.First();
        return new()
        {
            Answered = true,
            Commands = commands.ToImmutable(),
            Policy = policy ?? before.Policy,
            Addresses = addresses is null ? before.Addresses : ReadAddresses(addresses),
            Change = commands.Count > CommandsMax ? 0 : Math.Max(told, before.Change),
        };
    }

    // f + 1 replicas have said the same, so a correct one has.
    private static ImmutableArray<EdgeAddress> ReadAddresses(IEnumerable<OwnAddressReport> addresses) =>
        [.. addresses.Select(one => new EdgeAddress(one.Edge, AddressRange.Parse(one.Address, out _)!.Value))];
}
