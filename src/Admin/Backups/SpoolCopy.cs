using Massif.Storage;
using Microsoft.Win32.SafeHandles;

namespace Massif.Admin;

/// <summary>The files of a spool at one moment, also while the edge runs.</summary>
/// <remarks>
/// An edge only appends to the newest file, begins a file when everything before is durable, and deletes whole files. So the files of one
/// moment, each up to its length of that moment, are what a crash could have left, and an edge can start with them. Open files can still
/// be read after the edge has deleted them.
/// </remarks>
internal sealed class SpoolCopy : IDisposable
{
    // The second ones are of the other machine of a pair. The third ones say which numbers that machine may know.
    private static readonly string[] Patterns = ["spool_*.log", "pair_spool_*.log", "pair_shared_*"];
    private readonly List<(string Path, SafeFileHandle File, long Length)> _files = [];

    private SpoolCopy()
    {
    }

    /// <summary>Gets the paths with the length of each.</summary>
    public IEnumerable<(string Path, long Length)> Files => _files.Select(file => (file.Path, file.Length));

    /// <summary>Opens the files of a spool.</summary>
    /// <param name="directory">The data directory of the edge.</param>
    public static SpoolCopy Take(string directory)
    {
        while (true)
        {
            var copy = new SpoolCopy();
            var before = List(directory);
            if (copy.TryOpen(before) && List(directory).SequenceEqual(before)) return copy;
            copy.Dispose(); // The edge began or deleted a file meanwhile. It does so every few megabytes, and this takes less than that.
        }
    }

    /// <summary>Returns the contents of one file.</summary>
    public byte[] Read(string path)
    {
        var (_, file, length) = _files.Find(one => one.Path == path);
        var contents = new byte[length];
        for (var at = 0; at < contents.Length;)
        {
            var read = RandomAccess.Read(file, contents.AsSpan(at), at);
            if (read == 0) throw new IOException($"{path} became shorter while it was read.");
            at += read;
        }

        return contents;
    }

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var (_, file, _) in _files) file.Dispose();
    }

    private static string[] List(string directory) => Directory.Exists(directory)
        ? [.. Patterns.SelectMany(pattern => Directory.GetFiles(directory, pattern)).Order(StringComparer.Ordinal)]
        : [];

    private bool TryOpen(string[] paths)
    {
        foreach (var path in paths)
        {
            try
            {
                // Shared, because any other mode would lock the file.
                var file = File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
                var length = RandomAccess.GetLength(file);
                _files.Add((path, file, length));
                // After a power failure the edge could otherwise use the seq of a batch again that only the backup has.
                file.Sync();
            }
            catch (FileNotFoundException)
            {
                return false;
            }
        }

        return true;
    }
}
