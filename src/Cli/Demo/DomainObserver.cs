using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Hosting;
using Massif.Telemetry;

namespace Massif.Cli;

/// <summary>
/// Reads the state of the domain from the API of the replicas, with the operator's certificate, and from the loopback metrics of the
/// nodes.
/// </summary>
internal sealed class DomainObserver : IDisposable
{
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(10);

    private readonly DemoDomain _domain;
    private readonly HttpClient _http = HttpClients.Create(TimeLimit);
    private readonly X509Certificate2 _certificate;
    private readonly VotingClient _client;
    private readonly Dictionary<string, RisingCount> _rising = [];
    private readonly List<AgreedAlarm> _alarms = [];
    private readonly DemoFirewall _firewall;
    private CommandList? _commands;

    /// <summary>Reads the operator's certificate; connects at the first query.</summary>
    public DomainObserver(DemoDomain domain)
    {
        _domain = domain;
        string Mine(string file) => Path.Combine(domain.OperatorDirectory, file);
        _certificate = X509Certificate2.CreateFromPemFile(Mine("cert.pem"), Mine("key.pem"));
        Client = ClientOptions.For(domain.Domain, _certificate, DomainTenant.DefaultName) with { Timeout = TimeLimit };
        _client = new(Client);
        _firewall = new(domain.Edges[0]);
    }

    /// <summary>Gets where the first edge says what is blocked.</summary>
    public DemoDecisions Decisions => _firewall.Source;

    /// <summary>Gets how the replicas are asked.</summary>
    public ClientOptions Client { get; }

    /// <summary>Returns whether the node has started and is healthy.</summary>
    public async Task<bool> IsReadyAsync(string node, CancellationToken cancel)
    {
        try
        {
            using var answer = await _http.GetAsync(Local(node, "readyz"), cancel);
            return answer.StatusCode == HttpStatusCode.OK;
        }
        catch (Exception e) when (IsSilence(e, cancel))
        {
            return false;
        }
    }

    /// <summary>Returns whether the relay already misbehaves.</summary>
    public async Task<bool> IsMisbehavingAsync(string relay, CancellationToken cancel) =>
        (await MetricsAsync(relay, cancel)).Sum(MetricNames.Misbehaving) > 0;

    /// <summary>Defines the outputs and waits until the replicas have agreed on them.</summary>
    public Task DefineAsync(DemoOutputs outputs, CancellationToken cancel) =>
        outputs.DefineAsync(_client, _domain.Domain, _domain.OperatorKeyFile, cancel);

    /// <summary>Returns the replica that forwards events to the gateway at this moment; null if the gateway does not answer.</summary>
    public async Task<string?> ForwarderAsync(CancellationToken cancel)
    {
        var metrics = await MetricsAsync(_domain.Domain.Gateways[0].Id, cancel);
        return _domain.Domain.Replicas.FirstOrDefault(core =>
            metrics.Sum(MetricNames.Forwarder, ("output", "events"), ("core", core.Id)) > 0)?.Id;
    }

    /// <summary>Reads the state of the domain. A silent node does not cause an error.</summary>
    public async Task<DomainReading> ReadAsync(CancellationToken cancel)
    {
        var edges = _domain.Edges.Select(edge => MetricsAsync(edge.Id, cancel)).ToList();
        var cores = _domain.Domain.Replicas.ToDictionary(node => node.Id, node => MetricsAsync(node.Id, cancel));
        var reports = (await _client.GetPathsAsync(cancel)).Reports.Where(report => report.Edge == _domain.Edges[0].Id).ToList();
        var status = await _client.GetStatusAsync(cancel);
        if (status.Replicas.Sum(replica => replica.Report?.Alarms ?? 0) > 0) await ReadAlarmsAsync(cancel);
        _commands = await _client.GetCommandsAsync(_commands, cancel); // First, so that the firewall has what is active by then.
        var blocks = await _firewall.AskAsync(cancel);
        await Task.WhenAll([.. cores.Values, .. edges]);
        AgreedAlarm[] known;
        lock (_alarms) known = [.. _alarms];
        return new()
        {
            Replayed = (long)edges.Sum(edge => edge.Result.Sum(MetricNames.ListenerEvents, ("listener", _domain.FeedName))),
            TakenIn = (long)edges.Sum(edge => edge.Result.Sum(MetricNames.Received)),
            Unreleased = (long)edges.Sum(edge => edge.Result.Sum(MetricNames.Published) - edge.Result.Sum(MetricNames.Released)),
            Replicas = status.Replicas.ToDictionary(replica => replica.Id, replica => Replica(replica, cores[replica.Id].Result)),
            Paths = Paths(edges[0].Result, cores.ToDictionary(core => core.Key, core => core.Value.Result)),
            ParanoidCores = reports.Count == 0
                ? null
                : reports.SelectMany(report => report.Paths).Where(path => path.Paranoid).DistinctBy(path => path.Core).Count(),
            RelayInUse = reports.Where(report => report.Class == "bulk").SelectMany(report => report.Paths)
                .Where(path => path is { InUse: true, Paranoid: false, Via: not null })
                .GroupBy(path => path.Via).MaxBy(relay => relay.Count())?.Key,
            Alarms = known,
            Outputs = status.Outputs,
            Blocks = blocks,
            AwaitsBlocks = _commands.Commands.Values.Any(command => command.State == CommandStage.Sent),
        };
    }

    /// <summary>Reads back all events that the replica delivered.</summary>
    public async Task<DeliveryAudit> AuditAsync(string replica, CancellationToken cancel)
    {
        var audit = new DeliveryAudit(_domain.LineBytesMax, _domain.IsLive);
        var report = await ReportAsync(_client.GetStatusAsync, replica, SettleTime, cancel);
        using var archive = new ReplicaArchive(Client.Replicas.First(address => address.Id == replica), Client);
        foreach (var stream in report.Streams.OrderBy(stream => stream.Incarnation))
        {
            await foreach (var batch in archive.ReadAsync(stream.Edge, stream.Incarnation, 0, cancel))
                Take(audit, stream, batch);
        }

        return audit;
    }

    /// <summary>Returns the differences between the replicas in chained digests or alarms, in words; empty if they agree.</summary>
    public async Task<IReadOnlyList<string>> CompareAsync(CancellationToken cancel)
    {
        var until = DateTime.UtcNow + SettleTime;
        while (true)
        {
            var status = await _client.GetStatusAsync(cancel);
            var alarms = await _client.GetAlarmsAsync(cancel);
            Note(alarms); // The result reports the compared alarms, because an earlier reading may have missed the last ones.
            var differences = Differences(status, alarms);
            if (differences.Count == 0 || DateTime.UtcNow > until) return differences;
            await Task.Delay(200, cancel);
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
        _client.Dispose();
        _firewall.Dispose();
        _http.Dispose();
        _certificate.Dispose();
    }

    /// <summary>Repeats a query until the replica answers, because a busy machine may need several attempts.</summary>
    /// <param name="ask">Queries all replicas.</param>
    /// <param name="replica">The replica whose answer is needed.</param>
    /// <param name="timeout">Time limit for the repetitions.</param>
    /// <param name="cancel">Ends the repetitions.</param>
    /// <exception cref="IOException">The replica does not answer.</exception>
    internal static async Task<ReplicaReport> ReportAsync(
        Func<CancellationToken, Task<DomainStatus>> ask, string replica, TimeSpan timeout, CancellationToken cancel)
    {
        var began = Stopwatch.StartNew();
        while (true)
        {
            var status = await ask(cancel);
            var answer = status.Replicas.First(one => one.Id == replica);
            if (answer.Report is { } report) return report;
            if (began.Elapsed >= timeout) throw new IOException(answer.Note);
            await Task.Delay(200, cancel);
        }
    }

    private static void Take(DeliveryAudit audit, StreamReport stream, in ArchivedBatch batch)
    {
        if (!BatchReader.TryOpen(batch.Batch.Unpack().Bytes.Span, out var reader, out var reason))
            throw new InvalidDataException($"Batch {batch.Seq} of {stream.Edge} is not valid: {reason}");
        var index = 0;
        foreach (var view in reader)
        {
            audit.Add(
                new(stream.Edge, stream.Incarnation, batch.Seq, index++),
                view.Flags,
                isInternal: view.Parser == EventParser.Internal,
                view.Raw);
        }
    }

    private ReplicaReading Replica(ReplicaStatus replica, MetricsText metrics)
    {
        if (replica.Report is not { } report)
        {
            return ReplicaReading.Silent with
            {
                Delivered = Rising($"{replica.Id} delivered").Total,
                Correlated = Rising($"{replica.Id} correlated").Total,
            };
        }

        var state = replica.State == ReplicaState.Agrees ? "up" : replica.State.ToString().ToLowerInvariant();
        return new(
            true,
            Rising($"{replica.Id} delivered").Take(report.EventsDelivered),
            Rising($"{replica.Id} correlated").Take((long)metrics.Sum(MetricNames.Correlated)),
            state,
            string.Join(' ', report.Streams.Select(Position).Order(StringComparer.Ordinal)));
    }

    private static string Position(StreamReport stream) =>
        string.Create(CultureInfo.InvariantCulture, $"{stream.Edge}/{stream.Class}/{stream.Incarnation}/{stream.Delivered}");

    private List<PathLine> Paths(MetricsText edge, Dictionary<string, MetricsText> cores)
    {
        var paths = new List<PathLine>();
        foreach (var (name, _) in edge.By(MetricNames.PathSent, "path"))
        {
            var end = name.StartsWith("via ", StringComparison.Ordinal) ? name[4..] : _domain.Edges[0].Id;
            var (corrupt, replayed) = (0L, 0L);
            foreach (var (core, metrics) in cores)
            {
                var again = (long)metrics.Sum(MetricNames.PathFaults, ("neighbour", end), ("reason", "replayed"));
                var all = (long)metrics.Sum(MetricNames.PathFaults, ("neighbour", end));
                replayed += Rising($"{core} {end} replayed").Take(again);
                corrupt += Rising($"{core} {end} corrupt").Take(all - again);
            }

            paths.Add(new(name, corrupt + replayed > 0 ? "blamed" : "ok", corrupt, replayed));
        }

        return paths;
    }

    private async Task ReadAlarmsAsync(CancellationToken cancel)
    {
        Note(await _client.GetAlarmsAsync(cancel));
    }

    private void Note(AlarmList list)
    {
        lock (_alarms)
        {
            foreach (var alarm in list.Alarms)
            {
                var now = new AgreedAlarm(
                    alarm.Id, alarm.Rule, alarm.Key.ToDictionary(), alarm.First, alarm.Last, alarm.Count, alarm.Events);
                var place = _alarms.FindIndex(one => one.Id == alarm.Id);
                if (place < 0) _alarms.Add(now);
                else _alarms[place] = now;
            }
        }
    }

    private static List<string> Differences(DomainStatus status, AlarmList alarms)
    {
        var differences = new List<string>();
        foreach (var replica in status.Replicas.Where(replica => replica.State != ReplicaState.Agrees))
            differences.Add($"{replica.Id} {replica.State.ToString().ToLowerInvariant()}: {replica.Note}");
        var ends = status.Replicas.Where(replica => replica.Report is not null).GroupBy(replica => string.Join(' ', replica.Report!.Streams
            .Select(stream => $"{Position(stream)} {LastDigest(stream)}")
            .Order(StringComparer.Ordinal)));
        foreach (var replica in status.Replicas.Where(replica => replica.Report?.AlarmsChanging > 0))
            differences.Add($"{replica.Id} still adds events to {replica.Report!.AlarmsChanging} alarms");
        if (ends.Count() > 1) differences.Add("the chained digests at the last batch are not equal");
        foreach (var replica in alarms.Replicas.Where(replica => replica.State != ReplicaState.Agrees))
            differences.Add($"{replica.Id} {replica.State.ToString().ToLowerInvariant()} in alarms: {replica.Note}");
        foreach (var (id, who) in alarms.Unconfirmed) differences.Add($"only {string.Join(", ", who)} has alarm {id}");
        return differences;
    }

    private static string LastDigest(StreamReport stream) => stream.Chain.Count == 0 ? "none" : stream.Chain[^1].Digest;

    private RisingCount Rising(string name)
    {
        if (!_rising.TryGetValue(name, out var count)) _rising.Add(name, count = new());
        return count;
    }

    private async Task<MetricsText> MetricsAsync(string node, CancellationToken cancel)
    {
        try
        {
            return MetricsText.Parse(await _http.GetStringAsync(Local(node, "metrics"), cancel));
        }
        catch (Exception e) when (IsSilence(e, cancel))
        {
            return MetricsText.Parse("");
        }
    }

    private Uri Local(string node, string path) => new($"http://{_domain[node].HttpListen}/{path}");

    private static bool IsSilence(Exception e, CancellationToken cancel) =>
        e is HttpRequestException || (e is OperationCanceledException && !cancel.IsCancellationRequested);

    /// <summary>A count that keeps rising when the counter restarts at 0 with its process.</summary>
    private sealed class RisingCount
    {
        private long _before;
        private long _last;

        public long Total => _before + _last;

        public long Take(long value)
        {
            if (value < _last) _before += _last;
            _last = value;
            return Total;
        }
    }
}

/// <summary>The metrics of nodes that the demonstration reads.</summary>
internal static class MetricNames
{
    public const string Received = "massif_events_received_total";
    public const string ListenerEvents = "massif_listener_events_total";
    public const string Published = "massif_batches_published_total";
    public const string Released = "massif_batches_released_total";
    public const string PathSent = "massif_path_sent_envelopes_total";
    public const string PathFaults = "massif_path_faults_total";
    public const string Correlated = "massif_events_correlated_total";
    public const string Misbehaving = "massif_relay_misbehaving";
    public const string Forwarder = "massif_output_forwarder";
}
