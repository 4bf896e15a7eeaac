namespace Massif.Benchmarks;

/// <summary>Runs benchmarks. The same run also measures the limits of the machine.</summary>
public static class Bench
{
    private const string Scale = "scale";
    private const string Soak = "soak";

    private static readonly (string Name, Func<BenchRun, CancellationToken, Task<IReadOnlyList<BenchRow>>> Run)[] All =
    [
        (SustainedBenchmark.Name, SustainedBenchmark.RunAsync),
        ("parse", ParseBenchmark.RunAsync),
        ("parsers", ParsersBenchmark.RunAsync),
        (IngestWay.Tcp.Name, (run, cancel) => IngestBenchmark.RunAsync(run, IngestWay.Tcp, cancel)),
        (IngestWay.Tls.Name, (run, cancel) => IngestBenchmark.RunAsync(run, IngestWay.Tls, cancel)),
        (IngestWay.Relp.Name, (run, cancel) => IngestBenchmark.RunAsync(run, IngestWay.Relp, cancel)),
        (IngestWay.Udp.Name, DatagramBenchmark.RunAsync),
        (ShippersBenchmark.Name, ShippersBenchmark.RunAsync),
        ("sources", SourcesBenchmark.RunAsync),
        ("broadcast-4", (run, cancel) => BroadcastBenchmark.RunAsync(run, 4, cancel)),
        ("broadcast-7", (run, cancel) => BroadcastBenchmark.RunAsync(run, 7, cancel)),
        ("whole-way", (run, cancel) => WholeWayBenchmark.RunAsync(run, copies: false, cancel)),
        ("whole-way-3-paths", (run, cancel) => WholeWayBenchmark.RunAsync(run, copies: true, cancel)),
        ("delivered", (run, cancel) => DeliveredBenchmark.RunAsync(run, packs: false, cancel)),
        ("delivered-zstd", (run, cancel) => DeliveredBenchmark.RunAsync(run, packs: true, cancel)),
        ("faults", FaultsBenchmark.RunAsync),
        ("relay-faults", RelayFaultsBenchmark.RunAsync),
        ("paths", PathsBenchmark.RunAsync),
        ("coder", CoderBenchmark.RunAsync),
        ("urgent", UrgentBenchmark.RunAsync),
        ("forwarding", ForwardingBenchmark.RunAsync),
        (BrokerBenchmark.Name, BrokerBenchmark.RunAsync),
        (EverydayBenchmark.Name, EverydayBenchmark.RunAsync),
        ("archive", ArchiveBenchmark.RunAsync),
        (IntelBenchmark.Name, IntelBenchmark.RunAsync),
        (DashboardBenchmark.Name, DashboardBenchmark.RunAsync),
        (RaceBenchmark.Name, RaceBenchmark.RunAsync),
        (ExposureBenchmark.Name, ExposureBenchmark.RunAsync),
        (EvidenceBenchmark.Name, EvidenceBenchmark.RunAsync),
        (BackfillBenchmark.Name, BackfillBenchmark.RunAsync),
        (RestoreBenchmark.Name, RestoreBenchmark.RunAsync),
        (LedgerBenchmark.Name, LedgerBenchmark.RunAsync),
        ("correlate", CorrelateBenchmark.RunAsync),
        (PatternBenchmark.Name, PatternBenchmark.RunAsync),
        (ProcessBenchmark.Name, ProcessBenchmark.RunAsync),
        (MembersBenchmark.CoreName, MembersBenchmark.CoreAsync),
        (MembersBenchmark.EdgeName, MembersBenchmark.EdgeAsync),
        ($"{Scale}-edges", ScaleBenchmark.EdgesAsync),
        ($"{Scale}-cores", ScaleBenchmark.CoresAsync),
        ($"{Scale}-connections", ScaleBenchmark.ConnectionsAsync),
        ($"{Scale}-keys", KeysBenchmark.RunAsync),
        ($"{Scale}-archive", ArchiveScaleBenchmark.RunAsync),
        ($"{Scale}-late", LateEventsBenchmark.RunAsync),
        (DomainsBenchmark.Name, DomainsBenchmark.RunAsync),
        (Soak, SoakBenchmark.RunAsync),
        (AgedBenchmark.Name, AgedBenchmark.RunAsync),
        (GrowthBenchmark.Name, GrowthBenchmark.RunAsync),
        (QueriesBenchmark.Name, QueriesBenchmark.RunAsync),
        (SlicesBenchmark.Name, SlicesBenchmark.RunAsync),
        (HistoryBenchmark.Name, HistoryBenchmark.RunAsync),
        (ProcessorsBenchmark.Name, ProcessorsBenchmark.RunAsync),
        (TenantsBenchmark.Name, TenantsBenchmark.RunAsync),
    ];

    /// <summary>Gets the names of the benchmarks, and <c>scale</c>, which selects all that start with it.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. All.Select(benchmark => benchmark.Name), Scale];

    /// <summary>Gets the names of other programs that can also be measured if they are installed.</summary>
    public static IReadOnlyList<string> Peers { get; } = [Rsyslog.Name, OpenSearch.Name];

    /// <summary>
    /// Measures the machine, then the requested benchmarks in the order of <see cref="Names"/>. Peers are measured as part of
    /// <c>sustained</c>. rsyslog also follows each of our inputs, with the same protocol; if none of these was requested, with TCP.
    /// </summary>
    /// <exception cref="BenchException">A measurement failed.</exception>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRequest request, CancellationToken cancel)
    {
        var rsyslog = request.Peers.Contains(Rsyslog.Name) ? Rsyslog.Find() : null; // First, as the rest takes minutes.
        var openSearch = request.Peers.Contains(OpenSearch.Name) ? OpenSearch.Find() : default((string, string)?);
        request.Progress("machine: memory copy, SHA-256, loopback TCP, TLS 1.3");
        var machine = await MachineLimits.MeasureAsync(cancel);
        var run = new BenchRun(request, machine, rsyslog, openSearch);
        var rows = new List<BenchRow>();
        Add([.. machine.Rows]);
        foreach (var (name, benchmark) in All)
        {
            if (IsSelected(request.Only, name)) Add(await benchmark(run, cancel));
        }

        if (rsyslog is not null && !rows.Exists(row => row.Name.StartsWith($"peer {Rsyslog.Name}", StringComparison.Ordinal)))
            Add([await RsyslogPeer.RunAsync(run, IngestWay.Tcp, cancel)]);
        return rows;

        void Add(IReadOnlyList<BenchRow> measured)
        {
            rows.AddRange(measured);
            request.Measured(measured);
        }
    }

    /// <summary>Returns whether a benchmark runs. Those that take long run only on request.</summary>
    internal static bool IsSelected(IReadOnlyList<string> only, string name)
    {
        var group = name.StartsWith(Scale, StringComparison.Ordinal) ? Scale : name;
        return only.Count == 0
            ? group is not (Scale or Soak or AgedBenchmark.Name or GrowthBenchmark.Name or QueriesBenchmark.Name
                or SlicesBenchmark.Name or HistoryBenchmark.Name or ProcessorsBenchmark.Name or TenantsBenchmark.Name)
            : only.Contains(name) || only.Contains(group);
    }
}

/// <summary>The common data of all benchmarks of one run.</summary>
/// <param name="Request">The options.</param>
/// <param name="Machine">The limits of the machine.</param>
/// <param name="Rsyslog">The path of rsyslog; null if it is not measured.</param>
/// <param name="OpenSearch">The installation of OpenSearch; null if it is not measured.</param>
internal sealed record BenchRun(BenchRequest Request, MachineLimits Machine, string? Rsyslog, (string Home, string Java)? OpenSearch)
{
    /// <summary>Gets the shortest warm-up. The JIT compiler needs some seconds to find the most used code.</summary>
    public TimeSpan WarmUp { get; } = TimeSpan.FromSeconds(Math.Clamp(Request.Seconds, 2, 6));

    /// <summary>Gets how long a benchmark waits for the JIT compiler to become idle.</summary>
    public TimeSpan WarmUpMax { get; } = TimeSpan.FromSeconds(Math.Clamp(4 * Request.Seconds, 2, 40));

    /// <summary>Gets the number of slices, of a second each.</summary>
    public int Slices => Math.Max(1, Request.Seconds);
}
