using Massif.Contracts;
using Massif.Storage;
using Massif.Vault;

namespace Massif.Mis.Core.Evidence;

/// <summary>The pieces on a core's disk. The directory is created with the first one.</summary>
/// <param name="dataDirectory">The core's data directory.</param>
/// <param name="stopAtFreePercent">The free space at which the journal stops, which pieces must not cause.</param>
internal sealed class PieceDirectory(string dataDirectory, int stopAtFreePercent) : IPieceFiles
{
    private readonly string _directory = Path.Combine(dataDirectory, Piece.DirectoryName);

    public IEnumerable<string> List() =>
        Directory.Exists(_directory) ? new DirectoryInfo(_directory).EnumerateFiles($"*{Piece.Extension}").Select(file => file.Name) : [];

    public byte[] Read(string name)
    {
        try
        {
            var path = Path.Combine(_directory, name);
            return new FileInfo(path).Length <= EvidenceApi.MaxPieceBytes ? File.ReadAllBytes(path) : [];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    public void Write(string name, byte[] bytes)
    {
        var disk = new DriveInfo(dataDirectory);
        if (disk.AvailableFreeSpace - bytes.Length - EvidenceApi.MaxPieceBytes < disk.TotalSize / 100 * stopAtFreePercent)
            throw new IOException($"the disk of {dataDirectory} is almost full");
        if (!Directory.Exists(_directory))
        {
            Directory.CreateDirectory(_directory);
            DirectoryEntries.Sync(dataDirectory);
        }

        AtomicFile.Write(Path.Combine(_directory, name), bytes, temporary: Path.Combine(_directory, "next.tmp"));
    }

    public void Delete(string name) => File.Delete(Path.Combine(_directory, name));
}
