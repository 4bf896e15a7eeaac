using System.Text.Json.Nodes;
using DuckDB.NET.Data;
using Massif.Query.Results;
using static System.FormattableString;

namespace Massif.Archive.Sql.Splitting;

/// <summary>Divides a statement between slices and a merge, so that slices return as few rows as is certain to be right.</summary>
/// <remarks>
/// Slices return groups if <see cref="GroupSplitter"/> can merge them. Otherwise they return events, on which the statement then runs
/// unchanged. That is right for any statement, as long as they leave out only events that it would drop itself.
/// </remarks>
/// <param name="parser">The parser of a database without tables.</param>
/// <param name="columns">The columns of the events.</param>
/// <param name="aggregates">The names of all aggregate functions that a statement can have.</param>
internal sealed class SqlSplitter(SqlParser parser, IReadOnlyList<SqlColumn> columns, IReadOnlySet<string> aggregates)
{
    private const string AllEvents = $"SELECT * FROM {SqlSplit.Events}";

    /// <summary>Splits a statement that the guard has accepted.</summary>
    /// <param name="statement">The statement.</param>
    /// <param name="maxRows">How many of its rows are read at most.</param>
    /// <exception cref="DuckDBException">The statement is invalid.</exception>
    /// <exception cref="SearchException">Slices are of no use to it.</exception>
    public SqlSplit Split(string statement, int maxRows) => parser.WithView(SqlSplit.Events, columns, () =>
    {
        // DuckDB ends a statement at a NUL, so its tree could not be trusted.
        var root = statement.Contains('\0', StringComparison.Ordinal) ? null : parser.Parse(statement);
        if (!root.Parts().Any(IsEvents) || root.Parts().Any(IsRowId)) throw new SearchException("this statement cannot be sliced");
        var result = parser.Describe(statement);
        var all = new SqlSplit(AllEvents, SqlSplit.Events, columns, AllEvents, statement);
        if (!ReadsEventsOnce(root!) || FindReader(root!) is not { } select) return all;
        return Try(select, scope => new GroupSplitter(parser, scope).Split(result))
            ?? Try(select, scope => FirstEvents(all, scope, select == root ? maxRows : null))
            ?? Try(select, scope => WithPartial(all, Filter(AllEvents, scope)))
            ?? all;
    });

    private static bool IsEvents(JsonNode table) => table.Is("type", "BASE_TABLE") && table.Is("table_name", SqlSplit.Events);

    private static bool IsRowId(JsonNode part) => part.Items("column_names").Exists(name => SqlTree.Same((string?)name, "rowid"));

    /// <summary>Returns whether nothing can see the events but one plain reference to their table.</summary>
    private static bool ReadsEventsOnce(JsonObject root) => root.Parts().Count(IsEvents) == 1 && !root.Parts().Any(part =>
        part.Is("type", "SHOW_REF") || part.Is("key", SqlSplit.Events) || part.Is("key", GroupSplitter.Table));

    /// <summary>Returns the SELECT that reads all events directly, if it is the query, its source or one of its CTEs.</summary>
    private static JsonObject? FindReader(JsonObject query)
    {
        var table = query["from_table"];
        if (table is not null && IsEvents(table))
        {
            var isPlain = query["sample"] is null && table["sample"] is null && table.Items("column_name_alias").Count == 0;
            return isPlain ? query : null;
        }

        var inner = query["cte_map"]!.Items("map").Select(cte => cte["value"]!["query"]).Append(table?["subquery"]);
        return inner.OfType<JsonNode>().Select(one => FindReader(one["node"]!.AsObject())).FirstOrDefault(found => found is not null);
    }

    // A star that renames or computes gives the names in ORDER BY another meaning.
    private static bool IsPlain(JsonNode item) => !item.Has("STAR")
        || (item.Is("class", "STAR") && !(bool)item["columns"]! && item["expr"] is null && item.Items("replace_list").Count == 0
            && item.Items("rename_list").Count == 0);

    /// <summary>Returns how many of its first rows a SELECT needs, including those that it skips.</summary>
    private static int CountFirstRows(JsonObject select, int? maxRows)
    {
        var modifier = select.Modifier("LIMIT_MODIFIER");
        int?[] limits = [maxRows, Read(modifier?["limit"])];
        var rows = limits.Min() ?? throw new NotSupportedException("it has no limit");
        return (int)Math.Clamp((long)rows + (Read(modifier?["offset"]) ?? 0), 1, int.MaxValue);

        static int? Read(JsonNode? number) => number is null ? null : number.Integer() ?? throw new NotSupportedException("it is computed");
    }

    private SqlSplit? Try(JsonObject select, Func<SelectScope, SqlSplit> split)
    {
        try
        {
            return split(new(select, columns, aggregates));
        }
        catch (Exception unsuitable) when (unsuitable is NotSupportedException or DuckDBException)
        {
            return null;
        }
    }

    /// <summary>Splits a SELECT that makes one row of each event and keeps the first. Those are among the first of each slice.</summary>
    private SqlSplit FirstEvents(SqlSplit all, SelectScope scope, int? maxRows)
    {
        var select = scope.Select;
        if (scope.IsGrouped || select.Has("WINDOW") || !scope.Items.TrueForAll(IsPlain)
            || !select.Items("modifiers").TrueForAll(one => one.Word("type") is "ORDER_MODIFIER" or "LIMIT_MODIFIER"))
            throw new NotSupportedException("its rows depend on each other");
        var rows = CountFirstRows(select, maxRows);
        var orders = new JsonArray();
        foreach (var order in scope.Orders.Select(one => one.Copy()))
        {
            var key = order["expression"]!;
            order["expression"] = scope.FindItem(key) is { } index ? scope.Resolve(scope.Items[index]) : scope.ResolveLate(key);
            if (order.Has("COLUMN_REF")) orders.Add(order); // A constant sorts nothing, and would be taken for the number of a column.
        }

        var partial = Filter(Invariant($"{AllEvents} {(orders.Count > 0 ? "ORDER BY 1" : "")} LIMIT {rows}"), scope);
        partial.Modifier("ORDER_MODIFIER")?["orders"] = orders;
        return WithPartial(all, partial) with { EnoughRows = orders.Count > 0 ? 0 : rows };
    }

    /// <summary>Returns the tree of a query with the WHERE of a SELECT.</summary>
    private JsonObject Filter(string query, SelectScope scope)
    {
        var tree = parser.Parse(query);
        if (scope.Select["where_clause"] is { } where) tree["where_clause"] = scope.Resolve(where);
        return tree;
    }

    private SqlSplit WithPartial(SqlSplit all, JsonObject query)
    {
        var text = parser.Print(query);
        return all with { Partial = text, Combine = text };
    }
}
