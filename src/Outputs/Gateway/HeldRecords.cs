using System.Buffers;
using System.Text;
using Massif.Outputs.Destinations.Files;
using Massif.Storage;

namespace Massif.Outputs.Gateway;

/// <summary>A record that is held.</summary>
/// <param name="Record">The record, with its own copy of the bytes.</param>
/// <param name="Line">Its <see cref="RejectionLine"/>.</param>
internal sealed record HeldRecord(OutputRecord Record, byte[] Line);

/// <summary>
/// The records that a destination has rejected since it last accepted one. Either they or the destination may be at fault, so they are
/// held, in memory and in a file, until an accepted record settles the question.
/// </summary>
/// <param name="directory">The directory of the file.</param>
/// <param name="output">Name of the output.</param>
internal sealed class HeldRecords(string directory, string output)
{
    /// <summary>The file size from which no further block is held.</summary>
    public const int BytesMax = 16 * 1024 * 1024;

    private readonly string _path = Path.Combine(directory, $"{output}.held.jsonl");
    private readonly List<HeldRecord> _records = [];
    private readonly HashSet<string> _ids = []; // A block is delivered again if the gateway stops before it saves its position.
    private long _bytes;

    /// <summary>Gets the records, oldest first.</summary>
    public IReadOnlyList<HeldRecord> All => _records;

    /// <summary>Gets the reason of the latest rejection.</summary>
    public string Reason { get; private set; } = "";

    /// <summary>Gets whether there is no room for another block.</summary>
    public bool IsFull => _bytes >= BytesMax;

    /// <summary>Reads what an earlier run has held.</summary>
    public void Load()
    {
        if (!File.Exists(_path)) return;
        foreach (var line in File.ReadLines(_path))
        {
            if (RejectionLine.Read(line) is not var (record, reason)) continue;
            Remember(new(record, Encoding.UTF8.GetBytes(line + "\n")));
            Reason = reason;
        }
    }

    /// <summary>Returns whether a record is held.</summary>
    public bool Contains(RecordId id) => _ids.Contains(id.ToString());

    /// <summary>Holds records durably. If that fails, none of them is held.</summary>
    public void Add(IReadOnlyList<OutputRecord> records, IEnumerable<RefusedRecord> rejected, DateTimeOffset now)
    {
        var added = new List<HeldRecord>();
        var line = new ArrayBufferWriter<byte>();
        foreach (var (index, reason) in rejected.OrderBy(one => one.Index))
        {
            line.ResetWrittenCount();
            RejectionLine.Write(line, records[index], reason, now);
            added.Add(new(records[index] with { Bytes = records[index].Bytes.ToArray() }, line.WrittenSpan.ToArray()));
            Reason = reason;
        }

        Append(added);
        DirectoryEntries.Sync(directory);
        foreach (var record in added) Remember(record);
    }

    /// <summary>Stops holding a range of records, because they are delivered or stored elsewhere.</summary>
    public void Remove(int index, int count)
    {
        List<HeldRecord> rest = [.. _records.Take(index), .. _records.Skip(index + count)];
        if (rest.Count == 0)
        {
            File.Delete(_path);
            DirectoryEntries.Sync(directory);
        }
        else
        {
            AtomicFile.Write(_path, file => rest.ForEach(record => file.Write(record.Line)));
        }

        _records.Clear();
        _ids.Clear();
        _bytes = 0;
        foreach (var record in rest) Remember(record);
    }

    private void Remember(HeldRecord record)
    {
        if (!_ids.Add(record.Record.Id.ToString())) return;
        _records.Add(record);
        _bytes += record.Line.Length;
    }

    private void Append(List<HeldRecord> records)
    {
        Directory.CreateDirectory(directory);
        using var file = new FileStream(_path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read);
        var end = RepeatedRecords.LengthOfLines(file.SafeFileHandle);
        file.SetLength(end); // A crash can leave part of a line.
        file.Position = end;
        foreach (var record in records) file.Write(record.Line);
        file.Sync();
    }
}
