using System.Formats.Tar;
using System.IO.Compression;
using System.Reflection;
using System.Security.Cryptography;
using Massif.Configuration;
using Massif.Domain;
using Massif.Vault;
using NSec.Cryptography;

namespace Massif.Admin;

/// <summary>Writes the backup of one node: a tar archive, packed with gzip, with the manifest as its last file.</summary>
/// <param name="nodeFile">Path of <c>node.yaml</c>.</param>
/// <param name="options">Its settings.</param>
/// <param name="domain">The domain description that the node uses.</param>
internal sealed class NodeBackup(string nodeFile, NodeOptions options, DomainDescription domain)
{
    /// <summary>Longest file in a backup, in bytes. The files of a spool have 16 MiB and one record.</summary>
    public const int FileBytesMax = 64 * 1024 * 1024;

    /// <summary>Gets the age recipients; empty for a backup that is not encrypted.</summary>
    public IReadOnlyList<PublicKey> Recipients { get; init; } = [];

    /// <summary>Writes the backup.</summary>
    /// <param name="withSpool">Whether to add a copy of the spool of an edge.</param>
    /// <param name="destination">The archive.</param>
    /// <exception cref="IOException">A file is missing, cannot be read, or has too long a name for the archive.</exception>
    public BackupManifest Write(bool withSpool, Stream destination)
    {
        var encrypted = Recipients.Count > 0 ? Age.Encrypt(destination, Recipients) : null;
        var manifest = WriteArchive(withSpool, encrypted ?? destination);
        encrypted?.Dispose(); // Not after an error: the last chunk would make a partial backup look complete.
        return manifest;
    }

    private BackupManifest WriteArchive(bool withSpool, Stream destination)
    {
        var files = new NodeFiles(nodeFile, options);
        var written = new List<BackupFile>();
        using var packed = new GZipStream(destination, CompressionLevel.Fastest, leaveOpen: true);
        using var archive = new TarWriter(packed, TarEntryFormat.Ustar);
        // First how far the inputs have read, then the spool: what comes in between is read again. The other way round it would be lost.
        foreach (var path in files.Kept)
            if (ReadIfThere(path) is { } contents) written.Add(Add(archive, files.NameOf(path), contents));
        using (var spool = withSpool ? SpoolCopy.Take(options.DataDirectory) : null)
        {
            foreach (var (path, _) in spool?.Files ?? []) written.Add(Add(archive, files.NameOf(path), spool!.Read(path)));
        }

        foreach (var path in files.Paths)
        {
            // A key that systemd has decrypted goes only into an encrypted backup.
            var source = Recipients.Count == 0 ? path : KeyCredential.ResolveMissing(path);
            var suffix = !File.Exists(source) && File.Exists(path + KeyCredential.Suffix) ? KeyCredential.Suffix : "";
            written.Add(Add(archive, files.NameOf(path) + suffix, File.ReadAllBytes(source + suffix)));
        }

        var manifest = new BackupManifest
        {
            Format = BackupManifest.FormatVersion,
            Program = typeof(NodeBackup).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion,
            Domain = domain.Name,
            Node = options.Id,
            Role = YamlMap.Word(options.Role),
            Epoch = domain.Epoch,
            Time = DateTimeOffset.UtcNow,
            Spool = withSpool,
            NodeFile = files.NameOf(Path.GetFullPath(nodeFile)),
            Files = written,
        };
        Add(archive, BackupManifest.EntryName, manifest.ToJson());
        return manifest;
    }

    private static byte[]? ReadIfThere(string path)
    {
        try
        {
            return File.ReadAllBytes(path);
        }
        catch (FileNotFoundException)
        {
            return null; // The edge has just deleted it.
        }
    }

    private static BackupFile Add(TarWriter archive, string name, byte[] contents)
    {
        if (contents.Length > FileBytesMax) throw new IOException($"{name} is longer than {FileBytesMax} bytes.");
        try
        {
            archive.WriteEntry(new UstarTarEntry(TarEntryType.RegularFile, name)
            {
                Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite, // Also for those who unpack it with tar.
                DataStream = new MemoryStream(contents),
            });
        }
        catch (ArgumentException)
        {
            throw new IOException($"{name} has too long a name for a backup.");
        }

        return new(name, contents.Length, Convert.ToHexStringLower(SHA256.HashData(contents)));
    }
}
