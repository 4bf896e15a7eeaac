using System.IO.Compression;
using System.Security.Cryptography;
using Massif.Domain;
using Massif.Storage;
using Massif.Vault;
using NSec.Cryptography;

namespace Massif.Backup;

/// <summary>The files of a backup. A part is written once, compressed and encrypted as a whole, and named after its hash.</summary>
/// <remarks>Others may be able to write the directory, so no link below it is followed.</remarks>
/// <param name="directory">The directory of the backup.</param>
internal sealed class PartFiles(string directory)
{
    private const string Folder = "parts", Temporary = "new";
    private const int ReservePercent = 6; // Nodes on the same file system pause at 5 %.

    private readonly Dictionary<string, TenantKey> _tenantKeys = [];
    private bool _hasWritten;

    /// <summary>Gets the path of the manifest of the last run that finished.</summary>
    public string ManifestPath { get; } = Path.Combine(directory, "manifest");

    /// <summary>Gets the path of the manifest of a later run that did not finish. Only the next run reads it.</summary>
    public string ProgressPath { get; } = Path.Combine(directory, "progress");

    /// <summary>Gets the keys to encrypt to; empty for none.</summary>
    public IReadOnlyList<PublicKey> Recipients { get; init; } = [];

    /// <summary>Gets the keys to decrypt with; null if the parts are not encrypted.</summary>
    public IReadOnlyList<Key>? Identities { get; init; }

    /// <summary>Gets the key for secrets, which applies if there are no recipients; null for none.</summary>
    public SecretsKey? Secrets { get; init; }

    /// <summary>Returns false for a secret that is encrypted for another administrator.</summary>
    public bool CanDecrypt(Part part) => part.Reader is null || part.Reader == Secrets?.Reader;

    /// <summary>Lets it read and write the parts that name these keys.</summary>
    public void AddKeys(IEnumerable<TenantKey> keys)
    {
        foreach (var key in keys) _tenantKeys[key.ToId()] = key;
    }

    /// <summary>Returns whether it has the key of a tenant with an ID.</summary>
    public bool HasKey(string id) => _tenantKeys.ContainsKey(id);

    /// <summary>Returns whether the directory is a backup, or has nothing but hidden files and what a first run has left.</summary>
    public bool IsUsable() => !Directory.Exists(directory) || File.Exists(ManifestPath) || Directory.EnumerateFileSystemEntries(directory)
        .Select(Path.GetFileName)
        .All(name => name is Folder or "manifest.new" or "progress" or "progress.new" or "lock" or "lost+found" or ['.', ..]);

    /// <summary>Returns whether the directory has any part.</summary>
    public bool HasParts() => All().Any();

    /// <summary>Stores a part, and returns it with the hash and length of its file.</summary>
    public Part Write(Part part, ReadOnlySpan<byte> content)
    {
        if (part.Key is not null) content = PartCipher.Encrypt(KeyOf(part), content);
        var recipients = Recipients;
        if (recipients.Count == 0 && part.Kind is Part.Shares or Part.ColdKey)
            (part, recipients) = (part with { Reader = Secrets!.Reader }, [Secrets.Identity.PublicKey]);
        using var stored = new MemoryStream();
        using (var encrypted = recipients.Count == 0 ? null : Age.Encrypt(stored, recipients))
        using (var compressed = IsCompressed(part) ? new ZLibStream(encrypted ?? stored, CompressionLevel.Fastest, leaveOpen: true) : null)
        {
            (compressed ?? encrypted ?? stored).Write(content);
        }

        var bytes = stored.GetBuffer().AsMemory(0, (int)stored.Length);
        part = part with { Sha256 = Convert.ToHexStringLower(SHA256.HashData(bytes.Span)), Bytes = bytes.Length };
        if (new DriveInfo(directory) is var disk && disk.AvailableFreeSpace - bytes.Length < disk.TotalSize / 100 * ReservePercent)
            throw new BackupException($"the disk of {directory} is full: no space is left above the reserve of {ReservePercent} %");
        using var root = ForeignDirectory.Open(directory) ?? throw new BackupException($"{directory} has disappeared");
        using var parts = root.CreateDirectory(Folder, isPrivate: true);
        using var group = parts.CreateDirectory(GroupOf(part), isPrivate: true);
        parts.Delete(Temporary); // A crash may have left it. The backup's lock excludes other writers.
        try
        {
            using (var file = parts.CreateFile(Temporary, isPrivate: true))
            {
                file.Write(bytes.Span);
                file.Sync();
            }

            parts.Move(Temporary, group, part.Sha256);
        }
        catch (IOException)
        {
            parts.Delete(Temporary);
            throw;
        }

        group.Sync();
        _hasWritten = true;
        return part;
    }

    /// <summary>Makes the folders of the written parts durable. A manifest may list them after that.</summary>
    public void Sync()
    {
        using var parts = _hasWritten ? OpenParts() : null;
        parts?.Sync();
        _hasWritten = false;
    }

    /// <summary>Returns what is wrong with the file of a part; null if nothing is.</summary>
    /// <param name="part">The part.</param>
    /// <param name="readsContent">Whether to compare its hash. Otherwise only its length counts.</param>
    public string? Check(Part part, bool readsContent)
    {
        try
        {
            using var file = Open(part);
            if (CheckLength(part, file) is { } error) return error;
            return !readsContent || Convert.ToHexStringLower(SHA256.HashData(file!)) == part.Sha256 ? null : Altered(part);
        }
        catch (IrregularEntryException irregular)
        {
            return irregular.Message;
        }
    }

    /// <summary>Returns the verified content of a part.</summary>
    /// <exception cref="IOException">It is damaged, or no identity opens it.</exception>
    public ReadOnlyMemory<byte> Read(Part part) => part.Key is null
        ? ReadStored(part)
        : PartCipher.Decrypt(KeyOf(part), ReadStored(part).Span) ?? throw new BackupException($"{PathOf(part)} cannot be decrypted");

    /// <summary>Deletes the files that are none of some parts.</summary>
    public void DeleteOthers(IEnumerable<Part> parts)
    {
        var listed = parts.Select(part => (GroupOf(part), part.Sha256)).ToHashSet();
        foreach (var (group, name) in All())
        {
            if (!listed.Contains((Path.GetFileName(group.Path), name))) group.Delete(name);
        }
    }

    private static bool IsCompressed(Part part) => part.Kind is not (Part.Events or Part.Record);

    private static bool IsPart(string name) => name.Length == 64 && name.All(char.IsAsciiHexDigitLower);

    private static string GroupOf(Part part) => part.Sha256[..2];

    /// <summary>Returns the files of parts. Each folder stays open until the next one is reached.</summary>
    private IEnumerable<(ForeignDirectory Group, string Name)> All()
    {
        using var parts = OpenParts();
        foreach (var folder in parts?.Names().Where(name => parts.Describe(name)?.Kind == EntryKind.Directory) ?? [])
        {
            using var group = parts!.OpenDirectory(folder);
            foreach (var name in group?.Names().Where(IsPart).ToList() ?? []) yield return (group!, name);
        }
    }

    private ReadOnlyMemory<byte> ReadStored(Part part)
    {
        using var file = Open(part);
        if (CheckLength(part, file) is { } error) throw new BackupException(error);
        var bytes = new byte[part.Bytes];
        file!.ReadExactly(bytes);
        if (Convert.ToHexStringLower(SHA256.HashData(bytes)) != part.Sha256) throw new BackupException(Altered(part));
        var identities = part.Reader is null ? Identities : [Secrets!.Identity];
        if (identities is null && !IsCompressed(part)) return bytes;
        using var stored = new MemoryStream(bytes);
        using var decrypted = identities is null ? null : Age.Decrypt(stored, identities);
        using var expanded = IsCompressed(part) ? new ZLibStream(decrypted ?? stored, CompressionMode.Decompress) : null;
        using var content = new MemoryStream(bytes.Length);
        (expanded ?? decrypted)!.CopyTo(content);
        return content.GetBuffer().AsMemory(0, (int)content.Length);
    }

    private TenantKey KeyOf(Part part) =>
        _tenantKeys.GetValueOrDefault(part.Key!) ?? throw new BackupException($"the tenant's key with the ID {part.Key} is missing");

    private ForeignDirectory? OpenParts()
    {
        using var root = ForeignDirectory.Open(directory);
        return root?.OpenDirectory(Folder);
    }

    private FileStream? Open(Part part)
    {
        using var parts = OpenParts();
        using var group = parts?.OpenDirectory(GroupOf(part));
        return group?.OpenFile(part.Sha256);
    }

    private string? CheckLength(Part part, FileStream? file)
    {
        var what = $"{Path.GetFullPath(PathOf(part))} ({part.Kind})";
        if (file is null) return $"{what} is missing";
        return file.Length == part.Bytes ? null : $"{what} is {(file.Length < part.Bytes ? "truncated" : "too long")}";
    }

    private string Altered(Part part) => $"{PathOf(part)} ({part.Kind}) was altered or is damaged: its SHA-256 does not match the manifest";

    private string PathOf(Part part) => Path.Combine(directory, Folder, GroupOf(part), part.Sha256);
}
