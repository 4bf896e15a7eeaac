using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;
using Massif.Storage;

namespace Massif.Backup;

/// <summary>A hold that a domain directory has recorded.</summary>
/// <param name="Tenant">The name of its tenant.</param>
/// <param name="Hold">The hold.</param>
internal sealed record SavedHold(string Tenant, LegalHold Hold);

/// <summary>The holds that were added from a domain directory, so that a restore or a recovery adds them again.</summary>
/// <param name="session">The domain, with its directory.</param>
internal sealed class SavedHolds(DomainSession session)
{
    private const string Extension = ".json";

    private readonly string _directory = Path.Combine(session.Home, "holds");

    /// <summary>Records a hold of the session's tenant. A failure is only a warning.</summary>
    public void Add(LegalHold hold) => Try(() =>
    {
        OwnerOnly.CreateDirectory(_directory);
        AtomicFile.Write(PathOf(session.Tenant, hold.Name), ApiJson.Write(new SavedHold(session.Tenant, hold)), isPrivate: true);
    });

    /// <summary>Forgets a hold of the session's tenant that has been lifted. A failure is only a warning.</summary>
    public void Remove(string name) => Try(() =>
    {
        if (File.Exists(PathOf(session.Tenant, name))) File.Delete(PathOf(session.Tenant, name));
    });

    /// <summary>Returns the holds that were added from an agreed time on, for tenants that the domain has.</summary>
    /// <exception cref="IOException">One cannot be read, or is damaged.</exception>
    public List<SavedHold> Read(DateTimeOffset since) => !Directory.Exists(_directory) ? [] :
    [
        .. from path in Directory.GetFiles(_directory, $"*{Extension}").Order(StringComparer.Ordinal)
           let saved = ApiJson.TryRead<SavedHold>(File.ReadAllBytes(path))
               ?? throw new BackupException($"{path} is damaged. Without it, a hold may be lost; to accept that, delete it")
           where saved.Hold.Time >= since && session.Domain.FindTenant(saved.Tenant) is { IsRemoved: false }
           select saved,
    ];

    /// <summary>Returns the file of a hold.</summary>
    public string PathOf(string tenant, string name) => Path.Combine(_directory, $"{tenant}.{name}{Extension}");

    private void Try(Action change)
    {
        try
        {
            change();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            session.Say($"WARNING: {session.Home} has not recorded this, so a restore may undo it: {failure.Message}");
        }
    }
}
