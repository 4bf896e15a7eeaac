using Microsoft.Win32.SafeHandles;

namespace Massif.Storage;

/// <summary>Opens a file whose directory another party can write, but never one to which that party has put a link there.</summary>
/// <remarks>Only the last name of the path is guarded. <see cref="ForeignDirectory"/> guards subdirectories.</remarks>
public static class RegularFile
{
    /// <summary>Opens or creates a file as <see cref="File.OpenHandle"/> does.</summary>
    /// <exception cref="IrregularEntryException">The name belongs to something else than a regular file.</exception>
    public static SafeFileHandle OpenHandle(string path, FileMode mode, FileAccess access, FileShare share)
    {
        // Creating a new file never follows a link. Creating or truncating an existing name would, before anything could be checked.
        if (mode == FileMode.CreateNew || (EntryCalls.Describe(EntryCalls.WorkingDirectory, path, path) is null && mode != FileMode.Open))
            return File.OpenHandle(path, FileMode.CreateNew, access, share);

        Require(path, opened: null);
        var file = File.OpenHandle(path, FileMode.Open, access, share);
        try
        {
            Require(path, file);
            if (mode is FileMode.Create or FileMode.Truncate) RandomAccess.SetLength(file, 0);
            return file;
        }
        catch (IOException)
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Opens or creates a file as an unbuffered stream.</summary>
    public static FileStream Open(string path, FileMode mode, FileAccess access, FileShare share) =>
        new(OpenHandle(path, mode, access, share), access, bufferSize: 0);

    /// <summary>Reads a whole file as UTF-8.</summary>
    public static string ReadAllText(string path)
    {
        using var reader = new StreamReader(Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete));
        return reader.ReadToEnd();
    }

    /// <summary>Checks the name, and that it has not been exchanged while the file was opened.</summary>
    private static void Require(string path, SafeFileHandle? opened)
    {
        var entry = EntryCalls.Describe(EntryCalls.WorkingDirectory, path, path);
        var isRegular = opened is null
            ? entry is null or { Kind: EntryKind.File }
            : entry is { Kind: EntryKind.File } && entry.Identity == EntryCalls.Describe(opened, "", path)?.Identity;
        if (!isRegular) throw new IrregularEntryException(path, EntryKind.File);
    }
}
