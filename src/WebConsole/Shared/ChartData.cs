namespace Massif.WebConsole;

/// <summary>How a chart draws its data.</summary>
public enum ChartKind
{
    /// <summary>Stacked columns over time.</summary>
    Columns,

    /// <summary>Lines over time.</summary>
    Lines,

    /// <summary>One horizontal bar per point.</summary>
    Bars,

    /// <summary>One slice per point.</summary>
    Pie,

    /// <summary>One node per point, and one color per series.</summary>
    Graph,
}

/// <summary>The content of a chart. In a chart over time, all series have points at the same times.</summary>
public sealed record ChartData(ChartKind Kind, string Title, IReadOnlyList<ChartSeries> Series)
{
    /// <summary>Gets the interval between points in time.</summary>
    public TimeSpan? Step { get; init; }

    /// <summary>Gets the clock of its times, which a zoom keeps; null if that is the clock of the page's range.</summary>
    public Client.SearchClock? Clock { get; init; }

    /// <summary>Gets the unit of the values.</summary>
    public string Unit { get; init; } = "events";

    /// <summary>Gets the edges of a graph.</summary>
    public IReadOnlyList<ChartEdge> Edges { get; init; } = [];

    /// <summary>Gets whether stages computed the values. Then zero is a value like any other, and NaN is a gap.</summary>
    public bool IsComputed { get; init; }

    /// <summary>Returns a height in pixels that leaves room for each bar.</summary>
    public int HeightFor(int least) =>
        Kind == ChartKind.Bars ? Math.Max(least, (Series[0].Points.Count * (8 + (16 * Series.Count))) + (IsComputed ? 52 : 0)) : least;
}

/// <summary>Points with one color and one entry in the legend.</summary>
public sealed record ChartSeries(string Name, IReadOnlyList<ChartPoint> Points);

/// <summary>One mark, and the console URL that a click on it opens.</summary>
public sealed record ChartPoint(string Label, double Value, string? Link = null, DateTimeOffset? Time = null)
{
    /// <summary>Gets the legend entry and color of a graph's node; null for those of its series.</summary>
    public string? Group { get; init; }
}

/// <summary>An edge of a graph. The indexes count the points of all series in order.</summary>
public sealed record ChartEdge(int From, int To, string Label = "", bool IsDashed = false);
