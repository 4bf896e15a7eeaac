using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Every core is renewed in time, and none is accused.</summary>
internal sealed class RenewalCheck : IDomainCheck
{
    private const string Manual = "see docs/operate/renewals.md";

    /// <inheritdoc />
    public string Name => "renewals";

    /// <inheritdoc />
    public async Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel)
    {
        var description = domain.Description;
        if (description.Recovery is null && description.Replicas.All(core => core.Warden is null)) return [Finding.Ok("not in use")];
        if (await domain.Client.QueryAsync(RenewalApi.State, Empty.Value, cancel) is not { } state)
            return [Finding.NotDone("f + 1 cores do not report the same state of renewals", "massif status")];
        var ok = RenewalSchedule.Of(description) is null ? "only on an administrator's request; none is overdue" : "none is overdue";
        return [.. Look(description, state, TimeProvider.System.GetUtcNow()).DefaultIfEmpty(Finding.Ok(ok))];
    }

    private static IEnumerable<Finding> Look(DomainDescription domain, RenewalState state, DateTimeOffset now)
    {
        var rules = new RenewalRules(domain, state);
        foreach (var core in domain.Replicas.Where(core => core.Warden is null))
            yield return Finding.Warning($"{core} has no warden, so it is never renewed", Manual);
        foreach (var core in state.Cores)
        {
            var renew = core.Requested is not null
                ? "its renewal is already requested; see: massif warden status"
                : $"inspect the core; to renew it: massif warden renew {core.Core}";
            if (now > rules.OverdueAfter(core))
            {
                var cause = core.Grant switch
                {
                    null => rules.Blocker(core, now, []) ?? "its warden has not obtained a grant",
                    { NewEpoch: null } => "its warden has not submitted new keys",
                    _ => "its warden has not reported that it caught up",
                };
                yield return Finding.Problem($"the renewal of {core.Core} is overdue: {cause}", $"read the warden's log; {Manual}");
            }
            else if (RenewalRules.IsAway(core, now))
            {
                yield return domain.Quorums.Recovering > 0
                    ? Finding.Ok($"{core.Core} is being renewed")
                    : Finding.Warning($"{core.Core} is being renewed, and counts against f because k = 0", "massif warden status");
            }
            else if (core.Detected is { } detected)
                yield return Finding.Problem($"{core.Core} is proven faulty: {string.Join(", ", detected.Causes)}", renew);
            else if (rules.IsSuspected(core, now)) yield return Finding.Warning($"f + 1 cores suspect {core.Core}", renew);
        }
    }
}
