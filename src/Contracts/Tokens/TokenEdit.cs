using System.Globalization;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The decision that creates or revokes one token.</summary>
/// <param name="Name">The token's name, which has the form of a user's.</param>
/// <param name="Created">The new token; null to revoke it.</param>
public sealed record TokenEdit(string Name, QueryToken? Created = null)
{
    private const string TimeFormat = SignedTime.Format;

    /// <summary>Reads the text of a decision; null if it has errors.</summary>
    /// <param name="text">The text.</param>
    /// <param name="errors">Takes the errors.</param>
    /// <param name="knowsAlarms">Whether the domain has <see cref="Feature.AlarmTokens"/>.</param>
    /// <param name="knowsScopes">Whether it has <see cref="Feature.TokenScopes"/>.</param>
    public static TokenEdit? Parse(string text, ConfigErrors errors, bool knowsAlarms = true, bool knowsScopes = true)
    {
        var before = errors.Count;
        if (YamlDocument.Parse(DecisionKind.Tokens, text, errors) is not { } map) return null;
        var revokes = map.Has("revoke");
        var name = map.Text(revokes ? "revoke" : "create", pattern: Person.Form(), allowed: Person.NameForm);
        var edit = new TokenEdit(name, revokes ? null : Read(name, map, knowsAlarms));
        if (knowsScopes && edit.Created is { Alarms: null } token && map.Has("scopes"))
            edit = edit with { Created = token with { Scopes = ReadScopes(map, token) } };
        map.End();
        return errors.Count == before ? edit : null;
    }

    /// <summary>Returns the change for the history.</summary>
    public Change Describe() => Created is { } token
        ? Change.Of("token.created", ("name", Name), ("channels", token.Channels), ("expires", token.Expires), ("alarms", token.Alarms))
            .With(("scopes", token.Scopes))
        : Change.Of("token.revoked", ("name", Name));

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() => Created is { } token
        ? $"create: {ApiJson.Write(Name)}\nsha256: \"{token.Sha256}\"\nchannels: {ApiJson.Write(token.Channels)}\n"
            + (token.Expires is { } end ? $"expires: \"{end.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture)}\"\n" : "")
            + (token.Alarms == true ? "alarms: true\n" : "")
            + (token.Scopes is { } scopes ? $"scopes: {ApiJson.Write(scopes)}\n" : "")
        : $"revoke: {ApiJson.Write(Name)}\n";

    private static List<string> ReadScopes(YamlMap map, QueryToken token)
    {
        var scopes = new List<string>();
        foreach (var item in map.List("scopes", 1, TokenScopes.Max))
        {
            if (item is YamlScalar { Text: var scope } && TokenScopes.IsValid(scope)) scopes.Add(scope);
            else map.Error(item, "is not a scope", TokenScopes.Allowed);
        }

        if (token.Channels.Count > 0 && scopes.Except([TokenScopes.EventsRead, TokenScopes.AlarmsRead]).Any())
            map.Error("scopes", TokenScopes.NeedsAllChannels);
        return scopes;
    }

    private static QueryToken Read(string name, YamlMap map, bool knowsAlarms)
    {
        var hash = map.Value("sha256", text => text.Length == 64 && text.All(char.IsAsciiHexDigitLower) ? text : null, "64 hex digits");
        var channels = new List<string>();
        foreach (var item in map.List("channels", 0, TokenApi.ChannelsMax))
        {
            if (item is YamlScalar { Text: var channel } && DomainNames.IsValid(channel)) channels.Add(channel);
            else map.Error(item, "is not the name of a channel", DomainNames.Format);
        }

        var expires = map.Value("expires", SignedTime.Parse, "a time such as 2026-12-01T08:00:00Z", required: false);
        return new(name, hash ?? "", channels, expires, knowsAlarms && map.Flag("alarms", fallback: false) ? true : null);
    }
}
