using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Massif.Admin;

namespace Massif.Cli.Tests;

/// <summary>Archives that <c>massif backup</c> would never write.</summary>
public sealed class HostileBackupTests
{
    [Fact]
    public void An_honest_archive_is_accepted() => Assert.Equal("core1", Check(File("node.yaml"), File("data/domain.yaml")).Node);

    [Theory]
    [InlineData("../node.yaml")]
    [InlineData("/etc/passwd")]
    [InlineData("data/../../key.pem")]
    [InlineData("data//key.pem")]
    [InlineData("./key.pem")]
    [InlineData("key.pem\n")]
    public void Paths_that_leave_the_directory_are_refused(string name) => Refused("is not a path below", File("node.yaml"), File(name));

    [Theory]
    [InlineData(TarEntryType.SymbolicLink)]
    [InlineData(TarEntryType.HardLink)]
    [InlineData(TarEntryType.Directory)]
    [InlineData(TarEntryType.Fifo)]
    [InlineData(TarEntryType.CharacterDevice)]
    [InlineData(TarEntryType.BlockDevice)]
    public void Everything_but_files_is_refused(TarEntryType kind)
    {
        var entry = new UstarTarEntry(kind, "data");
        if (kind is TarEntryType.SymbolicLink or TarEntryType.HardLink) entry.LinkName = "/etc";
        Refused("data is not a regular file", File("node.yaml"), entry);
    }

    [Fact]
    public void Names_that_exclude_each_other_are_refused()
    {
        Refused("has data twice", File("node.yaml"), File("data"), File("data"));
        Refused("data is a file and a directory", File("node.yaml"), File("data"), File("data/a/b"));
    }

    [Fact]
    public void Sizes_out_of_bounds_are_refused()
    {
        var contents = new MemoryStream(new byte[NodeBackup.FileBytesMax + 1]);
        var big = new UstarTarEntry(TarEntryType.RegularFile, "big") { DataStream = contents };
        Refused("big is longer than", File("node.yaml"), big);

        var archive = Archive([File("node.yaml"), File("key.pem")], Manifest);
        var refusal = Assert.Throws<BadBackupException>(() => NodeRestore.Check(archive, 9));
        Assert.Contains("that are free here", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_archive_without_a_fitting_manifest_is_refused()
    {
        TarEntry[] files = [File("node.yaml")];
        Refused("massif backup did not write it", Archive(files, _ => []));
        Refused("its manifest cannot be read", Archive(files, _ => [new BackupManifestText("{}")]));
        Refused("it has format 2, and this program reads 1", Archive(files, list => [new(Text(list, format: 2))]));
        Refused("do not match its manifest", Archive(files, list => [new(Text([list[0] with { Sha256 = "0" }]))]));
        Refused("do not match its manifest", Archive(files, list => [new(Text([.. list, new("more", 0, "0")]))]));
        Refused("it has files after its manifest", Archive(files, list => [new(Text(list)), new(Text(list))]));
        Refused("it contains no node configuration", Archive([File("key.pem")], Manifest));
    }

    private static UstarTarEntry File(string name) =>
        new(TarEntryType.RegularFile, name) { DataStream = new MemoryStream(Encoding.UTF8.GetBytes("12345")) };

    private static BackupManifest Check(params TarEntry[] files) => NodeRestore.Check(Archive(files, Manifest), long.MaxValue);

    private static void Refused(string why, params TarEntry[] files) => Refused(why, Archive(files, Manifest));

    private static void Refused(string why, Stream archive) => Assert.Contains(
        why, Assert.Throws<BadBackupException>(() => NodeRestore.Check(archive, long.MaxValue)).Message, StringComparison.Ordinal);

    private static IEnumerable<BackupManifestText> Manifest(IReadOnlyList<BackupFile> files) => [new(Text(files))];

    private static string Text(IReadOnlyList<BackupFile> files, int format = 1) => Encoding.UTF8.GetString(new BackupManifest
    {
        Format = format,
        Program = "0.1.0",
        Domain = "massif",
        Node = "core1",
        Role = "core",
        Epoch = 1,
        Time = DateTimeOffset.UnixEpoch,
        Spool = false,
        NodeFile = "node.yaml",
        Files = files,
    }.ToJson());

    private static MemoryStream Archive(
        IEnumerable<TarEntry> entries, Func<IReadOnlyList<BackupFile>, IEnumerable<BackupManifestText>> manifests)
    {
        var archive = new MemoryStream();
        using (var packed = new GZipStream(archive, CompressionLevel.Fastest, leaveOpen: true))
        using (var writer = new TarWriter(packed, TarEntryFormat.Ustar))
        {
            var files = new List<BackupFile>();
            foreach (var entry in entries)
            {
                var contents = (entry.DataStream as MemoryStream)?.ToArray() ?? [];
                files.Add(new(entry.Name, contents.Length, Convert.ToHexStringLower(SHA256.HashData(contents))));
                writer.WriteEntry(entry);
            }

            foreach (var manifest in manifests(files))
            {
                writer.WriteEntry(new UstarTarEntry(TarEntryType.RegularFile, BackupManifest.EntryName)
                {
                    DataStream = new MemoryStream(Encoding.UTF8.GetBytes(manifest.Json)),
                });
            }
        }

        archive.Position = 0;
        return archive;
    }

    private sealed record BackupManifestText(string Json);
}
