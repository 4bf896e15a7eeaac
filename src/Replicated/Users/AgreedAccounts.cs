using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Users;

/// <summary>Since when each listed user exists. So a console notices a removal or a lost role that was undone before it looked.</summary>
public sealed class AgreedAccounts(DomainDescription domain) : StoredValue<IReadOnlyList<AccountVersions>>("accounts", Format, domain, [])
{
    private static readonly StateFormat Format = new StateFormat().With<AccountVersions>("name added promoted");

    /// <summary>Notes the users and administrators that a new list adds.</summary>
    internal void Update(PeopleList before, PeopleList after)
    {
        var roles = before.People.ToDictionary(user => user.Name, user => user.Role);
        var known = Current.ToDictionary(one => one.Name);
        Current = after.People.Select(Next).Where(one => one.Added > 0 || one.Promoted > 0).ToArray();

        AccountVersions Next(Person user)
        {
            var isListed = roles.TryGetValue(user.Name, out var role);
            var versions = isListed ? known.GetValueOrDefault(user.Name, new(user.Name, 0, 0)) : new(user.Name, after.Version, 0);
            return user.Role == PersonRole.Administrator && role != user.Role ? versions with { Promoted = after.Version } : versions;
        }
    }
}
