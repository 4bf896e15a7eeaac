using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Reads and orders the commands to edges.</summary>
internal static class CommandOperations
{
    private static readonly TimeSpan ClockError = TimeSpan.FromMinutes(1);

    public static async Task<CommandList> ListAsync(OperationContext context, CancellationToken cancel) =>
        await context.Cores.GetCommandsAsync(null, cancel) is { Answered: true } list
            ? list
            : throw context.Unknown("the list of commands");

    /// <summary>Splits a block for which nobody has chosen a length, so that it ends no earlier than the blocks that it replaces.</summary>
    /// <remarks>The lengths are whole hours, so that a long list needs few decisions.</remarks>
    public static async Task<IReadOnlyList<CommandRequest>> WithoutShorteningAsync(
        OperationContext context, CommandRequest request, CancellationToken cancel)
    {
        var (known, now) = (await context.Cores.GetCommandsAsync(null, cancel), TimeProvider.System.GetUtcNow());
        var replaced = known.Commands.Values
            .Where(one => one is { Action: CommandVerb.Deny, IsOpen: true, State: not CommandStage.Proposed } && HasAllEdges(one))
            .ToLookup(one => one.Target, one => TimeSpan.FromHours(Math.Ceiling((one.Until - now - ClockError).TotalHours)));
        return
        [
            .. request.Addresses.GroupBy(range => replaced[range.ToString()].Append(request.Length).Max())
                .Select(alike => request with { Addresses = [.. alike], Length = alike.Key }),
        ];

        bool HasAllEdges(CommandRecord block) =>
            request.Edges.Count == 0 ? block.IsForAll : request.Edges.All(edge => block.Edges.Any(place => place.Id == edge));
    }

    /// <summary>Waits until the cores have accepted a request. The edges respond later.</summary>
    public static Task OrderAsync(OperationContext context, CommandRequest request, CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        if (CommandRequest.Parse(request.ToString(), errors) is null) throw Failure.OfRequest(errors);
        return context.DecideAsync(DecisionKind.Commands, request.ToString(), cancel);
    }
}
