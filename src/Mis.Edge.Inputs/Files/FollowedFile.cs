using Massif.Get.Parsers;
using Massif.Get.Tables;
using Massif.Mis.Edge.Processing.LogFiles;
using Microsoft.Win32.SafeHandles;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>One file that is read as it grows. It remains the same when it is renamed.</summary>
/// <param name="path">Its path.</param>
/// <param name="identity">Which file it is.</param>
internal sealed class FollowedFile(string path, FileIdentity identity) : IDisposable
{
    /// <summary>Changes within this time can have the same change time. FAT has the largest steps.</summary>
    private static readonly TimeSpan ChangeTimeStep = TimeSpan.FromSeconds(2);

    private long _stampSeenAt;

    /// <summary>Gets or sets the path where it was seen last. Events carry it.</summary>
    public string Path { get; set; } = path;

    /// <summary>Gets or sets where the links in its path led when it was opened; null if there were none.</summary>
    public string? Target { get; set; }

    /// <summary>Gets which file it is.</summary>
    public FileIdentity Identity => identity;

    /// <summary>Gets or sets the number of its user when it was last seen at its path; null if it is not known.</summary>
    public uint? Owner { get; set; }

    /// <summary>Gets or sets the pattern for which it has its place; empty if none has led to it since the start.</summary>
    public string Pattern { get; set; } = "";

    /// <summary>Gets or sets how far it was read.</summary>
    public FilePosition Position { get; set; } = FilePosition.Start;

    /// <summary>Gets or sets the <see cref="TextBeginning"/> of what was read; null if it is not known.</summary>
    public string? Beginning { get; set; }

    /// <summary>Gets or sets the origin of its messages.</summary>
    public required FileOrigin Origin { get; set; }

    /// <summary>Gets or sets how it stores its text.</summary>
    public TextForm Form { get; set; }

    /// <summary>Gets or sets what its header has declared; null until it is first read.</summary>
    public TableReader? Table { get; set; }

    /// <summary>Gets or sets since when a container's message waits for its next line, as a timestamp of the input's clock.</summary>
    public long? AwaitsRestSince { get; set; }

    /// <summary>Gets or sets how many continuation lines that message had then.</summary>
    public int Continuations { get; set; }

    /// <summary>Gets or sets whether a container's envelope follows its position, so that the next read must be longer.</summary>
    public bool IsAtEnvelope { get; set; }

    /// <summary>Gets or sets whether it is compressed and ended early, but had just grown.</summary>
    public bool IsUnfinished { get; set; }

    /// <summary>Gets the open file; null while it is closed.</summary>
    public SafeFileHandle? Handle { get; private set; }

    /// <summary>Gets or sets its length in bytes when it was looked at last.</summary>
    public long Length { get; set; }

    /// <summary>Gets or sets when it had been written before it was read last; nanoseconds since 1970 UTC.</summary>
    public long Modified { get; set; }

    /// <summary>Gets or sets when its length changed, as a timestamp of the input's clock.</summary>
    public long ChangedAt { get; set; }

    /// <summary>
    /// Gets its change time when it was looked at last, and whether each later change will have another one. A file that is written anew
    /// can have its old length, so it is read whenever this changes. The mark of the position then tells whether it has other contents.
    /// </summary>
    public (long Changed, bool IsSettled) Stamp { get; private set; }

    /// <summary>Gets or sets the stamp that it had before it was read last.</summary>
    public (long Changed, bool IsSettled) ReadStamp { get; set; }

    /// <summary>Gets or sets whether the patterns of the input lead to it. They do not after a rotation.</summary>
    public bool IsListed { get; set; }

    /// <summary>Gets or sets whether it was read to its end a while after its rotation, or is compressed and was read whole.</summary>
    public bool IsDone { get; set; }

    /// <summary>Gets or sets since when it cannot be found.</summary>
    public DateTimeOffset? Missing { get; set; }

    /// <summary>Gets or sets the file that was at this path before, until it is read to its end.</summary>
    public FollowedFile? Previous { get; set; }

    /// <summary>Gets or sets for how many turns it has waited for that file, and since which timestamp of the input's clock.</summary>
    public (long Turns, long Since) Waited { get; set; }

    /// <summary>Gets or sets whether it is no longer followed.</summary>
    public bool IsRemoved { get; set; }

    /// <summary>Gets or sets up to which length, and with which knowledge of its end, nothing more was found in it.</summary>
    public (long Length, FileEnd End)? Exhausted { get; set; }

    /// <summary>Gets or sets when it was last seen to have nothing more, as a timestamp of the input's clock.</summary>
    public long ExhaustedAt { get; set; }

    /// <summary>Gets or sets why it cannot be read; null if it can.</summary>
    public string? Error { get; set; }

    /// <summary>Gets or sets whether the log has said that it cannot be read.</summary>
    public bool IsReported { get; set; }

    /// <summary>Gets or sets what its messages have in common.</summary>
    public MessageFacts? Facts { get; set; }

    /// <summary>Gets whether everything in it was read, or it cannot be read.</summary>
    public bool IsAtEnd => Exhausted is not null || Missing is not null || Error is not null || IsRemoved;

    /// <summary>Notes the length and the change time that it has now.</summary>
    /// <param name="status">Its status.</param>
    /// <param name="time">The input's clock.</param>
    public void Measure(in FileStatus status, TimeProvider time)
    {
        var now = time.GetTimestamp();
        if (status.Changed != Stamp.Changed) _stampSeenAt = now;
        Stamp = (status.Changed, time.GetElapsedTime(_stampSeenAt, now) >= ChangeTimeStep);
        if (status.Length != Length) (Length, ChangedAt) = (status.Length, now);
        else if (Length == Exhausted?.Length && Stamp == ReadStamp) ExhaustedAt = now;
    }

    /// <summary>Updates its <see cref="Beginning"/> after it was read from a position.</summary>
    public void NoteBeginning(FilePosition from)
    {
        if (Form.IsArchive || (Beginning is not null && (from == Position || from.Offset >= TextBeginning.BytesMax))) return;
        var beginning = TextBeginning.Of(Handle!, Position.Offset);
        if (Position.Fits(Handle!)) Beginning = beginning; // It may have been truncated since.
    }

    /// <summary>Gives its origin to the file that has its former contents, if there is one, and takes the next.</summary>
    public void PassOriginTo(FollowedFile? copy)
    {
        copy?.Origin = new(Origin.Name);
        Origin = Origin.Next(Identity);
    }

    /// <summary>Opens it under a path.</summary>
    /// <returns>False if another file is there now.</returns>
    /// <exception cref="IOException">It cannot be opened, or a link on the way is not followed.</exception>
    public bool TryOpen(string at, Func<string, string?>? guard)
    {
        if (Handle is not null) return true;
        if (FileOpener.Open(at, guard) is not { } handle) return false;
        if (FileStatus.Of(handle)?.Identity == Identity)
        {
            Handle = handle;
            if (FileOpener.PathOf(handle) is { } target && target != at) Target = target;
            return true;
        }

        handle.Dispose();
        return false;
    }

    /// <summary>Closes it. It can be opened again while it has a name.</summary>
    public void Dispose()
    {
        Handle?.Dispose();
        Handle = null;
    }
}
