namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>What changes with each write to a file. Times are nanoseconds since 1970 UTC.</summary>
/// <param name="Inode">The number of the file in its file system.</param>
/// <param name="Bytes">Its size.</param>
/// <param name="Modified">Its modification time, which its owner can set.</param>
/// <param name="Changed">When its contents or status changed last, which no program can set.</param>
internal readonly record struct FileStamp(ulong Inode, long Bytes, long Modified, long Changed);

/// <summary>What is known of a file, directory, link or device.</summary>
/// <param name="Path">Its path, as <see cref="RawText"/>.</param>
/// <param name="Mode">Its type and permissions, as in <c>st_mode</c>.</param>
/// <param name="Owner">The number of its user.</param>
/// <param name="Group">The number of its group.</param>
/// <param name="Stamp">Tells whether <see cref="Digest"/> is still valid.</param>
internal sealed record FileEntry(string Path, ushort Mode, uint Owner, uint Group, FileStamp Stamp)
{
    private const int TypeBits = 0xf000, File = 0x8000, Directory = 0x4000, Link = 0xa000, Pipe = 0x1000, Socket = 0xc000;
    private const int CharactersPerPlace = 200;

    /// <summary>Gets the SHA-256 digest of a file's contents or a link's target; empty if there is none.</summary>
    public string Digest { get; init; } = "";

    /// <summary>Gets the target of a link, or its start if it is very long.</summary>
    public string Target { get; init; } = "";

    /// <summary>Gets whether it was read so soon after a change that the next one could leave the same stamp.</summary>
    public bool IsFresh { get; init; }

    /// <summary>Gets the major and minor number of its file system. They are not saved, because they can change with a reboot.</summary>
    public (uint Major, uint Minor) Device { get; init; }

    public bool IsFile => (Mode & TypeBits) == File;

    public bool IsDirectory => (Mode & TypeBits) == Directory;

    public bool IsLink => (Mode & TypeBits) == Link;

    public int Permissions => Mode & ~TypeBits;

    /// <summary>Gets how often it counts toward the limit of files. Long paths count more, so that the limit bounds the memory.</summary>
    public int Places => 1 + ((Path.Length + Target.Length) / CharactersPerPlace);

    public string Type => (Mode & TypeBits) switch
    {
        File => "file",
        Directory => "directory",
        Link => "link",
        Pipe => "pipe",
        Socket => "socket",
        _ => "device",
    };

    /// <summary>Returns the names of the properties in which it differs from an earlier entry. Times alone are no difference.</summary>
    public IEnumerable<string> DifferencesTo(FileEntry old)
    {
        if (Type != old.Type) yield return "type";
        else if (IsLink && Digest != old.Digest) yield return "target";
        else if (IsFile && ContentDifferenceTo(old) is { } difference) yield return difference;
        if (Owner != old.Owner) yield return "owner";
        if (Group != old.Group) yield return "group";
        if (Permissions != old.Permissions) yield return "mode";
    }

    // Without digests, a write whose modification time was restored shows only in the time of the status change.
    private string? ContentDifferenceTo(FileEntry old)
    {
        if (Digest.Length > 0 && old.Digest.Length > 0) return Digest == old.Digest ? null : "content";
        if (Stamp.Bytes != old.Stamp.Bytes || Stamp.Modified != old.Stamp.Modified) return "content";
        return Stamp.Changed == old.Stamp.Changed ? null : "ctime";
    }
}

/// <summary>A difference between the baseline and the disk.</summary>
/// <param name="Old">The entry of the baseline; null for a new file.</param>
/// <param name="New">The entry of the disk; null for a deleted file.</param>
internal readonly record struct FileChange(FileEntry? Old, FileEntry? New)
{
    /// <summary>Gets the last entry that is known.</summary>
    public FileEntry Last => New ?? Old!;
}

/// <summary>A place where changes can go unnoticed.</summary>
/// <param name="Pattern">The watched path that leads there.</param>
/// <param name="Path">The place.</param>
/// <param name="Reason">Why, for users.</param>
/// <param name="HiddenBefore">The time of the first scan if the place was never seen, otherwise 0. Older files there are not new.</param>
internal sealed record BlindSpot(string Pattern, string Path, string Reason, long HiddenBefore);
