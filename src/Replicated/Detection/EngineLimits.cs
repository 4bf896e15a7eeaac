using Massif.Cep;
using Massif.Domain;

namespace Massif.Replicated.Detection;

internal static class EngineLimits
{
    /// <summary>Returns the limits of a tenant's windows, cases and open alarms. A restore accepts a state above these.</summary>
    public static CorrelationLimits Of(DomainDescription domain)
    {
        var (full, tenant) = (new CorrelationLimits(), domain.Tenant);
        return full with
        {
            CountsByArrival = !domain.Has(Feature.EventTimes),
            BytesInAll = tenant.Scale(full.BytesInAll),
            InstanceBytes = tenant.Scale(full.InstanceBytes),
            OpenAlarms = (int)tenant.Scale(full.OpenAlarms),
        };
    }
}
