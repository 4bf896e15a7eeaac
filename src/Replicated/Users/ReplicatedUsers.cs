using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Users;

internal static class ReplicatedUsers
{
    public static StateModule CreateAccounts(ModuleSet state) =>
        new(Feature.Accounts, [new AgreedAccounts(state.Domain)], [], [new("versions of accounts", 256L * PeopleList.PeopleMax)]);

    public static StateModule Create(ModuleSet state)
    {
        var users = new AgreedPeople();
        var bytes = 8 * state.Domain.Tenant.Scale(SignedText.BytesMax, UsersHandler.MinBytes);
        var handler = new UsersHandler(state.Domain, users, state.Find<AgreedAccounts>());
        return new(null, [users], [handler], [new("users, with their copies", bytes)]);
    }

    public static StateModule CreateGroups(ModuleSet state)
    {
        var (domain, groups) = (state.Domain, new AgreedGroups(state.Domain));
        var consoles = domain.Operators.Count(one => one.Role == OperatorRole.Console);
        var entries = GroupApi.MaxGroupsOf(domain.Tenant) + (GroupApi.MaxMembersOf(domain.Tenant) * consoles);
        return new(
            Feature.Groups, [groups], [new GroupsHandler(domain, groups), new MembershipHandler(domain, groups, state.Get<AgreedPeople>())],
            [new("groups and members, with their copies", 8L * entries * GroupApi.MaxGroupsOfMember * GroupApi.MaxName)]);
    }
}
