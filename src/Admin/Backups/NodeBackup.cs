using System.Formats.Tar;
using System.IO.Compression;
using System.Reflection;
using System.Security.Cryptography;
using Massif.Domain;
using Massif.Vault;
using NSec.Cryptography;

namespace Massif.Admin;

/// <summary>Writes the backup of a node or console: a tar archive, packed with gzip, with the manifest as its last file.</summary>
/// <param name="files">Its files.</param>
/// <param name="domain">The domain description that the node uses.</param>
internal sealed class NodeBackup(IBackupFiles files, DomainDescription domain)
{
    /// <summary>The folder in a backup for files outside the directory of the settings, with their full paths below it.</summary>
    public const string Outside = "outside";

    /// <summary>Longest file in a backup, in bytes. The files of a spool have 16 MiB and one record.</summary>
    public const int FileBytesMax = 64 * 1024 * 1024;

    /// <summary>Gets the age recipients; empty for a backup that is not encrypted.</summary>
    public IReadOnlyList<PublicKey> Recipients { get; init; } = [];

    /// <summary>Gets a function that returns the plain form of a <see cref="HostCredential"/>; null if it cannot.</summary>
    public Func<string, byte[]?> Decrypt { get; init; } = _ => null;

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
        var written = new List<BackupFile>();
        using var packed = new GZipStream(destination, CompressionLevel.Fastest, leaveOpen: true);
        using var archive = new TarWriter(packed, TarEntryFormat.Ustar);
        // First how far the inputs have read, then the spool: what comes in between is read again. The other way round it would be lost.
        foreach (var path in files.Kept)
            if (ReadIfThere(path) is { } contents) written.Add(Add(archive, NameOf(path), contents));
        using (var spool = withSpool ? SpoolCopy.Take(files.DataDirectory) : null)
        {
            foreach (var (path, _) in spool?.Files ?? []) written.Add(Add(archive, NameOf(path), spool!.Read(path)));
        }

        foreach (var (path, contents) in files.Paths.SelectMany(ReadForms)) written.Add(Add(archive, NameOf(path), contents));
        var manifest = new BackupManifest
        {
            Format = BackupManifest.FormatVersion,
            Program = typeof(NodeBackup).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion,
            Domain = domain.Name,
            Node = files.Id,
            Role = files.Role,
            Epoch = domain.Epoch,
            Time = DateTimeOffset.UtcNow,
            Spool = withSpool,
            NodeFile = NameOf(files.SettingsFile),
            Files = written,
        };
        Add(archive, BackupManifest.EntryName, manifest.ToJson());
        return manifest;
    }

    /// <summary>Returns a file, or the encrypted forms of a key.</summary>
    private IEnumerable<(string Path, byte[] Contents)> ReadForms(string path)
    {
        // Encryption by default must not tie backups to their machine. A key that was encrypted by hand goes only into an encrypted one.
        if (HostCredential.Replaces(path))
        {
            var byHand = path + KeyCredential.Suffix;
            if ((Recipients.Count > 0 || !File.Exists(byHand)) && Decrypt(path) is { } plain) return [(path, plain)];
            return new[] { path + HostCredential.Suffix, byHand }.Where(File.Exists).Select(form => (form, File.ReadAllBytes(form)));
        }

        var source = Recipients.Count == 0 ? path : KeyCredential.ResolveMissing(path);
        var suffix = !File.Exists(source) && File.Exists(path + KeyCredential.Suffix) ? KeyCredential.Suffix : "";
        return [(path + suffix, File.ReadAllBytes(source + suffix))];
    }

    private string NameOf(string path)
    {
        var relative = Path.GetRelativePath(Path.GetDirectoryName(files.SettingsFile) ?? "/", path);
        return relative.StartsWith("..", StringComparison.Ordinal) || Path.IsPathRooted(relative) ? Outside + path : relative;
    }

    private static byte[]? ReadIfThere(string path)
    {
        try
        {
            return File.ReadAllBytes(path);
        }
        catch (IOException missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return null; // It has just been deleted, or was never written.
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
