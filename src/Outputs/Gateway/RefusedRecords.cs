using System.Buffers;
using Massif.Outputs.Destinations.Files;
using Massif.Storage;

namespace Massif.Outputs.Gateway;

/// <summary>The records that a destination refused for good, in a file at the gateway: one a line, with the reason.</summary>
/// <remarks>
/// It has at most 64 MiB; beyond that only the number of refused records grows. While the file cannot be written, records wait in memory:
/// the destination has taken the rest of their block, so the block must not come again.
/// </remarks>
/// <param name="directory">The directory of the file.</param>
/// <param name="output">Name of the output.</param>
internal sealed class RefusedRecords(string directory, string output)
{
    /// <summary>Size limit of the file in bytes.</summary>
    public const long BytesMax = 64 * 1024 * 1024;

    /// <summary>Most bytes that wait in memory while the file cannot be written.</summary>
    public const int WaitingBytesMax = 8 * 1024 * 1024;

    private const int StepBytes = 1024 * 1024;

    private readonly string _path = Path.Combine(directory, $"{output}.refused.jsonl");
    private readonly string _retrying = Path.Combine(directory, $"{output}.retrying.jsonl");
    private readonly ArrayBufferWriter<byte> _line = new();
    private ArrayBufferWriter<byte> _waiting = new(); // Whole lines.
    private int _waitingRecords;

    /// <summary>Gets whether records wait for the file.</summary>
    public bool HasWaiting => _waitingRecords > 0;

    /// <summary>Gets how many records are in no file, because it was full or could not be written for too long.</summary>
    public long Lost { get; private set; }

    /// <summary>Adds records and makes them durable.</summary>
    /// <returns>Why that is not possible now; null if nothing is wrong.</returns>
    public string? Add(IReadOnlyList<OutputRecord> records, IReadOnlyList<RefusedRecord> refused, DateTimeOffset now) =>
        Add(refused.Select(one =>
        {
            _line.ResetWrittenCount();
            RejectionLine.Write(_line, records[one.Index], one.Reason, now);
            return _line.WrittenSpan.ToArray();
        }));

    /// <summary>Adds the lines of records and makes them durable.</summary>
    /// <returns>Why that is not possible now; null if nothing is wrong.</returns>
    public string? Add(IEnumerable<byte[]> lines)
    {
        var isBroken = false;
        foreach (var line in lines)
        {
            if (_waiting.WrittenCount + line.Length > StepBytes && !isBroken) isBroken = Store() is not null;
            if (_waiting.WrittenCount + line.Length > WaitingBytesMax)
            {
                Lost++;
                continue;
            }

            _waiting.Write(line);
            _waitingRecords++;
        }

        return Store();
    }

    /// <summary>Removes a line if it is the last one in the file, and returns whether it was.</summary>
    public bool RemoveLast(ReadOnlySpan<byte> line)
    {
        if (Store() is not null) return false;
        try
        {
            using (var file = File.OpenHandle(_path, FileMode.Open, FileAccess.ReadWrite))
            {
                var (start, last) = (RandomAccess.GetLength(file) - line.Length, new byte[line.Length]);
                if (start < 0 || RandomAccess.Read(file, last, start) < last.Length || !line.SequenceEqual(last)) return false;
                RandomAccess.SetLength(file, start);
                if (start > 0) return true;
            }

            File.Delete(_path);
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return false; // The record stays listed, so a retry by the operator may deliver it twice.
        }
    }

    /// <summary>Writes what waits to the file.</summary>
    /// <returns>Why that is not possible now; null if nothing is wrong.</returns>
    public string? Store()
    {
        if (!HasWaiting) return null;
        try
        {
            if (!Append()) Lost += _waitingRecords;
            (_waiting, _waitingRecords) = (new(), 0);
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            var lost = Lost == 0 ? "" : $"{Lost} rejected records were lost: ";
            return $"{lost}cannot write the file of rejected records: {failure.Message}";
        }
    }

    /// <summary>Sets the file aside, so that its records can be sent again. Those refused again follow in a new one.</summary>
    public void BeginRetry()
    {
        if (!File.Exists(_path) || File.Exists(_retrying)) return; // What an earlier retry has left comes first.
        File.Move(_path, _retrying);
        DirectoryEntries.Sync(directory);
    }

    /// <summary>Returns the records that were set aside and not yet all sent, also by an earlier run of the gateway.</summary>
    public IReadOnlyList<OutputRecord> ReadRetried()
    {
        if (!File.Exists(_retrying)) return [];
        var records = new List<OutputRecord>();
        var known = new HashSet<string>(); // A retry that was broken off can have added a record for a second time.
        foreach (var line in File.ReadLines(_retrying))
            if (RejectionLine.Read(line) is var (record, _) && known.Add(record.Id.ToString())) records.Add(record);
        return records;
    }

    /// <summary>Deletes what was set aside: the destination has taken it, or refused it again.</summary>
    public void EndRetry() => File.Delete(_retrying);

    /// <summary>Appends the lines that wait. Returns false if the file is full.</summary>
    private bool Append()
    {
        Directory.CreateDirectory(directory);
        using var file = new FileStream(_path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read, bufferSize: 0);
        var end = RepeatedRecords.LengthOfLines(file.SafeFileHandle);
        if (end > BytesMax) return false;
        file.SetLength(end); // A crash can have left a part of a line.
        file.Position = end;
        try
        {
            file.Write(_waiting.WrittenSpan);
            file.Sync();
            return true;
        }
        catch (IOException)
        {
            file.SetLength(end); // The same lines come again.
            throw;
        }
    }
}
