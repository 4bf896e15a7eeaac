using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Backup;

/// <summary>Takes away again the access that a restore or a recovery would bring back, in every tenant.</summary>
/// <param name="session">The domain, whose directory has recorded the decisions.</param>
/// <param name="since">The agreed time of the state with which it has begun.</param>
internal sealed class RevocationReplay(DomainSession session, DateTimeOffset since)
{
    private readonly List<string> _errors = [];

    /// <summary>Repeats the decisions that the cores lack. Returns why some are not in effect, such as missing approvals.</summary>
    /// <exception cref="IOException">The domain directory cannot be read.</exception>
    public async Task<IReadOnlyList<string>> RunAsync(CancellationToken cancel)
    {
        _errors.Clear();
        var saved = new SavedRevocations(session);
        var (revocations, topics) = (saved.Read(since), saved.ReadTopics(since));
        foreach (var ofTenant in revocations)
        {
            using var own = session.In(ofTenant.Key);
            await TryAsync(own, "the access of its accounts", () => RepeatAsync(own, ofTenant, cancel));
        }

        if (topics is not null) await TryAsync(session, "the access of MQTT clients", () => RepeatAsync(topics, cancel));
        return _errors;
    }

    private static async Task<IReadOnlyList<PastDecision>> ReadHistoryAsync(DomainSession own, CancellationToken cancel) =>
        await own.Cores.GetHistoryAsync(cancel) ?? throw own.Unknown("the history");

    private async Task RepeatAsync(DomainSession own, IEnumerable<Revocation> saved, CancellationToken cancel)
    {
        var plan = new RevocationPlan(saved, await ReadHistoryAsync(own, cancel), [.. own.Domain.Channels.Select(one => one.Name)]);
        foreach (var token in plan.Has(Revocation.TokenRevoked) ? await TokenOperations.ReadAsync(own, cancel) : [])
        {
            if (!plan.Removes(Revocation.TokenRevoked, token.Name)) continue;
            await RevokeAsync(own, $"the query token {token.Name}", () => TokenOperations.ChangeAsync(own, new(token.Name), cancel));
        }

        if (plan.Has(Revocation.UserSet, Revocation.UserRemoved)) await RestrictUsersAsync(own, plan, cancel);
        if (plan.Has(Revocation.GroupSet, Revocation.GroupRemoved))
        {
            foreach (var edit in (await UserOperations.ReadGroupsAsync(own, cancel)).Groups.Select(plan.Restrict).OfType<GroupEdit>())
                await RevokeAsync(own, $"access of the group {edit.Group}", () => UserOperations.ChangeGroupAsync(own, edit, cancel));
        }

        if (!plan.Has(Revocation.InvitationRevoked)) return;
        var fleet = await FleetOperations.ReadAsync(own, cancel);
        foreach (var id in fleet.Roster.Invitations.Select(one => one.Id()).Where(id => plan.Removes(Revocation.InvitationRevoked, id)))
            await RevokeAsync(own, $"the agent token {id}", () => FleetOperations.DecideAsync(own, fleet, new(Revoke: id), cancel));
    }

    // In one decision, because each names the list that it replaces.
    private async Task RestrictUsersAsync(DomainSession own, RevocationPlan plan, CancellationToken cancel)
    {
        var users = (await UserOperations.ReadAsync(own, cancel)).People;
        var names = users.Where(user => !user.Equals(plan.Restrict(user))).Select(user => user.Name).ToList();
        if (names.Count == 0) return;
        await RevokeAsync(
            own, $"access of the users {string.Join(", ", names)}",
            () => UserOperations.ChangeAsync(own, list => list.Edited(plan.Restrict), cancel));
    }

    private async Task RepeatAsync(SavedTopics later, CancellationToken cancel)
    {
        if ((await ReadHistoryAsync(session, cancel)).Any(one => one.Kind == DecisionKind.Topics && one.Time >= later.Time)) return;
        if (TopicRevocations.Plan(await TopicOperations.ReadAsync(session, cancel), later) is not { } decision) return;
        await RevokeAsync(session, "access of MQTT clients", () => TopicOperations.ChangeAsync(session, _ => decision, cancel));
    }

    private async Task RevokeAsync(DomainSession own, string what, Func<Task> decide)
    {
        if (await TryAsync(own, what, decide)) session.Show(TenantParts.Prefix(own.Tenant, $"Revoked {what} again."));
    }

    private async Task<bool> TryAsync(DomainSession own, string what, Func<Task> run)
    {
        try
        {
            await run();
            return true;
        }
        catch (OperationException failure)
        {
            _errors.AddRange(failure.LinesWithProposal);
            _errors.Add(TenantParts.Prefix(own.Tenant, $"Could not revoke {what} again. Resolve that, and run this command again."));
            return false;
        }
    }
}
