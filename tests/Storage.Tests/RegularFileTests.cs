namespace Massif.Storage.Tests;

public sealed class RegularFileTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("massif-regular-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData(FileMode.Open)]
    [InlineData(FileMode.OpenOrCreate)]
    [InlineData(FileMode.Create)]
    public void A_link_neither_opens_nor_empties_nor_creates_its_target(FileMode mode)
    {
        File.WriteAllText(At("own"), "secret");
        File.CreateSymbolicLink(At("link"), At("own"));
        File.CreateSymbolicLink(At("dangling"), At("missing"));
        Assert.Throws<IrregularEntryException>(() => RegularFile.Open(At("link"), mode, FileAccess.Write, FileShare.None));
        Assert.Throws<IrregularEntryException>(() => RegularFile.Open(At("dangling"), mode, FileAccess.Write, FileShare.None));
        Assert.Equal("secret", File.ReadAllText(At("own")));
        Assert.False(File.Exists(At("missing")));
    }

    [Theory]
    [InlineData(FileMode.OpenOrCreate, "x")]
    [InlineData(FileMode.Create, "")]
    public void A_regular_file_is_created_and_opened_again(FileMode mode, string kept)
    {
        using (var file = RegularFile.Open(At("a"), mode, FileAccess.Write, FileShare.None)) file.Write("x"u8);
        RegularFile.Open(At("a"), mode, FileAccess.Write, FileShare.None).Dispose();
        Assert.Equal(kept, RegularFile.ReadAllText(At("a")));
    }

    private string At(string name) => Path.Combine(_root, name);
}
