using Massif.Query;

namespace Massif.WebConsole;

/// <summary>A kind of entity that has a page.</summary>
/// <param name="Word">Its name in URLs.</param>
/// <param name="Name">Its name in headings.</param>
/// <param name="Plural">The plural of the name.</param>
/// <param name="Fields">The event fields that hold such an entity, the usual one first.</param>
internal sealed record EntityType(string Word, string Name, string Plural, string[] Fields)
{
    public static readonly EntityType Address = new("address", "Address", "Source addresses", ["source.ip", "destination.ip"]);

    public static readonly IReadOnlyList<EntityType> All =
    [
        Address,
        new("host", "Host", "Hosts", ["host.name", "source.domain", "destination.domain"]),
        new("user", "User", "Users", ["user.name", "source.user.name", "destination.user.name"]),
    ];

    /// <summary>Returns the URL of an entity's page; null if the field holds no entity.</summary>
    /// <param name="entity">The field and its value.</param>
    /// <param name="span">The time range to show; null for the page's default.</param>
    public static string? LinkTo(AlarmKeyField entity, SearchSpan? span = null) =>
        All.FirstOrDefault(type => type.Fields.Contains(entity.Field)) is { } found
            ? $"/entities/{found.Word}?value={Uri.EscapeDataString(entity.Value)}"
                + (span is null ? "" : $"&since={SearchLink.Rfc3339(span.Since)}&until={SearchLink.Rfc3339(span.Until)}")
                + span?.ClockParameter
            : null;

    /// <summary>Returns the condition for the events that name an entity in any role.</summary>
    public string ConditionFor(string value)
    {
        // Host names are equal in any letter case, which "like" ignores. It also reads wildcards, but a host name has none.
        var isHost = Word == "host" && Uri.CheckHostName(value) == UriHostNameType.Dns;
        var inAnyCase = isHost ? Fields.Select(name => $"{name} like {SearchLink.Quote(value)}") : [];
        return string.Join(" or ", Fields.Select(name => SearchLink.Equal(name, value)).Concat(inAnyCase));
    }
}
