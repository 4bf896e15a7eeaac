namespace Massif.Admin;

/// <summary>Creates files and directories that only their owner can read, because a backup has private keys.</summary>
internal static class OwnerOnly
{
    private const UnixFileMode FileMode600 = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Creates a file (mode 0600) and opens it.</summary>
    /// <exception cref="IOException">It exists.</exception>
    public static FileStream CreateFile(string path)
    {
        var how = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.ReadWrite };
        if (!OperatingSystem.IsWindows()) how.UnixCreateMode = FileMode600; // From the start, so that nobody can open it before.
        return new(path, how);
    }

    /// <summary>Creates a directory (mode 0700) with those above it; does nothing if it exists.</summary>
    public static void CreateDirectory(string path)
    {
        if (OperatingSystem.IsWindows()) Directory.CreateDirectory(path);
        else Directory.CreateDirectory(path, FileMode600 | UnixFileMode.UserExecute);
    }
}
