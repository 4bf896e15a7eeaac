using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>What a visitor may see of the commands to edges, and order.</summary>
/// <remarks>A command names an address of events, of whatever channel. So who is limited to channels sees none.</remarks>
internal sealed class UserCommands(KnownCommands known, ConsoleContext context, CurrentUser user, DomainWatch watch)
{
    /// <summary>Gets whether the visitor may see commands.</summary>
    public bool MaySee => user.Channels is null;

    /// <summary>Gets all commands, the latest first; null before the first answer, and for who may not see them.</summary>
    public IEnumerable<CommandRecord>? All =>
        MaySee ? known.Now?.Commands.Values.OrderByDescending(one => one.From).ThenBy(one => one.Target, StringComparer.Ordinal) : null;

    /// <summary>Gets the ids of all edges.</summary>
    public IEnumerable<string> Edges => context.View?.OwnEdges.Select(edge => edge.Id) ?? [];

    /// <summary>Returns a command; null if it is not known, or the visitor may not see it.</summary>
    public CommandRecord? Find(string id) => MaySee ? known.Now?.Commands.GetValueOrDefault(id) : null;

    /// <summary>Returns the enforcement of a block; null for other commands.</summary>
    public BlockEnforcement? EnforcementOf(CommandRecord command) =>
        BlockEnforcement.Of(command, BlockEnforcement.ConnectedEdges(watch.Now.Replicas, watch.Faults));

    /// <summary>Returns whether the visitor may order something, or propose it.</summary>
    public bool MayOrder(CommandVerb verb) => user.MayOrder(verb);

    /// <summary>Returns whether a command is of the visitor, who cannot approve it then.</summary>
    public bool IsOwn(CommandRecord command) => command.By == (user.Name ?? user.Signer);

    /// <summary>
    /// Gets what the domain decided about commands; null before the first answer, and for who may not see commands.
    /// </summary>
    public CommandPolicy? Policy => MaySee ? known.Now?.Policy : null;

    /// <summary>Returns whether a request waits until somebody else approves it.</summary>
    public bool Waits(CommandRequest request) => request.Verb != CommandVerb.Policy && (
        !MayOrder(CommandVerb.Approve) || known.Now?.Policy.NeedsSecondPerson(request) == true);

    /// <summary>Returns why an address can be blocked nowhere in the domain; null if it can. The replicas check more.</summary>
    public string? RefusalOf(AddressRange range) =>
        (context.View is { } domain ? CommandLimits.RefusalOf(range, domain) : null)
        ?? (MaySee && known.Now is { } now ? EdgeAddress.RefusalOf(range, now.Addresses) : null);

    /// <summary>Returns what the visitor should know before ordering a block.</summary>
    public IReadOnlyList<CommandNote> NotesOn(CommandRequest request, DateTimeOffset now) =>
        MaySee ? CommandForecast.Of(request, known.Now?.Commands.Values ?? [], now) : [];

    /// <summary>Asks the replicas for what is new.</summary>
    public Task AskAsync() => MaySee ? known.AskAsync(isUrgent: false) : Task.CompletedTask;

    /// <summary>Orders something. Returns why it was not done; null if the replicas have taken it.</summary>
    public async Task<string?> OrderAsync(CommandRequest request)
    {
        if (!MayOrder(request.Verb)) return ConsoleContext.Forbidden;
        var error = await context.TryAsync(_ => CommandOperations.OrderAsync(context, request, default));
        await known.AskAsync(isUrgent: true);
        if (error is not null || request.Policy is not { } next || next.Equals(Policy)) return error;
        await context.AwaitVisibleAsync(async () =>
        {
            await known.AskAsync(isUrgent: true);
            return next.Equals(Policy);
        });
        return null;
    }
}
