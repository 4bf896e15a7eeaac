using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Checks a backup completely, and then writes its files.</summary>
internal static partial class NodeRestore
{
    private const int FilesMax = 1_000_000; // 16 TiB of spool.

    /// <summary>Reads the whole backup and compares every file with the manifest. Writes nothing.</summary>
    /// <param name="backup">The backup.</param>
    /// <param name="bytesMax">Most bytes that its files may have together.</param>
    /// <exception cref="BadBackupException">It is damaged, incomplete or no backup; the message says why.</exception>
    public static BackupManifest Check(Stream backup, long bytesMax)
    {
        BackupManifest? manifest = null;
        var found = new List<BackupFile>();
        var bytes = 0L;
        foreach (var (name, contents) in Read(backup))
        {
            if (manifest is not null) throw new BadBackupException("it has files after its manifest");
            if (name == BackupManifest.EntryName)
            {
                manifest = BackupManifest.TryRead(contents) ?? throw new BadBackupException("its manifest cannot be read");
                continue;
            }

            if (!StaysInside(name)) throw new BadBackupException($"\"{name}\" is not a path below its directory");
            if ((bytes += contents.Length) > bytesMax)
                throw new BadBackupException($"its files need more than the {bytesMax >> 20} MiB that are free here");
            if (found.Count == FilesMax) throw new BadBackupException($"it has more than {FilesMax} files");
            found.Add(new(name, contents.Length, HashOf(contents)));
        }

        if (manifest is null) throw new BadBackupException($"it has no {BackupManifest.EntryName}, so massif backup did not write it");
        if (manifest.Format != BackupManifest.FormatVersion)
        {
            throw new BadBackupException(
                $"it has format {manifest.Format}, and this program reads {BackupManifest.FormatVersion}; use massif {manifest.Program}");
        }

        if (!found.SequenceEqual(manifest.Files)) throw new BadBackupException("its files do not match its manifest");
        if (!found.Exists(file => file.Name == manifest.NodeFile)) throw new BadBackupException("it contains no node configuration");
        CheckTree(found);
        return manifest;
    }

    /// <summary>Writes the files of a checked backup into a directory that has none of them.</summary>
    /// <exception cref="IOException">A file exists or cannot be written, or the backup has changed since it was checked.</exception>
    public static void Write(Stream backup, BackupManifest manifest, string directory)
    {
        OwnerOnly.CreateDirectory(directory);
        var next = 0;
        foreach (var (name, contents) in Read(backup))
        {
            if (name == BackupManifest.EntryName) break;
            if (next == manifest.Files.Count || manifest.Files[next++] != new BackupFile(name, contents.Length, HashOf(contents)))
                throw new IOException("The backup has changed since it was checked.");
            var path = Path.Combine(directory, name);
            OwnerOnly.CreateDirectory(Path.GetDirectoryName(path)!);
            using var file = OwnerOnly.CreateFile(path);
            file.Write(contents);
        }

        var spools = manifest.Files.Select(file => SpoolName().Match(file.Name)).Where(match => match.Success);
        var incarnation = spools.Select(match => Convert.ToUInt64(match.Groups[1].Value, 16)).DefaultIfEmpty().Max();
        if (manifest.Role is not ("core" or "edge")) return;
        using var mark = OwnerOnly.CreateFile(RestoreMark.PathOf(Path.Combine(directory, manifest.NodeFile)));
        mark.Write(Encoding.ASCII.GetBytes(FormattableString.Invariant($"{incarnation}\n")));
    }

    [GeneratedRegex("(?:^|/)spool_[a-z]+_([0-9a-f]{16})")]
    private static partial Regex SpoolName();

    private static IEnumerable<(string Name, byte[] Contents)> Read(Stream backup)
    {
        using var unpacked = new GZipStream(backup, CompressionMode.Decompress, leaveOpen: true);
        var archive = new TarFileReader(unpacked, NodeBackup.FileBytesMax);
        while (Next(archive) is { } file) yield return file;
    }

    private static (string Name, byte[] Contents)? Next(TarFileReader archive)
    {
        try
        {
            return archive.Next();
        }
        catch (EndOfStreamException)
        {
            throw new BadBackupException("it is truncated");
        }
        catch (InvalidDataException) // From gzip: another kind of file, or a wrong check value.
        {
            throw new BadBackupException("it is damaged, or is not a backup");
        }
    }

    private static string HashOf(byte[] contents) => Convert.ToHexStringLower(SHA256.HashData(contents));

    private static bool StaysInside(string name) =>
        !name.Any(char.IsControl) && name.Split('/').All(part => part.Length > 0 && part is not ("." or ".."));

    /// <summary>Refuses two files of one name, and a file whose name is also that of a directory.</summary>
    private static void CheckTree(List<BackupFile> files)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        if (files.Find(file => !names.Add(file.Name)) is { } twice) throw new BadBackupException($"it has {twice.Name} twice");
        foreach (var file in files)
        {
            for (var end = file.Name.LastIndexOf('/'); end > 0; end = file.Name.LastIndexOf('/', end - 1))
            {
                if (names.Contains(file.Name[..end])) throw new BadBackupException($"{file.Name[..end]} is a file and a directory in it");
            }
        }
    }
}
