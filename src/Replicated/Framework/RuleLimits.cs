using Massif.Cep;
using Massif.Domain;
using Massif.Query;

namespace Massif.Replicated;

/// <summary>How many rules a tenant may add to the shared ones, and what its conditions may cost.</summary>
internal sealed class RuleLimits(DomainTenant tenant)
{
    public int Rules => tenant.Scale(8_192, least: 100);

    public int Searches => tenant.Scale(RuleSchedule.MaxRules, least: 8);

    public int TableSearches => tenant.Scale(RuleSchedule.MaxTableRules, least: 2);

    /// <summary>
    /// Gets the steps per byte of an event: for all own rules, for all exceptions, and for all outputs. The least is enough for
    /// several regular expressions.
    /// </summary>
    public int StepsPerByte => tenant.Scale(Fuel.FilterStepsPerByte, least: 256);
}
