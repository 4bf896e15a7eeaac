using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Decides during one scan which new files get a place in the baseline. Known files always keep theirs.</summary>
/// <remarks>
/// A user who fills one directory must not hide the new files of others. So beyond <c>max_files</c>, each pattern has places of its own,
/// and so does each file or directory that a wildcard matches, such as the home of another user.
/// </remarks>
internal sealed class Admission(Baseline baseline, WatchPattern pattern, int filesMax)
{
    private const int PatternPlaces = 1_000, MatchPlaces = 16;

    private int _added, _addedToMatch;
    private int? _knownInPattern, _knownInMatch;

    /// <summary>Gets the match of the pattern whose files are being scanned.</summary>
    public string Match { get; private set; } = "/";

    public bool HasRoom
    {
        get
        {
            var all = baseline.Places + _added;
            if (all < filesMax) return true;
            _knownInPattern ??= baseline.Entries.Where(pattern.Covers).Sum(entry => entry.Places);
            if (_knownInPattern + _added < Math.Min(PatternPlaces, filesMax)) return true;
            _knownInMatch ??= baseline.Below(Match).Take(MatchPlaces).Count();
            return _knownInMatch + _addedToMatch < MatchPlaces && all < 2 * filesMax;
        }
    }

    public static long PlacesMax(IntegrityOptions options) => (2L * options.FilesMax) + (options.Paths.Count * PatternPlaces);

    public void Begin(string match) => (Match, _knownInMatch, _addedToMatch) = (match, null, 0);

    public void Add(FileEntry entry)
    {
        _added += entry.Places;
        _addedToMatch += entry.Places;
    }
}
