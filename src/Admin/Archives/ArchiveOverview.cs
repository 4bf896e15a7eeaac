using Massif.Client;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>The archive settings of a domain and of its cores.</summary>
/// <param name="Domain">The section of the description; null if it has none.</param>
/// <param name="Cores">What each core reports.</param>
internal sealed record ArchiveOverview(DomainArchive? Domain, IReadOnlyList<CoreArchive> Cores)
{
    public static ArchiveOverview Of(DomainDescription domain, DomainStatus status)
    {
        var coverages = ArchiveCoverages.Of(status).ToDictionary(core => core.Core);
        return new(domain.Archive, [.. status.Replicas.Select(CoreOf)]);

        CoreArchive CoreOf(ReplicaStatus core)
        {
            if (!coverages.TryGetValue(core.Id, out var coverage)) return new(core.Id, null, null, false, "it does not report them");
            var store = core.Report!.Retention!.ColdStore;
            return new(core.Id, coverage.Keeps, coverage.Oldest, store?.IsOwn == true, store?.KeyError);
        }
    }
}

/// <summary>The effective archive settings of a core.</summary>
/// <param name="Core">The core.</param>
/// <param name="Keeps">Its retention and store; null if it has no archive, or they are unknown.</param>
/// <param name="Oldest">When its oldest searchable event was ordered.</param>
/// <param name="HasOwnStore">Whether the store comes from its <c>node.yaml</c>.</param>
/// <param name="Error">Why the settings are unknown, or its key cannot be used.</param>
internal sealed record CoreArchive(string Core, DomainArchive? Keeps, DateTimeOffset? Oldest, bool HasOwnStore, string? Error);
