using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Holds;

/// <summary>Refuses a description that would put held events out of reach. Shorter days are fine, as holds override them.</summary>
internal static class HeldStores
{
    /// <summary>Returns why the holds do not allow the next description; null if they do.</summary>
    public static Rejection? Check(ModuleSet state, DomainDescription next) =>
        Check(state.Get<AgreedHolds>(), state.Domain.Archive, next.Archive);

    /// <summary>The same for the settings of one archive.</summary>
    public static Rejection? Check(AgreedHolds holds, DomainArchive? before, DomainArchive? after)
    {
        if (before is null) return null;
        if (ArchiveShortening.Between(before, before with { Cold = after?.Cold }) is [var loss, ..])
            return holds.CheckNone($"no description is accepted in which {loss}");

        // Without its own retention, a channel is searched only as far back as the others.
        var merged = before.Channels.Keys.Except(after?.Channels.Keys ?? []).Order(StringComparer.Ordinal);
        return merged.FirstOrDefault(channel => holds.Check(channel, 0, long.MaxValue) is not null) is { } held
            ? new(RejectionCodes.Forbidden, $"a legal hold covers the channel {held}, so it must keep a retention of its own")
            : null;
    }
}
