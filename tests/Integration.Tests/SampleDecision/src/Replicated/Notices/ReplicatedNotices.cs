using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Notices;

internal static class ReplicatedNotices
{
    public static StateModule Create(ModuleSet state)
    {
        var board = new NoticeBoard(state.Domain);
        return new(Feature.DecisionRights, [board], [new NoticeHandler(board)], [new("the notice", 16 * NoticeHandler.MaxLength)]);
    }
}
