using Massif.Domain;
using Massif.Telemetry;

namespace Massif.Replicated.Detection;

/// <summary>One tenant's part of a counter that shows the sum of all tenants.</summary>
internal sealed class CounterShare
{
    private readonly Counters.Counter _sum;

    public CounterShare(Counters.Counter sum, DomainTenant tenant)
    {
        _sum = sum;
        if (tenant.IsDefault) sum.Value = 0; // That state is created first. The process may outlive the epoch, but the parts do not.
    }

    public long Total => _sum.Value;

    public long Value
    {
        get;
        set
        {
            _sum.Add(value - field);
            field = value;
        }
    }
}
