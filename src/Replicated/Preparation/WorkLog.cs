using System.Runtime.InteropServices;

namespace Massif.Replicated.Preparation;

/// <summary>What the batches of each tenant have cost since the host last asked. No replicated state depends on it.</summary>
/// <remarks>It counts steps of fuel rather than time, so that the simulation can repeat a run.</remarks>
internal sealed class WorkLog
{
    /// <summary>The steps for counting a match in its window.</summary>
    public const int StepsPerMatch = 64;

    /// <summary>The steps for a revision of an alarm, with its incident, its feed entry and its ledger leaf.</summary>
    public const int StepsPerAlarm = 25_000;

    private readonly Dictionary<ushort, (long Steps, long Bytes)> _byTenant = [];

    /// <summary>Gets the steps, and the packed bytes of the batches that the rules have evaluated, by the number of the tenant.</summary>
    public IReadOnlyDictionary<ushort, (long Steps, long Bytes)> ByTenant => _byTenant;

    public void Add(ushort tenant, long steps, long bytes = 0)
    {
        ref var sum = ref CollectionsMarshal.GetValueRefOrAddDefault(_byTenant, tenant, out _);
        sum = (sum.Steps + steps, sum.Bytes + bytes);
    }

    public void Clear() => _byTenant.Clear();
}
