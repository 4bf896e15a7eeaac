using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Users;

/// <summary>Replaces the groups of a console's user. The console names no role: that always follows from the current mapping.</summary>
internal sealed class MembershipHandler(DomainDescription domain, AgreedGroups groups, AgreedPeople users)
    : DecisionHandler<string[]>(DecisionKind.Membership, groups.Name)
{
    protected override string[]? Parse(string text, ConfigErrors errors)
    {
        if (DecisionJson.TryRead<string[]>(text, errors) is { Length: <= GroupApi.MaxGroupsOfMember } names) return names;
        errors.Add(Kind, 0, "", "must be a JSON list of at most 16 groups");
        return null;
    }

    protected override Rejection? Validate(string[] request, DecisionContext context)
    {
        var (next, current) = (MemberOf(request, context.Decision), groups.Current);
        if (!Person.IsName(next.User)) return Rejection.Invalid($"a user name must have {Person.NameForm}");
        if (users.List.Find(next.User) is not null || domain.Operators.Any(one => one.Id == next.User))
            return new(RejectionCodes.Conflict, $"the name {next.User} belongs to a listed user or an operator");
        if (request.Except(current.Groups.Select(group => group.Name)).Any()) return Rejection.Invalid("one of the groups has no role");
        // An empty membership is kept too, so that a delayed sign-in cannot undo leaving.
        if (current.FindMember(next.Console, next.User) is { } known)
            return known.Expires < next.Expires ? null : new(RejectionCodes.Superseded, "the user has signed in again since");
        if (request.Length == 0) return Rejection.Invalid("the user is in no group");
        var most = GroupApi.MaxMembersOf(domain.Tenant);
        if (current.Members.Count(one => one.Console == next.Console) < most) return null;
        return Rejection.Invalid(FormattableString.Invariant(
            $"at most {most:N0} users can sign in through groups at one console within 12 hours{domain.Tenant.QuotaHint()}"));
    }

    protected override IReadOnlyList<Change> Describe(string[] request) => [Change.Of("group.member", ("groups", request))];

    protected override void Apply(string[] request, DecisionContext context, PastDecision entry)
    {
        var next = MemberOf(request, context.Decision);
        groups.Replace(groups.Current.Members.Where(one => (one.Console, one.User) != (next.Console, next.User)).Append(next));
    }

    private static GroupMember MemberOf(string[] names, SignedText decision) =>
        new(decision.Signer, decision.PersonName!, names, decision.Time + GroupApi.Lifetime);
}
