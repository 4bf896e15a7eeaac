namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>Counts each object that is left out once, although listings return it again and again.</summary>
internal sealed class SkippedObjects
{
    private const int RememberedMax = 100_000;

    private readonly HashSet<int> _counted = []; // Hashes.
    private DateTimeOffset _forgottenUntil;
    private DateTimeOffset _newest;

    /// <summary>Counts the skipped objects of a page that were written since a time, and removes all skipped ones from it.</summary>
    public void TakeFrom(List<ListedObject> page, DateTimeOffset since, ICollectorSink sink)
    {
        foreach (var one in page)
        {
            if (one.Skipped is not { } reason || one.Written < since || one.Written <= _forgottenUntil) continue;
            if (_counted.Add(one.GetHashCode())) sink.CountSkipped(reason);
            if (one.Written > _newest) _newest = one.Written;
        }

        page.RemoveAll(one => one.Skipped is not null);
        if (_counted.Count < RememberedMax) return;
        _counted.Clear();
        _forgottenUntil = _newest;
    }
}
