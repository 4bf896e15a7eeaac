using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Users;

/// <summary>Replaces the list of console users.</summary>
/// <remarks>
/// While there is no administrator, a console may create one: the user for whom it signs. So a console must not remove the last one,
/// because it could then choose the next.
/// </remarks>
internal sealed class UsersHandler(DomainDescription domain, AgreedPeople users, AgreedAccounts? accounts)
    : DecisionHandler<PeopleList>(DecisionKind.People, users.Name)
{
    /// <summary>The longest list with the smallest quota, in bytes.</summary>
    public const int MinBytes = 32 * 1024;

    public override (string Text, long Version)? Current => (users.List.Text, users.List.Version);

    protected override PeopleList? Parse(string text, ConfigErrors errors) => PeopleList.Parse("people", text, errors);

    protected override Permission? Requires(PeopleList request, SignedText decision) =>
        decision.PersonName is { } name && users.List.GainsFirstAdministrator(name, request) ? null : Row.Minimum;

    protected override Rejection? Validate(PeopleList request, DecisionContext context)
    {
        if (context.CheckBase(request.Replaces, users.List.Hash, users.List.Version) is { } stale) return stale;
        if (context.Decision.PersonName is not null)
        {
            if (request.Replaces is null) return Rejection.Invalid("a console must name the list that it replaces");
            if (!request.HasAdministrator) return Rejection.Invalid("no administrator would be left");
        }

        var lengths = (users.List.Text.Length, request.Text.Length);
        if (domain.Tenant.CheckGrowth("the users", lengths, SignedText.BytesMax, MinBytes) is { } full)
            return Rejection.Invalid(full);
        var unknown = users.List.NewChannelsIn(request).Except(domain.Channels.Select(known => known.Name)).FirstOrDefault();
        return context.IsStrict && unknown is not null ? Rejection.Invalid($"the domain has no channel {unknown}") : null;
    }

    protected override IReadOnlyList<Change> Describe(PeopleList request) => users.List.ChangesTo(request);

    protected override void Apply(PeopleList request, DecisionContext context, PastDecision entry)
    {
        var next = request.WithVersion(context.VersionAfter(users.List.Version));
        accounts?.Update(users.List, next);
        users.List = next;
    }
}
