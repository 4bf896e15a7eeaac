using System.Text.Json;

namespace Massif.Benchmarks;

/// <summary>The outcome of one query.</summary>
/// <param name="Name">The name of the query.</param>
/// <param name="Rows">The values of all rows, without column names and types, which differ between programs.</param>
/// <param name="Time">How long it took.</param>
internal sealed record QueryResult(string Name, string Rows, TimeSpan Time)
{
    /// <summary>Reads JSON Lines.</summary>
    /// <exception cref="BenchException">The output is invalid, or has no match, so that equal results would prove nothing.</exception>
    public static QueryResult Parse(string name, string output, TimeSpan time)
    {
        try
        {
            var rows = string.Join(", ", output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(ValuesOf));
            return rows is "" or "0" ? throw new BenchException($"\"{name}\" found nothing: {output}") : new(name, rows, time);
        }
        catch (JsonException)
        {
            throw new BenchException($"\"{name}\" returned invalid JSON: {output}");
        }

        static string ValuesOf(string line) => string.Join(' ', JsonElement.Parse(line).EnumerateObject().Select(column => column.Value));
    }
}

/// <summary>The figures of one program for one load.</summary>
/// <param name="Intake">The row for the time until all events were searchable.</param>
/// <param name="BytesPerEvent">The stored size of one copy.</param>
/// <param name="Memory">The peak memory of each process after the queries, in MiB.</param>
/// <param name="Queries">The results of the queries.</param>
internal sealed record LogResults(
    BenchRow Intake, double BytesPerEvent, IReadOnlyDictionary<string, double> Memory, IReadOnlyList<QueryResult> Queries)
{
    /// <summary>Returns the rows. With a peer, its figure is the limit of each, so the ratio compares the two.</summary>
    /// <exception cref="BenchException">The peer has another result for a query.</exception>
    public IReadOnlyList<BenchRow> ToRows(LogResults? peer)
    {
        var differences = Queries.Zip(peer?.Queries ?? []).Where(pair => pair.First.Rows != pair.Second.Rows)
            .Select(pair => $"\"{pair.First.Name}\" is {pair.First.Rows} in Massif, but {pair.Second.Rows} in {VictoriaLogs.Name}")
            .ToList();
        if (differences.Count > 0) throw new BenchException($"the results differ: {string.Join("; ", differences)}");
        BenchRow[] compared = peer is null ? [] : [peer.Intake, Row("intake", Intake.Unit, one => one.Intake.Value)];
        return
        [
            Intake,
            .. compared,
            Row("CPU time of all nodes", "us/event", one => one.Intake.CpuMicrosecondsPerEvent ?? 0),
            Row("peak memory of all nodes", "MiB", one => one.Memory.Values.Sum()) with { MemoryMebibytes = Memory },
            Row("size of one copy", "B/event", one => one.BytesPerEvent),
            .. Queries.Select((query, i) => Row(query.Name, "ms", one => one.Queries[i].Time.TotalMilliseconds)),
            Row("all searches", "ms", one => one.Queries.Sum(query => query.Time.TotalMilliseconds)),
        ];

        BenchRow Row(string name, string unit, Func<LogResults, double> value) => peer is null
            ? BenchRow.OfRate($"{Intake.Name}: {name}", value(this), unit)
            : BenchRow.OfRate($"{Intake.Name}: {name}", value(this), unit, value(peer), $"peer {VictoriaLogs.Name}");
    }
}
