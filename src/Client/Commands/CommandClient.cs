using Massif.Contracts;

namespace Massif.Client;

/// <summary>Reads the commands to edges.</summary>
public static class CommandClient
{
    /// <summary>Returns the commands. With an earlier result, it requests only later changes.</summary>
    public static Task<CommandList> GetCommandsAsync(this VotingClient client, CommandList? before, CancellationToken cancel)
    {
        var known = before ?? CommandList.None;
        return client.VoteAsync(
            CommandApi.List.PathFor(new(known.Change)), responses => CommandVote.Count(client.Options, responses, known), cancel);
    }
}
