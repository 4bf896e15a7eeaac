namespace Massif.Reb.Protocol;

/// <summary>Fetches missing payloads of decided instances, from DONE senders first, then from ECHO senders, one at a time (R7).</summary>
/// <remarks>
/// At most <see cref="BroadcastOptions.FetchesInFlight"/> requests are in flight for all streams. The others wait in a queue, and a
/// request that timed out joins its end. If no replica is known to have a payload, the request waits for the next ECHO or DONE.
/// </remarks>
internal sealed class Fetcher(ReplicaId self, PeerTable peers, BroadcastOptions options)
{
    private readonly Queue<(StreamWindow Window, ulong Seq)> _waiting = [];
    private readonly List<Instance> _inFlight = [];
    private RoundTrip _roundTrip = new(options.RtoMs, options.RtoMaxMs);

    public Instant? NextDeadline { get; private set; }

    /// <summary>A decided payload is missing, or another replica has reported that it has it.</summary>
    public void Want(Instance instance, Instant now, IBroadcastEffects effects)
    {
        if (instance.Fetch.Waiting || instance.Fetch.InFlight) return;
        if (Holders(instance).IsEmpty) return;
        instance.Fetch.Waiting = true;
        _waiting.Enqueue((instance.Window, instance.Seq));
        Pump(now, effects);
    }

    /// <summary>Returns whether an answer of this peer is expected.</summary>
    public static bool Awaits(Instance instance, ReplicaId from) => instance.Fetch.InFlight && instance.Fetch.Target == from;

    /// <summary>The payload arrived, as an answer or in another way.</summary>
    public void Arrived(Instance instance, bool asAnswer, Instant now, IBroadcastEffects effects)
    {
        if (!instance.Fetch.InFlight) return;
        if (asAnswer && instance.Fetch.Attempt == 0) _roundTrip.Measure(now.Nanoseconds - instance.Fetch.AskedAt.Nanoseconds);
        instance.Fetch.InFlight = false;
        _inFlight.Remove(instance);
        Pump(now, effects);
    }

    /// <summary>The peer cannot or will not answer, so the next one is asked.</summary>
    public void Rotate(Instance instance, Instant now, IBroadcastEffects effects)
    {
        GiveUp(instance);
        _inFlight.Remove(instance);
        Want(instance, now, effects);
    }

    /// <summary>A peer has deleted an incarnation below a seq. Requests to it for these instances go to the next peer.</summary>
    /// <remarks>
    /// A new round waits for the time-out. If all peers have deleted the payloads, each answer would otherwise redirect all requests at
    /// once, and their flood would delay the state transfer that ends it.
    /// </remarks>
    public void Gone(ReplicaId from, StreamWindow window, ulong below, Instant now, IBroadcastEffects effects)
    {
        for (var i = _inFlight.Count - 1; i >= 0; i--)
        {
            var instance = _inFlight[i];
            if (instance.Window != window || instance.Seq >= below || instance.Fetch.Target != from) continue;
            if (Next(instance) is not null) Rotate(instance, now, effects);
        }
    }

    /// <summary>An incarnation jumped over a seq. Payloads up to it are not needed any more.</summary>
    public void Forget(StreamWindow window, ulong upTo) =>
        _inFlight.RemoveAll(instance => instance.Window == window && instance.Seq <= upTo);

    public void OnDeadline(Instant now, IBroadcastEffects effects)
    {
        if (NextDeadline is not { } due || now < due) return;
        var kept = 0;
        for (var i = 0; i < _inFlight.Count; i++)
        {
            var instance = _inFlight[i];
            if (now < instance.Fetch.Due)
            {
                _inFlight[kept++] = instance;
                continue;
            }

            GiveUp(instance);
            instance.Fetch.Waiting = true;
            _waiting.Enqueue((instance.Window, instance.Seq));
        }

        _inFlight.RemoveRange(kept, _inFlight.Count - kept);
        Pump(now, effects);
    }

    private static void GiveUp(Instance instance)
    {
        instance.Fetch.InFlight = false;
        instance.Fetch.Attempt++;
    }

    private void Pump(Instant now, IBroadcastEffects effects)
    {
        while (_inFlight.Count < options.FetchesInFlight && _waiting.TryDequeue(out var next))
        {
            if (next.Window.Find(next.Seq) is not { Fetch.Waiting: true } instance) continue;
            instance.Fetch.Waiting = false;
            if (instance.IsDecided && !instance.IsComplete) Ask(instance, now, effects);
        }

        NextDeadline = null;
        foreach (var instance in _inFlight) NextDeadline = Instant.Earlier(NextDeadline, instance.Fetch.Due);
    }

    private void Ask(Instance instance, Instant now, IBroadcastEffects effects)
    {
        ref var fetch = ref instance.Fetch;
        if (Next(instance) is not { } target)
        {
            fetch.Asked = default; // All were asked, so a new round begins.
            target = Next(instance) ?? throw new InvariantViolationException("A queued payload has at least one holder.");
        }

        fetch.Asked = fetch.Asked.With(target);
        fetch.Target = target;
        fetch.InFlight = true;
        fetch.AskedAt = now;
        fetch.Due = new(now.Nanoseconds + _roundTrip.TimeOut(fetch.Attempt));
        _inFlight.Add(instance);
        effects.SendFetch(target, instance.Id(options.Epoch), instance.Decided.Digest);
    }

    /// <summary>
    /// DONE senders come before ECHO senders, and connected peers before others. The seq spreads the requests over the peers.
    /// </summary>
    private ReplicaId? Next(Instance instance)
    {
        var dones = instance.Decided.Dones.Bits & ~instance.Fetch.Asked.Bits;
        var echoes = instance.Decided.Echoes.Without(self).Bits & ~instance.Fetch.Asked.Bits;
        var connected = peers.Connected.Bits;
        var start = (int)(instance.Seq % (ulong)(peers.Others.Count + 1));
        return From(dones & connected, start) ?? From(echoes & connected, start) ?? From(dones, start) ?? From(echoes, start);
    }

    private ReplicaSet Holders(Instance instance) =>
        new ReplicaSet(instance.Decided.Dones.Bits | instance.Decided.Echoes.Bits).Without(self);

    private static ReplicaId? From(ulong set, int start)
    {
        if (set == 0) return null;
        var later = set & (ulong.MaxValue << start);
        foreach (var member in new ReplicaSet(later != 0 ? later : set)) return member;
        return null;
    }
}
