using System.Buffers;
using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Creates the revisions of alarms.</summary>
internal static class AlarmMaker
{
    /// <summary>Returns the first revision, of the events of a window. A serial number above 0 becomes part of its ID.</summary>
    public static Alarm Make(
        KeyTable table,
        ReadOnlySpan<byte> key,
        ReadOnlySpan<Occurrence> window,
        StreamTable streams,
        int eventsMax,
        AlarmTiming timing = default,
        long serial = 0)
    {
        var (events, omitted) = EventsOf(table.Rule, window, streams, eventsMax);
        return new(table.Rule, key)
        {
            Id = IdOf(table.Rule.Definition, key, window, streams, serial),
            Closes = window[^1].Time + table.Rule.CloseNanoseconds,
            Stream = streams[window[^1].Stream].Stream,
            Edges = NamesOf(window, streams, static origin => origin.Stream.Edge, static evidence => evidence.Edges),
            Channels = NamesOf(window, streams, static origin => origin.Channel, static evidence => evidence.Channels),
            Replayed = table.Edge is not null || AreReplayed(window),
            Timing = timing,
            First = FirstOf(window, streams),
            Last = window[^1].Time,
            Count = table.Rule.SumOf(window).Count,
            EventsOmitted = omitted,
            Events = events,
        };
    }

    /// <summary>Returns the next revision, with the events since the last one.</summary>
    public static Alarm Revise(OpenAlarm alarm, StreamTable streams)
    {
        var rule = alarm.Table.Rule;
        var (events, omitted) = EventsOf(rule, CollectionsMarshal.AsSpan(alarm.Events), streams, int.MaxValue);
        return new(rule, alarm.Key)
        {
            Id = alarm.Id,
            Revision = ++alarm.Revision,
            Closes = alarm.Latest.Time + rule.CloseNanoseconds,
            Stream = streams[alarm.Latest.Stream].Stream,
            Edges = alarm.Edges,
            Channels = alarm.Channels,
            Replayed = alarm.IsReplayed,
            Timing = alarm.Timing,
            First = alarm.First,
            Last = alarm.Latest.Time,
            Count = alarm.Count,
            EventsOmitted = int.CreateSaturating((long)alarm.EventsOmitted + omitted),
            Events = events,
        };
    }

    private static ImmutableArray<string> NamesOf(
        ReadOnlySpan<Occurrence> items,
        StreamTable streams,
        Func<EventOrigin, string> name,
        Func<AlarmEvidence, ImmutableArray<string>> namesOfAlarm)
    {
        var names = new SortedSet<string>(StringComparer.Ordinal);
        foreach (ref readonly var item in items)
        {
            if (streams.EvidenceOf(item.Stream) is { } evidence) names.UnionWith(namesOfAlarm(evidence));
            else names.Add(name(streams[item.Stream]));
        }

        return [.. names];
    }

    private static bool AreReplayed(ReadOnlySpan<Occurrence> window)
    {
        foreach (ref readonly var item in window)
            if (!item.IsReplayed) return false;
        return true;
    }

    /// <summary>Returns the time of the first event of a window, or of the alarms that it counts.</summary>
    public static long FirstOf(ReadOnlySpan<Occurrence> window, StreamTable streams)
    {
        var first = window[0].Time;
        foreach (ref readonly var item in window) first = Math.Min(first, streams.EvidenceOf(item.Stream)?.First ?? first);
        return first;
    }

    /// <summary>Returns the events to list, and how many others there are. A counted alarm stands for its events.</summary>
    private static (ImmutableArray<EventId> Events, int Omitted) EventsOf(
        Rule rule, ReadOnlySpan<Occurrence> items, StreamTable streams, int eventsMax)
    {
        if (rule.Kind is RuleKind.Distinct or RuleKind.FirstSeen && !rule.CountsAlarms) items = WithoutFurtherItems(items);
        if (!rule.CountsAlarms)
            return (EventsOf(items[..Math.Min(items.Length, eventsMax)], streams), Math.Max(0, items.Length - eventsMax));
        var (events, omitted) = (new List<EventId>(), 0);
        foreach (ref readonly var item in items)
        {
            var evidence = streams.EvidenceOf(item.Stream);
            events.AddRange(evidence?.Events ?? EventsOf([item], streams));
            omitted += evidence?.EventsOmitted ?? 0;
        }

        events = [.. events.Distinct()]; // One event can be in the alarms of several rules.
        return ([.. events.Take(eventsMax)], omitted + Math.Max(0, events.Count - eventsMax));
    }

    // An event occurs once for each item of its array.
    private static Occurrence[] WithoutFurtherItems(ReadOnlySpan<Occurrence> items) =>
        [.. items.ToArray().DistinctBy(item => (item.Stream, item.Seq, item.Index))];

    private static ImmutableArray<EventId> EventsOf(ReadOnlySpan<Occurrence> items, StreamTable streams)
    {
        var events = ImmutableArray.CreateBuilder<EventId>(items.Length);
        foreach (ref readonly var item in items)
        {
            var stream = streams[item.Stream].Stream;
            events.Add(new(stream.Edge, stream.Incarnation, item.Seq, item.Index));
        }

        return events.MoveToImmutable();
    }

    // The id covers every event of the window, including those that the alarm does not list.
    private static AlarmId IdOf(
        RuleDefinition rule, ReadOnlySpan<byte> key, ReadOnlySpan<Occurrence> window, StreamTable streams, long serial)
    {
        var bytes = new ArrayBufferWriter<byte>();
        bytes.WriteText(rule.Id);
        bytes.WriteInt32(rule.Version);
        bytes.WriteBytes(key);
        bytes.WriteInt32(window.Length);
        foreach (ref readonly var item in window)
        {
            var stream = streams[item.Stream].Stream;
            bytes.WriteText(stream.Edge);
            bytes.WriteByte(stream.Class);
            bytes.WriteUInt64(stream.Incarnation);
            bytes.WriteUInt64(item.Seq);
            bytes.WriteInt32(item.Index);
            streams.EvidenceOf(item.Stream)?.Write(bytes);
        }

        if (serial > 0) bytes.WriteInt64(serial);
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(bytes.WrittenSpan, hash);
        return AlarmId.Read(hash);
    }
}
