using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Fleet;

/// <summary>Applies decisions about the fleet. Configurations are opaque here, because their syntax depends on a node's release.</summary>
internal sealed class FleetHandler(DomainDescription domain, AgreedFleet fleet) : DecisionHandler<FleetEdit>(DecisionKind.Fleet, fleet.Name)
{
    private const int RevisionsMax = 1_000;

    private readonly FleetLimits _limits = new(domain.Tenant);

    private FleetRoster Roster => fleet.Current.Roster;

    protected override FleetEdit? Parse(string text, ConfigErrors errors)
    {
        // Released cores do not know these members. They reject them with the error of an empty decision, which is part of the receipt.
        var isTooNew = !domain.Has(Feature.Tenants) && DecisionJson.TryRead<FleetEdit>(text, errors)?.Invite?.Tenant is not null;
        isTooNew |= !domain.Has(Feature.RetiredKeys) && DecisionJson.TryRead<ReleasedEdit>(text, errors) is null;
        return FleetEdit.Parse(isTooNew ? "{}" : text, errors);
    }

    protected override Rejection? Validate(FleetEdit request, DecisionContext context) => request switch
    {
        { Set: { } set } => Validate(set),
        { Invite: { } token } => Validate(token, TimeOf(context)),
        { Revoke: { } id } when !Roster.Invitations.Any(one => one.Id() == id) => Rejection.Invalid($"there is no agent token {id}"),
        _ => null,
    };

    protected override IReadOnlyList<Change> Describe(FleetEdit request) => [request.Describe()];

    protected override void Apply(FleetEdit request, DecisionContext context, PastDecision entry)
    {
        var (version, configurations, roster) = fleet.Current;
        var now = TimeOf(context);
        if (request.Set is { } set)
            configurations = Trim([.. configurations, new(set.Target, set.Replaces + 1, set.Text, entry.Operator, now)]);
        if (request.Revoke is { } id) roster = roster with { Invitations = roster.Invitations.RemoveAll(one => one.Id() == id) };
        if (request.Invite is { } token)
        {
            // A spent token stays until its place is needed, so that its next user learns the reason.
            var kept = roster.Invitations.Length < _limits.Invitations ? roster.Invitations : roster.Invitations.Remove(Spent(now)!);
            roster = roster with { Invitations = kept.Add(token) };
        }

        if (request.Retire is { } names)
        {
            var leaving = names.ToHashSet();
            var stated = names.Zip(request.Keys ?? [], (name, key) => new RetiredAgent(name, now, key));
            var enrolled = names.Select(name => new RetiredAgent(name, now, Roster.Find(name)?.Key))
                .Where(one => one.Key is not null || request.Keys is null);
            var retired = roster.Retired.AddRange(enrolled.Concat(stated).Distinct());
            var staying = roster.Agents.RemoveAll(one => leaving.Contains(one.Name));
            roster = new(roster.Invitations, staying, [.. retired.TakeLast(_limits.Retired)]);
        }

        fleet.Current = new(version + 1, configurations, roster);
    }

    private static DateTimeOffset TimeOf(DecisionContext context) => DateTimeOffset.FromUnixTimeSeconds(context.Time / 1_000_000_000);

    // An upper bound for the text in JSON, so that the whole state always fits in a response.
    private static int SizeOf(string text) => text.Sum(c => c is '"' or '\\' or '\n' ? 2 : c is < ' ' or > '~' ? 6 : 1);

    /// <summary>Drops the oldest revisions that are not in force. The ledger keeps their decisions.</summary>
    private List<FleetConfiguration> Trim(List<FleetConfiguration> all)
    {
        var inForce = all.GroupBy(one => one.Target).Select(one => one.Last()).Where(one => one.Text.Length > 0).ToHashSet();
        var bytes = all.Sum(one => SizeOf(one.Text));
        while (all.Count > RevisionsMax || bytes > 2 * _limits.TotalBytes)
        {
            // The revision that this decision replaces goes last, so that a rollback is possible.
            var previous = all.Count > 1 ? all.FindLastIndex(all.Count - 2, one => one.Target == all[^1].Target) : -1;
            var oldest = Enumerable.Range(0, all.Count).FirstOrDefault(i => i != previous && !inForce.Contains(all[i]), -1);
            if (oldest < 0) break; // What is in force can exceed a lowered quota.
            bytes -= SizeOf(all[oldest].Text);
            all.RemoveAt(oldest);
        }

        return all;
    }

    private AgentInvitation? Spent(DateTimeOffset now) => Roster.Invitations.FirstOrDefault(one => one.Uses == 0 || one.Expires <= now);

    private Rejection? CheckEdge(string id) => Rejection.Invalid(domain.WhyNotOwnEdge(id));

    private Rejection? CheckTenant(AgentInvitation token) =>
        token.Tenant is null ? null : Rejection.Invalid(domain.WhyNotServed(domain.Find(token.Edge)!, token.Tenant));

    private Rejection? Validate(AgentInvitation token, DateTimeOffset now)
    {
        if (token.Expires <= now) return Rejection.Invalid("the token has expired");
        if (Roster.Invitations.Any(one => one.Id() == token.Id())) return new(RejectionCodes.Conflict, "the token exists");
        if (Roster.Invitations.Length < _limits.Invitations || Spent(now) is not null)
            return CheckEdge(token.Edge) ?? CheckTenant(token);
        return Rejection.Invalid(FormattableString.Invariant(
            $"{domain.Tenant.Noun()} has at most {_limits.Invitations} usable agent tokens; revoke one{domain.Tenant.QuotaHint()}"));
    }

    private Rejection? Validate(ConfigurationEdit set)
    {
        var newest = fleet.Current.Newest(set.Target);
        if (set.Replaces != (newest?.Revision ?? 0))
            return new(RejectionCodes.Conflict, $"the configuration of {set.Target} was changed in the meantime; review it and try again");
        if (set.Text.Length == 0) return newest is { Text.Length: > 0 } ? null : Rejection.Invalid($"{set.Target} has no configuration");
        var texts = fleet.Current.InForce().Where(one => one.Target != set.Target).Select(one => one.Text).Append(set.Text).ToList();
        if (texts.Count > FleetApi.TargetsMax || texts.Sum(SizeOf) > _limits.TotalBytes)
        {
            var limits = $"200 targets and {SizeText.Of(_limits.TotalBytes)} in total";
            return Rejection.Invalid($"central configurations are limited to {limits}; remove some{domain.Tenant.QuotaHint()}");
        }

        return set.Target.Split('/') is ["edge", var id] ? CheckEdge(id) : null;
    }

    /// <summary>A <see cref="FleetEdit"/> without <see cref="FleetEdit.Keys"/>, which it rejects even as null.</summary>
    private sealed record ReleasedEdit(
        ConfigurationEdit? Set = null, AgentInvitation? Invite = null, string? Revoke = null, IReadOnlyList<string>? Retire = null);
}
