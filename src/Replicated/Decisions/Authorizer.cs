using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Replicated.Decisions;

/// <summary>Decides what the signer of a decision may do, at the decision's position in the total order.</summary>
/// <param name="domain">The domain, which has the roles of operators.</param>
/// <param name="users">The users for whom consoles sign.</param>
/// <param name="groups">The roles of those who are not listed there.</param>
public sealed class Authorizer(DomainDescription domain, Func<PeopleList> users, Func<GroupsResponse> groups)
{
    internal DomainDescription Domain => domain;

    /// <summary>Gets the authorizer of the default tenant, whose users act in every tenant; null in that one.</summary>
    internal Authorizer? Provider { get; init; }

    /// <summary>Gets the tokens of this tenant.</summary>
    internal Func<IReadOnlyList<QueryToken>> Tokens { get; init; } = static () => [];

    /// <summary>Gets a number that rises whenever the role of a user in this tenant may have changed.</summary>
    internal long Version => users().Version + groups().Version + (Provider?.Version ?? 0);

    /// <summary>Returns the name that a client's user has in this tenant; null if it is the name of somebody else's user.</summary>
    /// <remarks>A client of the provider names a tenant's user as <c>acme/ann</c>, so no tenant can take the name of another's.</remarks>
    public string? OwnNameOf(string? client, string name)
    {
        if (Provider is null || domain.Tenant.Operators.Any(one => one.Id == client)) return name;
        return DomainTenant.Split(name) is var (tenant, own) && tenant == domain.Tenant.Name ? own : null;
    }

    /// <summary>Returns the user for whom a client acts in this tenant; null if there is none.</summary>
    public Person? FindUser(string? client, string name)
    {
        if (OwnNameOf(client, name) is { } own) return users().Find(own) ?? groups().FindUser(client, own);
        return Provider!.FindUser(client, name) is { Channels.Count: 0 } ofProvider ? ofProvider : null;
    }

    /// <summary>Returns the token for which a client acts in this tenant, even an expired one; null if there is none.</summary>
    /// <remarks>Unlike a user of the provider, a token is valid only in its own tenant.</remarks>
    public QueryToken? FindToken(string? client, string name) =>
        OwnNameOf(client, name) is { } own ? Tokens().FirstOrDefault(token => token.AsUser() == own) : null;

    /// <summary>Returns the role of the signer; null if it has none. A signer who is restricted to channels is read-only.</summary>
    public PersonRole? RoleOf(SignedText decision)
    {
        // Its verification has shown that it changes only what a warden may.
        if (Renewal.CoreOf(decision) is not null) return PersonRole.Administrator;
        if (decision.PersonName is { } name)
        {
            if (domain.Has(Feature.TokenScopes) && FindToken(decision.Signer, name) is { } token) return TokenScopes.RoleOf(token);
            var user = FindUser(decision.Signer, name);
            return user is null ? null : user.Channels.Count == 0 ? user.Role : PersonRole.Viewer;
        }

        return DecisionKinds.RoleOf(domain.Operators.FirstOrDefault(known => known.Id == decision.Operator));
    }

    /// <summary>Returns the role that an earlier signer has now; null if it has none.</summary>
    internal PersonRole? RoleOf(string signer) =>
        LastingRoleOf(signer) ?? (signer.Split('/', 2) is [var console, var name] && FindUser(console, name) is { Channels: [] } member
            ? member.Role
            : null);

    /// <summary>Returns the role of an earlier signer, without roles from groups, which end with a session; null if it has none.</summary>
    internal PersonRole? LastingRoleOf(string signer)
    {
        var parts = signer.Split('/', 2);
        if (domain.Operators.FirstOrDefault(known => known.Id == parts[0]) is not { } key) return null;
        if (parts is not [_, var name]) return DecisionKinds.RoleOf(key);
        if (!IsListed(key.Id, name) || FindUser(key.Id, name) is not { } listed) return null;
        return listed.Channels.Count == 0 ? listed.Role : PersonRole.Viewer;
    }

    /// <summary>Returns a rejection unless the signer may make some decision of this kind. It does not read the text.</summary>
    internal Rejection? CheckKind(SignedText decision, DecisionKindRow row)
    {
        var isConsole = decision.PersonName is not null && Renewal.CoreOf(decision) is null;
        if (row.Name == DecisionKind.Membership)
            return isConsole ? null : new(RejectionCodes.Forbidden, "only a console can state the groups of a user");
        if (isConsole && row.Name == DecisionKind.People)
        {
            // A console may create the first administrator, unless that would bypass the roles of groups.
            var isOwnConsole = Provider is null || domain.Tenant.Operators.Any(one => one.Id == decision.Signer);
            if (isOwnConsole && !users().HasAdministrator && groups().Version == 0) return null;
            if (!IsListed(decision.Signer, decision.PersonName!) && RoleOf(decision) is not null)
                return new(RejectionCodes.Forbidden, "a role from a group does not allow changing users");
        }

        // Verification has shown that each approval is an administrator's.
        var isApproved = row.IsProposable && decision.Approvals.Count > 0 && domain.Has(Feature.ConsoleProposals);
        return Check(decision, row.Minimum) ?? (isConsole && !row.Console && !isApproved
            ? new(RejectionCodes.Forbidden, $"a console cannot make decisions of the kind {decision.Kind}; use an operator's key")
            : null);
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

    private bool IsListed(string client, string name) =>
        OwnNameOf(client, name) is { } own ? users().Find(own) is not null : Provider!.IsListed(client, name);
}
