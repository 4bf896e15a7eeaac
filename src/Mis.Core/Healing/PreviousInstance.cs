using Massif.Storage;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Healing;

/// <summary>Guards and counts the use of the directories that a warden lends from a core's old instance. Thread-safe.</summary>
/// <param name="data">The data directory of this instance. The lent directories are beside it.</param>
/// <param name="logger">The log of the node.</param>
internal sealed partial class PreviousInstance(string data, ILogger logger)
{
    public const string Irregular = "irregular", Malformed = "malformed", Unconfirmed = "unconfirmed", Interrupted = "interrupted";

    /// <summary>The file in the data directory that names the process which has begun to read them.</summary>
    public const string MarkName = "adoption";

    private const int LinesMax = 32;

    private static readonly string Run = Guid.NewGuid().ToString();

    private readonly Lock _gate = new();
    private readonly Dictionary<string, long> _drops = new() { [Irregular] = 0, [Malformed] = 0, [Unconfirmed] = 0, [Interrupted] = 0 };
    private bool? _mayRead;
    private long _events;

    /// <summary>Returns the lent directory for <c>archive</c> or <c>ledger</c>; null if there is none, or if it may not be read.</summary>
    public string? Find(string part)
    {
        var directory = new DirectoryInfo(Path.Combine(Path.GetDirectoryName(data)!, Domain.LentDirectories.NameOf(part)));
        if (directory is not { Exists: true, LinkTarget: null }) return null;
        lock (_gate) return (_mayRead ??= Begin()) ? directory.FullName : null;
    }

    /// <summary>Returns whether a name leads to a regular file with contents, through no link.</summary>
    public bool MayOpen(string directory, string name)
    {
        var file = new FileInfo(Path.Combine(directory, name));
        if (!file.Exists) return false;
        var isRegular = file.LinkTarget is null && file.Length > 0; // Pipes, sockets and devices have no length.
        for (var above = Path.GetDirectoryName(name); above is { Length: > 0 }; above = Path.GetDirectoryName(above))
            isRegular &= new DirectoryInfo(Path.Combine(directory, above)).LinkTarget is null;
        if (!isRegular) Drop(Irregular, $"{file.FullName} is empty or not a regular file");
        return isRegular;
    }

    /// <summary>Counts events that the seals have confirmed.</summary>
    public void Adopt(long events) => Interlocked.Add(ref _events, events);

    /// <summary>Counts something that is not adopted.</summary>
    public void Drop(string reason, string what)
    {
        lock (_gate)
        {
            _drops[reason]++;
            if (_drops.Values.Sum() <= LinesMax) LogDropped(logger, what);
        }
    }

    /// <summary>Returns the metrics.</summary>
    public IReadOnlyList<Metric> Metrics()
    {
        var adopted = Metric.Of("massif_adopted_events_total", Interlocked.Read(ref _events));
        lock (_gate) return [adopted, Metric.By("reason", "massif_adoption_drops_total", _drops)];
    }

    // Only one process reads them, so a file that makes the core crash does so once.
    private bool Begin()
    {
        var mark = Path.Combine(data, MarkName);
        if (!File.Exists(mark)) AtomicFile.Write(mark, Run);
        if (File.ReadAllText(mark) == Run) return true;
        Drop(Interrupted, "the remaining files, because the core was restarted while it read them");
        return false;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "renewal: not adopted from the old instance: {What}")]
    private static partial void LogDropped(ILogger logger, string what);
}
