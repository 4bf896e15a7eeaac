using Massif.Domain;

namespace Massif.Ledger;

/// <summary>What the rows of a bill stand for.</summary>
public enum UsageGroup
{
    /// <summary>A Swarm service. Containers without one share a row.</summary>
    Service,

    /// <summary>A container.</summary>
    Container,

    /// <summary>An image.</summary>
    Image,

    /// <summary>An edge.</summary>
    Edge,
}

/// <summary>One row of a bill.</summary>
/// <param name="Name">The name of the service, container, image or edge; null for containers without one.</param>
/// <param name="Id">The ID of the service or container.</param>
/// <param name="Edge">The edge of the container.</param>
/// <param name="Containers">How many containers ran, or may have run.</param>
/// <param name="LeastSeconds">The running time that the records prove, rounded down to milliseconds.</param>
/// <param name="MostSeconds">The same, plus the time in which their state is unknown.</param>
public sealed record UsageRow(string? Name, string? Id, string? Edge, int Containers, decimal LeastSeconds, decimal MostSeconds);

/// <summary>A period in which an input did not observe its engine. Times are nanoseconds since 1970 UTC.</summary>
/// <param name="Edge">The ID of the edge.</param>
/// <param name="Input">The name of the input.</param>
/// <param name="From">Its start.</param>
/// <param name="Until">Its end.</param>
public sealed record Silence(string Edge, string Input, long From, long Until);

/// <summary>The running time of containers in a period. It depends only on the ledger's entries, and is computed in integers.</summary>
/// <param name="Rows">The rows, in ordinal order of their names.</param>
/// <param name="Total">The sum of all containers.</param>
/// <param name="Until">The end of the period, which is never after the last entry.</param>
/// <param name="Keys">The keys that have signed the records.</param>
/// <param name="Silences">When edges were silent.</param>
/// <param name="Repeated">How many records were ignored because their number had occurred before.</param>
/// <param name="Problems">Why records may be missing. If there is any, even the most seconds can be too few.</param>
public sealed record ContainerUsage(
    IReadOnlyList<UsageRow> Rows,
    UsageRow Total,
    long Until,
    IReadOnlyList<(string Edge, string Key)> Keys,
    IReadOnlyList<Silence> Silences,
    long Repeated,
    IReadOnlyList<RecordProblem> Problems)
{
    /// <summary>Computes the usage in a period, which is given in nanoseconds since 1970 UTC.</summary>
    /// <exception cref="LedgerGapException">A tile is unavailable.</exception>
    public static async Task<ContainerUsage> ComputeAsync(
        RecordReader reader, UsageGroup group, long from, long until, CancellationToken cancel)
    {
        until = Math.Min(until, reader.Time);
        var (problems, all, lives) = (new RecordProblems(), new AllSeries(), new Dictionary<(string, string), ContainerLife>());
        await foreach (var (_, _, record) in reader.ReadAsync(problems, from - Blackout.Settling, cancel))
        {
            if (all.Add(record) is not { } series || record is not { Type: ContainerRecord.OfContainer, Id: { } id }) continue;
            // By edge too, so that one edge cannot change the containers of another.
            if (!lives.TryGetValue((record.Edge, id), out var life)) lives[(record.Edge, id)] = life = new(record.Edge, id);
            life.Add(record, series);
        }

        var used = lives.Values.Select(life => Measure(life, from, until)).Where(one => one.Most > 0).ToList();
        var rows = used.GroupBy(one => KeyOf(one.Life, group), (key, members) => RowOf(key, [.. members]))
            .OrderBy(row => row.Name, StringComparer.Ordinal)
            .ThenBy(row => row.Id, StringComparer.Ordinal)
            .ThenBy(row => row.Edge, StringComparer.Ordinal);
        var silences = all.InOrder.SelectMany(series => SilencesOf(series, from, until));
        var gaps = all.InOrder.SelectMany(series => series.Blackouts)
            .Where(one => one.From < until && one.Settled > from).Select(one => one.Gap).OfType<RecordProblem>();
        return new([.. rows], RowOf(default, used), until, [.. all.Keys], [.. silences], all.Repeated, [.. problems.All, .. gaps]);
    }

    /// <summary>Joins overlapping periods. The time before the series counts only if the bill's period has a start.</summary>
    private static List<Silence> SilencesOf(RecordSeries series, long from, long until)
    {
        var silences = new List<Silence>();
        var before = new Blackout(from == 0 ? series.Began : 0, series.Began, series.Began);
        foreach (var one in series.Blackouts.Where(one => one.Gap is null).Prepend(before))
        {
            var (first, end) = (Math.Max(one.From, from), Math.Min(one.Until, until));
            if (end <= first) continue;
            if (silences is [.., var last] && first <= last.Until) silences[^1] = last with { Until = Math.Max(last.Until, end) };
            else silences.Add(new(series.Edge, series.Input, first, end));
        }

        return silences;
    }

    private static (string? Name, string? Id, string? Edge) KeyOf(ContainerLife life, UsageGroup group) => group switch
    {
        UsageGroup.Service => (life.Service, life.ServiceId, null),
        UsageGroup.Container => (life.Name, life.Id, life.Edge),
        UsageGroup.Image => (life.Image, null, null),
        _ => (life.Edge, null, null),
    };

    private static Use Measure(ContainerLife life, long from, long until)
    {
        var (least, most) = (0L, 0L);
        foreach (var period in life.FindPeriods())
        {
            var length = Math.Max(0, Math.Min(period.Until, until) - Math.Max(period.From, from));
            (least, most) = (least + (period.IsCertain ? length : 0), most + length);
        }

        return new(life, least, most);
    }

    private static UsageRow RowOf((string? Name, string? Id, string? Edge) key, List<Use> members) => new(
        key.Name, key.Id, key.Edge, members.Count, Seconds(members.Select(one => one.Least)), Seconds(members.Select(one => one.Most)));

    private static decimal Seconds(IEnumerable<long> nanoseconds) =>
        (decimal)(nanoseconds.Aggregate(Int128.Zero, (sum, one) => sum + one) / 1_000_000) * 0.001m;

    private sealed record Use(ContainerLife Life, long Least, long Most);
}
