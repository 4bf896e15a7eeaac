using System.Buffers;
using System.Buffers.Binary;
using Massif.Analysis.Inventory;
using Massif.Reb.Kernel;

namespace Massif.Replicated.Scans;

/// <summary>The scan inventory as replicated state.</summary>
public sealed class AgreedScans : IOrderedApplication
{
    /// <summary>Gets the inventory.</summary>
    public ScanTable Table { get; internal set; } = ScanTable.Empty;

    /// <summary>Gets the number of the last change in the history; 0 if there is none.</summary>
    public long Revision { get; internal set; }

    /// <inheritdoc />
    public string Name => "scans";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    /// <remarks>The kernel would copy the whole state to find out whether it is empty.</remarks>
    public bool IsStoredWhenEmpty => Revision > 0;

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        if (Revision == 0) return;
        BinaryPrimitives.WriteInt64LittleEndian(destination.GetSpan(sizeof(long)), Revision);
        destination.Advance(sizeof(long));
        foreach (var record in Table.Records) destination.Write(record.Bytes.Span);
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state)
    {
        var table = BinaryPrimitives.TryReadInt64LittleEndian(state, out var revision)
            ? ScanTable.Empty.With(ScanRecord.ReadAll(state[sizeof(long)..].ToArray()), keepsUnused: true)
            : state.IsEmpty ? ScanTable.Empty : null;
        (Table, Revision) = (table ?? throw new FormatException("The scan inventory cannot be read."), revision);
    }
}
