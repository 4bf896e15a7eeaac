using Massif.Storage;

namespace Massif.WebConsole.Access;

/// <summary>Files that only the owner of the console can read.</summary>
internal static class PrivateFile
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Replaces a file. After a crash it has its old content or the new one.</summary>
    /// <exception cref="IOException">The disk takes no data.</exception>
    public static void Write(string file, ReadOnlySpan<byte> content)
    {
        var next = $"{file}.new";
        File.Delete(next);
        var how = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows()) how.UnixCreateMode = OwnerOnly; // From the start, so that nobody else can ever open it.
        using (var stream = new FileStream(next, how))
        {
            stream.Write(content);
            stream.Sync();
        }

        File.Move(next, file, overwrite: true);
    }

    /// <summary>Makes a directory, if there is none.</summary>
    public static void MakeDirectory(string path)
    {
        if (OperatingSystem.IsWindows()) Directory.CreateDirectory(path);
        else Directory.CreateDirectory(path, OwnerOnly | UnixFileMode.UserExecute);
    }
}
