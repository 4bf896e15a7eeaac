using System.Buffers.Binary;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Outputs.Gateway;

/// <summary>Where each output of a gateway stands, on its disk (F5), and the replicas' marks (R17).</summary>
internal sealed class ProgressLog
{
    private const int FileBytes = 256 * 1024;
    private const byte Kind = 1, MarkKind = 2, SortedKind = 3; // That of a sorted output ends with its cursor.
    private const int HeadBytes = 4 + 8 + 8 + 8 + 8 + 4 + 4 + 8;

    // The counts of an output are an entry of their own, which older releases pass over. Outputs have numbers from 1 on.
    private const uint FirstEntryOfCounts = 0x6000_0000;

    private readonly RecordLog _log;
    private readonly SortedDictionary<uint, (ulong Life, OutputProgress Progress)> _outputs = [];
    private readonly SortedDictionary<byte, byte[]> _marks = []; // Each begins with the index of its replica.
    private readonly SortedSet<byte> _unwritten = [];

    /// <summary>Opens the log and reads the last entry of each output.</summary>
    public ProgressLog(IDisk disk)
    {
        _log = RecordLog.Open(disk, "outputs", FileBytes);
        _log.Scan((_, kind, body) =>
        {
            if (kind == MarkKind) _marks[body[0]] = body.ToArray();
            else if (kind == SortedKind) _outputs[BinaryPrimitives.ReadUInt32LittleEndian(body)] = ReadSorted(body);
            else _outputs[BinaryPrimitives.ReadUInt32LittleEndian(body)] = Read(body);
        });
    }

    /// <summary>Returns the last entry of an output; null if there is none.</summary>
    public (ulong Life, OutputProgress Progress)? this[uint output] =>
        _outputs.TryGetValue(output, out var known) ? (known.Life, known.Progress with { Counts = CountsOf(output) }) : null;

    /// <summary>Returns the outputs that stand after a position.</summary>
    public uint[] After(ulong position) => [.. _outputs.Where(one => one.Value.Progress.Through > position).Select(one => one.Key)];

    /// <summary>Returns the mark of a replica; empty if there is none.</summary>
    public ReadOnlySpan<byte> MarkOf(byte replica) => _marks.TryGetValue(replica, out var record) ? record.AsSpan(1) : [];

    /// <summary>Sets the mark of a replica. It is written with the next progress, so a replica cannot cause writes.</summary>
    public void SetMark(byte replica, ReadOnlySpan<byte> mark)
    {
        _marks[replica] = [replica, .. mark];
        _unwritten.Add(replica);
    }

    /// <summary>Appends where an output stands; it counts when the disk has synced.</summary>
    public void Append(uint output, ulong life, OutputProgress progress)
    {
        if (progress.Counts != CountsOf(output) && progress.Counts is var (queued, shortened, gaps))
            Append(FirstEntryOfCounts + output, queued, new(0, shortened, gaps, 0, default));
        _outputs[output] = (life, progress);
        if (_log.NeedsRoll || _log.NewestFile == 0)
        {
            _log.Roll(log =>
            {
                foreach (var (other, (itsLife, its)) in _outputs) log.Append(KindOf(its), Write(other, itsLife, its));
                foreach (var mark in _marks.Values) log.Append(MarkKind, mark);
            });
            while (_log.Files > 2 && _log.DropOldest())
            {
                // Each file has everything.
            }

            return;
        }

        foreach (var replica in _unwritten) _log.Append(MarkKind, _marks[replica]);
        _unwritten.Clear();
        _log.Append(KindOf(progress), Write(output, life, progress));
    }

    private OutputCounts CountsOf(uint output) =>
        output < FirstEntryOfCounts && _outputs.TryGetValue(FirstEntryOfCounts + output, out var entry)
            ? new((uint)entry.Life, (uint)entry.Progress.Records, (uint)entry.Progress.Refused)
            : default;

    private static byte KindOf(OutputProgress progress) => progress.Sorted is null ? Kind : SortedKind;

    private static byte[] Write(uint output, ulong life, OutputProgress progress)
    {
        var bytes = new byte[HeadBytes + progress.Mark.Length];
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, output);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(4), life);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(12), progress.Position);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(20), progress.Records);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(28), progress.Refused);
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(36), progress.Retries);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(40), progress.Revision);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(44), progress.Destination);
        progress.Mark.Span.CopyTo(bytes.AsSpan(HeadBytes));
        return progress.Sorted is { } cursor ? [.. bytes, .. cursor.ToBytes()] : bytes;
    }

    private static (ulong Life, OutputProgress Progress) ReadSorted(ReadOnlySpan<byte> bytes)
    {
        var (life, progress) = Read(bytes[..^SortCursor.Length]);
        return (life, progress with { Sorted = SortCursor.Read(bytes[^SortCursor.Length..]) });
    }

    private static (ulong Life, OutputProgress Progress) Read(ReadOnlySpan<byte> bytes) => (
        BinaryPrimitives.ReadUInt64LittleEndian(bytes[4..]),
        new(
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[12..]),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[20..]),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[28..]),
            BinaryPrimitives.ReadInt32LittleEndian(bytes[36..]),
            bytes[HeadBytes..].ToArray())
        {
            Revision = BinaryPrimitives.ReadUInt32LittleEndian(bytes[40..]),
            Destination = BinaryPrimitives.ReadUInt64LittleEndian(bytes[44..]),
        });
}
