namespace Massif.Reb.Protocol;

/// <summary>The paths to one replica, and whether a source uses one or all of them (O3 to O5, O10).</summary>
/// <remarks>
/// When a receipt is overdue, the source uses all paths at once, but changes its mode only when the suspicion is confirmed. A pause of the
/// replica or of the source itself delays every path, and is no reason to stay paranoid.
/// </remarks>
internal sealed class Destination(ReplicaId replica, IPathNetwork network, PathOptions options)
{
    /// <summary>The receipts without a loss that a path needs before the source becomes calm again (O5).</summary>
    public const int CleanNeeded = 64;

    private const int FrequentProbesMax = 3 * CleanNeeded, NarrowEscapesMax = 3;
    private const long Ms = 1_000_000;
    private const long Silence = 250 * Ms, Margin = 50 * Ms, Lead = 150 * Ms, SilentAfter = 2_000 * Ms, LostAfter = 5_000 * Ms;
    private const long HoldMin = 10_000 * Ms, HoldMax = 600_000 * Ms, Reconnecting = 3_000 * Ms;

    private readonly long _deadline = options.DeadlineMs * Ms;
    private (Instant Since, Instant? OvertakenAt)? _suspicion;
    private Instant? _paranoidUntil; // Null while calm, and before the first choice.
    private Instant? _calmSince;
    private Instant? _excusedUntil;
    private (Instant Since, int Count) _narrowEscapes;
    private (long Time, long Bytes) _transfers; // Smoothed, over all paths, because they usually share one uplink.
    private long _hold = HoldMin;
    private int _frequentProbes;
    private bool _isDirectUp;

    public PathStatistics[] Paths { get; } = [.. Enumerable.Range(0, network.Count).Select(_ => new PathStatistics())];

    /// <summary>Gets the one path in use; null while paranoid.</summary>
    public int? Path { get; private set; }

    public bool UsesAllPaths => Path is null || _suspicion is not null;

    public Instant? NextDeadline
    {
        get
        {
            var next = _suspicion is { } suspicion ? ConfirmedAt(suspicion) : OverdueAt();
            for (var path = 0; path < Paths.Length; path++) next = Instant.Earlier(next, Instant.Earlier(LostAt(path), SlowAt(path)));
            return next;
        }
    }

    /// <summary>Returns whether the next probe should follow soon, because only further receipts can make the source calm.</summary>
    /// <remarks>Their number is limited, since a faulty replica could keep it that way.</remarks>
    public bool TakeFrequentProbe(int path)
    {
        var isWanted = _paranoidUntil is not null && Paths[path].IsWorking && !Paths.Any(one => one.Clean >= CleanNeeded);
        if (!isWanted || _frequentProbes == 0) return false;
        _frequentProbes--;
        return true;
    }

    /// <summary>Returns whether it was the receipt of a probe, after which <see cref="Choose"/> is due.</summary>
    public bool OnReceipt(int path, ulong number, Instant now)
    {
        var (measured, progressAt) = (Paths[path], Paths[path].ProgressAt);
        if (measured.OnReceipt(number, now) is not { } sent) return false;
        if (sent.Seq > 0)
        {
            var time = Math.Max(0, now.Nanoseconds - Math.Max(sent.At.Nanoseconds + measured.Floor, progressAt.Nanoseconds));
            _transfers = ((_transfers.Time * 15 / 16) + time, (_transfers.Bytes * 15 / 16) + sent.Bytes);
        }

        if (_suspicion is var (since, overtakenAt))
        {
            var used = Paths[Path!.Value];
            if (used.Pending is not [var oldest, ..] || oldest.At >= since || (used.HasQueue && used.ProgressAt >= since)) Acquit(now);
            else if (path != Path && sent.At >= oldest.At) _suspicion = (since, overtakenAt ?? now);
        }

        return sent.Seq == 0;
    }

    public void OnLinkChange(Instant now)
    {
        // After a replica has restarted, the relays may reconnect later than the source.
        var isDirectUp = Enumerable.Range(0, Paths.Length).Any(path => !network.IsRelayed(path) && network.IsUp(path, replica));
        if (isDirectUp != _isDirectUp && Paths.Any(path => path.RoundTrip is not null)) _excusedUntil = Plus(now, Reconnecting);
        _isDirectUp = isDirectUp;
        for (var path = 0; path < Paths.Length; path++)
        {
            if (network.IsUp(path, replica)) continue;
            if (path == Path) BecomeParanoid(PathNews.LinkDown, now);
            else Paths[path].GiveUp(now);
            Paths[path].IsWorking = false;
        }
    }

    /// <summary>Returns true if a receipt has just become overdue, so that the other paths must be used (O4).</summary>
    public bool OnDeadline(Instant now)
    {
        if (_suspicion is { } suspicion && now >= ConfirmedAt(suspicion))
        {
            var (path, isOvertaken) = (Path!.Value, suspicion.OvertakenAt is not null);
            BecomeParanoid(isOvertaken ? PathNews.Overtaken : PathNews.Silent, now);
            if (isOvertaken) Blame(path, Paths[path].GiveUp(suspicion.Since), now);
        }

        var isOverdue = _suspicion is null && now >= OverdueAt();
        if (isOverdue) _suspicion = (now, null);
        for (var path = 0; path < Paths.Length; path++)
        {
            if (now >= LostAt(path) && !(isOverdue && path == Path)) Blame(path, Paths[path].GiveUp(Plus(now, -LostAfter)), now);

            // Leaving a path sends its queue twice, so the time until the next change grows with the queue.
            if (!(now >= SlowAt(path))) continue;
            var age = now.Nanoseconds - Paths[path].Pending[0].At.Nanoseconds;
            Paths[path].SlowUntil = Plus(now, Math.Clamp(10 * age, HoldMin, HoldMax));
        }

        return isOverdue;
    }

    /// <summary>Takes the best usable path, if the source is calm or may become so (O3, O5).</summary>
    /// <param name="best">Returns the best of some paths.</param>
    /// <param name="now">The time.</param>
    public void Choose(Func<List<int>, int> best, Instant now)
    {
        if (!options.IsAdaptive || _suspicion is not null || now < _paranoidUntil) return;
        var usable = Enumerable.Range(0, Paths.Length).Where(path => IsUsable(path, now)).ToList();
        if (usable.Count == 0)
        {
            if (Path is not null) BecomeParanoid(PathNews.TooSlow, now);
            return;
        }

        if (_paranoidUntil is not null && !usable.Exists(path => Paths[path].Clean >= CleanNeeded)) return;
        var chosen = best(usable);
        if (Path is null) network.Report(replica, chosen, PathNews.Calm);
        if (_paranoidUntil is not null) (_paranoidUntil, _calmSince) = (null, now);
        Path = chosen;
    }

    private static Instant Plus(Instant time, long nanoseconds) => new(time.Nanoseconds + nanoseconds);

    private static Instant ConfirmedAt((Instant Since, Instant? OvertakenAt) suspicion) =>
        suspicion.OvertakenAt is { } at ? Plus(at, Lead) : Plus(suspicion.Since, SilentAfter);

    private bool IsUsable(int path, Instant now) => Paths[path].IsWorking && network.IsUp(path, replica)
        && !(now < Paths[path].BlamedUntil) && (!Paths[path].IsMeasured || Paths[path].Floor < TimeFor(path));

    /// <summary>Returns how long a receipt on a path may take, so that the others can still meet the deadline.</summary>
    /// <remarks>If it fails, at most t - 1 others are faulty too. So the t fastest count, and a slow relay cannot force paranoia.</remarks>
    private long TimeFor(int path)
    {
        Span<long> times = stackalloc long[Paths.Length];
        var count = 0;
        for (var other = 0; other < Paths.Length; other++)
        {
            // A path that cannot meet the deadline at all is no fallback. One slow receipt must not use up all the time.
            if (other != path && Paths[other] is { IsWorking: true, IsMeasured: true } fallback && fallback.Floor < _deadline)
                times[count++] = Math.Max(fallback.Floor, Math.Min(fallback.Peak, _deadline / 2));
        }

        times[..count].Sort();
        return _deadline - Margin - (count == 0 ? 0 : times[Math.Min(count, Paths.Length / 2) - 1]);
    }

    /// <summary>More copies would only lengthen a queue on the uplink, so the deadline applies only without one (O10).</summary>
    private Instant? OverdueAt()
    {
        if (Path is not { } path || Paths[path] is not { Pending: [var oldest, ..] } used) return null;
        var silentAt = Plus(used.QuietSince, used.Floor + Silence + TransferTime(oldest));
        return used.HasQueue ? silentAt : Instant.Earlier(silentAt, Plus(oldest.At, TimeFor(path)));
    }

    private Instant? LostAt(int path) => Paths[path].Pending is [var oldest, ..]
        ? Plus(Paths[path].QuietSince, LostAfter + TransferTime(oldest))
        : null;

    private Instant? SlowAt(int path)
    {
        if (!options.IsAdaptive || !Paths[path].HasQueue) return null;
        var lateAt = Plus(Paths[path].Pending[0].At, TimeFor(path));
        return Paths[path].SlowUntil > lateAt ? Paths[path].SlowUntil : lateAt;
    }

    /// <summary>Returns a generous time for the bytes of an envelope, at the measured rate.</summary>
    private long TransferTime(in SentEnvelope sent) =>
        (long)Int128.Min(LostAfter, 4 * (Int128)_transfers.Time * sent.Bytes / Math.Max(1, _transfers.Bytes));

    /// <summary>Ends a suspicion. A path that is repeatedly just in time causes copies without ever being blamed.</summary>
    private void Acquit(Instant now)
    {
        _narrowEscapes = now < Plus(_narrowEscapes.Since, HoldMin) ? (_narrowEscapes.Since, _narrowEscapes.Count + 1) : (now, 1);
        if (_narrowEscapes.Count >= NarrowEscapesMax) Paths[Path!.Value].SlowUntil = Plus(now, HoldMin);
        _suspicion = null;
    }

    private void BecomeParanoid(PathNews reason, Instant now)
    {
        network.Report(replica, Path!.Value, reason);
        _hold = _calmSince is { } since && now < Plus(since, HoldMax) ? Math.Min(2 * _hold, HoldMax) : HoldMin;
        (Path, _suspicion, _paranoidUntil) = (null, null, Plus(now, _hold));
        _frequentProbes = FrequentProbesMax * Paths.Length;
        foreach (var path in Paths) path.Clean = 0;
    }

    private void Blame(int path, List<SentEnvelope> lost, Instant now)
    {
        var suspect = Paths[path];
        bool IsFault(SentEnvelope sent) => sent.IsExpected && !(sent.At < _excusedUntil)
            && Paths.Any(other => other != suspect && other.AnsweredUpTo >= sent.At);
        if (now < suspect.BlamedUntil || !network.IsUp(path, replica) || !lost.Exists(IsFault)) return;
        suspect.BlamedUntil = Plus(now, Math.Min(HoldMin << Math.Min(++suspect.Faults, 10), HoldMax));
        network.Report(replica, path, PathNews.Blamed);
    }
}
