using System.Buffers;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The open alarms as a part of <see cref="EngineSnapshot"/>.</summary>
internal static class OpenAlarmsForm
{
    private const int ItemBytes = 32 + 4 + 4 + AlarmId.Length + 4 + 8 + 8 + 8 + 8 + 8 + 4 + 4 + 4 + 4;

    public static void Write(IBufferWriter<byte> destination, OpenAlarms alarms, EdgeState[] edges, ItemForm places)
    {
        var all = alarms.All.ToArray();
        destination.WriteInt32(all.Length);
        foreach (var alarm in all)
        {
            destination.WriteBytes(alarm.Table.Rule.Digest.AsSpan());
            var edge = alarm.Table.Edge is { } name ? Array.FindIndex(edges, one => one.Edge == name) : EngineSnapshot.LiveEvents;
            destination.WriteInt32(edge);
            destination.WriteBytes(alarm.Key);
            alarm.Id.Write(destination.GetSpan(AlarmId.Length));
            destination.Advance(AlarmId.Length);
            var hasFraction = alarm.Total.Fraction > 0;
            destination.WriteInt32(hasFraction ? -alarm.Revision : alarm.Revision);
            destination.WriteInt64(alarm.First);
            destination.WriteInt64(alarm.Raised);
            destination.WriteTexts(alarm.Edges);
            destination.WriteTexts(alarm.Channels);
            destination.WriteInt64(alarm.Total.Whole);
            if (hasFraction) destination.WriteInt64(alarm.Total.Fraction);
            destination.WriteInt64(alarm.CountTold);
            destination.WriteInt64(alarm.Due);
            destination.WriteInt32(alarm.EventsOmitted);
            EngineSnapshot.WriteItems(destination, [alarm.Latest, .. alarm.Events], places);
            if (!places.IsByTime) continue;
            destination.WriteFlag(alarm.IsReplayed);
            alarm.Timing.Write(destination);
            destination.WriteInt64(alarm.Trigger.Time);
            destination.WriteUInt64(alarm.Trigger.Seq);
            destination.WriteInt32(alarm.Trigger.Index);
        }
    }

    public static void Read(ref BinaryFormReader reader, EditedRules edited, EngineState state, EdgeState[] edges, ItemSource source)
    {
        var items = new List<Occurrence>();
        for (var left = reader.ReadCount(ItemBytes); left > 0; left--)
        {
            var heir = edited.Find(reader.ReadBytes());
            var edge = reader.ReadInt32();
            var replaying = edge == EngineSnapshot.LiveEvents ? null : edges[EngineSnapshot.ReadPlace(edge, edges.Length)];
            var (key, id) = (reader.ReadBytes().ToArray(), ReadId(ref reader));
            var (revision, first, raised) = (reader.ReadInt32(), reader.ReadInt64(), reader.ReadInt64());
            var (edgesOfAlarm, channels) = (reader.ReadTexts(), reader.ReadTexts());
            var (total, told) = (new Amount(reader.ReadInt64(), revision < 0 ? reader.ReadInt64() : 0), reader.ReadInt64());
            var (due, omitted) = (reader.ReadInt64(), reader.ReadInt32());
            EngineSnapshot.ReadItems(ref reader, items, source);
            if (items.Count == 0) throw new FormatException("An open alarm has no event.");
            var isReplayed = source.IsByTime ? reader.ReadFlag() : replaying is not null;
            var timing = source.IsByTime ? AlarmTiming.Read(ref reader) : default;
            var trigger = source.IsByTime
                ? new Occurrence(reader.ReadInt64(), stream: 0, reader.ReadUInt64(), reader.ReadInt32(), count: 1, value: 0)
                : new(first, stream: 0, items[0].Seq, items[0].Index, count: 1, value: 0);
            if (heir is null) continue; // The rule was removed, or counts something else.
            if (!heir.KeepsAlarms)
            {
                if (source.IsByTime) Forget(state.Live[heir.Rule], key, first, items[0].Time);
                continue;
            }

            var table = state.TableOf(heir.Rule, state.IsByTime ? null : replaying);
            if (!state.IsByTime && state.Open.Find(table, key) is not null) throw new FormatException("A key has two open alarms.");
            var alarm = new OpenAlarm(table, key, id, edgesOfAlarm, channels)
            {
                Revision = revision < 0 ? -revision : revision,
                First = first,
                Trigger = trigger,
                IsReplayed = isReplayed,
                Timing = timing,
                Raised = raised,
                Latest = items[0],
                Total = total,
                CountTold = told,
                Due = due,
                EventsOmitted = omitted,
            };
            alarm.Events.AddRange(items.Skip(1));
            state.Open.Add(alarm);
        }
    }

    /// <summary>Removes the events of an alarm that an edit of its rule ends, so that they raise no second one.</summary>
    private static void Forget(KeyTable? table, byte[] name, long first, long last)
    {
        if (table?.Find(name, KeyHash.Of(name)) is >= 0 and var key) new KeyHistory(table, key).Forget(first, last);
    }

    private static AlarmId ReadId(ref BinaryFormReader reader)
    {
        var id = new UInt128(0, 0);
        for (var i = 0; i < AlarmId.Length; i++) id = (id << 8) | reader.ReadByte();
        return new(id);
    }
}
