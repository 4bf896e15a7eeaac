using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>Restores the batches of a table as <see cref="BatchBuilder"/> laid them out. Not thread-safe.</summary>
internal sealed class BatchWriter
{
    private readonly PaddedBuffer _batch = new(), _restored = new();
    private readonly RowBlock _block = new();
    private RestoredEvent[] _events = [];
    private Run[] _runs = [];

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public ReadOnlySpan<byte> Write(ColumnTable table, ShapeList shapes, (int First, int End) events)
    {
        var count = events.End - events.First;
        ByteReader.Require(count is > 0 and <= BatchBuilder.EventsMax);
        using var scope = table.Temporary.Enter();
        ReadOnlySpan<long> order = table.Order.Slice(events.First, count), rows = table.Rows.Slice(events.First, count);
        Restore(shapes, order, rows);
        var headers = new IntegerSet(table.Temporary, count);
        var fieldsLength = 0;
        var shorts = MemoryMarshal.Cast<long, ushort>(table.Temporary.Rent(count).AsSpan())[..(2 * count)];
        Span<long> times = table.Temporary.Rent(2 * count), places = table.Temporary.Rent(count);
        _batch.Length = 0;
        _batch.Append(EventFormat.BatchHead).Clear();
        for (var i = 0; i < order.Length; i++)
        {
            var (shape, row, known) = (shapes[(int)order[i]], (int)rows[i], headers.Count);
            ref readonly var one = ref _events[places[i] = _runs[order[i]].Shift + row];
            (shorts[i], shorts[count + i]) = ((ushort)headers.Add(shape.HeaderKey(row, one.ValuesLength)), (ushort)one.RawLength);
            if (headers.Count > known) AppendHeader(shape, row, one.ValuesLength);
            times[i] = shape.Columns[Template.ObservedColumn].NumberAt(row);
            times[count + i] = shape.Columns[Template.TimeColumn].NumberAt(row);
            fieldsLength += one.FieldsLength;
        }

        _batch.Append(MemoryMarshal.AsBytes(shorts));
        _batch.Append(MemoryMarshal.AsBytes(times));
        var textsAt = _batch.Length + fieldsLength;
        AppendEvents(places);
        var batch = _batch.Span;
        batch[0] = EventFormat.Version;
        BinaryPrimitives.WriteUInt16LittleEndian(batch[EventFormat.BatchCountAt..], (ushort)count);
        BinaryPrimitives.WriteInt32LittleEndian(batch[EventFormat.BatchLengthAt..], batch.Length);
        BinaryPrimitives.WriteUInt16LittleEndian(batch[EventFormat.BatchHeadersAt..], (ushort)headers.Count);
        BinaryPrimitives.WriteInt32LittleEndian(batch[EventFormat.BatchTextsAt..], textsAt);
        return batch;
    }

    // The rows that a shape has in one batch are consecutive.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Restore(ShapeList shapes, ReadOnlySpan<long> order, ReadOnlySpan<long> rows)
    {
        var runs = PaddedBuffer.Resize(ref _runs, shapes.Count);
        var events = PaddedBuffer.Resize(ref _events, order.Length);
        foreach (var shape in order) runs[(int)shape].Left = 0;
        foreach (var shape in order) runs[(int)shape].Left++;
        _restored.Length = 0;
        for (var (i, done) = (0, 0); done < order.Length; i++)
        {
            ref var run = ref runs[(int)order[i]];
            if (run.Left == 0) continue;
            shapes[(int)order[i]].Project(null).Restore((int)rows[i], events.Slice(done, run.Left), _block, _restored);
            (run, done) = (new(0, done - (int)rows[i]), done + run.Left);
        }
    }

    private void AppendHeader(ShapeRows shape, int row, int valuesLength)
    {
        var header = _batch.Append(EventFormat.HeaderLength);
        shape.Template.HeaderBytes.AsSpan().CopyTo(header);
        BinaryPrimitives.WriteUInt16LittleEndian(header[EventFormat.ValuesLengthAt..], (ushort)valuesLength);
        BinaryPrimitives.WriteUInt32LittleEndian(header[EventFormat.ErrorAt..], (uint)shape.Columns[Template.ErrorColumn].NumberAt(row));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AppendEvents(ReadOnlySpan<long> places)
    {
        var at = _batch.Length;
        _batch.Append(_restored.Length);
        var (restored, batch, events) = (_restored.Bytes, _batch.Bytes, _events);
        foreach (var place in places)
        {
            PaddedBuffer.CopyPadded(ref restored[events[place].At], ref batch[at], events[place].FieldsLength);
            at += events[place].FieldsLength;
        }

        foreach (var place in places)
        {
            PaddedBuffer.CopyPadded(ref restored[events[place].At + events[place].FieldsLength], ref batch[at], events[place].RawLength);
            at += events[place].RawLength;
        }
    }

    /// <summary>How many events of a shape are still to be restored, and what turns a row into an index of the restored events.</summary>
    private record struct Run(int Left, int Shift);
}
