using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Reads and changes the query tokens.</summary>
internal static class TokenOperations
{
    public static string NewSecret() => SecretText.New();

    public static async Task<IReadOnlyList<QueryToken>> ReadAsync(OperationContext context, CancellationToken cancel)
    {
        context.Require(Feature.Tokens, TokenApi.Requires);
        return (await context.Cores.QueryAsync(TokenApi.Get, Empty.Value, cancel))?.Tokens ?? throw context.Unknown("the list of tokens");
    }

    /// <summary>Creates or revokes a token. The checks come first, because no core sees a proposal until it is approved.</summary>
    public static async Task ChangeAsync(OperationContext context, TokenEdit edit, CancellationToken cancel)
    {
        await CheckAsync(context, edit, cancel);
        await context.DecideAsync(DecisionKind.Tokens, edit.ToString(), cancel);
    }

    /// <summary>Fails if a change does not suit the domain.</summary>
    public static async Task CheckAsync(OperationContext context, TokenEdit edit, CancellationToken cancel)
    {
        if (!Person.IsName(edit.Name)) throw Failure.Invalid($"\"{edit.Name}\" is not a valid token name. Allowed: {Person.NameForm}.");
        var exists = (await ReadAsync(context, cancel)).Any(token => token.Name == edit.Name);
        if (edit.Created is null && !exists) throw Failure.Invalid($"There is no token \"{edit.Name}\". See: massif token ls");
        if (edit.Created is not null && exists) throw Failure.Invalid($"The token \"{edit.Name}\" exists. Revoke it, or use another name.");
        var channels = context.Domain!.Channels.Select(channel => channel.Name).ToList();
        if (edit.Created?.Channels.Except(channels).FirstOrDefault() is { } unknown)
            throw Failure.Invalid($"The domain has no channel \"{unknown}\". Its channels: {string.Join(", ", channels)}.");
        if (edit.Created?.Scopes is not null) context.Require(Feature.TokenScopes, TokenScopes.Requires);
        var errors = new ConfigErrors();
        if (TokenEdit.Parse(edit.ToString(), errors) is null) throw Failure.OfRequest(errors);
    }

    /// <summary>Returns a token with scopes. It stores none that earlier feature levels can express without them.</summary>
    public static QueryToken WithScopes(QueryToken token, IReadOnlyList<string> scopes)
    {
        if (scopes.FirstOrDefault(scope => !TokenScopes.IsValid(scope)) is { } unknown)
            throw Failure.Invalid($"\"{unknown}\" is not a scope. Allowed: {TokenScopes.Allowed}.");
        string[] all = [.. scopes.Union(token.Alarms == true ? token.GrantedScopes() : []).Order(StringComparer.Ordinal)];
        return scopes.Count == 0 || all is [TokenScopes.EventsRead] ? token : token with { Alarms = null, Scopes = all };
    }

    /// <summary>Reads a lifetime or a future time, to the second.</summary>
    public static DateTimeOffset ParseExpiry(string text, DateTimeOffset now) =>
        (UserTime.Parse($"now+{text}", now) ?? UserTime.Parse(text, now))?.ToUnixTimeSeconds() is { } end && end > now.ToUnixTimeSeconds()
            ? DateTimeOffset.FromUnixTimeSeconds(end)
            : throw Failure.Invalid($"The expiry \"{text}\" is neither a duration, such as 90d, nor a time in the future.");
}
