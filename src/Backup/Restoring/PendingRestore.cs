using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;
using Massif.Storage;

namespace Massif.Backup;

/// <summary>A file in the domain directory that says that a restore has not finished. Without it, a running domain is left alone.</summary>
/// <param name="Epoch">The epoch that the restore ends.</param>
/// <param name="State">The hash of the state with which the next one begins.</param>
/// <param name="Directory">The full path of the backup.</param>
/// <param name="Identity">The full path of the identity file; null for none.</param>
/// <param name="SkipsDamaged">Whether damaged files are skipped.</param>
internal sealed record PendingRestore(uint Epoch, string State, string Directory, string? Identity = null, bool SkipsDamaged = false)
{
    /// <summary>Gets what the cold store had beyond the backup; null if release 0.3.0 began the restore.</summary>
    public NewerHistory? Newer { get; init; }

    /// <summary>Gets whether the cold store is not used.</summary>
    public bool WithoutCold { get; init; }

    /// <inheritdoc cref="RestoreOptions.TenantKeys"/>
    public string? TenantKeys { get; init; }

    /// <summary>Gets the tenants that do without their history if their key is missing; null for none.</summary>
    public IReadOnlyList<string>? LostKeys { get; init; }

    public static PendingRestore? Read(DomainSession session) =>
        File.Exists(PathIn(session)) ? ApiJson.TryRead<PendingRestore>(File.ReadAllBytes(PathIn(session))) : null;

    public static void Delete(DomainSession session) => File.Delete(PathIn(session));

    public void Write(DomainSession session) => AtomicFile.Write(PathIn(session), ApiJson.Write(this));

    /// <summary>Returns whether the domain has begun the epoch of this restore.</summary>
    public Task<bool> HasBegunAsync(DomainSession session, CancellationToken cancel) =>
        HasBegunAsync(session, Epoch, State, cancel);

    /// <summary>Returns whether the epoch after one has begun with a state.</summary>
    public static async Task<bool> HasBegunAsync(DomainSession session, uint epoch, string state, CancellationToken cancel)
    {
        if (session.Domain.Epoch <= epoch + 1)
            return session.Domain.Epoch > epoch && session.Domain.RestartState?.ToString() == state;
        using var client = session.Connect();
        return await client.GetDescriptionAfterAsync(epoch, cancel) is { } text
            && DomainDescription.Parse(text).Domain?.RestartState?.ToString() == state;
    }

    private static string PathIn(DomainSession session) => Path.Combine(session.Home, "restore.pending");
}
