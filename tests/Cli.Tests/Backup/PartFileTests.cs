using Massif.Backup;

namespace Massif.Cli.Tests;

public sealed class PartFileTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("massif-parts-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void A_link_to_another_backup_neither_supplies_nor_deletes_nor_receives_parts()
    {
        var other = new PartFiles(Directory.CreateDirectory($"{_root}/other").FullName);
        var part = other.Write(new(Part.Events), [1, 2, 3]);
        var group = $"parts/{part.Sha256[..2]}";
        Directory.CreateDirectory($"{_root}/own/parts");
        Directory.CreateSymbolicLink($"{_root}/own/{group}", $"{_root}/other/{group}");

        var own = new PartFiles($"{_root}/own");
        Assert.Contains("is not a directory", own.Check(part, readsContent: false), StringComparison.Ordinal);
        Assert.ThrowsAny<IOException>(() => own.Write(new(Part.Events), [1, 2, 3]));
        own.DeleteOthers([]);
        Assert.Equal([1, 2, 3], other.Read(part).ToArray());

        other.DeleteOthers([]);
        Assert.False(other.HasParts());
    }
}
