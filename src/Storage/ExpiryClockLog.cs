namespace Massif.Storage;

/// <summary>Stores an <see cref="ExpiryClock"/> on the disk of a host. It becomes durable with the host's next sync.</summary>
public sealed class ExpiryClockLog
{
    private const byte Kind = 1;
    private const int FileBytes = 64 * 1024;

    private readonly IDisk _disk;
    private readonly RecordLog _log;

    /// <summary>Reads the log.</summary>
    /// <param name="disk">The disk.</param>
    /// <param name="name">The name of the log.</param>
    /// <param name="hasData">Whether the store has data from an earlier run. Without any, the history of the clock is dropped.</param>
    public ExpiryClockLog(IDisk disk, string name, bool hasData)
    {
        (_disk, _log) = (disk, RecordLog.Open(disk, name, FileBytes));
        byte[] saved = [];
        if (hasData) _log.Scan((_, _, body) => saved = body.ToArray());
        Clock = new(saved);
    }

    /// <summary>Gets the clock.</summary>
    public ExpiryClock Clock { get; }

    /// <summary>Appends the clock if that is due and the disk works. Returns the number of bytes that need a sync.</summary>
    public int SaveIfDue()
    {
        if (!Clock.NeedsSave || _disk.Error is not null) return 0;
        var length = 0;
        if (_log.NeedsRoll) _log.Roll();
        Clock.Save(bytes =>
        {
            _log.Append(Kind, bytes);
            length = bytes.Length + RecordLog.RecordOverheadBytes;
        });
        _log.DropBefore(_log.NewestFile);
        return length;
    }
}
