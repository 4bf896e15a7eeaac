using Massif.Domain;
using Massif.Storage;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Search;

/// <summary>Destroys the archives of removed tenants.</summary>
/// <param name="settings">The settings of the core.</param>
/// <param name="tenants">The tenants that the description lists.</param>
/// <param name="logger">The log of the node.</param>
internal sealed partial class RemovedArchives(ArchiveSettings settings, IReadOnlyList<DomainTenant> tenants, ILogger logger)
{
    /// <summary>Returns the removed tenants that still have a directory. For any thread.</summary>
    public List<DomainTenant> List() => [.. tenants.Where(tenant => tenant.IsRemoved && Directory.Exists(settings.For(tenant).Directory))];

    /// <summary>Deletes their directories, which must be closed. A failure is logged, and the next call tries again.</summary>
    /// <param name="isHeld">Returns whether a legal hold keeps the events of a tenant.</param>
    public void Destroy(Func<DomainTenant, bool> isHeld)
    {
        foreach (var tenant in List().Where(tenant => !isHeld(tenant)))
        {
            var directory = settings.For(tenant).Directory;
            try
            {
                Directory.Delete(directory, recursive: true);
                AtomicFile.SyncDirectory(Path.GetDirectoryName(directory)!);
                LogDestroyed(logger, tenant.Name);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                LogFailure(logger, tenant.Name, failure.Message);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "archive: deleted the events of the removed tenant {Tenant}")]
    private static partial void LogDestroyed(ILogger logger, string tenant);

    [LoggerMessage(Level = LogLevel.Error, Message = "archive: the events of the removed tenant {Tenant} cannot be deleted: {Reason}")]
    private static partial void LogFailure(ILogger logger, string tenant, string reason);
}
