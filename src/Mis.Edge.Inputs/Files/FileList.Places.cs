using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Inputs.Files;

// Which files the patterns lead to, and which are followed if they are too many.
internal sealed partial class FileList
{
    /// <summary>A pattern whose files have no place is reported again after this time.</summary>
    private static readonly TimeSpan RepeatsFull = TimeSpan.FromMinutes(10);

    private readonly Dictionary<string, long> _reportedFull = []; // When, for each pattern.
    private readonly HashSet<string> _searched = []; // Patterns.

    /// <summary>Returns the files to which the patterns lead, and notes the pattern and the owner of those that are followed.</summary>
    private Dictionary<FileIdentity, FoundFile> List()
    {
        var found = new Dictionary<FileIdentity, FoundFile>();
        foreach (var (path, pattern) in FilePattern.Merge([.. options.Paths.Select(one => (one.Text, Search(one)))]))
        {
            if (IsExcluded(path)) continue;
            if (FilePattern.IsNotUtf8(path)) Refused.AddName(path);
            else if (FileStatus.Of(path) is { } status && IsAllowed(path, status.Identity)
                && found.TryAdd(status.Identity, new(path, pattern, status)) // The first of several names.
                && _files.TryGetValue(status.Identity, out var file))
            {
                file.Pattern = pattern;
                if (file.Path == path) file.Owner = status.Owner; // Under another name it can be a new file with the same number.
            }
        }

        return found;
    }

    /// <summary>Returns the paths that a pattern finds, and reports what keeps it from finding more.</summary>
    private List<string> Search(FilePattern pattern)
    {
        var denied = new HashSet<string>();
        var paths = pattern.Find(denied).ToList();
        foreach (var path in denied.Where(path => !IsExcluded(path) && !IsExcluded(path + '/'))) Refused.AddDenied(path);
        // Only at the first search: later a log can be away for a moment, during its rotation.
        if (_searched.Add(pattern.Text) && paths.Count == 0 && denied.Count == 0) Refused.TellNoMatch(pattern.Text);
        return paths;
    }

    private bool IsExcluded(string path) => options.Excluded.Any(excluded => excluded.Matches(path));

    /// <summary>Follows the new files for which there is a place, and returns them.</summary>
    private List<FollowedFile> AddNew(Dictionary<FileIdentity, FoundFile> found, bool isFirst)
    {
        var added = new List<FollowedFile>();
        FilePlaces? places = null;
        foreach (var one in found.Values.Where(one => !IsKnown(one.Path, one.Status)).ToArray())
        {
            if (places is null && _files.Count >= options.FilesMax) places = new(_files.Values, found);
            if (places is null || MakeRoom(places, one)) added.Add(Add(one, isFirst));
            else if (one.Status.Length > 0) CountFull(one.Path, one.Pattern);
        }

        return added;
    }

    private bool MakeRoom(FilePlaces places, in FoundFile file)
    {
        if (places.TakeFor(file, out var isSpare) is not { } other) return false;
        Remove(other);
        if (!isSpare) CountFull(other.Path, other.Pattern);
        return true;
    }

    /// <summary>Reports a file without a place. Each pattern has its own gap, so that thousands of files cannot hide another one.</summary>
    private void CountFull(string path, string pattern)
    {
        Refused.AddSurplus(path);
        if (_reportedFull.TryGetValue(pattern, out var at) && context.Time.GetElapsedTime(at) < RepeatsFull) return;
        _reportedFull[pattern] = context.Time.GetTimestamp();
        context.Gaps.Add(InputGap.OfFile(
            path, $"the input reached its limit of {options.FilesMax} files, so this file and possibly other matches are not read"));
    }
}
