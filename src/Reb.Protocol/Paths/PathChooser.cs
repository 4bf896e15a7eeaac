namespace Massif.Reb.Protocol;

/// <summary>The settings of a <see cref="PathChooser"/>.</summary>
/// <param name="IsAdaptive">Whether it chooses paths. Otherwise it only measures them.</param>
/// <param name="DeadlineMs">The time in which a batch should reach a replica, in milliseconds.</param>
/// <param name="Rotation">Selects the preferred relay, so that the edges do not all use the same one.</param>
public sealed record PathOptions(bool IsAdaptive, int DeadlineMs, int Rotation);

/// <summary>Measures the paths of one stream with probes and receipts, and decides which ones carry a batch (O1, O3 to O6, O10).</summary>
/// <remarks>It believes only its own measurements. Delivery never depends on it: what a replica lacks is repeated (R9).</remarks>
public sealed class PathChooser
{
    private const int ProbeMs = 1_000, FrequentProbeMs = 150, MeteredProbeMs = 10_000, BusyMs = 60_000;

    private readonly IPathNetwork _network;
    private readonly PathOptions _options;
    private readonly Quorums _quorums;
    private readonly Destination[] _destinations;
    private readonly (Instant? Due, ReplicaSet Reachable)[] _probes;

    /// <summary>Creates one that is paranoid until it has measured a usable path.</summary>
    public PathChooser(IPathNetwork network, Quorums quorums, PathOptions options)
    {
        (_network, _quorums, _options) = (network, quorums, options with { IsAdaptive = options.IsAdaptive && network.Count > 1 });
        _destinations = [.. Enumerable.Range(0, quorums.Replicas).Select(i => new Destination(new((byte)i), network, _options))];
        _probes = new (Instant?, ReplicaSet)[network.Count];
    }

    /// <summary>Gets when <see cref="OnDeadline"/> is due.</summary>
    public Instant? NextDeadline
    {
        get
        {
            Instant? next = null;
            foreach (var (due, _) in _probes) next = Instant.Earlier(next, due);
            foreach (var destination in _destinations) next = Instant.Earlier(next, destination.NextDeadline);
            return next;
        }
    }

    /// <summary>Returns the measurements of a path.</summary>
    public PathStatistics StatisticsOf(int path, ReplicaId replica) => _destinations[replica.Index].Paths[path];

    /// <summary>Returns whether the source is calm towards a replica.</summary>
    public bool IsCalm(ReplicaId replica) => _destinations[replica.Index].Path is not null;

    /// <summary>Returns whether batches have queued on a path in the last minute.</summary>
    public bool HadQueue(int path, Instant now) => path < _probes.Length
        && _destinations.Count(to => now < to.Paths[path].QueuedAt?.PlusMilliseconds(BusyMs)) > _quorums.Faults;

    /// <summary>Returns the replicas that get a batch over a path.</summary>
    /// <param name="path">The path.</param>
    /// <param name="to">The replicas that need the batch.</param>
    /// <param name="attempt">0 for the first transmission. From the second repetition on, a batch takes all paths.</param>
    public ReplicaSet Over(int path, ReplicaSet to, int attempt)
    {
        var (chosen, failing) = (default(ReplicaSet), 0);
        for (byte i = 0; i < _destinations.Length; i++)
            if (_destinations[i].UsesAllPaths || (attempt > 1 && to.Contains(new(i)))) failing++;
        foreach (var replica in to)
        {
            var destination = _destinations[replica.Index];

            // f replicas can withhold receipts as they like, and the others do not need them (O6).
            var isWorthIt = failing > _quorums.Faults || !IsMetered(path, replica) || _destinations.Any(other => other.Path == path);
            if (_network.IsUp(path, replica) && (destination.Path == path || ((destination.UsesAllPaths || attempt > 1) && isWorthIt)))
                chosen = chosen.With(replica);
        }

        return chosen;
    }

    /// <summary>Records an envelope that the replica answers with a receipt.</summary>
    public void OnSent(int path, ReplicaId to, in SentEnvelope sent) => StatisticsOf(path, to).OnSent(sent);

    /// <summary>Processes an authentic receipt.</summary>
    public void OnReceipt(int path, ReplicaId from, ulong number, Instant now)
    {
        if (path < _probes.Length && _destinations[from.Index].OnReceipt(path, number, now)) Choose(now);
    }

    /// <summary>Stops waiting for batches, because their numbers are about to be used again.</summary>
    public void ForgetBatches()
    {
        foreach (var path in _destinations.SelectMany(destination => destination.Paths)) path.ForgetBatches();
    }

    /// <summary>A link came up or went down.</summary>
    public void OnLinkChange(Instant now)
    {
        var inUse = Array.ConvertAll(_destinations, destination => destination.Path);
        foreach (var destination in _destinations) destination.OnLinkChange(now);
        for (var path = 0; path < _probes.Length; path++)
        {
            var reachable = Where(replica => _network.IsUp(path, replica));
            var isNew = (reachable.Bits & ~_probes[path].Reachable.Bits) != 0;
            _probes[path] = (isNew ? now : reachable.IsEmpty ? null : _probes[path].Due, reachable);
        }

        UseOtherPaths(Where(replica => inUse[replica.Index] != _destinations[replica.Index].Path), inUse);
    }

    /// <summary>Sends probes, and handles overdue receipts. Late and early calls are harmless.</summary>
    public void OnDeadline(Instant now)
    {
        var overdue = default(ReplicaSet);
        for (byte i = 0; i < _destinations.Length; i++)
            if (_destinations[i].OnDeadline(now)) overdue = overdue.With(new(i));
        if (!overdue.IsEmpty) UseOtherPaths(overdue, Array.ConvertAll(_destinations, destination => destination.Path));
        Choose(now);
        for (var path = 0; path < _probes.Length; path++)
            if (now >= _probes[path].Due) Probe(path, now);
    }

    private void Probe(int path, Instant now)
    {
        var reachable = _probes[path].Reachable;
        _network.SendProbe(path, reachable);
        var pause = Where(replica => reachable.Contains(replica) && !IsMetered(path, replica)).IsEmpty ? MeteredProbeMs
            : Where(replica => _destinations[replica.Index].TakeFrequentProbe(path)).Count > 0 ? FrequentProbeMs
            : ProbeMs;
        _probes[path].Due = pause == ProbeMs ? now.NextBeat(pause) : now.PlusMilliseconds(pause);
    }

    /// <summary>Sends what is pending on the paths that were in use over those that are, or a probe if nothing is (O4).</summary>
    private void UseOtherPaths(ReplicaSet replicas, int?[] inUse)
    {
        if (replicas.IsEmpty) return;
        var batches = new SortedDictionary<ulong, ReplicaSet> { [0] = replicas };
        foreach (var replica in replicas)
        {
            foreach (var sent in StatisticsOf(inUse[replica.Index]!.Value, replica).Pending)
                batches[sent.Seq] = batches.GetValueOrDefault(sent.Seq).With(replica);
        }

        for (var path = 0; path < _probes.Length; path++)
        {
            var underWay = _destinations.Select(to => to.Paths[path].Pending.Select(sent => sent.Seq).Except([0UL]).ToHashSet()).ToArray();
            foreach (var (seq, lacking) in batches)
            {
                var needed = Where(one => lacking.Contains(one) && inUse[one.Index] != path && !underWay[one.Index].Contains(seq));
                var to = Over(path, needed, attempt: 0);
                if (to.IsEmpty) continue;
                if (seq == 0) _network.SendProbe(path, to);
                else _network.Resend(seq, path, to);
            }
        }
    }

    /// <summary>The best path has the fewest uplink bytes. The rank lists what decides between equal ones.</summary>
    private void Choose(Instant now)
    {
        if (!_options.IsAdaptive) return;
        var before = Array.ConvertAll(_destinations, destination => destination.Path);
        var isSlow = Enumerable.Range(0, _probes.Length)
            .Select(path => _destinations.Count(destination => now < destination.Paths[path].SlowUntil) > _quorums.Faults).ToArray();
        var preferred = 1 + (_options.Rotation % (_probes.Length - 1));
        var isTrusted = _destinations.Count(to => to.Paths[preferred] is not { Faults: 0, SlowUntil: null }) <= _quorums.Faults;
        foreach (var replica in ReplicaSet.FirstOf(_destinations.Length))
            _destinations[replica.Index].Choose(usable => usable.MinBy(path => Rank(replica, path)), now);

        var changed = Where(replica => before[replica.Index] is { } path && path != _destinations[replica.Index].Path);
        foreach (var replica in changed)
            if (IsCalm(replica)) _network.Report(replica, before[replica.Index]!.Value, PathNews.Left);
        UseOtherPaths(changed, before);

        (long, bool, bool, bool, int, bool) Rank(ReplicaId replica, int path) => (
            (long)_network.CostOf(path, replica) * (_network.IsRelayed(path) ? 1 : _quorums.Replicas),
            isSlow[path] || _network.IsBusy(path),
            _network.IsRelayed(path),
            path != preferred || !isTrusted,
            -_destinations.Where((other, i) => i != replica.Index && other.Path == path).Count(),
            _destinations[replica.Index].Path != path);
    }

    private bool IsMetered(int path, ReplicaId replica) => _network.CostOf(path, replica) > 1;

    private ReplicaSet Where(Func<ReplicaId, bool> holds)
    {
        var replicas = default(ReplicaSet);
        for (byte i = 0; i < _destinations.Length; i++)
            if (holds(new(i))) replicas = replicas.With(new(i));
        return replicas;
    }
}
