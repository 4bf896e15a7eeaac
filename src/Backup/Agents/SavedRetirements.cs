using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;
using Massif.Storage;

namespace Massif.Backup;

/// <summary>A retirement that a domain directory has recorded.</summary>
/// <param name="Tenant">The name of the tenant whose fleet had the agent.</param>
/// <param name="Agent">The agent, with the time by this machine's clock.</param>
internal sealed record SavedRetirement(string Tenant, RetiredAgent Agent)
{
    /// <summary>Returns whether a roster lacks it. An edge can still admit an agent that the roster does not have (A8).</summary>
    /// <param name="roster">The roster of its tenant.</param>
    /// <param name="since">The agreed time of the state with which the domain has begun again.</param>
    public bool IsMissingIn(FleetRoster roster, DateTimeOffset since)
    {
        if (roster.Find(Agent.Name) is { } enrolled && enrolled.Key == Agent.Key) return true;
        return Agent.Time >= since && !roster.Retired.Any(IsSame);

        bool IsSame(RetiredAgent one) => one.Name == Agent.Name && (one.Key is null ? one.Time >= since : one.Key == Agent.Key);
    }
}

/// <summary>The agents that were retired from a domain directory, so that a restore or a recovery retires them again.</summary>
/// <param name="session">The domain, with its directory.</param>
internal sealed class SavedRetirements(DomainSession session)
{
    private const int CountMax = 2 * FleetApi.AgentsMax; // A backup that is older than so many is checked by hand.

    public string FilePath { get; } = Path.Combine(session.Home, "retired-agents.json");

    /// <summary>Records retirements in the session's tenant. A failure is only a warning.</summary>
    /// <param name="names">The agents.</param>
    /// <param name="keyOf">Returns the key that a name had; null if the cores did not know it.</param>
    public void Add(IReadOnlyList<string> names, Func<string, string?> keyOf)
    {
        if (names.Count == 0) return;
        var now = session.Time.GetUtcNow();
        var added = names.Select(name => new SavedRetirement(session.Tenant, new(name, now, keyOf(name))));
        try
        {
            AtomicFile.Write(FilePath, ApiJson.Write(ReadAll().Concat(added).TakeLast(CountMax).ToArray()), isPrivate: true);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            session.Say($"WARNING: {session.Home} has not recorded this, so a restore may undo it: {failure.Message}");
        }
    }

    /// <summary>Returns the retirements in tenants that the domain has, oldest first.</summary>
    /// <exception cref="IOException">The file cannot be read, or is damaged.</exception>
    public List<SavedRetirement> Read() => [.. ReadAll().Where(one => session.Domain.FindTenant(one.Tenant) is { IsRemoved: false })];

    private SavedRetirement[] ReadAll() => !File.Exists(FilePath) ? []
        : ApiJson.TryRead<SavedRetirement[]>(File.ReadAllBytes(FilePath))
            ?? throw new BackupException($"{FilePath} is damaged. Without it, retired agents may return; to accept that, delete it");
}
