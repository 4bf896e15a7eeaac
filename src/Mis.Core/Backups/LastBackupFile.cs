using System.Globalization;
using Massif.Storage;

namespace Massif.Mis.Core;

/// <summary>Stores the time of the last backup of one kind that an administrator reported to this core. Thread-safe.</summary>
internal sealed class LastBackupFile
{
    // A time that was stored while the clock was far ahead must not pass for a recent backup.
    private static readonly TimeSpan MaxTimeAhead = TimeSpan.FromMinutes(5);

    private readonly Lock _writing = new();
    private readonly string _path;
    private readonly TimeProvider _clock;
    private long _unixSeconds;

    /// <summary>Reads the file. If it is missing or damaged, no backup is known.</summary>
    public LastBackupFile(string dataDirectory, TimeProvider clock, bool isComplete = true)
    {
        _path = Path.Combine(dataDirectory, isComplete ? "last-backup" : "last-incomplete-backup");
        _clock = clock;
        _unixSeconds = Read(_path);
    }

    /// <summary>Gets the time; null if no backup is known.</summary>
    public DateTimeOffset? Time
    {
        get
        {
            var seconds = Volatile.Read(ref _unixSeconds);
            var isKnown = seconds > 0 && seconds <= (_clock.GetUtcNow() + MaxTimeAhead).ToUnixTimeSeconds();
            return isKnown ? DateTimeOffset.FromUnixTimeSeconds(seconds) : null;
        }
    }

    /// <summary>Records a backup durably, unless a later one is known.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public void Record(TimeSpan age)
    {
        lock (_writing)
        {
            var time = _clock.GetUtcNow() - age;
            if (time <= Time) return;
            var seconds = time.ToUnixTimeSeconds();
            AtomicFile.Write(_path, seconds.ToString(CultureInfo.InvariantCulture));
            Volatile.Write(ref _unixSeconds, seconds);
        }
    }

    private static long Read(string path)
    {
        try
        {
            return long.TryParse(File.ReadAllText(path), CultureInfo.InvariantCulture, out var seconds) ? seconds : 0;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return 0;
        }
    }
}
