using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Reads and changes the users of team consoles.</summary>
internal static class UserOperations
{
    public const string Roles = "A viewer reads and searches. An analyst also triages, keeps and exports evidence, proposes blocks, and "
        + "changes detection rules, indicator lists and dashboards. An operator also blocks addresses, approves and undoes commands, and "
        + "pauses outputs. An administrator also manages users, outputs, agents and policies.";

    public static async Task<PeopleList> ReadAsync(OperationContext context, CancellationToken cancel) =>
        await context.Cores.GetPeopleAsync(cancel) ?? throw context.Unknown("the list of users");

    /// <summary>Replaces the list with the text that <paramref name="change"/> returns for it, unless that changes nothing.</summary>
    public static async Task<ChangeResult> ChangeAsync(OperationContext context, Func<PeopleList, string> change, CancellationToken cancel)
    {
        var present = await ReadAsync(context, cancel);
        var text = change(present);
        var errors = new ConfigErrors();
        var next = PeopleList.Parse("people", text, errors) ?? throw Failure.Of(errors.Items);
        if (ChangeWording.Lines(present.ChangesTo(next)) is not { Count: > 0 } changes) return new("Nothing would change.");
        var tokens = await TokenCreators.DescribeEndingAsync(context, present, next, cancel);
        await context.DecideAsync(DecisionKind.People, text, cancel);
        await context.AwaitVisibleAsync(async () => (await context.Cores.GetPeopleAsync(cancel))?.Text.TrimEnd() == text.TrimEnd());
        return new([.. changes.Select(line => $"{line}."), .. tokens]);
    }

    public static async Task<GroupsResponse> ReadGroupsAsync(OperationContext context, CancellationToken cancel)
    {
        context.Require(Feature.Groups, "Roles from groups require");
        return await context.Cores.QueryAsync(GroupApi.Get, Empty.Value, cancel) ?? throw context.Unknown("the roles of groups");
    }

    public static async Task<ChangeResult> ChangeGroupAsync(OperationContext context, GroupEdit edit, CancellationToken cancel)
    {
        if (edit.Check(context.Domain!, await ReadGroupsAsync(context, cancel)) is { } error)
            throw Failure.Invalid($"Nothing was changed: {error}.");
        await context.DecideAsync(DecisionKind.Groups, edit.ToString(), cancel);
        return new($"The {ChangeWording.Of(edit.Describe())}.");
    }

    public static void CheckName(string name)
    {
        if (!Person.IsName(name)) throw Failure.Invalid($"\"{name}\" is not a valid user name. Allowed: {Person.NameForm}.");
    }
}
