using System.Collections.Immutable;

namespace Massif.Reb.Protocol;

/// <summary>The agreed state of a node whose starts must come from its warden.</summary>
/// <param name="Announced">The IDs of the latest starts by its warden; empty if that has never announced one.</param>
/// <param name="Alarms">How many alarms there have been about it.</param>
/// <param name="Statement">The statement that raises the next one.</param>
public sealed record StartStanding(ImmutableArray<ulong> Announced, long Alarms, CoreStatement Statement);

/// <summary>Turns the links that one replica sees into statements that a node has bypassed its warden (AT8 to AT10).</summary>
/// <remarks>Nothing is durable: after a start of the replica, a node that connects again gets the whole grace period.</remarks>
public sealed class StartWatch
{
    /// <summary>The length of a period, in milliseconds.</summary>
    public const int PeriodMs = 15_000;

    /// <summary>How many periods a warden has to announce a start. Only those with a cut count.</summary>
    public const int GracePeriods = 8;

    // Of each node, which could otherwise connect with ever new IDs.
    private const int MaxSightings = 4;

    private readonly SortedDictionary<ushort, Watched> _nodes = [];
    private ulong _height; // At the start of the period.

    /// <summary>Gets when the period ends; null while no start is in its grace period.</summary>
    public Instant? NextDeadline { get; private set; }

    /// <summary>A node has connected.</summary>
    /// <param name="node">Its index.</param>
    /// <param name="start">The ID of its start.</param>
    /// <param name="standing">Its state; null if that is unknown, or the node is not watched.</param>
    public void OnLinkUp(ushort node, ulong start, StartStanding? standing)
    {
        if (!_nodes.TryGetValue(node, out var watched)) _nodes.Add(node, watched = new());
        watched.Linked = start;
        if (standing is null) return;
        watched.Follow(standing);
        // Until a warden has announced a start, it is normal for its node to run without it.
        if (watched.Sightings.Find(one => one.Start == start) is { } sighting) sighting.OutlastsLink |= !standing.Announced.IsEmpty;
    }

    /// <summary>A node has no link any more.</summary>
    public void OnLinkDown(ushort node)
    {
        if (_nodes.TryGetValue(node, out var watched)) watched.Linked = null;
    }

    /// <summary>Drops what was seen of a node, whose warden has changed.</summary>
    public void Forget(ushort node) => _nodes.Remove(node);

    /// <summary>Returns the statements that this replica holds. Call it at the deadline, and when a link or standing has changed.</summary>
    /// <param name="now">The time.</param>
    /// <param name="height">The height of the last cut.</param>
    /// <param name="standingOf">Returns the state of a node; null if it is not watched at present.</param>
    /// <param name="requestCut">Asks for a cut, which shows that the cores could order an announcement.</param>
    public IReadOnlyList<CoreStatement> Evaluate(Instant now, ulong height, Func<ushort, StartStanding?> standingOf, Action requestCut)
    {
        var hasPeriodEnded = now >= NextDeadline;
        var periods = hasPeriodEnded && height > _height ? 1 : 0; // AT9
        var statements = new List<CoreStatement>();
        var isWaiting = false;
        foreach (var (node, watched) in _nodes)
        {
            foreach (var sighting in watched.Sightings) sighting.Periods = Math.Min(GracePeriods, sighting.Periods + periods);
            var standing = standingOf(node);
            watched.Follow(standing);
            if (watched.Sightings.Exists(one => one.Periods == GracePeriods)) statements.Add(standing!.Statement);
            else isWaiting |= watched.Sightings.Count > 0;
        }

        if (!isWaiting) NextDeadline = null;
        else if (hasPeriodEnded || NextDeadline is null) (NextDeadline, _height) = (now.PlusMilliseconds(PeriodMs), height);
        if (isWaiting && hasPeriodEnded) requestCut();
        return statements;
    }

    private sealed class Watched
    {
        private long _alarms;

        /// <summary>Gets or sets the start that has the link.</summary>
        public ulong? Linked { get; set; }

        /// <summary>Gets the starts that have had a link and are not announced, oldest first.</summary>
        public List<Sighting> Sightings { get; } = [];

        /// <summary>Drops the sightings that are settled, and adds one for the link if necessary.</summary>
        public void Follow(StartStanding? standing)
        {
            if (standing?.Alarms != _alarms) Sightings.Clear();
            if (standing is null) return;
            _alarms = standing.Alarms;
            if (Linked is { } start && !Sightings.Exists(one => one.Start == start)) Sightings.Add(new(start));
            Sightings.RemoveAll(one => standing.Announced.Contains(one.Start) || !(one.OutlastsLink || one.Start == Linked));
            if (Sightings.Count <= MaxSightings) return;
            Sightings[1].Periods = Math.Max(Sightings[0].Periods, Sightings[1].Periods); // New IDs must not put off the alarm.
            Sightings.RemoveAt(0);
        }
    }

    private sealed class Sighting(ulong start)
    {
        public ulong Start => start;

        public int Periods { get; set; }

        /// <summary>Gets or sets whether it still counts after its link has closed (AT10).</summary>
        public bool OutlastsLink { get; set; }
    }
}
