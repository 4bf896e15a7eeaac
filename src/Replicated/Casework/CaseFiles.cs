using System.Buffers;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Telemetry;

namespace Massif.Replicated.Casework;

/// <summary>The work that was done under one incident ID. A merged case keeps its parts, so that a split can give them back.</summary>
internal sealed record CasePart(string Id, long Change, CaseFile File);

/// <summary>Stores the cases. Only analysts' decisions create one, so no flood of alarms displaces any.</summary>
/// <param name="counters">Count what is dropped.</param>
/// <param name="hasReserves">Whether the domain has <see cref="Feature.StoreReserves"/>.</param>
/// <param name="tenant">Whose quota scales the limits.</param>
internal sealed class CaseFiles(Counters counters, bool hasReserves, DomainTenant tenant)
    : StoredState("casework", Format, null), IOrderedApplication
{
    public const int MaxBytes = 8 * 1024 * 1024, MaxPartBytes = 512 * 1024;

    private static readonly StateFormat Format = new StateFormat()
        .With<Stored>("change dropped parts")
        .With<CasePart>("id change file")
        .With<CaseFile>("incident alarms entries owner closed omitted")
        .With<CaseAlarm>("id rule title severity key first last count")
        .With<CaseEntry>("time by action text alarm alarms ledger attachments")
        .With<CaseAttachment>("event query since until count first last by_event_time result")
        .With<CaseResult>("columns rows events more");

    private readonly SortedDictionary<string, CasePart> _parts = new(StringComparer.Ordinal);
    private readonly Dictionary<string, SortedSet<string>> _byIncident = [];
    private readonly CaseUsage _usage = new();

    public int ByteLimit { get; } = tenant.Scale(MaxBytes, least: 256 * 1024);

    public int PartByteLimit => Math.Min(MaxPartBytes, ByteLimit / 4);

    public AttachedPeriods Attached { get; } = new();

    public long LastChange { get; private set; }

    public long Dropped { get; private set; }

    public bool IsFull => _usage.Bytes > ByteLimit;

    public IEnumerable<CasePart> Parts => _parts.Values;

    public override bool IsStoredWhenEmpty => LastChange > 0;

    public bool HasRoom(string id, string user) => !IsFullFor(user) && PartHasRoom(id, user);

    public bool IsFullFor(string user) => IsFull && !(hasReserves && _usage.HasReserveFor(user, ByteLimit));

    /// <summary>Returns the part with an ID, which may be empty.</summary>
    public CaseFile Get(string id) => _parts.GetValueOrDefault(id)?.File ?? new(id, [], []);

    public List<CasePart> PartsOf(string incident) => [.. _byIncident.GetValueOrDefault(incident)?.Select(id => _parts[id]) ?? []];

    /// <summary>Returns all parts of an incident as one file. Its own part takes precedence.</summary>
    public CaseFile Join(string incident)
    {
        var files = PartsOf(incident).OrderBy(part => part.Id != incident).Select(part => part.File).ToList();
        return new(
            incident,
            [.. files.SelectMany(file => file.Alarms).DistinctBy(alarm => alarm.Id)],
            [.. files.SelectMany(file => file.Entries).DistinctBy(entry => entry.Ledger).OrderBy(entry => entry.Ledger)],
            files.Find(file => file.Owner is not null)?.Owner,
            files.Count > 0 && files[0].Closed,
            files.Sum(file => file.Omitted));
    }

    public void Put(string id, CaseFile file)
    {
        if (_parts.TryGetValue(id, out var old))
        {
            if (old.File == file) return;
            Remove(old);
        }

        Add(new(id, ++LastChange, file));
        Attached.Set(_parts[id]);
    }

    /// <summary>Makes room, oldest first. An open case with a note or an attachment always stays.</summary>
    public void Trim()
    {
        if (!IsFull) return;
        var spare = (from parts in Parts.GroupBy(part => part.File.Incident)
                     let file = Join(parts.Key)
                     let isPlain = file.Entries.All(entry => entry is { Text: null, Attachments: null })
                     where isPlain || file.Closed
                     orderby parts.Max(part => part.Change)
                     select (Parts: parts, IsRoutine: isPlain || file.Entries.Count == 1, Bytes: parts.Sum(SizeOf))).ToList();
        // Triage in bulk makes thousands of cases, which must not displace investigations.
        var excess = spare.Where(one => one.IsRoutine).Sum(one => one.Bytes) - (ByteLimit / 4);
        var routine = spare.Where(one => one.IsRoutine).TakeWhile(one => (excess -= one.Bytes) >= 0).ToList();
        foreach (var (parts, _, _) in routine.Union(spare).TakeWhile(_ => _usage.Bytes > ByteLimit / 16 * 15))
        {
            if (IsProtected(parts)) continue;
            foreach (var part in parts) Remove(part);
            Dropped++;
            Count("case_evicted");
        }
    }

    public void Count(string reason) => counters.Of($"massif_casework_dropped_total{{reason=\"{reason}\"}}").Add();

    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (LastChange == 0) return;
        Json.Write(destination, new Stored(LastChange, Dropped, [.. Parts.Select(one => new RawJson<CasePart>(Json.ToCachedBytes(one)))]));
    }

    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        var stored = state.IsEmpty ? new(0, 0, []) : json.Read<Stored>(state);
        var parts = stored.Parts.Select(part => json.ReadCached<CasePart>(part.Utf8.Span)).DistinctBy(part => part.Id).ToList();
        Parts.ToList().ForEach(Remove);
        parts.ForEach(Add);
        Attached.Reset(parts);
        (LastChange, Dropped) = (stored.Change, stored.Dropped);
    }

    private long SizeOf(CasePart part) => Json.ToCachedBytes(part).Length;

    private bool PartHasRoom(string id, string user)
    {
        if (!_parts.TryGetValue(id, out var part) || SizeOf(part) < PartByteLimit) return true;
        return hasReserves && UsageOf([part]).HasReserveFor(user, PartByteLimit);
    }

    /// <summary>The user who fills the store displaces no work of others, as long as half of the reserve is left for new notes.</summary>
    private bool IsProtected(IEnumerable<CasePart> parts) =>
        hasReserves && _usage.Bytes < ByteLimit + (ByteLimit / 8)
        && _usage.FindMajority() is { } majority && UsageOf(parts).FindMajority() != majority;

    private CaseUsage UsageOf(IEnumerable<CasePart> parts)
    {
        var usage = new CaseUsage();
        foreach (var part in parts) Charge(usage, part, sign: 1);
        return usage;
    }

    /// <summary>Charges each entry to its author, and the copies of alarms to the author of the note that keeps the part stored.</summary>
    private void Charge(CaseUsage usage, CasePart part, int sign)
    {
        var entries = hasReserves ? part.File.Entries : [];
        var rest = SizeOf(part);
        foreach (var entry in entries)
        {
            var bytes = Json.ToCachedBytes(entry).Length;
            usage.Add(entry.By, sign * bytes);
            rest -= bytes;
        }

        var first = entries.OrderBy(entry => entry is { Text: null, Attachments: null }).FirstOrDefault();
        usage.Add(first?.By ?? "", sign * rest);
    }

    private void Add(CasePart part)
    {
        _parts.Add(part.Id, part);
        _byIncident.TryAdd(part.File.Incident, new(StringComparer.Ordinal));
        _byIncident[part.File.Incident].Add(part.Id);
        Charge(_usage, part, sign: 1);
    }

    private void Remove(CasePart part)
    {
        _parts.Remove(part.Id);
        _byIncident[part.File.Incident].Remove(part.Id);
        if (_byIncident[part.File.Incident].Count == 0) _byIncident.Remove(part.File.Incident);
        Charge(_usage, part, sign: -1);
    }

    private sealed record Stored(long Change, long Dropped, IReadOnlyList<RawJson<CasePart>> Parts);
}
