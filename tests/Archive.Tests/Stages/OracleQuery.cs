namespace Massif.Archive.Tests;

/// <summary>A random filter and chain of stages, and the same as SQL with one common table expression for each step.</summary>
internal sealed class OracleQuery
{
    private readonly Random _random;
    private readonly OracleExpressions _make;
    private readonly List<OracleTerm> _columns = [.. OracleEvents.Fields];
    private readonly List<string> _stages = [], _steps = [];
    private int _names;
    private bool _isInFeedOrder = true;

    public OracleQuery(Random random)
    {
        (_random, _make) = (random, new(random, _columns));
        var filter = random.Next(3) == 0 ? _make.Condition(2, isFilter: true) : null;
        Filter = filter?.Text;
        _steps.Add($"FROM s0 WHERE {filter?.Sql ?? "true"}");
        for (var count = random.Next(1, 7); _stages.Count < count;)
            random.Pick<Action>(Where, Where, Eval, Eval, Eval, Rex, Fields, Rename, Stats, Stats, Stats, Top, Sort, Sort, Head, Dedup)();
    }

    public string? Filter { get; }

    public string Stages => string.Join(" | ", _stages);

    /// <summary>Gets whether the rows are events, which have further fields besides <see cref="Columns"/>.</summary>
    public bool HasEvents { get; private set; } = true;

    public List<OracleTerm> Columns => _columns.FindAll(one => !HasEvents || one.Text == "event.id" || !OracleEvents.Fields.Contains(one));

    public string Sql => $"WITH {string.Join(",\n", _steps.Select((step, at) => $"s{at + 1} AS MATERIALIZED ({step})"))}\n"
        + $"SELECT {Join(Columns, one => one.IsArray ? $"to_json({one.Sql})::VARCHAR" : one.Sql)} FROM {Last} ORDER BY pos";

    private string Last => $"s{_steps.Count}";

    private static string Join<T>(IEnumerable<T> items, Func<T, string> text) => string.Join(", ", items.Select(text));

    private static string Clause(string words, IEnumerable<OracleTerm> terms, Func<OracleTerm, string> text) =>
        Join(terms, text) is { Length: > 0 } list ? $" {words} {list}" : "";

    private void Add(string stage, string sql)
    {
        _stages.Add(stage);
        _steps.Add(sql);
    }

    private OracleTerm Named(OracleTerm value) => value with { Text = _random.Pick($"c{++_names}", $"`c-{_names} é`"), Sql = $"c{_names}" };

    private List<OracleTerm> Some(int least, int most, Func<OracleTerm, bool> suits) =>
        [.. Enumerable.Range(0, _random.Next(least, most + 1)).Select(_ => _make.Column(suits)).OfType<OracleTerm>().Distinct()];

    private void Keep(List<OracleTerm> columns)
    {
        _columns.Clear();
        _columns.AddRange(columns);
        HasEvents = false;
    }

    private void Where()
    {
        var test = _make.Condition(2, isFilter: _random.Next(3) == 0);
        Add($"where {test.Text}", $"FROM {Last} WHERE {test.Sql}");
    }

    private void Eval()
    {
        var assignments = new List<string>();
        do
        {
            var value = _make.Any();
            var (column, at) = (Named(value), _random.Next(4 * _columns.Count));
            if (at < _columns.Count && _columns[at].Text != "@timestamp") _columns[at] = column = column with { Text = _columns[at].Text };
            else _columns.Add(column);
            assignments.Add($"{column.Text} = {value.Text}");
            _steps.Add($"SELECT *, {value.Sql} AS {column.Sql} FROM {Last}");
        }
        while (assignments.Count < 2 && _random.Next(3) == 0);
        _stages.Add($"eval {string.Join(", ", assignments)}");
    }

    private void Rex()
    {
        if (_make.Column(one => one.Sql == "message") is not { } source) return;
        var (who, took) = ($"c{++_names}", $"c{++_names}");
        _columns.AddRange([new(who, who, OracleKind.Word), new(took, took, OracleKind.Number)]);
        Add($"""rex field={source.Text} "<(?<{who}>[^>]+)>( in (?<{took}>\d+)ms)?" """,
            $"SELECT *, {Group(1)} AS {who}, {Group(3)} AS {took} FROM {Last}");

        static string Group(int number) => $@"nullif(regexp_extract(message, '<([^>]+)>( in (\d+)ms)?', {number}), '')";
    }

    private void Fields()
    {
        if (_columns.Count > 1 && _random.Next(3) == 0)
        {
            var at = _random.Next(1, _columns.Count);
            _stages.Add($"fields - {_columns[at].Text}");
            _columns.RemoveAt(at);
            return;
        }

        Keep([.. _random.GetItems(_columns.ToArray(), 8).Append(_columns[^1]).Distinct()]);
        _stages.Add($"{_random.Pick("fields", "table")} {Join(_columns, one => one.Text)}");
    }

    private void Rename()
    {
        var at = _random.Next(_columns.Count);
        var renamed = Named(_columns[at]) with { Sql = _columns[at].Sql };
        _stages.Add($"rename {_columns[at].Text} as {renamed.Text}");
        _columns[at] = renamed;
    }

    // A row is in one group for each distinct item of an array.
    private OracleTerm Key(OracleTerm value)
    {
        var key = value with { Sql = $"c{++_names}", IsArray = false };
        _steps.Add($"SELECT *, {(value.IsArray ? $"unnest(coalesce(list_distinct({value.Sql}), [NULL]))" : value.Sql)} AS {key.Sql} "
            + $"FROM {Last}");
        return key;
    }

    // Two arrays from values() could exceed the limit of groups for one row.
    private List<OracleTerm> Groups(int least, Func<OracleTerm, bool> suits) =>
        [.. Some(least, 2, suits).DistinctBy(one => one.IsArray && !HasEvents ? null : one)];

    private void Stats()
    {
        var time = _random.Next(3) == 0 ? _make.Column(one => one is { Text: "@timestamp" } or { Sql: "created" }) : null;
        var (keys, by, stage) = (new List<OracleTerm>(), new List<OracleTerm>(), "stats");
        if (time is { Kind: OracleKind.Time, IsArray: false })
        {
            var span = _make.Span();
            stage = $"timechart span={span.Text}{(time.Text == "@timestamp" ? "" : $" timefield={time.Text}")}";
            _steps.Add($"FROM {Last} WHERE {time.Sql} IS NOT NULL");
            keys.Add(Key(time with { Sql = $"iso(down(micros({time.Sql}), {span.Micros}))" }));
        }

        foreach (var column in Groups(0, one => time is null || one.Kind != OracleKind.Time))
        {
            var isRange = column is { Kind: OracleKind.Number or OracleKind.Time, IsArray: false } && _random.Next(2) == 0;
            var value = isRange ? _make.Bin(column) : column;
            by.Add(isRange ? value with { Text = $"{value.Text} as {column.Text}" } : value);
            keys.Add(Key(value) with { Text = column.Text });
        }

        var results = Enumerable.Range(0, _random.Next(1, 5)).Select(_ => _make.Aggregate())
            .Select(one => (Of: one, As: Named(one))).ToList();
        Add($"{stage} {Join(results, one => $"{one.Of.Text} as {one.As.Text}")}{Clause("by", by, one => one.Text)}",
            $"SELECT {Join(results, one => $"{one.Of.Sql} AS {one.As.Sql}")}{Clause(",", keys, one => one.Sql)} "
            + $"FROM {Last}{Clause("GROUP BY", keys, one => one.Sql)}");
        _steps.Add($"SELECT *, row_number() OVER ({Clause("ORDER BY", keys, one => one.Ascending)}) AS pos FROM {Last}");
        Keep([.. keys, .. results.Select(one => one.As)]);
        _isInFeedOrder = false;
    }

    private void Top()
    {
        var keys = Groups(1, one => one.Text is not ("count" or "percent")).ConvertAll(Key);
        if (keys is not [.. var by, var value]) return;
        var ((stage, direction), limit) = (_random.Pick(("top", "DESC"), ("rare", "ASC")), _random.Pick<int?>(1, 3, null));
        var (group, rank) = (Clause("PARTITION BY", by, one => one.Sql), $"n {direction}, {value.Ascending}");
        _steps.Add($"SELECT {Join(keys, one => one.Sql)}, count(*) AS n FROM {Last} WHERE {value.Sql} IS NOT NULL GROUP BY ALL");
        Add($"{stage} {limit} {value.Text}{Clause("by", by, one => one.Text)}",
            $"SELECT *, spell(n) AS tally, spell((200000000 * n // sum(n) OVER ({group}) + 1) // 2 * 0.000001) AS part, "
            + $"row_number() OVER (ORDER BY {string.Concat(by.Select(one => one.Ascending + ", "))}{rank}) AS pos "
            + $"FROM {Last} QUALIFY row_number() OVER ({group} ORDER BY {rank}) <= {limit ?? 10}");
        Keep([.. keys, new("count", "tally", OracleKind.Number), new("percent", "part", OracleKind.Number)]);
        _isInFeedOrder = false;
    }

    private void Sort()
    {
        var keys = Some(1, 3, one => !one.IsArray).ConvertAll(one => (Column: one, Descends: _random.Next(2) == 0));
        if (keys is []) return;
        var order = Join(keys, key => key.Column.Order(key.Descends ? "DESC" : "ASC"));

        // Tied events follow the feed in the direction of the first key. Rows that were sorted or grouped keep their order.
        var ties = _isInFeedOrder && !keys[0].Descends ? "pos DESC" : "pos";
        _isInFeedOrder = false;
        Add($"sort {Join(keys, key => (key.Descends ? "-" : "") + key.Column.Text)}",
            $"SELECT * REPLACE (row_number() OVER (ORDER BY {order}, {ties}) AS pos) FROM {Last}");
    }

    private void Head()
    {
        var count = _random.Pick<int?>(1, 7, 60, 150, null);
        Add($"head {count}", $"FROM {Last} ORDER BY pos LIMIT {count ?? 10}");
    }

    private void Dedup()
    {
        if (Some(1, 2, one => !one.IsArray) is not [_, ..] keys) return;
        _steps.Add($"FROM {Last} WHERE {string.Join(" AND ", keys.Select(one => $"{one.Sql} IS NOT NULL"))}");
        Add($"dedup {Join(keys, one => one.Text)}",
            $"FROM {Last} QUALIFY row_number() OVER (PARTITION BY {Join(keys, one => one.Sql)} ORDER BY pos) = 1");
    }
}
