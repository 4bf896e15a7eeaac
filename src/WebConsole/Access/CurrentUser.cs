using Massif.Contracts;
using Massif.Domain;

namespace Massif.WebConsole.Access;

/// <summary>Who looks at a page, and what this person may decide. The replicas check it again.</summary>
internal abstract class CurrentUser
{
    /// <summary>Gets the name of a person with an account; null in a console for one person.</summary>
    public virtual string? Name => null;

    /// <summary>Gets the channels whose events the visitor may see; null for all. See <see cref="UserClient"/>.</summary>
    public abstract IReadOnlyList<string>? Channels { get; }

    /// <summary>Gets the token that is cancelled when the visitor is signed out. Open pages end then.</summary>
    public virtual CancellationToken Gone => default;

    /// <summary>Gets the id with which decisions of the visitor are signed.</summary>
    public abstract string Signer { get; }

    /// <summary>Returns the tenant in the name of an account, as in <c>acme/ann</c>; null for the console's own users.</summary>
    public static string? TenantOf(string? account) =>
        DomainTenant.Split(account ?? "").Tenant is not DomainTenant.DefaultName and var tenant ? tenant : null;

    /// <summary>Returns whose share of a limit an account uses. All users of a tenant have one together.</summary>
    public static string? PartyOf(string? account) => TenantOf(account) is { } tenant ? $"{tenant}/" : account;

    /// <summary>Returns whether the visitor may decide something now.</summary>
    public abstract bool MayDecide(string kind);

    /// <summary>Gets whether the user has the highest role, even if it comes from a group.</summary>
    public bool IsAdministrator => MayDecide(DecisionKind.Policy);

    /// <summary>Returns whether the user may make a decision, or prepare it for an administrator's key.</summary>
    public bool MayPropose(string kind) => MayDecide(kind) || (IsAdministrator && DecisionKinds.Find(kind) is { IsProposable: true });

    /// <summary>Returns whether the visitor may order something of edges now, or propose it.</summary>
    public virtual bool MayOrder(CommandVerb verb) => false;
}
