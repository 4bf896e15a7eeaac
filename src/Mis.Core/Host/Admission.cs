using Massif.Domain;
using Massif.Replicated;
using Massif.Telemetry;
using static System.FormattableString;

namespace Massif.Mis.Core;

/// <summary>Checks the decisions, claims and posts that clients submit, before the core has them ordered.</summary>
internal sealed class Admission(DomainDescription domain, ReplicatedState state, Counters counters)
{
    /// <summary>How many rejections in a row a signer may cause. A client submits a rejected decision up to three times.</summary>
    public const int DecisionBurst = 40, ClaimBurst = 300;

    /// <summary>How many decisions in a row a tenant's keys may make. After that, they get two a second.</summary>
    public const int TenantBurst = 100;

    private const long Second = 1_000_000_000;

    private readonly RejectionLimiter _decisions = new(DecisionBurst, 5 * Second);
    private readonly RejectionLimiter _claims = new(ClaimBurst, Second / 5);
    private readonly RejectionLimiter _tenants = new(TenantBurst, Second / 2); // All cores apply a decision on their one thread.

    /// <summary>Returns why a claim or post is rejected, or null.</summary>
    public Rejection? CheckClaim(SignedText claim, string sender, long time)
    {
        if (Claim.Verify(claim, domain) is { } unverified) return unverified;
        if (_claims.WaitOf(sender, claim.Operator, time) > 0)
            return Limit("claim", RejectionCodes.Busy, $"too many claims of \"{claim.Operator}\" were invalid; try again later");
        var rejection = claim.Kind == Post.Kind ? state.Of(claim).Posts!.Admit(claim, time) : state.Audit!.Admit(claim, time);
        if (rejection?.Code is RejectionCodes.Invalid or RejectionCodes.Forbidden) _claims.Charge(sender, claim.Operator, time);
        return rejection;
    }

    /// <summary>Returns why a decision is rejected, or null. Its signatures have been verified.</summary>
    public Rejection? CheckDecision(SignedText decision, string sender, long time)
    {
        // A console can invent names, which share one bucket.
        var tenant = state.Of(decision);
        var signer = decision.PersonName is { } name && tenant.Authorizer.FindUser(decision.Signer, name) is null
            && tenant.Authorizer.FindToken(decision.Signer, name) is null
            && tenant.Groups.Current.FindMember(decision.Signer, name) is null ? decision.Signer : decision.Operator;
        if (_decisions.WaitOf(sender, signer, time) is > 0 and var wait)
        {
            return Limit("decision", RejectionCodes.RateLimited, Invariant(
                $"too many decisions of \"{signer}\" were rejected, so this one was not checked; try again in {(wait / Second) + 1} s"));
        }

        var confined = tenant.Domain.Tenant.Operators.Any(one => one.Id == decision.Signer) ? decision.Tenant : null;
        if (confined is not null && _tenants.WaitOf("", confined, time) > 0)
            return Limit("decision", RejectionCodes.Busy, "this tenant has submitted too many decisions; try again in a second");

        var rejection = tenant.Decisions.Admit(decision, time) ?? state.Custody.Admit(decision);
        if (confined is not null && rejection is null) _tenants.Charge("", confined, time);
        // Correct clients repeat a decision after these.
        if (rejection is { Code: not (RejectionCodes.Busy or RejectionCodes.OverQuota or RejectionCodes.Superseded) })
            _decisions.Charge(sender, signer, time);
        return rejection;
    }

    /// <summary>Counts the rejection of a decision, and returns it.</summary>
    public Rejection Count(Rejection rejection)
    {
        counters.Of($"massif_decisions_rejected_total{{reason=\"{rejection.Code}\"}}").Add();
        return rejection;
    }

    private Rejection Limit(string kind, string code, string message)
    {
        counters.Of($"massif_submissions_limited_total{{kind=\"{kind}\"}}").Add();
        return new(code, message);
    }
}
