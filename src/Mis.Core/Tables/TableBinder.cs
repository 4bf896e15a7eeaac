using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Query.Tables;
using Massif.Replicated.Tables;

namespace Massif.Mis.Core;

/// <summary>Chooses the lookup tables of a search.</summary>
internal static class TableBinder
{
    /// <summary>Returns the tables that the parameter <c>tables</c> names, or else the current ones; null if this core lacks one.</summary>
    public static ImmutableArray<LookupTable>? Choose(AgreedTables agreed, string? revisions)
    {
        if (revisions is null) return agreed.Current.Tables;
        var tables = ImmutableArray.CreateBuilder<LookupTable>();
        foreach (var pair in revisions.Split(',', StringSplitOptions.RemoveEmptyEntries))
        {
            if (pair.Split(':') is not [var name, var revision] || agreed.Find(name, revision) is not { } table) return null;
            tables.Add(table);
        }

        return tables.ToImmutable();
    }

    /// <summary>Returns the tables that <c>listed_in</c> may test for a reader; null if this core lacks a named revision.</summary>
    public static async Task<ImmutableArray<LookupTable>?> ChooseListedAsync(ApiCall<SearchParameters> call, ICoreReadModel model)
    {
        // A test can guess any key, so it would reveal what the routes of the tables deny.
        if (call.Scope.IsRestricted || call.Scope.ReadsOnlyEvents) return ImmutableArray<LookupTable>.Empty;
        return await model.QueryAsync(
            state => state.Get<AgreedTables>() is { AreListed: true } agreed
                ? Choose(agreed, call.Request.Tables)
                : ImmutableArray<LookupTable>.Empty,
            call.Cancel);
    }
}
