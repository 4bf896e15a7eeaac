using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>Finds the files that legal holds keep, whatever the retention and the size limits say. Thread-safe.</summary>
public sealed class HeldFiles
{
    private volatile IArchiveHolds? _source;

    /// <summary>Gets or sets the holds; null if the archive cannot have any.</summary>
    public IArchiveHolds? Source { get => _source; set => _source = value; }

    /// <summary>Gets or sets the function that returns whether the shared files may have events of a channel.</summary>
    internal Func<string, bool> IsShared { get; set; } = static _ => true;

    internal IReadOnlyList<HoldStart> Current => Source?.Current ?? [];

    /// <summary>Returns whether anything may be deleted. A core that was down or cut off may have missed a hold.</summary>
    internal bool Confirm() => Source?.Confirm() ?? true;

    /// <summary>Returns the agreed time from which the files of a channel are held; null if they are not.</summary>
    /// <param name="files">A channel, the empty name for the shared files, or null for files with all channels.</param>
    public DateTimeOffset? SinceOf(string? files) =>
        Current.Where(hold => Concerns(hold, files)).Min(hold => (DateTimeOffset?)hold.KeptSince);

    /// <summary>Returns a cutoff, or the start of a hold on the files of a channel if that is earlier.</summary>
    public DateTimeOffset Limit(string? files, DateTimeOffset cutoff) => SinceOf(files) is { } since && since < cutoff ? since : cutoff;

    /// <summary>Returns the test for whether a file is held.</summary>
    /// <param name="packed">All packed files.</param>
    internal Func<ArchiveFile, bool> Among(IReadOnlyList<ArchiveFile> packed)
    {
        // As for expiry, a file with a wrong time is no newer than those after it.
        var lastFree = packed.GroupBy(file => file.Channel).ToDictionary(files => files.Key, files =>
        {
            var since = SinceOf(files.Key);
            return files.Where(file => !IsFrom(file, since)).Select(file => file.Last).DefaultIfEmpty().Max();
        });
        var earliest = SinceOf(null);
        return file => file is BlockFile { IsPacked: false } ? IsFrom(file, earliest) : file.Last > lastFree[file.Channel];
    }

    private static bool IsFrom(ArchiveFile file, DateTimeOffset? since) => ColdObject.TimeOf(file.Ordered) >= since;

    private bool Concerns(HoldStart hold, string? files) =>
        hold.Channel is null || files is null || files == hold.Channel
        || (files == ChannelSplitter.Others && IsShared(hold.Channel));
}
