using System.Buffers;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>What is remembered of a counted alarm, so that the alarm of the counting rule can list the original events.</summary>
/// <param name="Id">A hash of the alarm's ID and the other properties, so that equal IDs mean equal evidence.</param>
/// <param name="First">The time of the alarm's first event.</param>
/// <param name="Edges">The edges of its events.</param>
/// <param name="Channels">The channels of its events.</param>
/// <param name="Events">The latest events that it lists.</param>
/// <param name="EventsOmitted">How many others it has.</param>
internal sealed record AlarmEvidence(
    UInt128 Id,
    long First,
    ImmutableArray<string> Edges,
    ImmutableArray<string> Channels,
    ImmutableArray<EventId> Events,
    int EventsOmitted)
{
    /// <summary>Most events that are remembered.</summary>
    public const int EventsMax = 16;

    /// <summary>What a counted alarm adds to <see cref="KeyTable.Bytes"/>. Eviction depends on it, so it is fixed.</summary>
    public const int Bytes = 1_024;

    private const int OmittedMax = ushort.MaxValue; // So that the sum over a window fits in an int.

    /// <summary>Returns the evidence of the first revision of an alarm.</summary>
    public static AlarmEvidence Of(Alarm alarm)
    {
        var earlier = Math.Max(0, alarm.Events.Length - EventsMax);
        var omitted = Math.Min(alarm.EventsOmitted + earlier, OmittedMax);
        var evidence = new AlarmEvidence(alarm.Id.Value, alarm.First, alarm.Edges, alarm.Channels, alarm.Events[earlier..], omitted);
        var bytes = new ArrayBufferWriter<byte>();
        evidence.Write(bytes);
        return evidence with { Id = AlarmId.Read(SHA256.HashData(bytes.WrittenSpan)).Value };
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    /// <exception cref="FormatException">The bytes are something else.</exception>
    public static AlarmEvidence Read(ref BinaryFormReader reader)
    {
        var (id, first) = (new UInt128(reader.ReadUInt64(), reader.ReadUInt64()), reader.ReadInt64());
        var (edges, channels) = (reader.ReadTexts(), reader.ReadTexts());
        return new(id, first, edges, channels, Alarm.ReadEvents(ref reader, edges), reader.ReadInt32());
    }

    /// <summary>Writes the binary form.</summary>
    public void Write(IBufferWriter<byte> destination)
    {
        destination.WriteUInt64((ulong)(Id >> 64));
        destination.WriteUInt64((ulong)Id);
        destination.WriteInt64(First);
        destination.WriteTexts(Edges);
        destination.WriteTexts(Channels);
        Alarm.WriteEvents(destination, Events, Edges);
        destination.WriteInt32(EventsOmitted);
    }
}
