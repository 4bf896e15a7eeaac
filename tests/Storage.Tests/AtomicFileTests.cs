using System.Runtime.Versioning;

namespace Massif.Storage.Tests;

[UnsupportedOSPlatform("windows")]
public sealed class AtomicFileTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("massif-test-");

    public AtomicFileTests() => AtomicFile.Write(Target, "old");

    private string Target => Path.Combine(_directory.FullName, "file");

    public void Dispose() => _directory.Delete(recursive: true);

    [Fact]
    public void A_failed_write_leaves_the_old_content_and_no_temporary_file()
    {
        Assert.Throws<IOException>(() => AtomicFile.Write(Target, file =>
        {
            file.Write("half"u8);
            throw new IOException("the disk is full");
        }));
        AssertOnly("old");
    }

    [Fact]
    public void A_failed_rename_leaves_no_temporary_file()
    {
        var folder = _directory.CreateSubdirectory("folder").FullName;
        Assert.Throws<IOException>(() => AtomicFile.Write(folder, "text"));
        AssertOnly("old");
    }

    [Fact]
    public void A_private_file_never_has_the_permissions_of_what_a_crash_left()
    {
        const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        File.WriteAllText(Target + ".new", "a longer text");
        File.SetUnixFileMode(Target + ".new", Private | UnixFileMode.OtherRead);
        AtomicFile.Write(Target, isPrivate: true, write: file =>
        {
            Assert.Equal(Private, File.GetUnixFileMode(file.SafeFileHandle));
            file.Write("secret"u8);
        });
        AssertOnly("secret");
    }

    [Fact]
    public void A_link_with_the_temporary_name_is_not_followed()
    {
        File.CreateSymbolicLink(Target + ".new", Target + ".other");
        AtomicFile.Write(Target, "new");
        AssertOnly("new");
    }

    [Fact]
    public void A_second_writer_fails_and_does_not_disturb_the_first()
    {
        AtomicFile.Write(Target, file =>
        {
            Assert.Throws<IOException>(() => AtomicFile.Write(Target, "second"));
            Assert.Equal("old", File.ReadAllText(Target));
            file.Write("first"u8);
        });
        AssertOnly("first");
    }

    private void AssertOnly(string content)
    {
        Assert.Equal([Target], Directory.GetFiles(_directory.FullName));
        Assert.Equal(content, File.ReadAllText(Target));
    }
}
