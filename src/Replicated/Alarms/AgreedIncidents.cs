using System.Buffers;
using System.Buffers.Binary;
using System.Collections.Immutable;
using Massif.Analysis.Inventory;
using Massif.Cep;
using Massif.Query;
using Massif.Reb.Kernel;
using Massif.Telemetry;

namespace Massif.Replicated.Alarms;

/// <summary>The incidents of the stored alarms, and the links by which they are grouped.</summary>
public sealed class AgreedIncidents : IOrderedApplication
{
    private const byte ByArrival = 1, ByEventTime = 2; // Versions of the state.

    private readonly IncidentGrouper _grouper;
    private readonly AlarmStore _store;
    private readonly Func<Inventory> _inventory;
    private readonly Func<long> _time; // Agreed.

    // Listing an alarm again can evict others, so it waits until the grouper has finished.
    private readonly List<(AlarmId Alarm, ImmutableArray<EntityLink> Links)> _stale = [];
    private bool _isGrouping;
    private (Inventory Of, DeclaredLinks Links)? _declared;
    private long _reviewed;

    internal AgreedIncidents(AlarmStore store, Func<Inventory> inventory, Func<long> time, Counters counters, long maxBytes, bool isByTime)
    {
        (_store, _inventory, _time) = (store, inventory, time);
        Version = isByTime ? ByEventTime : ByArrival;
        _grouper = new(Declared, maxBytes, isByTime)
        {
            Changed = Tell,
            Linked = (alarm, links) => _stale.Add((alarm, links)),
            Dropped = (reason, count) => counters.Of($"massif_incident_links_dropped_total{{reason=\"{reason}\"}}").Add(count),
        };
        store.Removed += _grouper.Forget;
        Book.Moved += (alarm, _) =>
        {
            _stale.Add((alarm, []));
            if (!_isGrouping) Relist();
        };
    }

    /// <summary>Gets the incidents. Clients see a merge or split in the list of alarms.</summary>
    public IncidentBook Book => _grouper.Book;

    /// <inheritdoc />
    public string Name => "incidents";

    /// <inheritdoc />
    public byte Version { get; }

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <summary>Gets whether <see cref="Review"/> has work left for further cuts.</summary>
    internal bool IsReviewing => _grouper.IsReviewing;

    /// <summary>Tells observers about each automatic merge and split.</summary>
    internal event Action<IncidentChange>? Changed;

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        if (_grouper.IsEmpty && _reviewed == 0) return;
        BinaryPrimitives.WriteInt64LittleEndian(destination.GetSpan(sizeof(long)), _reviewed);
        destination.Advance(sizeof(long));
        _grouper.Snapshot(destination);
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state) => Restore(state, Version);

    /// <inheritdoc />
    /// <remarks>The alarms are restored before it. If they have no incidents, the domain has just been upgraded.</remarks>
    public void Restore(ReadOnlySpan<byte> state, byte storedVersion)
    {
        var rest = BinaryPrimitives.TryReadInt64LittleEndian(state, out _reviewed) ? state[sizeof(long)..] : state;
        _grouper.Restore(rest, wasByTime: storedVersion == ByEventTime && !state.IsEmpty);
        if (!state.IsEmpty || _store.Count == 0) return;
        _grouper.Adopt(_store.ReadLatest());
        _store.SetIncidents(Book.IncidentOf);
    }

    /// <summary>Groups some recent alarms again if the assets or scans have changed.</summary>
    internal void Review()
    {
        if (_reviewed != _inventory().Revision) _grouper.BeginReview();
        if (!IsReviewing) return;
        _reviewed = _inventory().Revision;
        BeginGrouping();
        _grouper.Review();
        Relist();
    }

    internal void Learn(BatchMatches matches, string edge, ImmutableArray<string> channels, long latest)
    {
        BeginGrouping();
        _grouper.Learn(matches, edge, channels, latest);
        Relist();
    }

    /// <summary>Returns a revision of a stored alarm with its incident; null if the alarm has none.</summary>
    internal Alarm? Continue(Alarm alarm)
    {
        BeginGrouping();
        _grouper.Revise(alarm);
        if (alarm.Timing.IsWithdrawn && IsVoid(alarm)) _grouper.ForgetEntities(alarm.Id);
        Relist();
        return _store.LatestOf(alarm.Id) is { Incident: { } incident } known ? alarm.In(incident, known.Related, known.Links) : null;
    }

    /// <inheritdoc cref="IncidentGrouper.ForgetEntities"/>
    internal void ForgetEntities(AlarmId alarm) => _grouper.ForgetEntities(alarm);

    /// <inheritdoc cref="IncidentGrouper.EraseLinks"/>
    internal void EraseLinks(Func<EntityLink, bool> isSupplied) => _grouper.EraseLinks(isSupplied);

    internal bool CanWiden(AlarmId alarm) => _grouper.CanWiden(alarm);

    internal void Widen(AlarmId alarm, RaisingEvent next)
    {
        BeginGrouping();
        _grouper.Widen(alarm, next);
        Relist();
    }

    /// <summary>Returns a new alarm with its incident. The caller must store it.</summary>
    internal Alarm Place(Alarm alarm, RaisingEvent raising)
    {
        BeginGrouping();
        alarm = _grouper.Place(alarm, raising);
        Relist();
        return alarm;
    }

    private bool IsVoid(Alarm alarm) =>
        _store.RevisionsOf(alarm.Id).All(one => (alarm.Timing with { LateSeconds = one.Read().Timing.LateSeconds }).IsVoid);

    private void BeginGrouping() => (_grouper.Now, _isGrouping) = (_time(), true);

    private void Tell(IncidentChange change) => Changed?.Invoke(change with { Time = _grouper.Now });

    private void Relist()
    {
        foreach (var (id, found) in _stale)
        {
            if (_store.LatestOf(id) is not { } alarm || Book.IncidentOf(id) is not { } incident) continue;
            var added = found.ExceptBy(alarm.Links.Select(link => (link.Name, link.Address)), link => (link.Name, link.Address));
            var links = alarm.Links.AddRange(added.Take(IncidentGrouper.LinksMax - alarm.Links.Length));
            if (incident != alarm.Incident || links.Length > alarm.Links.Length) _store.Relist(alarm.MovedTo(incident, links));
        }

        _stale.Clear();
        _isGrouping = false;
    }

    private DeclaredLinks Declared()
    {
        var now = _inventory();
        if (_declared is not { } known || known.Of != now) _declared = known = (now, new(now.Assets, now.Scans.ReadNames()));
        return known.Links;
    }

    /// <summary>The assets and scans, with the number of their last change.</summary>
    internal readonly record struct Inventory(Massif.Query.Assets Assets, ScanTable Scans, long Revision);
}
