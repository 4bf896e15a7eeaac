using Massif.Cep;
using Massif.Configuration;
using Massif.Domain;
using Massif.Query;
using Massif.Replicated.Detection;
using Massif.RuleFiles;

namespace Massif.Replicated.Rules;

/// <summary>What the rules that run in a tenant may be and may cost.</summary>
internal static class TenantRules
{
    // Even the smallest quota allows some patterns on header fields, which run without fuel.
    private const long MinStepsPerByte = 256;

    /// <summary>Returns how to compile a tenant's own rules. Its quota limits their size, and so the time that this takes.</summary>
    /// <param name="file">The decided text.</param>
    /// <param name="view">The domain within the tenant.</param>
    /// <param name="shared">The shared rules.</param>
    /// <param name="current">The tenant's own rules until now, which may be above a lowered quota.</param>
    public static RuleCompilations.Job JobFor(string file, DomainDescription view, RuleSet shared, RuleSet current)
    {
        var tenant = view.Tenant;
        var steps = Math.Max(MinStepsPerByte, tenant.Scale(PatternCost.OfRules.StepsPerByte));
        var limit = new PatternCost(tenant.Scale(PatternCost.OfRules.Bytes), steps).AtLeast(current.Cost);
        return new(file, limit, Compile);

        RuleSet? Compile(ConfigErrors errors)
        {
            var plain = PackedText.Unpack(file, out var error);
            if (plain is not null) error = tenant.CheckGrowth("the tenant's own rules", (0, plain.Length), PackedText.BytesMax);
            if (plain is null || error is not null)
            {
                errors.Add("rules", 1, "", error!);
                return null;
            }

            var own = RuleFile.ParseOfTenant(plain, errors, Dialects.Of(view), limit);
            if (own is not null) _ = SharedRules.Combine(shared, own); // The host then finds the result.
            return own;
        }
    }

    /// <summary>Returns why a tenant has too many rules of its own; null if it has not. Above a lowered quota, it can keep them.</summary>
    public static string? FindExcess(DomainTenant tenant, RuleSet current, RuleSet next)
    {
        if (tenant.IsDefault) return null;
        var limits = new RuleLimits(tenant);
        return Check("rules", limits.Rules, _ => true)
            ?? Check("scheduled searches", limits.Searches, rule => rule.Definition.Schedule is not null)
            ?? Check("searches that fill tables", limits.TableSearches, rule => rule.Definition.Schedule?.Into is not null);

        string? Check(string what, int most, Func<Rule, bool> counts) =>
            next.Rules.Count(counts) <= Math.Max(most, current.Rules.Count(counts))
                ? null
                : FormattableString.Invariant($"this tenant can have {most} {what} of its own{tenant.QuotaHint()}");
    }
}
