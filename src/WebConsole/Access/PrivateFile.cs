using Massif.Storage;

namespace Massif.WebConsole.Access;

/// <summary>Files that only the owner of the console can read.</summary>
internal static class PrivateFile
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    public static void Write(string file, byte[] content) => AtomicFile.Write(file, content, isPrivate: true);

    /// <summary>Makes a directory, if there is none.</summary>
    public static void MakeDirectory(string path)
    {
        if (OperatingSystem.IsWindows()) Directory.CreateDirectory(path);
        else Directory.CreateDirectory(path, OwnerOnly | UnixFileMode.UserExecute);
    }
}
