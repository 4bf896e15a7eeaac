namespace Massif.Reb.Protocol;

/// <summary>Turns what one replica sees of the other nodes into statements that a node is down or up again (T16).</summary>
/// <remarks>Nothing is durable: after a start, every node gets the whole timeout to connect.</remarks>
public sealed class PresenceWatch
{
    /// <summary>How long a node must be unreachable before it counts as down, in milliseconds.</summary>
    public const int TimeoutMs = 60_000;

    /// <summary>How often an edge without a link is probed through the relays, in milliseconds.</summary>
    public const int ProbeMs = 10_000;

    /// <summary>How often a continuing absence is stated again after other replicas declared the node up, in milliseconds.</summary>
    public const int RepeatMs = 3_600_000;

    private readonly SortedDictionary<ushort, Watched> _nodes = [];

    /// <summary>Starts watching nodes, none of which has a link yet.</summary>
    /// <param name="nodes">Their indexes, and whether each can also be reached through relays.</param>
    /// <param name="now">The time.</param>
    public PresenceWatch(IEnumerable<(ushort Node, bool HasRelays)> nodes, Instant now)
    {
        foreach (var (node, hasRelays) in nodes)
        {
            _nodes.Add(node, new(hasRelays));
            _nodes[node].Lose(now);
        }

        NextDeadline = now;
    }

    /// <summary>Gets when <see cref="Evaluate"/> is due. It is also due whenever an agreed phase may have changed.</summary>
    public Instant? NextDeadline { get; private set; }

    /// <summary>The node has a direct link, or has none any more.</summary>
    public void OnLink(ushort node, bool isUp, Instant now)
    {
        if (!_nodes.TryGetValue(node, out var watched) || watched.IsLinked == isUp) return;
        if (isUp) (watched.IsLinked, watched.Nonce, watched.MissedIn) = (true, null, null);
        else watched.Lose(now);
        NextDeadline = now;
    }

    /// <summary>A node responds to a probe. Only the latest probe counts, so a relay cannot replay or stockpile responses.</summary>
    public void OnProbeResponse(ushort node, ulong nonce, Instant now)
    {
        if (!_nodes.TryGetValue(node, out var watched) || watched.Nonce != nonce) return;
        (watched.LastSeen, watched.HasResponded, watched.Nonce, watched.MissedIn) = (now, true, null, null);
        NextDeadline = now;
    }

    /// <summary>Sends the probes that are due, and returns the statements that this replica holds.</summary>
    /// <param name="now">The time.</param>
    /// <param name="phaseOf">Returns the agreed phase of a node.</param>
    /// <param name="probe">Sends a probe to a node, and returns its unpredictable nonce.</param>
    public IReadOnlyList<CoreStatement> Evaluate(Instant now, Func<ushort, NodePhase> phaseOf, Func<ushort, ulong> probe)
    {
        var statements = new List<CoreStatement>();
        NextDeadline = null;
        foreach (var (node, watched) in _nodes)
        {
            var phase = phaseOf(node);
            var timeout = watched.LastSeen.PlusMilliseconds(TimeoutMs);
            // One absence ends one phase an hour. Otherwise replicas that see a node and replicas that do not would take turns rapidly.
            if (watched.MissedIn is null || now >= watched.RepeatAt)
                (watched.MissedIn, watched.RepeatAt) = (null, now.PlusMilliseconds(RepeatMs));
            if (!watched.IsLinked && now >= timeout) watched.MissedIn ??= phase;
            if (phase.IsDown ? watched.IsPresent(now) : watched.MissedIn == phase) statements.Add(phase.EndedBy(node));
            if (watched.IsLinked) continue;
            if (watched.ProbeAt <= now) (watched.Nonce, watched.ProbeAt) = (probe(node), now.PlusMilliseconds(ProbeMs));
            NextDeadline = Instant.Earlier(NextDeadline, Instant.Earlier(
                watched.ProbeAt,
                now < timeout ? timeout : now < watched.RepeatAt ? watched.RepeatAt : null));
        }

        return statements;
    }

    private sealed class Watched(bool hasRelays)
    {
        public bool IsLinked { get; set; }

        /// <summary>Gets or sets when the link was lost or the last probe was answered.</summary>
        public Instant LastSeen { get; set; }

        /// <summary>Gets or sets whether <see cref="LastSeen"/> is the time of a response.</summary>
        public bool HasResponded { get; set; }

        public Instant? ProbeAt { get; set; }

        /// <summary>Gets or sets the nonce of the unanswered probe.</summary>
        public ulong? Nonce { get; set; }

        /// <summary>Gets or sets the phase in which the current absence reached the timeout.</summary>
        public NodePhase? MissedIn { get; set; }

        /// <summary>Gets or sets when <see cref="MissedIn"/> is reset.</summary>
        public Instant RepeatAt { get; set; }

        /// <summary>Returns whether there is recent evidence of the node. Not having timed out yet is no evidence.</summary>
        public bool IsPresent(Instant now) => IsLinked || (HasResponded && now < LastSeen.PlusMilliseconds(2 * ProbeMs));

        public void Lose(Instant now) =>
            (IsLinked, LastSeen, HasResponded, ProbeAt) = (false, now, false, hasRelays ? now.PlusMilliseconds(ProbeMs) : null);
    }
}
