using System.Buffers;
using System.Collections.Immutable;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Learns links from events, and puts each new alarm into an incident. Equal calls give equal state.</summary>
public sealed class IncidentGrouper
{
    /// <summary>Most links that an alarm lists.</summary>
    public const int LinksMax = 8;

    /// <summary>About the most memory in bytes, with copies: recent alarms, two tables of links below level 5, and the book.</summary>
    public const long MemoryBytes = (3L * RecentSteps.BytesMax) + (2 * LinkTable.LinksMax * 1_536L) + (32 << 20);

    private const int ReviewedMax = 64; // Alarms for each batch.
    private const int ReviewedPerCall = 256, FurtherMax = 4;

    private readonly Func<DeclaredLinks> _declared;
    private readonly int _maxLinks;
    private readonly long _maxStepBytes;
    private readonly bool _isByTime;
    private LinkTable _links, _replayed; // The second one is empty from feature level 5 on.
    private RecentSteps _recent;
    private long _reviewFrom; // The number of the next alarm to group again; 0 for none.

    /// <summary>Creates one without state.</summary>
    /// <param name="declared">Returns the current assets and scans.</param>
    /// <param name="maxBytes">Its part of <see cref="MemoryBytes"/>, which scales the limits of alarms and links.</param>
    /// <param name="isByTime">Whether links have the times of their events, as from feature level 5 on.</param>
    public IncidentGrouper(Func<DeclaredLinks> declared, long maxBytes, bool isByTime)
    {
        (_declared, _isByTime) = (declared, isByTime);
        _maxLinks = (int)(LinkTable.LinksMax * maxBytes / MemoryBytes);
        _maxStepBytes = RecentSteps.BytesMax * maxBytes / MemoryBytes;
        (_links, _replayed, _recent) = (new(_maxLinks, isByTime), new(_maxLinks, isByTime), new(_maxStepBytes, isByTime));
        Book.Moved = (alarm, incident) =>
        {
            if (_recent.Find(alarm) is { } step) _recent.SetIncident(step, incident);
        };
    }

    /// <summary>Gets the incidents.</summary>
    public IncidentBook Book { get; } = new();

    /// <summary>Gets the callback for each automatic merge and split, which has no time yet.</summary>
    public Action<IncidentChange> Changed { get; init; } = _ => { };

    /// <summary>Gets the callback for the links of an alarm that was placed before.</summary>
    public Action<AlarmId, ImmutableArray<EntityLink>> Linked { get; init; } = (_, _) => { };

    /// <summary>Gets the callback for how many links or alarms, as its first argument says, found no room.</summary>
    public Action<string, long> Dropped { get; init; } = (_, _) => { };

    /// <summary>Gets or sets the agreed time, in nanoseconds since 1970 UTC. The caller sets it before each change.</summary>
    public long Now { get; set; }

    /// <summary>Gets whether it knows neither alarms nor links.</summary>
    public bool IsEmpty => Book.IsUnused && _links.Count + _replayed.Count == 0;

    /// <summary>Gets whether <see cref="Review()"/> has work left.</summary>
    public bool IsReviewing => _reviewFrom > 0;

    /// <summary>Learns the links of a batch. Alarms that came before their link are grouped again.</summary>
    /// <param name="matches">What was found in the batch.</param>
    /// <param name="edge">Its edge.</param>
    /// <param name="channels">The domain's channels.</param>
    /// <param name="latest">The latest time that an event can have.</param>
    public void Learn(BatchMatches matches, string edge, ImmutableArray<string> channels, long latest)
    {
        Span<int> replaced = stackalloc int[(int)LinkSource.Login + 1];
        replaced.Clear();
        List<AttackStep>? affected = null;
        for (var rest = matches.Sightings.Bytes; Sightings.TryTake(ref rest, out var seen, out var names);)
        {
            if (!_isByTime) seen = seen with { Time = seen.Arrival };
            if (Entity.IsForAll(seen.Address) || (seen.IsReplayed && !EdgeState.IsPast(seen.Time, latest))) continue;
            if (!seen.IsReplayed && seen.Time > latest) seen = seen with { Time = latest };
            var channel = (uint)seen.Channel < channels.Length ? channels[seen.Channel] : CorrelationEngine.OtherChannel;
            var table = seen.IsReplayed && !_isByTime ? _replayed : _links;
            var link = table.Add(seen, names, channel, edge, Now, ref replaced[(int)seen.Source]);
            if (link is null or { Entity.IsNone: true }) continue;
            var isLogin = link.Source == LinkSource.Login;
            if (isLogin && !_isByTime) continue;
            foreach (var step in _recent.About(isLogin ? link.Entity.Key : $"a{link.Address}"))
            {
                if (isLogin && step.Alarm.Last <= link.First) continue;
                if (link.IsNear(step.Alarm.Last, link.IsLease ? Incidents.Longest : Incidents.Near)) (affected ??= []).Add(step);
            }
        }

        if (_links.Dropped + _replayed.Dropped > 0) Dropped("links", _links.Dropped + _replayed.Dropped);
        _links.Dropped = _replayed.Dropped = 0;
        if (affected?.Distinct().ToList() is not { } steps) return;
        foreach (var step in steps.Take(ReviewedMax)) Review(step);
        if (steps.Count > ReviewedMax) Dropped("reviews", steps.Count - ReviewedMax);
    }

    /// <summary>Notes that the assets or scans have changed, so that all recent alarms must be grouped again.</summary>
    public void BeginReview() => _reviewFrom = 1;

    /// <summary>Groups the next few of those alarms again.</summary>
    public void Review()
    {
        var steps = _recent.All.SkipWhile(step => step.Number < _reviewFrom).Take(ReviewedPerCall).ToList();
        _reviewFrom = steps.Count < ReviewedPerCall ? 0 : steps[^1].Number + 1;
        foreach (var step in steps) Review(step);
    }

    /// <summary>Returns a new alarm with its incident, its related entities and its links.</summary>
    public Alarm Place(Alarm alarm, RaisingEvent raising)
    {
        var step = Remember(alarm, raising, out var links);
        new IncidentJoiner(Book, _recent, Changed, Dropped).Join(step);
        return alarm.In(step.Incident!.Value, raising.Related, links);
    }

    /// <summary>Notes a revision. An alarm that late events have changed is grouped again.</summary>
    public void Revise(Alarm alarm)
    {
        if (_recent.Find(alarm.Id) is not { } step || alarm.Timing.IsWithdrawn) return;
        (step.Last, step.Revised) = (alarm.Last, Now);
        if (!_isByTime || alarm.Process is not null || (alarm.First == step.Alarm.First && alarm.Timing.LateSeconds == 0)) return;
        _recent.Move(step, alarm.First, Math.Max(alarm.First, Math.Min(step.Alarm.Last, alarm.Last)));
        new IncidentJoiner(Book, _recent, Changed, Dropped).Join(step);
    }

    /// <summary>Returns whether the further events of an alarm matter. Those of an attempt only name more targets.</summary>
    public bool CanWiden(AlarmId alarm) => _recent.Find(alarm) is { IsAttempt: false, HasFailed: false, Further.Length: < FurtherMax };

    /// <summary>Ties an alarm for which <see cref="CanWiden"/> holds to the entities of a further event.</summary>
    public void Widen(AlarmId alarm, RaisingEvent next)
    {
        var step = _recent.Find(alarm)!;
        var related = next.Related.RemoveAll(field => step.Alarm.Key.Any(key => key.Field == field.Field));
        var known = step.Fields.Concat(step.Further.SelectMany(one => one.Related));
        if (next.Result == EventResult.Failed || related.All(known.Contains)) return;
        step.Revised = Now;
        if (_recent.Widen(step, next with { Related = related }) is > 0 and var evicted) Dropped("alarms", evicted);
        if (_recent.Find(alarm) is not null) Review(step, isWider: true);
    }

    /// <summary>Adds alarms from before the upgrade, in the incidents that clients have computed for them.</summary>
    public void Adopt(IReadOnlyList<Alarm> alarms)
    {
        Now = 0; // So that what is evicted does not depend on earlier calls.
        var byId = alarms.ToDictionary(alarm => alarm.Id.ToString());
        var shown = alarms.Where(alarm => alarm.Process?.IsWithdrawn != true)
            .Select(alarm => Summarize(alarm) with { Id = alarm.Id.ToString(), Target = alarm.Target });
        foreach (var incident in Incidents.Join(shown, Assets.None, mergesFloods: true).OrderBy(one => one.First))
        {
            var isFlood = incident.Alarms.DistinctBy(one => AlarmRoles.SourceOf(one.Key)).Count() > IncidentGroups.SubjectsMax;
            foreach (var alarm in incident.Alarms.Select(one => byId[one.Id]))
            {
                Book.Add(alarm.Id, byId[incident.Id].Id);
                // The outcome is unknown. As a failure, the target ties nothing, as before.
                var step = Remember(alarm, alarm.Target is { } target ? new([target], EventResult.Failed) : RaisingEvent.Unknown, out _);
                (step.IsInFlood, step.Revised) = (isFlood, step.Last);
                _recent.SetIncident(step, Book.IncidentOf(alarm.Id));
            }
        }
    }

    /// <summary>Forgets an alarm that is no longer retained.</summary>
    public void Forget(AlarmId alarm)
    {
        Book.Remove(alarm);
        if (_recent.Find(alarm) is { } step) _recent.Remove(step);
    }

    /// <summary>Forgets the entities of an alarm. It stays in its incident, but no later alarm joins it.</summary>
    public void ForgetEntities(AlarmId alarm)
    {
        if (_recent.Find(alarm) is { } step) _recent.Remove(step);
    }

    /// <summary>Removes the links that erased events have supplied.</summary>
    public void EraseLinks(Func<EntityLink, bool> isSupplied)
    {
        List<SeenLink> removed = [.. _links.RemoveAll(IsSupplied), .. _replayed.RemoveAll(IsSupplied)];
        DropTies([.. removed.SelectMany(link => new[] { link.Entity.Key, $"a{link.Address}" })]);

        bool IsSupplied(SeenLink link) => isSupplied(EntityLinks.Describe(link));
    }

    /// <summary>Writes the state.</summary>
    public void Snapshot(IBufferWriter<byte> destination)
    {
        destination.WriteInt64(_reviewFrom);
        Book.Write(destination);
        _links.Write(destination);
        if (!_isByTime) _replayed.Write(destination);
        destination.WriteList(_recent.All, step =>
        {
            step.Write(destination);
            if (_isByTime) destination.WriteInt64(step.Revised);
        });
    }

    /// <summary>Replaces the state, which can be from before links had event times. No bytes stand for the initial one.</summary>
    /// <exception cref="FormatException">The bytes are something else.</exception>
    public void Restore(ReadOnlySpan<byte> state, bool wasByTime)
    {
        var reader = new BinaryFormReader(state.IsEmpty ? new byte[(2 * sizeof(long)) + (4 * sizeof(int))] : state);
        _reviewFrom = reader.ReadInt64();
        Book.Read(ref reader);
        (_links, _replayed, _recent) = (new(_maxLinks, _isByTime), new(_maxLinks, _isByTime), new(_maxStepBytes, _isByTime));
        _links.Read(ref reader, wasByTime);
        if (!wasByTime) (_isByTime ? _links : _replayed).Read(ref reader, hasAgreedTimes: false);
        for (var left = reader.ReadCount(1); left > 0; left--)
        {
            var step = AttackStep.Read(ref reader);
            step.Revised = wasByTime ? reader.ReadInt64() : step.Last;
            _recent.Add(step);
            _recent.SetIncident(step, Book.IncidentOf(step.Id) ?? throw new FormatException("An alarm has no incident."));
        }
    }

    private static IncidentAlarm Summarize(Alarm alarm) => new(
        "", alarm.RuleId, "", alarm.Severity, alarm.Key.RemoveAll(field => Entity.Of(field) is null), alarm.First, alarm.Last, 0);

    private AttackStep Remember(Alarm alarm, RaisingEvent raising, out ImmutableArray<EntityLink> links)
    {
        var step = new AttackStep(_recent.All.Max?.Number + 1 ?? 1, Summarize(alarm), alarm.Id, raising, alarm.Replayed, alarm.Stream.Edge);
        (step.Ties, links) = TiesOf(step);
        step.Revised = Now;
        if (_recent.Add(step) is > 0 and var evicted) Dropped("alarms", evicted);
        return step;
    }

    // An alarm can be tied through more links than it lists.
    private void DropTies(HashSet<string> entities)
    {
        foreach (var step in entities.SelectMany(_recent.About).Distinct().OrderBy(step => step.Number).ToList())
        {
            var remaining = TiesOf(step).Ties.Select(tie => tie.Name.Key).ToHashSet();
            var ties = step.Ties.RemoveAll(tie => entities.Contains(tie.Name.Key) && !remaining.Contains(tie.Name.Key));
            _recent.SetTies(step, ties);
        }
    }

    private void Review(AttackStep step, bool isWider = false)
    {
        var (ties, links) = TiesOf(step);
        if (links.IsEmpty && !isWider) return;
        if (!step.IsInFlood) Linked(step.Id, links);
        if (ties.All(tie => tie.Reach == TieReach.None || step.Ties.Any(known => known.Name == tie.Name))) return;
        _recent.SetTies(step, ties);
        new IncidentJoiner(Book, _recent, Changed, Dropped).Join(step);
    }

    private (ImmutableArray<Tie> Ties, ImmutableArray<EntityLink> Links) TiesOf(AttackStep step)
    {
        var live = Find(_links);
        var all = step.IsReplayed && !_isByTime ? Find(_links, _replayed) : live;
        return (
            [.. all.Ties.Distinct().Select(tie => tie with { IsReplayed = !live.Ties.Exists(one => one.Name.Key == tie.Name.Key) })],
            [.. all.Links.Distinct().Take(LinksMax)]);

        StepTies Find(params LinkTable[] tables) =>
            new StepTies(step, new(_declared(), tables, step.Alarm.Last, step.Edge), _recent).Find();
    }
}
