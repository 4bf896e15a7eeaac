using System.Runtime.CompilerServices;
using Massif.Archive;
using Massif.Domain;

namespace Massif.Mis.Core.Cold;

/// <summary>Chooses the store of a cold tier.</summary>
public static class ColdStores
{
    /// <summary>Returns the store without contacting it. Its calls report missing credentials and other errors.</summary>
    public static IColdStore Open(ColdSettings settings) =>
        settings.Directory is { } path ? new DirectoryStore(path) { SeenFile = settings.SeenFile } : OpenBucket(settings);

    /// <summary>Returns the same store, whose calls fail if it does not exist. A missing bucket is always an error.</summary>
    /// <remarks>A restored machine has no record of the directory, and must not take an empty mount point for the store.</remarks>
    public static IColdStore Existing(IColdStore store)
    {
        (store as DirectoryStore)?.RequireExisting();
        return store;
    }

    [MethodImpl(MethodImplOptions.NoInlining)] // Only a core with a bucket loads the SDK.
    private static S3Store OpenBucket(ColdSettings settings) => new(new(settings, Environment.GetEnvironmentVariable));
}
