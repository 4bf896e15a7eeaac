using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using static Massif.Storage.EntryCalls;

namespace Massif.Storage;

/// <summary>An open directory that another party can write. Nothing in it is followed or opened, except files and directories.</summary>
/// <remarks>
/// With a link, that party could make this process read, overwrite or delete its own files. So every call takes one name, and works
/// relative to the handle: nothing can be exchanged between a check and its use. Hard links are harmless, because no existing byte is
/// ever changed. A failure is an <see cref="IOException"/>.
/// </remarks>
public sealed class ForeignDirectory : IDisposable
{
    // Both are reduced by the umask.
    private const UnixFileMode DefaultFileMode = (UnixFileMode)0b110_110_110, DefaultDirectoryMode = (UnixFileMode)0b111_111_111;
    private const UnixFileMode OwnerBits = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly SafeFileHandle _handle;

    private ForeignDirectory(SafeFileHandle handle, string path)
    {
        _handle = handle;
        Path = path;
    }

    /// <summary>Gets the path by which it was reached, for messages.</summary>
    public string Path { get; }

    /// <summary>Opens a path that the operator has configured, and whose links are therefore followed; null if it is missing.</summary>
    public static ForeignDirectory? Open(string path) =>
        EntryCalls.Open(WorkingDirectory, $"{path}/.", OnlyPath, path) is { } handle ? new(handle, path) : null;

    /// <summary>Describes an entry; null if there is none.</summary>
    public EntryInfo? Describe(string name) => EntryCalls.Describe(_handle, name, PathOf(name));

    /// <summary>Opens a subdirectory; null if nothing has that name.</summary>
    public ForeignDirectory? OpenDirectory(string name) => Pin(name, EntryKind.Directory) is { } handle ? new(handle, PathOf(name)) : null;

    /// <summary>Opens a subdirectory, which is created if nothing has that name.</summary>
    public ForeignDirectory CreateDirectory(string name, bool isPrivate = false)
    {
        if (OpenDirectory(name) is { } existing) return existing;
        var path = PathOf(name);
        var mode = isPrivate ? OwnerBits : DefaultDirectoryMode;
        if (Retry(() => CreateDirectoryAt(_handle, Encode(name), (int)mode)) != 0 && LastError != Exists) throw Failure(path);
        return OpenDirectory(name) ?? throw new IOException($"{path} has disappeared");
    }

    /// <summary>Opens a regular file for reading; null if nothing has that name.</summary>
    public FileStream? OpenFile(string name)
    {
        using var pinned = Pin(name, EntryKind.File);
        return pinned is null ? null : new(Reopen(pinned, PathOf(name)), FileAccess.Read, bufferSize: 0);
    }

    /// <summary>Creates a file under a name that nothing has.</summary>
    public FileStream CreateFile(string name, bool isPrivate = false)
    {
        var mode = isPrivate ? DefaultFileMode & OwnerBits : DefaultFileMode;
        var file = EntryCalls.Open(_handle, name, CreateForWriting, PathOf(name), mode);
        return new(file ?? throw new IOException($"{Path} has disappeared"), FileAccess.Write);
    }

    /// <summary>Opens a regular file for writing at its end, and creates it if nothing has that name.</summary>
    public FileStream AppendFile(string name)
    {
        using var pinned = Pin(name, EntryKind.File);
        if (pinned is null) return CreateFile(name);
        var file = new FileStream(Reopen(pinned, PathOf(name), WriteAtEnd), FileAccess.Write);
        file.Seek(0, SeekOrigin.End);
        return file;
    }

    /// <summary>Removes a subdirectory. One that is missing or has entries is ignored.</summary>
    public void DeleteIfEmpty(string name)
    {
        const int RemoveDirectory = 0x200;
        var path = PathOf(name);
        var result = Retry(() => UnlinkAt(_handle, Encode(name), RemoveDirectory));
        if (result != 0 && LastError is not (NoEntry or NotEmpty or Exists)) throw Failure(path);
    }

    /// <summary>Removes a name that is not a directory's. A missing one is ignored.</summary>
    public void Delete(string name)
    {
        var path = PathOf(name);
        if (Retry(() => UnlinkAt(_handle, Encode(name), 0)) != 0 && LastError != NoEntry) throw Failure(path);
    }

    /// <summary>Atomically gives a file a name in another directory, unless that is taken. The old name may remain.</summary>
    public void LinkIfAbsent(string name, ForeignDirectory target, string targetName)
    {
        const int NoReplace = 1;
        var path = target.PathOf(targetName);
        var result = Retry(() => LinkAt(_handle, Encode(name), target._handle, Encode(targetName), 0));
        if (result != 0 && LastError is NotPermitted or NotImplemented or NotSupported) // The file system has no hard links.
            result = Retry(() => RenameAt(_handle, Encode(name), target._handle, Encode(targetName), NoReplace));
        if (result != 0 && LastError != Exists) throw Failure(path);
    }

    /// <summary>Atomically moves a file to another directory, where it replaces what has the name.</summary>
    public void Move(string name, ForeignDirectory target, string targetName)
    {
        var path = target.PathOf(targetName);
        if (Retry(() => RenameAt(_handle, Encode(name), target._handle, Encode(targetName), 0)) != 0) throw Failure(path);
    }

    /// <summary>Returns the names of the entries, which are read as they are needed.</summary>
    public IEnumerable<string> Names()
    {
        using var listing = OpenNames();
        while (ReadName(listing) is { } name)
        {
            if (name is not ("." or "..")) yield return name;
        }
    }

    /// <summary>Makes the names durable, if the file system can.</summary>
    public void Sync()
    {
        const int InvalidArgument = 22;
        using var readable = Reopen(_handle, Path);
        if (Retry(() => EntryCalls.Sync(readable)) != 0 && LastError is not (InvalidArgument or NotSupported)) throw Failure(Path);
    }

    /// <inheritdoc />
    public void Dispose() => _handle.Dispose();

    // The kernel resolves this link to the very file of the handle, whatever has its name by now.
    private static string LinkOf(SafeFileHandle handle) => FormattableString.Invariant($"/proc/self/fd/{handle.DangerousGetHandle()}");

    private static SafeFileHandle Reopen(SafeFileHandle pinned, string path, int flags = ReadOnly) =>
        EntryCalls.Open(WorkingDirectory, LinkOf(pinned), flags, path) ?? throw new IOException($"{path} has disappeared");

    private Listing OpenNames()
    {
        while (true)
        {
            var listing = OpenListing(Encode(LinkOf(_handle)));
            if (!listing.IsInvalid) return listing;
            if (LastError != Interrupted) throw Failure(Path);
        }
    }

    private string? ReadName(Listing listing)
    {
        var entry = ReadListing(listing);
        while (entry == 0 && LastError == Interrupted) entry = ReadListing(listing);
        if (entry != 0) return Marshal.PtrToStringUTF8(entry + Listing.NameAt);
        return LastError == 0 ? null : throw Failure(Path);
    }

    /// <summary>Returns a handle that only refers to an entry. Opening a pipe could block, and opening a device has effects.</summary>
    private SafeFileHandle? Pin(string name, EntryKind kind)
    {
        var path = PathOf(name);
        if (EntryCalls.Open(_handle, name, OnlyPath | NoFollowing, path) is not { } handle) return null;
        try
        {
            return EntryCalls.Describe(handle, "", path)?.Kind == kind ? handle : throw new IrregularEntryException(path, kind);
        }
        catch (IOException)
        {
            handle.Dispose();
            throw;
        }
    }

    private string PathOf(string name) => name is "" or "." or ".." || name.Contains('/') || name.Contains('\0')
        ? throw new ArgumentException($"\"{name}\" is not the name of an entry.", nameof(name))
        : System.IO.Path.Join(Path, name);
}

/// <summary>A name belongs to a link, a special file or another kind of entry than the expected one.</summary>
public sealed class IrregularEntryException(string path, EntryKind expected)
    : IOException($"{path} is not a {(expected == EntryKind.File ? "regular file" : "directory")}, and links are not followed");
