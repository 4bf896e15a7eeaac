using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>Decides which connection of a <see cref="MultiLink"/> carries the traffic. Not thread-safe; times are milliseconds.</summary>
/// <remarks>
/// Either end leaves a silent connection, but only for one that answers a probe. A peer that is merely slow or frozen is silent on all
/// connections, so it causes no traffic on a metered uplink. Only the end that dials moves back to a cheaper connection.
/// </remarks>
/// <param name="isDialler">Whether this end opens the connections.</param>
/// <param name="probe">Sends a probe on a connection, unless one is unanswered.</param>
internal sealed class UplinkSelector(bool isDialler, Action<UplinkConnection> probe)
{
    /// <summary>The interval of checks and acknowledgements while there is traffic.</summary>
    public const int CheckMs = 50;

    private const int SilenceMs = 200; // Plus two round trips.
    private const int UnknownRoundTripMs = 500;
    private const int HoldMinMs = 2_000;
    private const int HoldMaxMs = 60_000;

    private readonly List<UplinkConnection> _connections = []; // Sorted by rank.
    private readonly long[] _holds = new long[Uplink.CountMax]; // How long a new connection must last before traffic moves back to it.
    private long _activeSince;
    private long? _suspectedSince;

    /// <summary>Gets the connections, best first.</summary>
    public IReadOnlyList<UplinkConnection> Connections => _connections;

    /// <summary>Gets the connection that carries the traffic, or did so last; null before the first choice.</summary>
    public UplinkConnection? Active { get; private set; }

    public void Add(UplinkConnection connection, long now)
    {
        connection.ReadyAt = now + _holds[connection.Tag.Index];
        _connections.Add(connection);
        _connections.Sort((one, other) => one.Rank.CompareTo(other.Rank));
    }

    /// <summary>Removes a connection that has failed; false if it was removed before.</summary>
    public bool Remove(UplinkConnection connection, long now)
    {
        if (!_connections.Remove(connection)) return false;
        if (connection != Active) return true;
        ref var hold = ref _holds[connection.Tag.Index];
        hold = now - _activeSince > HoldMaxMs ? HoldMinMs : Math.Clamp(2 * hold, HoldMinMs, HoldMaxMs);
        return true;
    }

    public void Activate(UplinkConnection connection, long now) => (Active, _activeSince, _suspectedSince) = (connection, now, null);

    /// <summary>Returns the connection that takes over from one that was closed. There must be at least one.</summary>
    public UplinkConnection Successor(long now) => _connections.Find(one => one.ReadyAt <= now) ?? _connections[0];

    /// <summary>Returns a working connection if the active one is silent; otherwise null.</summary>
    /// <param name="waitingSince">Since when frames have been unacknowledged; null if there are none.</param>
    /// <param name="now">The time.</param>
    public UplinkConnection? FailoverTarget(long? waitingSince, long now)
    {
        if (Active is not { } active || waitingSince is not { } waiting
            || active.Link.SilenceSince(Math.Max(waiting, _activeSince), now) < SilenceMs + (2 * (active.RoundTrip ?? UnknownRoundTripMs)))
        {
            _suspectedSince = null;
            return null;
        }

        var since = _suspectedSince ??= now;
        foreach (var one in _connections.Where(one => !(one.RepliedAt >= since))) probe(one);
        // After a pause of the peer, its replies arrive on all connections at about the same time. The active one gets time for that.
        return _connections.Find(one => one != active && one.RepliedAt >= since && now - one.RepliedAt >= CheckMs);
    }

    /// <summary>Returns a connection that is better than the active one and has proved to work; otherwise null.</summary>
    public UplinkConnection? FailbackTarget(long now)
    {
        if (!isDialler || Active is not { } active) return null;
        foreach (var one in _connections.Where(one => one.Rank < active.Rank && one.ReadyAt <= now))
        {
            if (one.RepliedAt >= Math.Max(one.ReadyAt, _activeSince)) return one;
            probe(one);
        }

        return null;
    }
}
