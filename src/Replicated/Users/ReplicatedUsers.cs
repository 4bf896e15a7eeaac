using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Users;

internal static class ReplicatedUsers
{
    public static StateModule Create(ModuleSet state)
    {
        var users = new AgreedPeople();
        return new(null, [users], [new UsersHandler(state.Domain, users)], [new("users, with their copies", 8 * SignedText.BytesMax)]);
    }
}
