using System.Text.Json;
using Massif.Query.Stages;

namespace Massif.Client.Queries;

/// <summary>Reads what the first page of a result shows about the events behind it.</summary>
internal static class ResultEvidence
{
    /// <summary>Returns whether it has nothing, or only a row that aggregates would also give for no events.</summary>
    public static bool MayBeEmpty(UserQuery query, SearchRequest request, JsonElement result) => request.Kind switch
    {
        SearchKind.Count or SearchKind.Fields => result.GetProperty("count").GetInt64() == 0,
        SearchKind.Events => result.GetProperty("events").GetArrayLength() == 0,
        SearchKind.Values => result.GetProperty("values").GetArrayLength() == 0,
        SearchKind.Times => result.GetProperty("times").GetArrayLength() == 0,
        _ => result.GetProperty("rows").GetArrayLength() switch
        {
            0 => true,
            1 => query.Plan is { } plan && plan.Stages.Any(IsTotal) && ShownFields(plan, result) is [],
            _ => false,
        },
    };

    /// <summary>Returns the fields of which a table has a value. An aggregate of no values is null, zero or an empty list.</summary>
    public static List<string> ShownFields(StagePlan plan, JsonElement table) =>
    [
        .. plan.Columns.Where(column => table.GetProperty("rows").EnumerateArray().Any(row =>
                row.TryGetProperty(column, out var value) && value.GetRawText() is not ("null" or "0" or "[]" or "\"\"")))
            .Select(plan.SourceOf).OfType<string>(),
    ];

    private static bool IsTotal(StageOutline stage) => stage is { Name: "stats", By: [] };
}
