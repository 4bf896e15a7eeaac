using System.Text.Json;
using Massif.Archive;
using Massif.Contracts;
using Massif.Storage;

namespace Massif.Mis.Core.Keeping;

/// <summary>Records the positions without events that follow the archive's last block, in a domain without tenants.</summary>
/// <remarks>An erasure drops such entries from the feed, so after a restart they would count as a gap. Not thread-safe.</remarks>
internal sealed class ArchiveTail
{
    private readonly string _path;
    private readonly uint _restart;
    private Stored? _stored;

    /// <summary>Reads the file.</summary>
    /// <param name="directory">The directory of the archive.</param>
    /// <param name="restart">The last epoch that began with a restart of the domain, after which positions are reused.</param>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public ArchiveTail(string directory, uint restart)
    {
        (_path, _restart) = (Path.Combine(directory, "tail.json"), restart);
        _stored = File.Exists(_path) ? ApiJson.TryRead<Stored>(File.ReadAllBytes(_path)) : null;
    }

    /// <summary>Moves an archive that was just opened past those positions, if its blocks end where they did.</summary>
    public void Resume(EventArchive archive)
    {
        if (_stored is { } tail && (tail.Restart, tail.First) == (_restart, archive.Next)) archive.Commit(tail.Next);
    }

    /// <summary>Replaces the file, unless the blocks show where the archive ends and the file does not contradict them.</summary>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public void Save(EventArchive archive)
    {
        var tail = new Stored(_restart, archive.View.Mark.Unwritten, archive.Next);
        if (tail == _stored || (tail.First >= tail.Next && tail.Next >= (_stored?.Next ?? 0))) return;
        AtomicFile.Write(_path, JsonSerializer.SerializeToUtf8Bytes(tail, ApiJson.Options));
        _stored = tail;
    }

    private sealed record Stored(uint Restart, ulong First, ulong Next);
}
