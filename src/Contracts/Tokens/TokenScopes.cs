using Massif.Domain;

namespace Massif.Contracts;

/// <summary>What a token may do. Writing includes reading, and a scope for lists can end with <c>:NAME</c> for one list.</summary>
public static class TokenScopes
{
    /// <summary>A scope.</summary>
    public const string EventsRead = "events:read", AlarmsRead = "alarms:read", AlarmsWrite = "alarms:write", ListsRead = "lists:read",
        ListsWrite = "lists:write", BlocksPropose = "blocks:propose", BlocksWrite = "blocks:write";

    /// <summary>The most scopes of one token.</summary>
    public const int Max = 12;

    /// <summary>The subject of the upgrade message.</summary>
    public const string Requires = "Scopes of tokens require";

    /// <summary>The error for a token with channels and a scope that concerns all channels.</summary>
    public const string NeedsAllChannels = $"a token that is limited to channels can have only {EventsRead} and {AlarmsRead}";

    /// <summary>Gets the scopes that name no list.</summary>
    public static IReadOnlyList<string> All { get; } =
        [EventsRead, AlarmsRead, AlarmsWrite, ListsRead, ListsWrite, BlocksPropose, BlocksWrite];

    /// <summary>Gets the allowed values, for messages.</summary>
    public static string Allowed { get; } = $"{string.Join(", ", All)}, {ListsRead}:NAME, {ListsWrite}:NAME";

    /// <summary>Returns whether a text is a scope.</summary>
    public static bool IsValid(string scope) => All.Contains(scope)
        || (scope.Split(':') is ["lists", "read" or "write", { Length: > 0 and <= 64 } name]
            && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.'));

    /// <summary>Returns the scopes of a token, also of one that stores none.</summary>
    public static IReadOnlyList<string> GrantedScopes(this QueryToken token) =>
        token.Scopes ?? (token.Alarms == true ? [EventsRead, AlarmsRead, ListsRead] : [EventsRead]);

    /// <summary>Returns whether a token has a scope, or one that includes it.</summary>
    public static bool Has(this QueryToken token, string scope) => token.GrantedScopes().Any(granted => Includes(granted, scope));

    /// <summary>Returns whether a token has a scope for lists for at least one list.</summary>
    public static bool HasForSomeList(this QueryToken token, string scope) =>
        token.GrantedScopes().Any(granted => Includes(string.Join(':', granted.Split(':').Take(2)), scope));

    /// <summary>Returns the role that a token has within its scopes. Only one that may block is trusted with reactions.</summary>
    public static PersonRole RoleOf(QueryToken token) =>
        token.Has(BlocksWrite) ? PersonRole.Operator
        : token.Has(AlarmsWrite) || token.Has(BlocksPropose) || token.HasForSomeList(ListsWrite) ? PersonRole.Analyst
        : PersonRole.Viewer;

    /// <summary>Returns the error for a token that lacks a scope.</summary>
    public static string Lacks(this QueryToken token, string scope) => $"the token {token.Name} lacks the scope {scope}";

    private static bool Includes(string granted, string wanted) =>
        granted.Split(':') is [var area, var right, .. var list]
        && wanted.Split(':', 3) is [var wantedArea, var wantedRight, .. var wantedList]
        && area == wantedArea && (right == wantedRight || right == "write") && (list is [] || list.SequenceEqual(wantedList));
}
