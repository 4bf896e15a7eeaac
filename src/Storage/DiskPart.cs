namespace Massif.Storage;

/// <summary>The files of a disk whose names begin with a prefix, as a disk of their own. It shares room and syncs with the rest.</summary>
/// <param name="disk">The whole disk.</param>
/// <param name="prefix">The prefix, which the names here do not have.</param>
public sealed class DiskPart(IDisk disk, string prefix) : IDisk
{
    /// <inheritdoc />
    public IReadOnlyList<string> Files =>
        [.. disk.Files.Where(file => file.StartsWith(prefix, StringComparison.Ordinal)).Select(file => file[prefix.Length..])];

    /// <inheritdoc />
    public string? Error => disk.Error;

    /// <inheritdoc />
    public long FreeBytes => disk.FreeBytes;

    /// <inheritdoc />
    public long TotalBytes => disk.TotalBytes;

    /// <inheritdoc />
    public Inodes Inodes => disk.Inodes;

    /// <inheritdoc />
    public long LengthOf(string file) => disk.LengthOf(prefix + file);

    /// <inheritdoc />
    public int Read(string file, long offset, Span<byte> destination) => disk.Read(prefix + file, offset, destination);

    /// <inheritdoc />
    public void Append(string file, ReadOnlyMemory<byte> bytes) => disk.Append(prefix + file, bytes);

    /// <inheritdoc />
    public void Sync(long ticket) => disk.Sync(ticket);

    /// <inheritdoc />
    public void Delete(string file) => disk.Delete(prefix + file);

    /// <inheritdoc />
    public void Truncate(string file, long length) => disk.Truncate(prefix + file, length);

    /// <inheritdoc />
    public void Replace(string file, ReadOnlySpan<byte> bytes) => disk.Replace(prefix + file, bytes);
}
