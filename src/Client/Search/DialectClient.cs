using Massif.Cep;
using Massif.Domain;

namespace Massif.Client;

/// <summary>Adapts conditions to the feature level of a domain. They are written for the newest one.</summary>
public static class DialectClient
{
    /// <summary>Returns what conditions mean in the domain; the newest dialect if that is unknown.</summary>
    /// <remarks>The local description may be older than an upgrade, so only the newest level is taken from it.</remarks>
    public static async Task<Dialect> GetDialectAsync(this VotingClient client, CancellationToken cancel)
    {
        if (client.Options.Follower?.Current.Has(Feature.DecodedValues) == true) return Dialect.Decoded;
        return (await client.GetFeaturesAsync(cancel)).ActiveLevel switch
        {
            { } level when !Feature.TypedFields.IsAt(level) => Dialect.Untyped,
            { } level when !Feature.DecodedValues.IsAt(level) => Dialect.Typed,
            _ => Dialect.Decoded,
        };
    }

    /// <summary>Returns a condition as the domain's cores can evaluate it, or else why they cannot.</summary>
    public static async Task<(string? Where, string? Error)> AdaptAsync(this VotingClient client, string? where, CancellationToken cancel)
    {
        if (where is null) return default;
        if (Subsearches.In(where) is [_, ..]) return (null, "a subsearch works only in a search of stored events");
        var earlier = EventFilter.ForEarlierLevels(where);
        var untypedRefusal = earlier is null ? null : EventFilter.UntypedRefusal(earlier);
        if (earlier == where && untypedRefusal is null) return (where, null);
        return await client.GetDialectAsync(cancel) switch
        {
            Dialect.Decoded => (where, null),
            _ when earlier is null => (null, Feature.DecodedValues.UpgradeMessage("this comparison requires")),
            Dialect.Untyped when untypedRefusal is not null => (null, Feature.TypedFields.UpgradeMessage($"{untypedRefusal} requires")),
            _ => (earlier, null),
        };
    }
}
