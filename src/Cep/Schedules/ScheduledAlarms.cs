using System.Buffers;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Massif.Events;
using Massif.Query;
using Massif.Query.Stages;

namespace Massif.Cep.Schedules;

/// <summary>A revision of an alarm that a row has raised, with the entities of its newest event.</summary>
public sealed record ScheduledAlarm(Alarm Alarm, RaisingEvent Event)
{
    /// <summary>Gets whether it is the first revision with live events of an alarm that replayed events have raised.</summary>
    public bool BecameLive { get; init; }
}

/// <summary>Turns the rows of one rule into alarms. It remembers each key, because the ranges of successive runs overlap.</summary>
/// <remarks>
/// A key's alarm is open while runs return the key, and for <see cref="RuleDefinition.CloseSeconds"/> after that. Only events that no
/// earlier revision has counted revise it, or raise another one after it has closed.
/// </remarks>
public sealed class ScheduledAlarms
{
    /// <summary>The most keys that it remembers: those of several full runs. A forgotten key raises a new alarm.</summary>
    public const int MaxKeys = 4 * RuleSchedule.MaxAlarmRows;

    private const long Second = 1_000_000_000;

    private readonly OrderedDictionary<AlarmId, KnownKey> _keys = []; // By the hash of the key; the least recently returned first.

    /// <summary>Reads what <see cref="ToBytes"/> wrote.</summary>
    /// <exception cref="FormatException">The bytes are something else.</exception>
    public static ScheduledAlarms Read(ReadOnlySpan<byte> bytes)
    {
        var alarms = new ScheduledAlarms();
        var reader = new BinaryFormReader(bytes);
        while (!reader.AtEnd) alarms._keys[reader.ReadId()] = KnownKey.Read(ref reader);
        return alarms;
    }

    /// <summary>Returns the binary form, which is empty without keys.</summary>
    public byte[] ToBytes()
    {
        var bytes = new ArrayBufferWriter<byte>();
        foreach (var (hash, known) in _keys)
        {
            bytes.WriteId(hash);
            known.Write(bytes);
        }

        return bytes.WrittenSpan.ToArray();
    }

    /// <summary>Takes the rows of the next run, and returns the new alarms and revisions.</summary>
    /// <param name="search">The rule.</param>
    /// <param name="result">The rows.</param>
    /// <param name="time">The time of the run, in nanoseconds since 1970 UTC.</param>
    /// <param name="channels">The channels of the domain.</param>
    public IReadOnlyList<ScheduledAlarm> Take(ScheduledSearch search, ScheduledResult result, long time, ImmutableArray<string> channels)
    {
        var run = new Run(search, time, channels);
        var raised = new List<ScheduledAlarm>();
        var returned = new HashSet<AlarmId>();
        foreach (var row in result.Rows)
        {
            var hash = AlarmId.Read(SHA256.HashData(row.Key));
            if (!returned.Add(hash)) continue;
            _keys.Remove(hash, out var known);
            _keys.Add(hash, Next(run, row, known, raised) with { Returned = time, IsCurrent = true });
        }

        // A closed key stays while its events are in range, or they would raise an alarm again when the row comes back.
        var memory = Math.Max(search.Definition.CloseSeconds, search.Schedule.OverSeconds) * Second;
        foreach (var (hash, known) in _keys.Where(one => !returned.Contains(one.Key)).ToList())
        {
            if (time - known.Returned > memory || _keys.Count > MaxKeys) _keys.Remove(hash);
            else _keys[hash] = known with { Returned = Math.Min(known.Returned, time), IsCurrent = false }; // Time can be reset.
        }

        return raised;
    }

    private static KnownKey Next(Run run, ScheduledRow row, KnownKey? known, List<ScheduledAlarm> raised)
    {
        var isOpen = known is not null && (known.IsCurrent || run.Time - known.Returned <= run.Rule.CloseSeconds * Second);
        var events = row.Origin?.Events.RemoveAll(one => one.Place <= known?.Newest) ?? [];
        if (known is not null && events.IsEmpty && (isOpen || row.Origin is not null)) return known;

        // If all listed events are new, others may be too.
        var added = row.Origin is not { } origin ? 1
            : known is null ? origin.Count
            : events.Length < origin.Events.Length ? events.Length
            : Math.Clamp(origin.NewCount, events.Length, Math.Max(origin.Count, events.Length));
        var isReplayed = row.Origin?.IsReplayed == true;
        var before = isOpen
            ? known!
            : new KnownKey { Id = IdOf(run, row.Key), First = row.Origin?.First ?? run.Time, IsReplayed = isReplayed };
        var after = before with
        {
            IsReplayed = before.IsReplayed && isReplayed,
            Revision = before.Revision + 1,
            Count = before.Count + added,
            Newest = events.IsEmpty ? default : events[^1].Place,
            Edges = Union(before.Edges, events.Select(one => one.Id.Edge)),
            Channels = Union(before.Channels, ChannelsOf(row, run)),
        };
        var alarm = ToAlarm(run, row, after, events, added);
        raised.Add(new(alarm, row.Origin?.Newest ?? RaisingEvent.Unknown) { BecameLive = before.IsReplayed && !isReplayed });
        return after;
    }

    private static Alarm ToAlarm(Run run, ScheduledRow row, KnownKey key, ImmutableArray<PlacedEvent> events, long added) =>
        new(run.Rule, run.Search.KeyNames, row.Key)
        {
            Id = key.Id,
            Revision = key.Revision,
            Closes = run.Time + (Math.Max(run.Rule.CloseSeconds, run.Search.Schedule.EverySeconds) * Second),
            Stream = events is [.., { Id: var newest }] ? new(newest.Edge, 0, newest.Incarnation) : new("", 0, 0),
            Edges = key.Edges,
            Channels = key.Channels,
            Replayed = key.IsReplayed,
            First = Math.Min(key.First, row.Origin?.Last ?? run.Time),
            Last = row.Origin?.Last ?? run.Time,
            Count = key.Count,
            Events = [.. events.Select(one => one.Id)],
            EventsOmitted = events.IsEmpty ? 0 : int.CreateSaturating(Math.Max(0, added - events.Length)),
        };

    private static IEnumerable<string> ChannelsOf(ScheduledRow row, Run run)
    {
        // A row without events says something about all channels, so only those who may read them all may see it.
        if (row.Origin is not { } origin) return run.Channels;
        var own = origin.Channels.Select(name => run.Channels.Contains(name) ? name : CorrelationEngine.OtherChannel);
        // Only they may read tables and assets, whose values can be in the key.
        return run.Search.Lookups.IsEmpty && !run.Search.ReadsAssets ? own : own.Concat(run.Channels);
    }

    private static ImmutableArray<string> Union(ImmutableArray<string> names, IEnumerable<string> others) =>
        [.. names.Union(others).Order(StringComparer.Ordinal)];

    private static AlarmId IdOf(Run run, byte[] key)
    {
        var bytes = new ArrayBufferWriter<byte>();
        bytes.WriteText(run.Rule.Id);
        bytes.WriteInt32(run.Rule.Version);
        bytes.WriteBytes(key);
        bytes.WriteInt64(run.Time);
        return AlarmId.Read(SHA256.HashData(bytes.WrittenSpan));
    }

    private sealed record Run(ScheduledSearch Search, long Time, ImmutableArray<string> Channels)
    {
        public RuleDefinition Rule => Search.Definition;
    }

    /// <summary>The latest alarm of a key.</summary>
    private sealed record KnownKey
    {
        public required AlarmId Id { get; init; }

        public required long First { get; init; }

        public required bool IsReplayed { get; init; }

        public int Revision { get; init; }

        public long Count { get; init; }

        /// <summary>Gets the newest event that it has counted.</summary>
        public FeedPlace Newest { get; init; }

        /// <summary>Gets the time of the last run that returned the key.</summary>
        public long Returned { get; init; }

        /// <summary>Gets whether that is the latest run with a result.</summary>
        public bool IsCurrent { get; init; }

        public ImmutableArray<string> Edges { get; init; } = [];

        public ImmutableArray<string> Channels { get; init; } = [];

        public static KnownKey Read(ref BinaryFormReader reader) => new()
        {
            Id = reader.ReadId(),
            First = reader.ReadInt64(),
            IsReplayed = reader.ReadFlag(),
            Revision = reader.ReadInt32(),
            Count = reader.ReadInt64(),
            Newest = new(reader.ReadUInt64(), reader.ReadInt32()),
            Returned = reader.ReadInt64(),
            IsCurrent = reader.ReadFlag(),
            Edges = reader.ReadTexts(),
            Channels = reader.ReadTexts(),
        };

        public void Write(IBufferWriter<byte> bytes)
        {
            bytes.WriteId(Id);
            bytes.WriteInt64(First);
            bytes.WriteFlag(IsReplayed);
            bytes.WriteInt32(Revision);
            bytes.WriteInt64(Count);
            bytes.WriteUInt64(Newest.Position);
            bytes.WriteInt32(Newest.Index);
            bytes.WriteInt64(Returned);
            bytes.WriteFlag(IsCurrent);
            bytes.WriteTexts(Edges);
            bytes.WriteTexts(Channels);
        }
    }
}
