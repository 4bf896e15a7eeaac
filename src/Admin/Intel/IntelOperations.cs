using System.Buffers;
using Massif.Cep;
using Massif.Client;
using Massif.Contracts;
using Massif.Query.Intel;

namespace Massif.Admin;

/// <summary>What the new content of an indicator list changed. <paramref name="Edits"/> includes entries with a new expiry.</summary>
internal sealed record IntelUpdate(bool IsUnchanged, int Edits, int Added, int Removed, IReadOnlyList<string> Warnings);

/// <summary>The new content of an indicator list.</summary>
/// <param name="Name">The list.</param>
/// <param name="Wanted">Its indicators.</param>
/// <param name="Expires">When the whole list expires; null for never.</param>
/// <param name="MayReplace">Whether the user has chosen to replace a list with this name.</param>
internal sealed record IntelContent(string Name, IndicatorSet Wanted, DateTimeOffset? Expires, bool MayReplace);

/// <summary>Reads and changes the indicator lists.</summary>
internal static class IntelOperations
{
    public static async Task<IntelResponse> ListAsync(OperationContext context, CancellationToken cancel) =>
        await new IntelClient(context.Cores).ListAsync(cancel) ?? throw context.Unknown("the indicator lists");

    public static async Task<IntelList> FindAsync(OperationContext context, string name, CancellationToken cancel)
    {
        var lists = (await ListAsync(context, cancel)).Lists;
        var error = IndicatorList.CheckName(name) ?? IndicatorList.CheckKnown([name], [.. lists.Select(list => list.Name)]);
        return lists.FirstOrDefault(list => list.Name == name) ?? throw Failure.Invalid(error is null ? [] : [$"Error: {error}."])
            .WithCode(Failure.NotFound);
    }

    public static async Task<IndicatorSet> DownloadAsync(OperationContext context, IntelList? list, CancellationToken cancel) =>
        await new IntelClient(context.Cores).DownloadAsync(list, cancel) ?? throw Failure.NotDone(IntelClient.Unavailable);

    public static async Task<IReadOnlyList<IntelMatch>> LookUpAsync(
        OperationContext context, string value, DateTimeOffset now, CancellationToken cancel) =>
        (await context.Cores.QueryAsync(IntelApi.Lookup, new(IndicatorImport.Normalize(value), now.ToUnixTimeSeconds()), cancel))?.Matches
        ?? throw Failure.NotDone(IntelClient.Unavailable);

    public static Task RemoveAsync(OperationContext context, IntelList list, CancellationToken cancel) =>
        context.DecideAsync(IntelEdit.DecisionKind, new IntelEdit(list.Name, list.Revision).ToString(), cancel);

    /// <summary>Adds and removes entries. The cores apply that to the list as it is then, so concurrent edits lose nothing.</summary>
    public static Task EditAsync(OperationContext context, string name, IndicatorSet added, IndicatorSet removed, CancellationToken cancel)
    {
        var records = new ArrayBufferWriter<byte>();
        foreach (var entry in removed.Entries) (entry with { Expires = Indicator.Removed }).Write(records);
        foreach (var entry in added.Entries) entry.Write(records);
        var edit = new IntelEdit(name, IntelEdit.AnyRevision, records.WrittenSpan.ToArray());
        return context.DecideAsync(IntelEdit.DecisionKind, edit.ToString(), cancel);
    }

    /// <summary>Gives a list new content. <paramref name="findRules"/> returns the active rules, or null if they are unknown.</summary>
    public static async Task<IntelUpdate> ReplaceAsync(
        OperationContext context, IntelContent content, Func<Task<RuleSet?>> findRules, CancellationToken cancel)
    {
        var (name, wanted, expires, mayReplace) = content;
        var all = await ListAsync(context, cancel);
        if (all.CheckRoom(name, wanted.Bytes) is { } full) throw Failure.NotDone($"Nothing was changed: {full}.");
        var current = all.Lists.FirstOrDefault(list => list.Name == name);
        if (current is not null && !mayReplace)
            throw Failure.NotDone($"Nothing was changed: the list {name} exists. Choose another name, or choose to replace it.");
        var before = await DownloadAsync(context, current, cancel);
        var edits = before.EditsTo(wanted).ToList();
        var plan = IntelClient.Plan(name, current, edits, expires).ToList();
        foreach (var (done, edit) in plan.Index())
        {
            try
            {
                await context.DecideAsync(IntelEdit.DecisionKind, edit.ToString(), cancel);
            }
            catch (OperationException failure) when (plan.Count > 1)
            {
                throw failure.With($"Confirmed parts of the update: {done} of {plan.Count}. Run it again to resume.");
            }
        }

        var warnings = new List<string>();
        if (expires is null && current?.Expires is not null) warnings.Add("Warning: its expiry was removed, because none was given.");
        if ((await findRules())?.Lists.Any(used => IndicatorList.Selects(used, name)) == false)
            warnings.Add("Warning: no rule uses this list, so it raises no alarms. Add the built-in rules with: massif rules upgrade");
        var removed = edits.Count(edit => edit.Expires == Indicator.Removed);
        return new(plan.Count == 0, edits.Count, wanted.Count + removed - before.Count, removed, warnings);
    }
}
