namespace Massif.Contracts;

/// <summary>What the edges have told one core about their paths.</summary>
/// <param name="FeatureLevel">The active feature level. Edges report their paths from level 2 on.</param>
/// <param name="Edges">The IDs of all edges, including those without a report.</param>
/// <param name="Reports">The latest report of each edge, machine and stream class.</param>
public sealed record PathsResponse(int FeatureLevel, IReadOnlyList<string> Edges, IReadOnlyList<StreamPaths> Reports);

/// <summary>The report of an edge about the paths of one stream.</summary>
/// <param name="Edge">The ID of the edge.</param>
/// <param name="Machine">The machine of a paired edge; 0 for other edges.</param>
/// <param name="Class">The stream class: <c>bulk</c> or <c>urgent</c>.</param>
/// <param name="Time">When the edge made the report, by its own clock, in nanoseconds since 1970 UTC.</param>
/// <param name="AgeMs">Milliseconds since this core received the report.</param>
/// <param name="Paths">Each path to each core.</param>
public sealed record StreamPaths(string Edge, int Machine, string Class, long Time, long AgeMs, IReadOnlyList<MeasuredPath> Paths);

/// <summary>One path from an edge to a core, as the edge measures it.</summary>
/// <param name="Core">The ID of the core.</param>
/// <param name="Via">The ID of the relay; absent for the direct path.</param>
/// <param name="Paranoid">Whether the edge uses all paths to this core.</param>
/// <param name="InUse">Whether new batches take this path.</param>
/// <param name="Working">Whether its first link is up and its latest outcome was a receipt.</param>
/// <param name="Blamed">Whether the edge avoids it because of a recent fault.</param>
/// <param name="RttMicroseconds">The smoothed round-trip time; 0 if it was never measured.</param>
/// <param name="LossPerMille">The smoothed share of envelopes without a receipt.</param>
/// <param name="Faults">How often it was blamed in this epoch and run of the edge.</param>
/// <param name="Cost">The cost of its uplink.</param>
public sealed record MeasuredPath(
    string Core, string? Via, bool Paranoid, bool InUse, bool Working, bool Blamed, long RttMicroseconds, int LossPerMille, int Faults,
    int Cost);
