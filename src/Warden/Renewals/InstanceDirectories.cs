using System.Globalization;
using Massif.Domain;
using Massif.Storage;
using Massif.Vault;

namespace Massif.Warden;

/// <summary>Creates, switches and removes the directories of a core's instances. Each operation can be repeated after a crash.</summary>
/// <remarks>An old directory is only listed, renamed or deleted, after its core has ended, and without following links.</remarks>
internal sealed class InstanceDirectories(WardenOptions options)
{
    private readonly string _parent = Path.GetDirectoryName(options.NodeDirectory)!;

    /// <summary>Gets the private directory beside the node's. It is on the same file system, so renames are atomic.</summary>
    public string Workspace => Path.Combine(_parent, $".{options.Id}");

    public string Next => Path.Combine(Workspace, "next");

    /// <summary>Gets whether less than a tenth of the disk is free, or less than 5 % more than the core leaves free.</summary>
    public bool IsShortOfSpace => new DriveInfo(_parent) is var disk && disk.AvailableFreeSpace * 100.0 / disk.TotalSize
        < Math.Max(10, 5 + (CoreTemplate.CheckSettings(options, new())?.Core?.StopAtFreePercent ?? 0));

    private string Old => Path.Combine(Workspace, "old");

    /// <summary>Makes a file or a tree durable.</summary>
    public static void Sync(FileSystemInfo entry)
    {
        if (entry is DirectoryInfo directory)
        {
            foreach (var child in directory.EnumerateFileSystemInfos()) Sync(child);
            DirectoryEntries.Sync(directory.FullName);
            return;
        }

        using var file = File.OpenHandle(entry.FullName, access: FileAccess.Write);
        file.Sync();
    }

    /// <summary>Writes <see cref="Next"/> from the warden's own files.</summary>
    public void Stage(string keyText, NodeKeys keys, DomainDescription domain, SignedText description)
    {
        if (new FileInfo(Workspace).LinkTarget is not null) File.Delete(Workspace);
        DomainFiles.MakeDirectory(Workspace);
        Delete(Next);
        Copy(options.Template, Next);
        using var certificate = CertificateForm.SelfSigned(keys.Tls, domain.Name, "core", options.Id, TimeProvider.System.GetUtcNow());
        DomainFiles.WriteIdentity(Next, certificate, keyPem: null);
        var keyName = SystemdCredentials.IsEncrypted(keyText) ? SystemdCredentials.FileName : "key.pem";
        DomainFiles.WriteSecret(Path.Combine(Next, keyName), keyText);
        DomainFiles.WriteShared(Next, description.ToString(), File.ReadAllText(Path.Combine(options.Home, "ca.pem")));
        var data = Path.Combine(Next, "data");
        DomainFiles.MakeDirectory(data);
        new DescriptionFiles(data).Store(description); // An operator's command may overwrite domain.yaml with an earlier epoch.
        new DescriptionFiles(data).KeepInstalled(domain);
    }

    /// <summary>Makes the staged directory durable.</summary>
    public void Commit()
    {
        Sync(new DirectoryInfo(Next));
        SyncNames();
    }

    /// <summary>Puts the staged directory in the place of the node's.</summary>
    /// <remarks>It gets the old archive and ledger beside its data, where its unit cannot write. The core verifies them.</remarks>
    public void Switch()
    {
        if (!Directory.Exists(Next)) return;
        if (!IsRealDirectory(options.NodeDirectory)) File.Delete(options.NodeDirectory);
        else
        {
            Delete(Old);
            Directory.Move(options.NodeDirectory, Old);
        }

        MoveLent(Next, isBack: false);
        Directory.Move(Next, options.NodeDirectory);
        SyncNames();
    }

    /// <summary>Deletes the old directory, or keeps it among the newest few. Returns where it is kept, or null.</summary>
    public string? Retire(Instance old, bool keep)
    {
        MoveLent(options.NodeDirectory, isBack: true);
        var kept = Path.Combine(Workspace, FormattableString.Invariant($"kept-{old.Since:D10}"));
        if (keep && IsRealDirectory(Old) && !Path.Exists(kept)) Directory.Move(Old, kept);
        Delete(Old);
        var newestFirst = Directory.GetDirectories(Workspace, "kept-*").OrderDescending(StringComparer.Ordinal);
        foreach (var surplus in newestFirst.Skip(options.KeepInstances)) Delete(surplus);
        return Directory.Exists(kept) ? kept : null;
    }

    /// <summary>Returns whether the old instance has a piece of a record of which the new one has none.</summary>
    public bool OldHasOtherRecords() => RecordsIn(Old).Except(RecordsIn(options.NodeDirectory)).Any();

    /// <summary>Deletes the old instance's data, except for its pieces of records and its ledger.</summary>
    public void ShrinkOld()
    {
        MoveLent(options.NodeDirectory, isBack: true);
        foreach (var entry in List(Old, "data").Where(entry => Path.GetFileName(entry) is not (Piece.DirectoryName or "ledger")))
            Delete(entry);
    }

    /// <summary>Deletes the lent index, which the new instance never reads. Returns whether there was one.</summary>
    public bool DeleteLentIndex()
    {
        var lent = List(options.NodeDirectory, LentDirectories.NameOf(LentDirectories.Archive));
        if (lent.FirstOrDefault(entry => Path.GetFileName(entry) == "index") is not { } index) return false;
        Delete(index);
        return true;
    }

    /// <summary>Deletes the lent files whose names say that they begin after a position. Returns whether there were any.</summary>
    public bool DeleteLentAfter(ulong position)
    {
        var files = List(options.NodeDirectory, LentDirectories.NameOf(LentDirectories.Archive)).Where(file =>
            ulong.TryParse(Path.GetFileName(file).Split('.', '-')[0], CultureInfo.InvariantCulture, out var first) && first > position);
        var hasDeleted = false;
        foreach (var file in files)
        {
            Delete(file);
            hasDeleted = true;
        }

        return hasDeleted;
    }

    private static IEnumerable<string> RecordsIn(string instance) => List(instance, "data", Piece.DirectoryName)
        .Where(file => Path.GetExtension(file) == Piece.Extension).Select(file => Path.GetFileName(file).Split('.', '-')[0]);

    private static IEnumerable<string> List(string directory, params string[] below) => !IsRealDirectory(directory) ? []
        : below is [var first, .. var rest] ? List(Path.Combine(directory, first), rest)
        : Directory.EnumerateFileSystemEntries(directory, "*", new EnumerationOptions { IgnoreInaccessible = true });

    private static bool IsRealDirectory(string path) => new DirectoryInfo(path) is { Exists: true, LinkTarget: null };

    // Unlike Directory.Delete, rm copes with any depth and with names that are not UTF-8. A core could block renewals with either.
    private static void Delete(string path)
    {
        string[] arguments = ["-rf", "--one-file-system", "--", path];
        if (IsRealDirectory(path)) Subprocess.CallAsync(new("rm", arguments), timeout: Timeout.InfiniteTimeSpan).GetAwaiter().GetResult();
        else File.Delete(path);
    }

    private static void Copy(string from, string to)
    {
        DomainFiles.MakeDirectory(to);
        foreach (var file in Directory.GetFiles(from))
            File.WriteAllBytes(Path.Combine(to, Path.GetFileName(file)), File.ReadAllBytes(file));
        foreach (var directory in Directory.GetDirectories(from)) Copy(directory, Path.Combine(to, Path.GetFileName(directory)));
    }

    // No core can replace a directory above these names, so a rename cannot be redirected.
    private void MoveLent(string instance, bool isBack)
    {
        if (!IsRealDirectory(Old) || !IsRealDirectory(Path.Combine(Old, "data"))) return;
        foreach (var part in new[] { LentDirectories.Archive, LentDirectories.Ledger })
        {
            var (own, lent) = (Path.Combine(Old, "data", part), Path.Combine(instance, LentDirectories.NameOf(part)));
            try
            {
                if (part == LentDirectories.Archive && FindOldArchive() is { } named && (isBack || IsRealDirectory(named))) own = named;
                if (IsRealDirectory(isBack ? lent : own)) Directory.Move(isBack ? lent : own, isBack ? own : lent);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // A core must not block its renewal with permissions. The directory is deleted with the instance that has it.
            }
        }
    }

    /// <summary>Returns where the template puts the archive, in the old instance; null if the way there is missing or a link.</summary>
    private string? FindOldArchive()
    {
        if (CoreTemplate.CheckSettings(options, new()) is not { Core.Archive.Directory: var archive } node) return null;
        var path = Path.Combine(Old, "data");
        foreach (var name in Path.GetRelativePath(node.DataDirectory, archive).Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            if (name is "." or ".." || !IsRealDirectory(path)) return null;
            path = Path.Combine(path, name);
        }

        return path;
    }

    private void SyncNames()
    {
        DirectoryEntries.Sync(Workspace);
        DirectoryEntries.Sync(_parent);
    }
}
