using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Holds;

/// <summary>Refuses a description that would give up a store with held events. Shorter days are fine, as holds override them.</summary>
internal static class HeldStores
{
    /// <summary>Returns why the holds do not allow the next description; null if they do.</summary>
    public static Rejection? Check(ModuleSet state, DomainDescription next)
    {
        if (state.Domain.Archive is not { Cold: not null } archive) return null;
        return ArchiveShortening.Between(archive, archive with { Cold = next.Archive?.Cold }) is [var loss, ..]
            ? state.Get<AgreedHolds>().CheckNone($"no description is accepted in which {loss}")
            : null;
    }
}
