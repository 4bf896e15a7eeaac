using System.Collections.Immutable;
using Massif.Cep;
using Massif.Cep.Schedules;
using Massif.Client;
using Massif.Domain;
using Massif.Query.Tables;

namespace Massif.Admin;

/// <summary>Downloads the tables and indicator lists that rules read, so that they can run on this machine.</summary>
internal static class RuleInputs
{
    /// <summary>Returns whether a rule reads a table or list.</summary>
    public static bool AreNeeded(RuleSet rules) =>
        !rules.Lists.IsEmpty || SearchesOf(rules).Any(search => search.Lookups.Length + search.Lists.Length > 0);

    /// <summary>Returns the rules with those that the domain has. The searches of a restricted reader get none, and then warn.</summary>
    public static async Task<RuleSet> AddAsync(OperationContext context, RuleSet rules, CancellationToken cancel)
    {
        if (!rules.Lists.IsEmpty && context.WhyRestricted("indicator lists") is { } restricted) throw Failure.NotDone(restricted);
        if (!AreNeeded(rules) || context.IsRestricted) return rules;
        var lookups = SearchesOf(rules).SelectMany(search => search.Lookups).ToHashSet(StringComparer.Ordinal);
        var listed = SearchesOf(rules).SelectMany(search => search.Lists).Union(rules.Lists).ToList();
        var wanted = lookups.Concat(context.Has(Feature.ListedTables) ? listed : []).Except([Query.Intel.IndicatorList.Any]).ToList();
        var tables = new List<LookupTable>();
        foreach (var table in wanted is [] ? [] : (await TableOperations.ListAsync(context, cancel)).Tables)
            if (wanted.Contains(table.Name)) tables.Add(await TableOperations.DownloadAsync(context, table, cancel));

        var looked = (await IntelOperations.ListAsync(context, cancel)).Lists.Select(list => list.Name).Where(lookups.Contains);
        ImmutableArray<string> names = [.. listed.Except(tables.Select(table => table.Name)).Except(rules.FilledTables).Union(looked)];
        var (lists, error) = await new IntelClient(context.Cores).DownloadAsync(names, cancel);
        var keys = tables.Where(table => rules.Lists.Contains(table.Name)).Select(table => table.AsList());
        return error is null ? rules.With([.. lists, .. keys], [.. tables]) : throw Failure.NotDone(error);
    }

    private static IEnumerable<ScheduledSearch> SearchesOf(RuleSet rules) =>
        rules.Rules.Select(rule => rule.Search).OfType<ScheduledSearch>();
}
