using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>The rights of a team console's users in one of its other domains, from that domain's own list of users.</summary>
internal sealed class DomainUsers(VotingClient client, TeamUsers team, Sessions sessions)
{
    private volatile PeopleList? _list;

    /// <summary>Gets whether the cores have confirmed a list since the console started.</summary>
    public bool IsKnown => _list is not null;

    /// <summary>Returns the user that an account is in that domain; null if it has no access.</summary>
    public Person? Find(string account) => Find(account, _list);

    /// <summary>Reads the list, and signs out whoever may have more on an open page than it allows. Not thread-safe.</summary>
    public async Task RefreshAsync(CancellationToken cancel)
    {
        var before = _list;
        if (await client.GetPeopleAsync(cancel) is not { } list || list.Version < before?.Version) return;
        _list = list;
        sessions.EndWhere(account => Find(account, before) is { } was && Find(account, list)?.Channels.SequenceEqual(was.Channels) != true);
    }

    // Members of groups may choose their own names, and a tenant of the same name can be another customer there.
    private Person? Find(string account, PeopleList? list) =>
        CurrentUser.TenantOf(account) is null && team.Find(account) is { IsFromGroups: false } ? list?.Find(account) : null;
}
