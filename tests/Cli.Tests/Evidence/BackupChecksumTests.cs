using Massif.Admin;

namespace Massif.Cli.Tests;

/// <summary>The backup of a record counts as made only while it is as it was written (G10, G11).</summary>
public sealed class BackupChecksumTests : IDisposable
{
    private const string HashOfAbc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    private readonly TemporaryDirectory _root = new();
    private readonly string _backup;

    public BackupChecksumTests()
    {
        _backup = _root.Write("record.age", "abc");
        new BackupChecksum(["bob", "ann"]).Write(_backup);
    }

    public void Dispose() => _root.Dispose();

    [Fact]
    public void The_file_has_the_format_of_sha256sum()
    {
        Assert.Equal(["# ann bob", $"{HashOfAbc}  record.age"], File.ReadAllLines(_backup + ".sha256"));
        Assert.True(BackupChecksum.IsIntact(_backup));
    }

    [Theory]
    [InlineData("record.age", "abd")]
    [InlineData("record.age", "")]
    [InlineData("record.age.sha256", "# ann bob\n")]
    [InlineData("record.age.sha256", $"# ann bob\n{HashOfAbc}  another.age\n")]
    public void A_backup_is_not_intact_if_either_file_has_changed(string name, string text)
    {
        _root.Write(name, text);
        Assert.False(BackupChecksum.IsIntact(_backup));
    }

    [Theory]
    [InlineData("record.age")]
    [InlineData("record.age.sha256")]
    public void A_backup_is_not_intact_if_either_file_is_missing(string name)
    {
        File.Delete(_root[name]);
        Assert.False(BackupChecksum.IsIntact(_backup));
    }

    [Theory]
    [InlineData("ann bob ann", true)]
    [InlineData("ann", false)]
    [InlineData("ann bob eve", false)]
    public void Recipients_are_compared_as_a_set(string recipients, bool isSame) =>
        Assert.Equal(isSame, new BackupChecksum(recipients.Split(' ')).HasSameRecipients(_backup));
}
