using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Users;

namespace Massif.Replicated.Decisions;

/// <summary>What a request needs.</summary>
/// <param name="Role">The lowest role that may make it.</param>
/// <param name="Reason">Why, for the error message.</param>
public sealed record Permission(PersonRole Role, string Reason);

/// <summary>Decides what the signer of a decision may do, at the decision's position in the total order.</summary>
/// <param name="domain">The domain, which has the roles of operators.</param>
/// <param name="users">The users for whom consoles sign.</param>
public sealed class Authorizer(DomainDescription domain, AgreedPeople users)
{
    /// <summary>Returns the role of the signer; null if it has none. A signer who is restricted to channels is read-only.</summary>
    public PersonRole? RoleOf(SignedText decision)
    {
        ArgumentNullException.ThrowIfNull(decision);
        // Its verification has shown that it changes only what a warden may.
        if (Renewal.CoreOf(decision) is not null) return PersonRole.Administrator;
        if (decision.PersonName is { } name)
            return users.List.Find(name) is { } user ? user.Channels.Count == 0 ? user.Role : PersonRole.Viewer : null;
        return domain.Operators.FirstOrDefault(known => known.Id == decision.Operator) switch
        {
            { Channels.Count: > 0 } => PersonRole.Viewer,
            { Role: OperatorRole.Admin } => PersonRole.Administrator,
            { Role: OperatorRole.Analyst } => PersonRole.Analyst,
            _ => null,
        };
    }

    /// <summary>Returns a rejection unless the signer may make some decision of this kind. It does not read the text.</summary>
    /// <remarks>Only admission applies it, because feature levels 1 and 2 fix the outcome of an ordered decision.</remarks>
    public Rejection? CheckKind(SignedText decision, Permission? minimum)
    {
        ArgumentNullException.ThrowIfNull(decision);
        // A console may create the first administrator.
        if (decision is { Kind: DecisionKind.People, PersonName: not null } && !users.List.HasAdministrator) return null;
        if (Check(decision, minimum ?? new(PersonRole.Administrator, "only an administrator may change users")) is { } low)
            return low;
        return decision.PersonName is { } name && Renewal.CoreOf(decision) is null && !users.List.Find(name)!.MayDecide(decision.Kind)
            ? new(RejectionCodes.Forbidden, $"a console cannot make decisions of the kind {decision.Kind}; use an operator's key")
            : null;
    }

    /// <summary>Returns a rejection unless the signer has the required role or a higher one.</summary>
    public Rejection? Check(SignedText decision, Permission? required)
    {
        var role = RoleOf(decision);
        if (required is null || role >= required.Role) return null;
        var has = role is { } known ? $"has {YamlMap.Word(known)} permissions" : "has no role in this domain";
        var why = decision.PersonName is null && role == PersonRole.Viewer
            ? "is restricted to channels, and therefore read-only"
            : $"{has}: {required.Reason}";
        return new(RejectionCodes.Forbidden, $"\"{decision.PersonName ?? decision.Operator}\" {why}");
    }
}
