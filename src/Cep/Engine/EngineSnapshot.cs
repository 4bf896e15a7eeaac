using System.Buffers;
using System.Runtime.InteropServices;
using Massif.Query;

namespace Massif.Cep;

/// <summary>
/// The whole state of the engine as bytes. Edges and streams are ordered by name, and keys by their first event. The tables of live events
/// come before those of each edge.
/// </summary>
/// <remarks>
/// <code>
/// "MCEP" version:u8
/// edges:i32 { edge:text lastReplayed:i64 taken:i32 { class:u8 incarnation:u64 lastSeq:u64 } }
/// streams:i32 { edge:i32 class:u8 incarnation:u64 channel:text, in version 9 also isAlarm:u8 [evidence] }
/// tables:i32 { rule:32 bytes edge:i32, -1 for live events
///   keys:i32 { name:bytes learnsUntil:i64 events:i32 { time stream seq index count value } } }
/// alarms:i32 { rule:32 bytes edge:i32 key:bytes id:16 bytes revision:i32 first:i64 raised:i64 edges:texts
///   channels:texts count:i64 told:i64 due:i64 omitted:i32 events:i32 { as above, the latest one first } }
/// </code>
/// Edges and streams are referred to by their index in the lists above. A stream is listed for each channel with events in a window. The
/// six numbers of an event have variable length. Time and seq are differences from the previous event, and value is one from count. A busy
/// key has thousands of events, and replicas write this state every few hundred batches. Version 9 is written only if
/// a rule counts alarms; each counted alarm is then listed as a stream, with its <see cref="AlarmEvidence"/>.
/// Version 10 is written only if a process has had an event: version 8 or 9 with its version byte, then <see cref="ProcessSnapshot"/>.
/// From feature level 5 on, the byte 11 precedes those versions. An event then also has 2 * delay + isReplayed, and an alarm ends with
/// isReplayed:u8 late:i64 withdrawal:u8 trigger:i64 seq:u64 index:i32. The alarms are followed by serial:i64.
/// Such an engine merges the replay tables of an earlier state into the live ones.
/// Only typed rules have fractions: a value is a packed <see cref="Amount"/>, and a negated revision announces fraction:i64 after count.
/// </remarks>
internal static class EngineSnapshot
{
    private const byte Version = 8, WithEvidence = 9, WithProcesses = 10, ByTime = 11;
    internal const int LiveEvents = -1;
    private const int ItemBytesMax = 7 * BinaryForm.VariableBytesMax;

    private static ReadOnlySpan<byte> Magic => "MCEP"u8;

    public static void Write(IBufferWriter<byte> destination, RuleSet rules, EngineState state)
    {
        destination.Write(Magic);
        if (state.IsByTime) destination.WriteByte(ByTime);
        if (state.Instances.Processes.Count > 0) destination.WriteByte(WithProcesses);
        destination.WriteByte(rules.HaveChains ? WithEvidence : Version);
        var edges = state.Edges.OrderBy(edge => edge.Edge, StringComparer.Ordinal).ToArray();
        destination.WriteInt32(edges.Length);
        foreach (var edge in edges) WriteEdge(destination, edge);

        var places = new ItemForm(WriteStreams(destination, state, edges, rules.HaveChains), state.IsByTime);
        destination.WriteInt32(state.Tables.Count());
        WriteTables(destination, rules, LiveEvents, state.Live, places);
        for (var edge = 0; edge < edges.Length; edge++) WriteTables(destination, rules, edge, edges[edge].Replayed, places);
        OpenAlarmsForm.Write(destination, state.Open, edges, places);
        if (state.IsByTime) destination.WriteInt64(state.Serial);
        if (state.Instances.Processes.Count > 0) ProcessSnapshot.Write(destination, state.Instances.Processes, state.IsByTime);
    }

    public static EngineState Read(
        ReadOnlySpan<byte> snapshot, RuleSet rules, CorrelationLimits limits, RuleSet? previous, KeptEdits kept)
    {
        if (snapshot.Length < 5 || !snapshot[..4].SequenceEqual(Magic)) throw new FormatException("This is not a correlation snapshot.");
        var isByTime = snapshot.Length > 5 && snapshot[4] == ByTime;
        if (isByTime) snapshot = snapshot[1..];
        var hasProcesses = snapshot.Length > 5 && snapshot[4] == WithProcesses;
        if (hasProcesses) snapshot = snapshot[1..];
        if (snapshot[4] is not (Version or WithEvidence))
        {
            throw new FormatException(
                $"Unsupported correlation snapshot version {snapshot[4]}; this program reads {Version} to {ByTime}.");
        }

        var reader = new BinaryFormReader(snapshot[5..]);
        var edges = new EdgeState[reader.ReadCount(itemBytes: 16)];
        for (var i = 0; i < edges.Length; i++) edges[i] = ReadEdge(ref reader, rules, limits);
        var channels = new HashSet<string>(StringComparer.Ordinal);
        var streams = new EventOrigin[reader.ReadCount(itemBytes: 17)];
        var evidence = new List<(int Number, AlarmEvidence Evidence)>();
        for (var i = 0; i < streams.Length; i++)
        {
            var edge = edges[ReadPlace(reader.ReadInt32(), edges.Length)].Edge;
            var stream = new SourceStream(edge, reader.ReadByte(), reader.ReadUInt64());
            var channel = reader.ReadText();
            if (!channels.Add(channel)) channels.TryGetValue(channel, out channel!); // One text for all.
            streams[i] = new(stream, channel);
            if (snapshot[4] == WithEvidence && reader.ReadByte() != 0) evidence.Add((i, AlarmEvidence.Read(ref reader)));
        }

        var edited = new EditedRules(rules, previous, kept);
        var state = new EngineState(rules, limits, new(streams), edges);
        foreach (var (number, one) in evidence) state.Streams.SetEvidence(number, one);
        for (var tables = reader.ReadCount(itemBytes: 44); tables > 0; tables--)
        {
            var heir = edited.Find(reader.ReadBytes());
            var edge = reader.ReadInt32();
            var replaying = edge == LiveEvents ? null : edges[ReadPlace(edge, edges.Length)];
            var table = heir is null ? null : state.TableOf(heir.Rule, state.IsByTime ? null : replaying);
            var source = new ItemSource(streams.Length, isByTime, IsImport: state.IsByTime && replaying is not null);
            ReadKeys(ref reader, table, source, heir?.LearnsLonger ?? 0);
        }

        OpenAlarmsForm.Read(ref reader, edited, state, edges, new(streams.Length, isByTime, IsImport: false));
        if (isByTime) state.Serial = reader.ReadInt64();
        if (hasProcesses) ProcessSnapshot.Read(ref reader, [.. rules.Rules, .. previous?.Rules ?? []], state.Instances.Processes, isByTime);

        return reader.AtEnd ? state : throw new FormatException("There are extra bytes after the snapshot.");
    }

    private static void WriteEdge(IBufferWriter<byte> destination, EdgeState edge)
    {
        destination.WriteText(edge.Edge);
        destination.WriteInt64(edge.LastReplayed);
        destination.WriteInt32(edge.Streams.Count);
        foreach (var progress in edge.Streams)
        {
            destination.WriteByte(progress.Stream.Class);
            destination.WriteUInt64(progress.Stream.Incarnation);
            destination.WriteUInt64(progress.LastSeq);
        }
    }

    private static EdgeState ReadEdge(ref BinaryFormReader reader, RuleSet rules, CorrelationLimits limits)
    {
        var edge = new EdgeState(reader.ReadText(), rules.Rules.Length) { LastReplayed = reader.ReadInt64() };
        for (var left = reader.ReadCount(itemBytes: 17); left > 0; left--)
        {
            var stream = new SourceStream(edge.Edge, reader.ReadByte(), reader.ReadUInt64());
            if (edge.Find(stream) is not null) throw new FormatException("The snapshot has a duplicate stream.");
            edge.PutLast(new(stream) { LastSeq = reader.ReadUInt64() }, limits.StreamsPerEdge);
        }

        return edge;
    }

    /// <summary>Writes the streams and channels of remembered events, and returns the place of each by its number.</summary>
    private static int[] WriteStreams(IBufferWriter<byte> destination, EngineState state, EdgeState[] edges, bool withEvidence)
    {
        var used = state.StreamsInWindows();
        var edgePlaces = edges.Index().ToDictionary(edge => edge.Item.Edge, edge => edge.Index);
        var streams = Enumerable.Range(0, used.Length)
            .Where(number => used[number])
            .Select(number => (Number: number, Edge: edgePlaces[state.Streams[number].Stream.Edge], Origin: state.Streams[number]))
            .GroupBy(entry => (
                entry.Edge,
                entry.Origin.Stream.Class,
                entry.Origin.Stream.Incarnation,
                entry.Origin.Channel,
                Alarm: state.Streams.EvidenceOf(entry.Number)?.Id))
            .OrderBy(group => (group.Key.Edge, group.Key.Class, group.Key.Incarnation))
            .ThenBy(group => group.Key.Channel, StringComparer.Ordinal)
            .ThenBy(group => group.Key.Alarm)
            .ToArray();

        var places = new int[used.Length];
        destination.WriteInt32(streams.Length);
        for (var place = 0; place < streams.Length; place++)
        {
            var (edge, urgency, incarnation, channel, alarm) = streams[place].Key;
            destination.WriteInt32(edge);
            destination.WriteByte(urgency);
            destination.WriteUInt64(incarnation);
            destination.WriteText(channel);
            if (withEvidence) destination.WriteByte(alarm is null ? (byte)0 : (byte)1);
            state.Streams.EvidenceOf(streams[place].First().Number)?.Write(destination);
            foreach (var entry in streams[place]) places[entry.Number] = place;
        }

        return places;
    }

    private static void WriteTables(IBufferWriter<byte> destination, RuleSet rules, int edge, KeyTable?[] tables, ItemForm places)
    {
        for (var rule = 0; rule < tables.Length; rule++)
        {
            if (tables[rule] is not { } table) continue;
            destination.WriteBytes(rules.Rules[rule].Digest.AsSpan());
            destination.WriteInt32(edge);
            WriteKeys(destination, table, places);
        }
    }

    private static void WriteKeys(IBufferWriter<byte> destination, KeyTable table, ItemForm places)
    {
        var writer = new SpanWriter(destination);
        writer.WriteInt32(table.KeyCount);
        for (var key = 0; key < table.KeyCount; key++)
        {
            writer.WriteBytes(table.NameOf(key));
            writer.WriteInt64(table.LearnsUntil(key));
            WriteItems(ref writer, table.ItemsOf(key), places);
        }

        writer.Flush();
    }

    /// <summary>Writes the number of events, and each as its difference from the one before.</summary>
    internal static void WriteItems(IBufferWriter<byte> destination, ReadOnlySpan<Occurrence> items, ItemForm places)
    {
        var writer = new SpanWriter(destination);
        WriteItems(ref writer, items, places);
        writer.Flush();
    }

    private static void WriteItems(ref SpanWriter writer, ReadOnlySpan<Occurrence> items, ItemForm places)
    {
        writer.WriteInt32(items.Length);
        var (time, seq) = (0L, 0L);
        foreach (ref readonly var item in items)
        {
            var bytes = writer.GetSpan(ItemBytesMax);
            var length = BinaryForm.WriteDifference(bytes, item.Time, time);
            length += BinaryForm.WriteVariable(bytes[length..], (uint)places.Streams[item.Stream]);
            length += BinaryForm.WriteDifference(bytes[length..], (long)item.Seq, seq);
            length += BinaryForm.WriteVariable(bytes[length..], (uint)item.Index);
            length += BinaryForm.WriteVariable(bytes[length..], item.Count);
            length += BinaryForm.WriteDifference(bytes[length..], item.Value, item.Count);
            if (places.IsByTime) length += BinaryForm.WriteVariable(bytes[length..], ((ulong)item.Delay << 1) | (item.IsReplayed ? 1U : 0));
            writer.Advance(length);
            (time, seq) = (item.Time, (long)item.Seq);
        }
    }

    private static void ReadKeys(ref BinaryFormReader reader, KeyTable? table, ItemSource source, long learnsLonger)
    {
        var items = new List<Occurrence>();
        for (var keys = reader.ReadCount(itemBytes: 16); keys > 0; keys--)
        {
            var name = reader.ReadBytes();
            var learnsUntil = reader.ReadInt64();
            if (learnsUntil != EventTime.Never) learnsUntil += learnsLonger;
            ReadItems(ref reader, items, source);
            if (source.IsImport && table?.Find(name, KeyHash.Of(name)) >= 0) continue; // Live events take precedence.
            table?.Restore(name, learnsUntil, CollectionsMarshal.AsSpan(items));
        }
    }

    /// <summary>Reads the events of a key or an alarm into an emptied list.</summary>
    internal static void ReadItems(ref BinaryFormReader reader, List<Occurrence> items, ItemSource source)
    {
        items.Clear();
        var item = default(Occurrence);
        for (var left = reader.ReadCount(itemBytes: 6); left > 0; left--)
        {
            item = new(
                reader.ReadDifference(item.Time),
                ReadPlace((long)reader.ReadVariable(), source.Streams),
                (ulong)reader.ReadDifference((long)item.Seq),
                (int)reader.ReadVariable(),
                (uint)reader.ReadVariable(),
                value: 0);
            item = item with { Value = reader.ReadDifference(item.Count) };
            var timing = source.IsByTime ? reader.ReadVariable() : 0;
            items.Add(item with { Delay = (long)(timing >> 1), IsReplayed = source.IsImport || (timing & 1) != 0 });
        }
    }

    /// <summary>Returns an index that was read, if there is something with it.</summary>
    internal static int ReadPlace(long place, int count) =>
        place >= 0 && place < count ? (int)place : throw new FormatException("The snapshot refers to an unknown edge or stream.");
}

/// <summary>How a snapshot writes events.</summary>
/// <param name="Streams">The index of each stream in the snapshot, by its number.</param>
/// <param name="IsByTime">Whether it has the form of feature level 5.</param>
internal readonly record struct ItemForm(int[] Streams, bool IsByTime);

/// <summary>How a snapshot has stored events.</summary>
/// <param name="Streams">The number of its streams.</param>
/// <param name="IsByTime">Whether it has the form of feature level 5.</param>
/// <param name="IsImport">Whether they are from a replay table that is being merged.</param>
internal readonly record struct ItemSource(int Streams, bool IsByTime, bool IsImport);
