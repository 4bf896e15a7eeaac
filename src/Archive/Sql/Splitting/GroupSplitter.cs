using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using static System.FormattableString;

namespace Massif.Archive.Sql.Splitting;

/// <summary>Splits a SELECT that groups events into the groups of each slice, and a SELECT that merges these. For one use.</summary>
/// <remarks>It accepts only aggregates whose result is the same for any division and order of the events.</remarks>
internal sealed partial class GroupSplitter(SqlParser parser, SelectScope scope)
{
    /// <summary>The table of the partial rows.</summary>
    public const string Table = "massif_parts";

    private const int MaxColumns = 250; // The index of a column is sent in one byte, whose highest values are taken.
    private const int MaxScale = 9; // Of an average, so that its divisor stays exact.

    private readonly List<PartialColumn> _columns = [];
    private readonly List<(JsonObject Expression, string Column)> _keys = [];

    /// <summary>Returns the split of the whole statement that has the SELECT.</summary>
    /// <param name="result">The columns of that statement.</param>
    /// <exception cref="NotSupportedException">Its groups cannot be merged.</exception>
    public SqlSplit Split(IReadOnlyList<SqlColumn> result)
    {
        foreach (var key in FindKeys()) _keys.Add((key, AddColumn(parser.PrintExpression(key), merge: null)));
        var final = parser.Print(Replace(scope.Select, MergingSelect(result)));
        if (_columns.Count is 0 or > MaxColumns) throw new NotSupportedException("it has no columns, or too many");

        var where = scope.Select["where_clause"] is { } condition ? $" WHERE {parser.PrintExpression(scope.Resolve(condition))}" : "";
        var partial = Query(column => column.Expression, SqlSplit.Events + where);
        var combine = Query(column => column.Merge is null ? column.Name : $"{column.Merge}({column.Name})", Table);
        var columns = parser.Describe(partial);
        if (!columns.TrueForAll(column => ExactAsText().IsMatch(column.Type))) throw new NotSupportedException("it has an unusual type");
        if (!parser.WithView(Table, columns, () => parser.Describe(final)).SequenceEqual(result))
            throw new NotSupportedException("the merge would have other columns");
        return new(partial, Table, columns, combine, final);
    }

    /// <summary>Returns a copy of the whole tree in which one part is replaced.</summary>
    private static JsonObject Replace(JsonObject part, JsonObject replacement)
    {
        var root = part.Root.Copy();
        var copy = root.Parts().ElementAt(part.Root.Parts().ToList().IndexOf(part));
        if (copy == root) return replacement;
        copy.Parent!["node"] = replacement;
        return root;
    }

    private IEnumerable<JsonObject> FindKeys()
    {
        var select = scope.Select;
        var distinct = select.Modifier("DISTINCT_MODIFIER");
        if (select.Items("group_sets").Count > 1 || distinct?.Items("distinct_on_targets").Count > 0)
            throw new NotSupportedException("it has grouping sets or DISTINCT ON");
        var items = scope.Items.Select(scope.Resolve);
        if (scope.GroupsByAll) return items.Where(item => item.Has("COLUMN_REF") && !scope.HasAggregate(item) && !item.Has("WINDOW"));
        if (scope.IsGrouped) return select.Items("group_expressions").Select(scope.ResolveKey);
        return distinct is not null && !select.Has("WINDOW") ? items : throw new NotSupportedException("it has no groups");
    }

    /// <summary>Returns the SELECT with the same result, but on the partial rows.</summary>
    private JsonObject MergingSelect(IReadOnlyList<SqlColumn> result)
    {
        var select = scope.Select;
        var groups = _keys.Count == 0 ? "" : $"GROUP BY {string.Join(", ", _keys.Select(key => key.Column))}";
        var merging = parser.Parse($"SELECT 1 FROM {Table} {groups}");
        var items = new JsonArray();
        var columns = select.Parent is null ? result : parser.Describe(parser.Print(select));
        foreach (var (item, column) in scope.Items.Zip(columns))
        {
            var merged = Rewrite(scope.Resolve(item));
            merged["alias"] = column.Name;
            items.Add(merged);
        }

        merging["select_list"] = items;
        if (select["having"] is { } having) merging["having"] = Rewrite(scope.ResolveLate(having));
        if (select["qualify"] is { } qualify) merging["qualify"] = Rewrite(scope.ResolveLate(qualify));
        merging["modifiers"] = select["modifiers"]!.DeepClone();
        foreach (var order in merging.Modifier("ORDER_MODIFIER")?.Items("orders") ?? [])
        {
            var key = order["expression"]!;
            if (key.Is("class", "STAR") && key["expr"] is null) continue; // ORDER BY ALL
            order["expression"] = scope.FindItem(key) is { } index
                ? parser.ParseExpression(Invariant($"{index + 1}"))
                : Rewrite(scope.ResolveLate(key));
        }

        return merging;
    }

    /// <summary>Returns a resolved expression in terms of the partial rows.</summary>
    private JsonObject Rewrite(JsonObject expression)
    {
        if (scope.IsAggregate(expression)) return parser.ParseExpression(MergeOf(expression));

        // A constant stays one even if it is a key, because a literal adapts its type to where it is used.
        var key = _keys.Find(one => JsonNode.DeepEquals(one.Expression, expression)).Column;
        if (key is not null && expression.Has("COLUMN_REF")) return parser.ParseExpression(key);
        return expression.Is("class", "COLUMN_REF")
            ? throw new NotSupportedException("it reads a column that is not a key")
            : expression.WithOperands(Rewrite);
    }

    /// <summary>Adds the partial columns of an aggregate, and returns the expression that merges them.</summary>
    private string MergeOf(JsonObject aggregate)
    {
        var (function, arguments) = (aggregate.Word("function_name"), aggregate.Items("children"));
        if (arguments.Count > 1 || aggregate["order_bys"]!.Items("orders").Count > 0)
            throw new NotSupportedException("an aggregate has an order or several arguments");
        var isDistinct = (bool)aggregate["distinct"]!;
        return (function, isDistinct) switch
        {
            // Each value is one more key of the partial rows.
            ("count", true) or ("approx_count_distinct", _) when aggregate["filter"] is null =>
                $"{function}({(isDistinct ? "DISTINCT " : "")}{AddColumn(parser.PrintExpression(arguments[0].AsObject()), merge: null)})",
            ("count" or "count_star", false) => $"coalesce({AddAggregate(aggregate, function, "sum")}, 0)::BIGINT",
            ("min" or "max" or "bool_and" or "bool_or", _) => AddAggregate(aggregate, function, function),
            ("sum", false) => AddExactSum(aggregate).Merged,
            ("avg", false) => AverageOf(aggregate),
            _ => throw new NotSupportedException($"{function} needs all events"),
        };
    }

    /// <summary>Returns a division of whole numbers that rounds as DuckDB's <c>avg</c> does.</summary>
    /// <remarks>
    /// On x64, that divides all but 16-bit integers as <c>long double</c>, and so rounds to 64 bits before it rounds to a
    /// DOUBLE. A sum of more than 64 bits fails the merge, so the statement then runs in one piece.
    /// </remarks>
    private string AverageOf(JsonObject aggregate)
    {
        var (sum, scale) = AddExactSum(aggregate);
        if (scale > MaxScale) throw new NotSupportedException("an average has too many decimal places");
        var factor = "1" + new string('0', scale);
        var dividend = $"abs({sum} * {factor})::UBIGINT::HUGEINT";
        var divisor = $"({AddAggregate(aggregate, "count", "sum")} * {factor})";
        var shift = $"pow(2, 63 - floor(log2(greatest({dividend}, 1)::DOUBLE / {divisor}::DOUBLE)))"; // For 64 bits.
        var shifted = $"({dividend} * {shift}::HUGEINT)";

        var type = parser.Describe($"SELECT {Call(aggregate, "min")} FROM {SqlSplit.Events}")[0].Type;
        var roundsTwice = RuntimeInformation.ProcessArchitecture == Architecture.X64 && !ShortNumber().IsMatch(type);
        var quotient = roundsTwice
            ? $"({shifted} + {divisor} // 2) // {divisor}"
            : $"({shifted} // {divisor}) | sign({shifted} % {divisor})"; // So a remainder does not look like a tie.
        return $"sign({sum}) * ({quotient})::DOUBLE / {shift}";
    }

    /// <summary>Adds the sum of an aggregate's argument, and returns it with its number of decimal places.</summary>
    private (string Merged, int Scale) AddExactSum(JsonObject aggregate)
    {
        var type = parser.Describe($"SELECT {Call(aggregate, "sum")} FROM {SqlSplit.Events}")[0].Type;
        var exact = ExactSum().Match(type);
        if (!exact.Success) throw new NotSupportedException("a floating-point sum depends on the order of its terms");
        var scale = exact.Groups["scale"].Success ? int.Parse(exact.Groups["scale"].Value, CultureInfo.InvariantCulture) : 0;
        return (AddAggregate(aggregate, "sum", "sum"), scale);
    }

    private string AddAggregate(JsonObject aggregate, string function, string merge) =>
        $"{merge}({AddColumn(Call(aggregate, function), merge)})";

    /// <summary>Returns the call of another function with the argument and the filter of an aggregate.</summary>
    private string Call(JsonObject aggregate, string function)
    {
        var call = aggregate.Copy();
        call["function_name"] = function;
        return parser.PrintExpression(call);
    }

    /// <summary>Returns the reference to a partial column. It has the table, so that no alias can hide it.</summary>
    private string AddColumn(string expression, string? merge)
    {
        var column = _columns.Find(one => one.Expression == expression);
        if (column is null) _columns.Add(column = new(Invariant($"p{_columns.Count}"), expression, merge));
        return $"{Table}.{column.Name}";
    }

    private string Query(Func<PartialColumn, string> valueOf, string source)
    {
        var keys = _columns.Index().Where(one => one.Item.Merge is null).Select(one => Invariant($"{one.Index + 1}")).ToList();
        var groups = keys.Count == 0 ? "" : $" GROUP BY {string.Join(", ", keys)}";
        return $"SELECT {string.Join(", ", _columns.Select(column => $"{valueOf(column)} AS {column.Name}"))} FROM {source}{groups}";
    }

    [GeneratedRegex(@"^(?:HUGEINT|DECIMAL\(\d+,(?<scale>\d+)\))\z")]
    private static partial Regex ExactSum();

    [GeneratedRegex(@"^(?:BOOLEAN|U?TINYINT|SMALLINT|DECIMAL\([1-4],\d\))\z")]
    private static partial Regex ShortNumber();

    // Partial rows are sent as text. Values of these types come back unchanged.
    [GeneratedRegex(
        @"^(?:VARCHAR|JSON|BOOLEAN|U?(?:TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)|DECIMAL\(\d+,\d+\)|FLOAT|DOUBLE|DATE|TIME"
        + @"|TIMESTAMP(?:_NS| WITH TIME ZONE)?)\z")]
    private static partial Regex ExactAsText();

    /// <summary>A column of the partial rows. It is a key unless it has an aggregate function that merges it.</summary>
    private sealed record PartialColumn(string Name, string Expression, string? Merge);
}
