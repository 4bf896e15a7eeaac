using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>A file to which a pattern leads.</summary>
/// <param name="Path">Its path.</param>
/// <param name="Pattern">The pattern for which it counts.</param>
/// <param name="Status">Its status.</param>
internal readonly record struct FoundFile(string Path, string Pattern, FileStatus Status);

/// <summary>Decides during one look at a full input which files give their places to new ones.</summary>
/// <remarks>A user who can make files for one pattern must not hide the files of another one.</remarks>
internal sealed class FilePlaces
{
    /// <summary>So many places of a pattern are safe from the others, also for empty files. An input has enough for all patterns.</summary>
    public const int Kept = 16;

    private readonly Dictionary<string, Share> _shares = [];

    /// <summary>Sorts the files by how little is lost with their places.</summary>
    /// <param name="files">The files that have a place.</param>
    /// <param name="found">The files to which the patterns lead now.</param>
    public FilePlaces(IEnumerable<FollowedFile> files, IReadOnlyDictionary<FileIdentity, FoundFile> found)
    {
        // A rotated file is the last to go, because no pattern finds it again.
        foreach (var file in files.OrderBy(file => file.Missing is null && !found.ContainsKey(file.Identity))
            .ThenBy(file => file.Position.Offset))
        {
            var share = ShareOf(file.Pattern);
            var isEmpty = file.Position.Offset == 0 && found.TryGetValue(file.Identity, out var now) && now.Status.Length == 0;
            (isEmpty || file.Missing is not null ? share.Spare : share.Used).Enqueue(file);
            share.Count++;
        }
    }

    /// <summary>Returns the file that gives its place to a new one; null if there is none.</summary>
    /// <param name="file">The new file.</param>
    /// <param name="isSpare">Whether the returned file is missing or empty, so that no lines are left out.</param>
    public FollowedFile? TakeFor(in FoundFile file, out bool isSpare)
    {
        var (own, hasLines) = (ShareOf(file.Pattern), file.Status.Length > 0);
        isSpare = false;
        if (!hasLines && own.Count >= Kept) return null; // It asks again when it has lines.
        var giver = _shares.Values.Where(one => one.Spare.Count > 0 && (one == own ? hasLines : one.Count > Kept)).MaxBy(one => one.Count);
        isSpare = giver is not null;

        // With a difference of one, two patterns would take the same place from each other at each look.
        giver ??= _shares.Values.Where(one => one.Used.Count > 0 && one.Count > Math.Max(Kept, own.Count + 1)).MaxBy(one => one.Count);
        if (giver is null) return null;
        giver.Count--;
        own.Count++;
        return (isSpare ? giver.Spare : giver.Used).Dequeue();
    }

    private Share ShareOf(string pattern) => _shares.TryGetValue(pattern, out var share) ? share : _shares[pattern] = new();

    /// <summary>The places of one pattern.</summary>
    private sealed class Share
    {
        public int Count { get; set; }

        public Queue<FollowedFile> Spare { get; } = [];

        public Queue<FollowedFile> Used { get; } = [];
    }
}
