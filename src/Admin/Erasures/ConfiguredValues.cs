using System.Text.Json;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Query.Erasures;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>Finds the configuration that has an erased value. What is in effect only a person may change.</summary>
/// <param name="context">The operator.</param>
/// <param name="names">The values.</param>
internal sealed class ConfiguredValues(OperationContext context, ErasedNames names)
{
    /// <summary>Gets a line for each place that is in effect.</summary>
    public List<string> InEffect { get; } = [];

    /// <summary>Gets those that have ended or are replaced, each with its time and its line.</summary>
    public List<(ErasedText Text, DateTimeOffset Time, string Line)> Former { get; } = [];

    /// <summary>Fills both lists.</summary>
    /// <param name="work">Has the exceptions.</param>
    /// <param name="refillsTables">Whether to skip the tables that the erasure makes the enabled rules fill again.</param>
    /// <param name="cancel">Cancels the reading.</param>
    public async Task FindAsync(AlarmWork work, bool refillsTables, CancellationToken cancel)
    {
        foreach (var exception in work.Exceptions.Select(one => one.Exception).Where(one => Has(one with { By = "" })))
        {
            var line = Invariant($"the exception {exception.Number} of the rule {exception.Rule}");
            if (exception.EndedBy is null && exception.Until > context.Time.GetUtcNow()) InEffect.Add(line);
            else Former.Add((new(ErasedText.Exception, exception.Number), exception.Since, line));
        }

        await AddTablesAsync(refillsTables, cancel);
        await AddSettingsAsync(cancel);
        await AddRulesAsync(cancel);
    }

    private bool Has<T>(T content) => names.OccursIn(JsonSerializer.SerializeToElement(content, ApiJson.Options));

    private async Task<T> ReadAsync<T>(ApiEndpoint<Empty, T> endpoint, string what, CancellationToken cancel)
        where T : class => await context.Cores.QueryAsync(endpoint, Empty.Value, cancel) ?? throw context.Unknown(what);

    private async Task AddTablesAsync(bool refillsTables, CancellationToken cancel)
    {
        var disabled = (await ReadAsync(TuningApi.Disabled, "the disabled rules", cancel)).At(context.Time.GetUtcNow());
        var refilled = (await ReadAsync(ScheduleApi.List, "the scheduled rules", cancel)).Rules
            .Where(rule => refillsTables && !disabled.ContainsKey(rule.Rule)).Select(rule => rule.Into).ToHashSet();
        foreach (var table in (await TableOperations.ListAsync(context, cancel)).Tables.Where(one => !refilled.Contains(one.Name)))
        {
            var rows = 0;
            for (int? next = 0; next is { } from;)
            {
                var page = await TableOperations.ReadPageAsync(context, table, from, cancel);
                rows += page.Rows.Count(row => row.Any(names.OccursIn));
                next = page.Next;
            }

            if (rows > 0) InEffect.Add(Invariant($"the table {table.Name} (rows: {rows})"));
        }
    }

    private async Task AddSettingsAsync(CancellationToken cancel)
    {
        foreach (var item in (await ReadAsync(WorkspaceApi.Get, "the saved searches", cancel)).Items)
        {
            // A saved search is the query string of a URL.
            var kind = item.Type == WorkspaceItemType.Search ? "saved search" : "dashboard";
            if (Has<string[]>([item.Name, item.Text, item.Text.Replace('+', ' ')])) InEffect.Add($"the {kind} {item.Name}");
        }

        var commands = await context.Cores.GetCommandsAsync(null, cancel);
        if (!commands.Answered) throw context.Unknown("the commands");
        foreach (var command in commands.Commands.Values.Where(one => Has(one with { By = "" })).OrderBy(one => one.Change))
        {
            var line = $"the block or command {command.Id}";
            if (command.IsOpen) InEffect.Add(line);
            else Former.Add((new(ErasedText.Command, 0, command.Id), command.From, line));
        }

        var assets = (await ReadAsync(AssetApi.Get, "the assets", cancel)).Text;
        if (names.OccursIn(PackedText.Unpack(assets, out _))) InEffect.Add("the assets");
        if (Has(await ReadAsync(ReportApi.List, "the scheduled reports", cancel))) InEffect.Add("the scheduled reports");
    }

    private async Task AddRulesAsync(CancellationToken cancel)
    {
        var cores = context.Cores;
        if (await FileHasAsync(await cores.GetRulesAsync(cancel))) InEffect.Add("the rules");
        foreach (var version in (await cores.GetRuleHistoryAsync(cancel) ?? throw context.Unknown("the earlier rules")).SkipLast(1))
        {
            if (!await FileHasAsync(await cores.GetRuleVersionAsync(version.Number, cancel))) continue;
            var line = Invariant($"the earlier version {version.Number} of the rules");
            Former.Add((new(ErasedText.Rules, version.Number), version.Time ?? DateTimeOffset.UnixEpoch, line));
        }

        async Task<bool> FileHasAsync(string? decided) =>
            names.OccursIn((decided is null ? null : await cores.GetRuleFileAsync(decided, cancel)) ?? throw context.Unknown("the rules"));
    }
}
