using System.Buffers;
using System.Runtime.InteropServices;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Writes or reads the cases of one snapshot. Names and origins are written once, and then referred to by number.</summary>
/// <param name="isByTime">Whether it has the form of feature level 5.</param>
internal sealed class InstanceForm(bool isByTime)
{
    private readonly OrderedDictionary<string, string> _names = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<EventOrigin, InstanceOrigin> _origins = [];
    private (InstanceOrigin? Origin, int Number) _last;

    public void Write(IBufferWriter<byte> destination, ProcessState process, ProcessInstance one)
    {
        destination.WriteBytes(one.Key);
        destination.WriteVariable((ulong)one.Number);
        destination.WriteByte((byte)process.Versions.IndexOf(one.Version));
        WriteName(destination, one.Owner);
        destination.WriteByte((byte)one.Marks);
        destination.WriteByte(one.LastActivity);
        destination.WriteInt64(one.First);
        destination.WriteInt64(one.Last);
        destination.WriteInt64(one.Due);
        destination.WriteVariable((ulong)one.Count);
        WriteNumbers(destination, one.Persons);
        WriteNumbers(destination, one.Deadlines);
        WritePredictions(destination, one.Predictions);
        destination.WriteVariable((ulong)(one.Position.Net - ModelPosition.New));
        destination.Write(one.Position.Goals[..one.Model.Goals.Length]);
        foreach (var link in one.Trail) WriteLink(destination, link);
        destination.WriteVariable((ulong)one.Channels.Length);
        foreach (var channel in one.Channels) WriteName(destination, channel);
        WriteEvents(destination, CollectionsMarshal.AsSpan(one.Held));
        if (one.Held is not null) destination.WriteInt64(one.Release);
        if (!isByTime) return;
        destination.WriteVariable((ulong)one.Lag);
        destination.WriteFlag(one.History is not null);
        if (one.History is { } history) WriteHistory(destination, history);
    }

    public ProcessInstance Read(ref BinaryFormReader reader, ProcessState process)
    {
        var (key, number) = (reader.ReadBytes().ToArray(), (long)reader.ReadVariable());
        var version = process.Versions[Below(process.Versions.Count, reader.ReadByte())];
        var model = version.Model;
        var one = new ProcessInstance(key, number, version, ReadName(ref reader))
        {
            Marks = (InstanceMarks)reader.ReadByte(),
            LastActivity = (byte)Below(model.Activities.Length, reader.ReadByte()),
            First = reader.ReadInt64(),
            Last = reader.ReadInt64(),
            Due = reader.ReadInt64(),
            Count = (long)reader.ReadVariable(),
            Persons = ReadNumbers(ref reader, ProcessInstance.PersonsPerActivity * model.Activities.Length),
            Deadlines = ReadNumbers(ref reader, model.Goals.Length),
            Predictions = ReadPredictions(ref reader, model.Goals.Length),
        };
        one.Position.Net = Below(model.Net.Count + 1, reader.ReadVariable()) + ModelPosition.New;
        for (var goal = 0; goal < model.Goals.Length; goal++) one.Position.Goals[goal] = reader.ReadByte();
        foreach (ref var link in one.Trail) link = ReadLink(ref reader);
        for (var left = reader.ReadVariable(); left > 0; left--) one.Channels = one.Channels.Add(ReadName(ref reader));
        for (var left = reader.ReadByte(); left > 0; left--) (one.Held ??= []).Add(ReadEvent(ref reader));
        if (one.Held is not null) one.Release = reader.ReadInt64();
        if (!isByTime) return one;
        one.Lag = (long)reader.ReadVariable();
        if (reader.ReadFlag()) one.History = ReadHistory(ref reader, model);
        return one;
    }

    private static int Below(int limit, ulong value) =>
        value < (ulong)limit ? (int)value : throw new FormatException("A case in the snapshot has a number out of range.");

    private static void WriteNumbers(IBufferWriter<byte> destination, long[] numbers)
    {
        destination.WriteVariable((ulong)numbers.Length);
        foreach (var number in numbers) destination.WriteInt64(number);
    }

    private static long[] ReadNumbers(ref BinaryFormReader reader, int max)
    {
        var numbers = Below(max + 1, reader.ReadVariable()) is > 0 and var count ? new long[count] : [];
        for (var i = 0; i < numbers.Length; i++) numbers[i] = reader.ReadInt64();
        return numbers;
    }

    private static void WritePredictions(IBufferWriter<byte> destination, Prediction[] predictions)
    {
        destination.WriteByte((byte)predictions.Length);
        foreach (var (id, goal, kind, steps, count) in predictions)
        {
            destination.WriteUInt64((ulong)(id.Value >> 64));
            destination.WriteUInt64((ulong)id.Value);
            destination.WriteByte((byte)goal);
            destination.WriteByte((byte)kind);
            destination.WriteInt32(steps);
            destination.WriteInt64(count);
        }
    }

    private static Prediction[] ReadPredictions(ref BinaryFormReader reader, int goals)
    {
        var predictions = reader.ReadByte() is > 0 and var count ? new Prediction[count] : [];
        for (var i = 0; i < predictions.Length; i++)
        {
            var id = new AlarmId(new(reader.ReadUInt64(), reader.ReadUInt64()));
            var (goal, kind) = (reader.ReadByte(), (ProcessFindingKind)reader.ReadByte());
            predictions[i] = new(
                id, kind == ProcessFindingKind.Deviated ? InstanceAlarms.NoGoal : Below(goals, goal), kind,
                reader.ReadInt32(), reader.ReadInt64());
        }

        return predictions;
    }

    private void WriteEvents(IBufferWriter<byte> destination, ReadOnlySpan<InstanceEvent> events)
    {
        destination.WriteByte((byte)events.Length);
        foreach (var item in events)
        {
            WriteLink(destination, item.Link);
            destination.WriteInt64(item.Time);
            destination.WriteInt64(item.Arrived);
            destination.WriteInt64(item.Value);
            destination.WriteVariable(item.Count);
            if (isByTime) destination.WriteFlag(item.IsReplayed);
        }
    }

    private InstanceEvent ReadEvent(ref BinaryFormReader reader) =>
        new(ReadLink(ref reader), reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64(), (uint)reader.ReadVariable())
        {
            IsReplayed = isByTime && reader.ReadFlag(),
        };

    private void WriteHistory(IBufferWriter<byte> destination, InstanceHistory history)
    {
        destination.WriteVariable((ulong)(history.Start - ModelPosition.New));
        destination.WriteInt64(history.From);
        destination.WriteInt64(history.Passed);
        destination.WriteBytes(MemoryMarshal.AsBytes<InstanceMarks>(history.Ended));
        WritePredictions(destination, Array.ConvertAll(history.Findings, past => past.Found));
        foreach (var past in history.Findings)
        {
            destination.WriteInt64(past.Time);
            destination.WriteVariable(past.Place);
            destination.WriteByte(past.Activity);
            destination.WriteInt64(past.Raised);
        }

        WriteEvents(destination, CollectionsMarshal.AsSpan(history.Events));
    }

    private InstanceHistory ReadHistory(ref BinaryFormReader reader, ProcessModel model)
    {
        var history = new InstanceHistory(Below(model.Net.Count + 1, reader.ReadVariable()) + ModelPosition.New, reader.ReadInt64())
        {
            Passed = reader.ReadInt64(),
            Ended = MemoryMarshal.Cast<byte, InstanceMarks>(reader.ReadBytes()).ToArray(),
        };
        foreach (var found in ReadPredictions(ref reader, model.Goals.Length))
        {
            var (time, place) = (reader.ReadInt64(), reader.ReadVariable());
            var activity = (byte)Below(model.Activities.Length, reader.ReadByte());
            history.Findings = [.. history.Findings, new(found, time, place, activity, reader.ReadInt64())];
        }

        for (var left = reader.ReadByte(); left > 0; left--) history.Events.Add(ReadEvent(ref reader));
        return history;
    }

    private void WriteName(IBufferWriter<byte> destination, string name)
    {
        var isNew = _names.TryAdd(name, name, out var number);
        destination.WriteVariable((ulong)number);
        if (isNew) destination.WriteText(name);
    }

    private string ReadName(ref BinaryFormReader reader)
    {
        var number = reader.ReadVariable();
        if (number == (ulong)_names.Count && reader.ReadText() is var name) _names.TryAdd(name, name);
        return _names.GetAt(Below(_names.Count, number)).Value;
    }

    private void WriteLink(IBufferWriter<byte> destination, EventLink link)
    {
        var isNew = link.Origin != _last.Origin && _origins.TryAdd(link.Origin.Value, link.Origin, out _last.Number);
        _last.Origin = link.Origin;
        destination.WriteVariable(link.Place);
        destination.WriteVariable((ulong)_last.Number);
        if (!isNew) return;
        WriteName(destination, link.Origin.Stream.Edge);
        destination.WriteByte(link.Origin.Stream.Class);
        destination.WriteUInt64(link.Origin.Stream.Incarnation);
        WriteName(destination, link.Origin.Value.Channel);
    }

    private EventLink ReadLink(ref BinaryFormReader reader)
    {
        var (place, number) = (reader.ReadVariable(), reader.ReadVariable());
        if (number == (ulong)_origins.Count)
        {
            var origin = new EventOrigin(new(ReadName(ref reader), reader.ReadByte(), reader.ReadUInt64()), ReadName(ref reader));
            _origins.TryAdd(origin, new(origin));
        }

        return new(_origins.GetAt(Below(_origins.Count, number)).Value, place);
    }
}
