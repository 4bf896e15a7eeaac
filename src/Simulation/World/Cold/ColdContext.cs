namespace Massif.Simulation;

/// <summary>What the parts of one run share: the time, the trace and the directory.</summary>
internal sealed class ColdContext : VirtualTime, IDisposable
{
    public ColdContext(Action<string>? lines)
    {
        Trace = new(this, lines is null ? null : line => lines(WithDate(line)));

        // The trace counts milliseconds, which nobody can read after days.
        string WithDate(string line) => FormattableString.Invariant($"{Time:MM-dd HH:mm} {line.Split("ms ", 2)[1]}");
    }

    public Trace Trace { get; }

    /// <summary>Gets the true time.</summary>
    public DateTimeOffset Time => DateTimeOffset.UnixEpoch.AddTicks(Nanoseconds / TimeSpan.NanosecondsPerTick);

    /// <summary>Gets the same in nanoseconds since 1970 UTC.</summary>
    public long Nanoseconds => SimulatedClock.WallStart + Now;

    /// <summary>Gets a directory for the run, in memory if possible, because the archives sync their files many thousand times.</summary>
    public string Directory { get; } = System.IO.Directory.Exists("/dev/shm")
        ? System.IO.Directory.CreateDirectory($"/dev/shm/massif-simulation-{Guid.NewGuid():N}").FullName
        : System.IO.Directory.CreateTempSubdirectory("massif-simulation-").FullName;

    public void Pass(TimeSpan time) => Now += time.Ticks * TimeSpan.NanosecondsPerTick;

    /// <summary>Marks and traces an occurrence.</summary>
    public void Note(ColdOccurrence occurrence, string subject)
    {
        Trace.Mark(occurrence.ToString());
        Write($"{occurrence}: {subject}");
    }

    /// <summary>Adds a line to the trace and to its hash.</summary>
    public void Write(string line)
    {
        Trace.Add(0x600, 0, Storage.Crc32C.Of(System.Text.Encoding.UTF8.GetBytes(line)), 0);
        Trace.Write(line);
    }

    public void Dispose()
    {
        Trace.Dispose();
        System.IO.Directory.Delete(Directory, recursive: true);
    }
}
