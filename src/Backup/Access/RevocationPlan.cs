using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Backup;

/// <summary>Decides which later revocations a restored tenant still needs. It never repeats what only gave access.</summary>
/// <param name="saved">The tenant's recorded revocations, oldest first.</param>
/// <param name="history">Its history, which has those that the state had, and those that were repeated.</param>
/// <param name="channels">The channels of the domain.</param>
internal sealed class RevocationPlan(IEnumerable<Revocation> saved, IEnumerable<PastDecision> history, IReadOnlyList<string> channels)
{
    private readonly ILookup<(string Code, string Name), Revocation> _saved = saved.ToLookup(one => (one.Code, one.Name));
    private readonly ILookup<(string Code, string Name), Revocation> _applied =
        history.SelectMany(Revocation.In).ToLookup(one => (one.Code, one.Name));

    /// <summary>Returns whether any change with one of some codes is recorded.</summary>
    public bool Has(params string[] codes) => _saved.Any(alike => codes.Contains(alike.Key.Code));

    /// <summary>Returns whether something has yet to be removed. Whatever got its name afterward is lost, and was another.</summary>
    public bool Removes(string code, string name) => FindDue(code, name) is not null;

    /// <summary>Returns a user with the later rights; the same instance if those are no lower, and null if none remain.</summary>
    public Person? Restrict(Person user)
    {
        if (Removes(Revocation.UserRemoved, user.Name)) return null;
        if (FindLower(Revocation.UserSet, user.Name, user.Role, user.Channels) is not { } later) return user;
        return later.Role is { } role ? user with { Role = role, Channels = later.Channels } : null;
    }

    /// <summary>Returns the decision that restricts a group; null if it needs none.</summary>
    public GroupEdit? Restrict(GroupRole group)
    {
        if (Removes(Revocation.GroupRemoved, group.Name)) return new(group.Name);
        if (FindLower(Revocation.GroupSet, group.Name, group.Role, group.Channels) is not { } later) return null;
        return later.Role is { } role ? new(group.Name, role, later.Channels) : new(group.Name);
    }

    private Revocation? FindDue(string code, string name) => _saved[(code, name)].LastOrDefault() is { } last
        && !_applied[(code, name)].Any(one => one.Time >= last.Time && one with { Time = last.Time } == last)
            ? last
            : null;

    private (PersonRole? Role, IReadOnlyList<string> Channels)? FindLower(
        string code, string name, PersonRole role, IReadOnlyList<string> present)
    {
        if (FindDue(code, name) is not { } due) return null;
        var (laterRole, later) = (Enum.Parse<PersonRole>(due.Role!, ignoreCase: true), due.Channels?.Split(", ") ?? []);
        var losesChannels = later.Length > 0 && (present.Count == 0 || present.Except(later).Any());
        if (laterRole >= role && !losesChannels) return null;

        // An empty list would stand for all channels.
        List<string> known = [.. later.Intersect(channels)];
        return (later.Length > 0 && known.Count == 0 ? null : laterRole, known);
    }
}
