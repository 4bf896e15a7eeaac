namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Decides when one watched path is scanned again.</summary>
internal sealed class WatchedPath(WatchPattern pattern, TimeProvider time)
{
    private const int WrittenMax = 1_000; // The stamps of further files are trusted.
    private const int RestFactor = 10; // A path that changes all the time takes a tenth of a processor, and leaves others their turns.

    private static readonly TimeSpan LongestRest = TimeSpan.FromSeconds(10);

    private HashSet<string> _written = [];
    private bool _isNoticed;
    private long _began, _ended;

    public WatchPattern Pattern => pattern;

    public bool IsDue => _isNoticed && time.GetElapsedTime(_ended) is var rest
        && (rest >= LongestRest || rest >= RestFactor * time.GetElapsedTime(_began, _ended));

    public void Take(ChangeNotice notice)
    {
        if (notice.Path is not null && pattern.PlaceOf(notice.Path) == PathPlace.Outside) return;
        _isNoticed = true;
        if (notice is { WasWritten: true, Path: { } path } && _written.Count < WrittenMax) _written.Add(path);
    }

    /// <summary>Notes the start of a scan, and returns the files that were written since the last one.</summary>
    public IReadOnlySet<string> Begin()
    {
        (var written, _written) = (_written, []);
        _began = time.GetTimestamp();
        return written;
    }

    public void End(bool hasMore) => (_isNoticed, _ended) = (hasMore, time.GetTimestamp());
}
