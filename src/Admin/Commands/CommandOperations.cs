using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Reads and orders the commands to edges.</summary>
internal static class CommandOperations
{
    public static async Task<CommandList> ListAsync(OperationContext context, CancellationToken cancel) =>
        await context.Cores.GetCommandsAsync(null, cancel) is { Answered: true } list
            ? list
            : throw context.Unknown("the list of commands");

    /// <summary>Waits until the cores have accepted a request. The edges respond later.</summary>
    public static Task OrderAsync(OperationContext context, CommandRequest request, CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        if (CommandRequest.Parse(request.ToString(), errors) is null) throw Failure.OfRequest(errors);
        return context.DecideAsync(DecisionKind.Commands, request.ToString(), cancel);
    }
}
