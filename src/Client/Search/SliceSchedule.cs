namespace Massif.Client;

/// <summary>The request for one slice to one core.</summary>
internal sealed class SliceAttempt(int slice, int core, TimeSpan began)
{
    public int Slice => slice;

    public int Core => core;

    public TimeSpan Began => began;

    public TimeSpan Took { get; set; }

    /// <summary>Gets or sets the response; null while the core works.</summary>
    public SearchReply? Reply { get; set; }
}

/// <summary>The attempts for one slice, and the response on which f + 1 cores agree, if any.</summary>
internal sealed class SliceVotes
{
    public List<SliceAttempt> Attempts { get; } = [];

    public SearchReply? Agreed { get; set; }

    public int Leading { get; set; }
}

/// <summary>Decides which core searches which slice, and when a slice is confirmed or lost. Pure: time is an argument.</summary>
/// <remarks>The rules L1 to L8 are in docs/internals/protocols/slices.md.</remarks>
/// <param name="slices">The number of slices, which are delivered in order.</param>
/// <param name="faults">f.</param>
/// <param name="faulted">For each core, the response for which it is named; null for none. The schedule adds to it.</param>
/// <param name="rotation">The core that is asked first.</param>
internal sealed class SliceSchedule(int slices, int faults, SearchReply?[] faulted, int rotation)
{
    private const int SlowFactor = 3, LastFactor = 5;

    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1); // Cores of one busy machine take turns.

    private readonly List<SliceVotes> _open = [];
    private readonly SliceAttempt?[] _running = new SliceAttempt?[faulted.Length];
    private readonly TimeSpan[] _lag = new TimeSpan[faulted.Length];
    private int _next = rotation;

    /// <summary>Gets whether few slices are open at first, because these may be enough.</summary>
    public bool StartsSlowly { get; init; }

    /// <summary>Gets the least time that the last f cores get for a slice.</summary>
    public TimeSpan LastTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Gets the number of slices that were taken.</summary>
    public int Delivered { get; private set; }

    /// <summary>Gets what each core should be working on. The caller starts and cancels requests to match it.</summary>
    public IReadOnlyList<SliceAttempt?> Running => _running;

    /// <summary>Gives work to idle cores.</summary>
    public void Assign(TimeSpan now)
    {
        var window = Math.Min(2 * _running.Length, StartsSlowly ? 1 + (3 * Delivered) : slices); // L7
        while (_open.Count < Math.Min(window, slices - Delivered)) _open.Add(new());
        for (var i = 0; i < _open.Count; i++)
        {
            while (NeedsCore(_open[i], now) && Choose(_open[i]) is >= 0 and var core)
            {
                _open[i].Attempts.Add(_running[core] = new(Delivered + i, core, now));
                _next = core + 1;
            }
        }
    }

    /// <summary>Handles the response to an attempt.</summary>
    public void Finish(SliceAttempt attempt, SearchReply reply, TimeSpan now)
    {
        if (_running[attempt.Core] != attempt) return;
        (_running[attempt.Core], attempt.Reply, attempt.Took) = (null, reply, now - attempt.Began);
        if (!reply.IsVote)
        {
            Name(attempt.Core, reply);
            return;
        }

        var slice = _open[attempt.Slice - Delivered];
        var same = slice.Attempts.FindAll(other => other.Reply == reply);
        attempt.Reply = same.Find(other => other != attempt)?.Reply ?? reply; // One copy is enough.
        slice.Leading = Math.Max(slice.Leading, same.Count);
        if (same.Count > faults) Confirm(slice, same, now); // L1
    }

    /// <summary>Takes the next slice if it is confirmed or lost; otherwise null. A lost one ends the schedule.</summary>
    public SliceVotes? Take(TimeSpan now)
    {
        if (_open is not [var slice, ..] || (slice.Agreed is null && !IsLost(slice, now))) return null;
        _open.RemoveAt(0);
        Delivered++;
        return slice;
    }

    private bool IsAvoided(int core) => faulted[core] is { IsNotCovered: false };

    private void Name(int core, SearchReply reply)
    {
        if (reply.Text is not null) faulted[core] = SearchReply.Different;
        else if (!IsAvoided(core)) faulted[core] = reply;
    }

    private void Confirm(SliceVotes slice, List<SliceAttempt> agreeing, TimeSpan now)
    {
        slice.Agreed = agreeing[0].Reply;
        var allowed = SlowFactor * TimeSpan.FromTicks(agreeing.Min(one => one.Took.Ticks));
        foreach (var attempt in slice.Attempts)
        {
            if (attempt.Reply is null)
            {
                if (IsLate(attempt, slice, now)) Name(attempt.Core, SearchReply.Slow); // L5
                _running[attempt.Core] = null;
                continue;
            }

            if (attempt.Reply != slice.Agreed && slice.Agreed!.Text is not null) Name(attempt.Core, attempt.Reply); // L5
            _lag[attempt.Core] = new(Math.Clamp((_lag[attempt.Core] + attempt.Took - allowed).Ticks, 0, Grace.Ticks)); // L4
        }
    }

    // L2, L3
    private bool NeedsCore(SliceVotes slice, TimeSpan now)
    {
        if (slice.Agreed is not null) return false;
        var working = slice.Attempts.FindAll(one => one.Reply is null);
        var doubtful = working.Count(one => IsAvoided(one.Core) || IsLate(one, slice, now));
        return slice.Leading + working.Count - Math.Min(doubtful, faults) <= faults;
    }

    private bool IsLate(SliceAttempt attempt, SliceVotes slice, TimeSpan now) => slice.Leading > 0 && slice.Attempts.TrueForAll(other =>
        other.Reply is not { IsVote: true } || now - attempt.Began > (SlowFactor * other.Took) + Grace - _lag[attempt.Core]);

    // L6. If at most f others are left, they may all be faulty and stay busy forever.
    private int Choose(SliceVotes slice)
    {
        var (avoided, busy) = (-1, 0);
        for (var i = 0; i < _running.Length; i++)
        {
            var core = (_next + i) % _running.Length;
            if (slice.Attempts.Exists(one => one.Core == core)) continue;
            if (_running[core] is not null) busy += IsAvoided(core) ? 0 : 1;
            else if (!IsAvoided(core)) return core;
            else if (avoided < 0) avoided = core;
        }

        return busy > faults ? -1 : avoided;
    }

    // L8
    private bool IsLost(SliceVotes slice, TimeSpan now)
    {
        var ended = slice.Attempts.FindAll(one => one.Reply is not null);
        var left = _running.Length - ended.Count;
        if (slice.Leading + left <= faults) return true;
        return left <= faults && ended.TrueForAll(one => now > one.Began + (LastFactor * one.Took) + LastTimeout);
    }
}
