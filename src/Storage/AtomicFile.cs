using System.Text;

namespace Massif.Storage;

/// <summary>Creates or replaces a file so that a reader, also after a power failure, finds the old content or all of the new.</summary>
/// <remarks>A failure is an <see cref="IOException"/> or <see cref="UnauthorizedAccessException"/>, and leaves no temporary file.</remarks>
public static class AtomicFile
{
    /// <summary>Writes a text as UTF-8.</summary>
    public static void Write(string path, string text, bool isPrivate = false) => Write(path, Encoding.UTF8.GetBytes(text), isPrivate);

    /// <summary>Writes bytes.</summary>
    public static void Write(string path, ReadOnlyMemory<byte> content, bool isPrivate = false, string? temporary = null) =>
        Write(path, file => file.Write(content.Span), isPrivate, temporary);

    /// <summary>Syncs a temporary file, renames it and syncs the directory. On a local disk, a concurrent writer fails.</summary>
    /// <param name="path">The file.</param>
    /// <param name="write">Writes the content.</param>
    /// <param name="isPrivate">Whether only the owner can read the file, from its creation on.</param>
    /// <param name="temporary">The temporary file, on the same file system. The default is the path with <c>.new</c> appended.</param>
    /// <param name="sync">False if the caller syncs many files and their directories later.</param>
    public static void Write(string path, Action<FileStream> write, bool isPrivate = false, string? temporary = null, bool sync = true)
    {
        temporary ??= path + ".new";
        DeleteAbandoned(new(temporary));
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, Share = FileShare.Read };
        if (isPrivate && !OperatingSystem.IsWindows()) options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        using (var file = new FileStream(temporary, options))
        {
            try
            {
                write(file);
                if (sync) file.Sync();
                else file.Flush();
                File.Move(temporary, path, overwrite: true);
            }
            catch
            {
                File.Delete(temporary);
                throw;
            }
        }

        if (sync) SyncDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }

    /// <summary>Replaces a file with a synced one, for a caller that must switch to it before anything else can fail.</summary>
    /// <remarks>The caller then calls <see cref="SyncDirectory"/>.</remarks>
    public static void Commit(string temporary, string path) => File.Move(temporary, path, overwrite: true);

    /// <summary>Moves files durably into a directory of the same file system, which is created if necessary.</summary>
    public static void MoveInto(string directory, IEnumerable<string> files)
    {
        SyncDirectory(Directory.CreateDirectory(directory).Parent!.FullName);
        foreach (var file in files) File.Move(file, Path.Combine(directory, Path.GetFileName(file)), overwrite: true);
        SyncDirectory(directory);
    }

    /// <summary>Makes the names in a directory durable, if its file system can.</summary>
    public static void SyncDirectory(string directory)
    {
        try
        {
            DirectoryEntries.Sync(directory);
        }
        catch (IOException failure) when (failure.HResult is 22 or 95) // EINVAL, EOPNOTSUPP
        {
            // Some network file systems cannot sync a directory.
        }
    }

    // A live writer holds a shared lock until it has renamed its file, so the exclusive lock succeeds only for what a crash has left.
    private static void DeleteAbandoned(FileInfo file)
    {
        if (!file.Exists) return;
        try
        {
            using var exclusive = file.LinkTarget is null ? file.Open(FileMode.Open, FileAccess.ReadWrite, FileShare.None) : null;
            file.Delete();
        }
        catch (UnauthorizedAccessException)
        {
            file.Delete(); // Left by another user, such as root. Deleting needs only rights on the directory.
        }
    }
}
