namespace Massif.Storage;

/// <summary>The names of files in a directory, which are stored apart from the files.</summary>
public static class DirectoryEntries
{
    private static readonly FileCalls Calls = new();

    /// <summary>Makes created, renamed and deleted names durable.</summary>
    /// <exception cref="IOException">The disk has failed.</exception>
    public static void Sync(string directory) => Calls.SyncDirectory(directory);
}
