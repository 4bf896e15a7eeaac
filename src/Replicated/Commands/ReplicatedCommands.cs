using Massif.Replicated.Decisions;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Commands;

internal static class ReplicatedCommands
{
    public static StateModule Create(ModuleSet state, Authorizer authorizer)
    {
        var book = new CommandBook(state.Domain, authorizer, state.History, state.Counters);
        return new(null, [book, new EdgeTroubles(state.Domain)], [new CommandsHandler(book)], []);
    }
}
