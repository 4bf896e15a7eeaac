using System.Buffers;
using System.Buffers.Binary;
using Massif.Reb.Protocol;

namespace Massif.Replicated;

/// <summary>How far edges have come in the cut under way, by their promises and by the batches of shared edges.</summary>
/// <remarks>Without it, a tenant would wait for a shared edge that is busy with the events of others.</remarks>
internal sealed class CutWatermarks
{
    private const int EntryBytes = sizeof(ushort) + sizeof(byte) + sizeof(ulong) + sizeof(long);

    private readonly SortedDictionary<StreamIncarnation, long> _times = new(IncarnationComparer.Instance);

    public void Add(StreamIncarnation key, long time) => _times[key] = Math.Max(time, _times.GetValueOrDefault(key, long.MinValue));

    public void Clear() => _times.Clear();

    /// <summary>Tells a tenant about the edges that may send its events.</summary>
    public void PassTo(TenantState tenant)
    {
        foreach (var (key, time) in _times)
            if (tenant.SourceEdges.Contains(key.Stream.Source)) tenant.Correlation.AdvanceWatermark(key, time);
    }

    public void Write(IBufferWriter<byte> destination)
    {
        foreach (var (key, time) in _times)
        {
            var entry = destination.GetSpan(EntryBytes);
            BinaryPrimitives.WriteUInt16LittleEndian(entry, key.Stream.Source);
            entry[2] = (byte)key.Stream.Class;
            BinaryPrimitives.WriteUInt64LittleEndian(entry[3..], key.Number);
            BinaryPrimitives.WriteInt64LittleEndian(entry[11..], time);
            destination.Advance(EntryBytes);
        }
    }

    public void Read(ReadOnlySpan<byte> state)
    {
        for (Clear(); !state.IsEmpty; state = state[EntryBytes..])
        {
            var stream = new StreamId(BinaryPrimitives.ReadUInt16LittleEndian(state), (StreamClass)state[2]);
            Add(new(stream, BinaryPrimitives.ReadUInt64LittleEndian(state[3..])), BinaryPrimitives.ReadInt64LittleEndian(state[11..]));
        }
    }
}
