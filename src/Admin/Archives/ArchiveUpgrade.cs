using Massif.Domain;

namespace Massif.Admin;

/// <summary>Gives a domain its first section <c>archive</c> when it is upgraded.</summary>
internal static class ArchiveUpgrade
{
    /// <summary>Returns the description at a level, and what the user should know about its archives.</summary>
    public static async Task<(DomainDescription Next, IReadOnlyList<string> Notes)> PlanAsync(
        DomainSession session, int level, bool force, CancellationToken cancel)
    {
        var domain = session.Domain;
        if (domain.Has(Feature.DomainArchive) || !Feature.DomainArchive.IsAt(level)) return (DomainEdit.Upgrade(domain, level), []);
        var adoption = await ArchiveAdoption.ReadAsync(session, cancel);
        if (adoption.LockRisk is { } risk && !force) throw Failure.NotDone($"The domain was not upgraded: {risk}.");
        var next = DomainEdit.Upgrade(domain, level, adoption.Archive);
        if (adoption.Archive.Cold is null) return (next, adoption.Notes);

        // Only a warning, because one faulty core must not be able to prevent an upgrade.
        var warnings = from core in await ArchiveTrial.PreviewAsync(session, next, cancel)
                       where core.Preview?.StoreError is not null
                       select $"Warning: the events of {core.Core} stay local until it can use the store: {core.Preview!.StoreError}";
        return (next, [.. adoption.Notes, .. warnings]);
    }
}
