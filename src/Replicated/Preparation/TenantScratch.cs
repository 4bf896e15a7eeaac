using Massif.Cep;
using Massif.Domain;

namespace Massif.Replicated.Preparation;

/// <summary>The buffers and caches that all tenants but the default one share. The host serves one tenant at a time.</summary>
/// <param name="domain">The domain.</param>
/// <param name="findWorkers">Returns the workers of the core; null if it has none.</param>
internal sealed class TenantScratch(DomainDescription domain, Func<IBatchWorkers?> findWorkers)
{
    public IBatchWorkers? Workers => findWorkers();

    public MatcherPool Matchers { get; } = new([.. domain.Channels.Select(channel => channel.Name)]);

    public BatchPreparer Preparer { get; } = new(domain.FeatureLevel);

    public PreparedBytes Bytes { get; } = new();

    public AlarmTargets Targets { get; } = new();

    /// <summary>Gets the numbers of the tenants whose scheduled runs have changed. The host clears it after each turn.</summary>
    public HashSet<ushort> ChangedSchedules { get; } = [];

    /// <summary>Gets what the tenants' batches have cost.</summary>
    public WorkLog Work { get; } = new();
}

/// <summary>How much memory the host uses for the matches and the events of waiting batches.</summary>
internal sealed class PreparedBytes
{
    public long Matches { get; set; }

    public long Events { get; set; }
}
