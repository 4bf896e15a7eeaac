using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>A visitor's access to the response policy. Contexts name addresses and accounts from all channels.</summary>
internal sealed class UserPolicy(KnownPolicy known, UserCommands commands, ConsoleContext context, CurrentUser user)
{
    /// <summary>Gets why the visitor cannot use policies at all; null if they can.</summary>
    public string? Unavailable => PolicyOperations.WhyUnavailable(context);

    public PolicySnapshot? Current => Unavailable is null ? known.Last : null;

    public string? Error => Unavailable is null ? known.Error : null;

    public bool MayPropose => user.MayDecide(DecisionKind.Contexts);

    public bool MaySwitch => MayPropose && user.MayOrder(CommandVerb.Approve);

    public Task RefreshAsync() => Unavailable is null ? Task.WhenAll(known.RefreshAsync(), commands.AskAsync()) : Task.CompletedTask;

    /// <summary>Starts or ends a context. Returns the error; null once the cores have applied it.</summary>
    public async Task<string?> SwitchAsync(ContextSwitch request)
    {
        var error = await context.TryAsync(_ => PolicyOperations.SwitchAsync(context, Current?.Policy, request, default));
        await RefreshAsync();
        return error;
    }
}
