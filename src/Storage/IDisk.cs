namespace Massif.Storage;

/// <summary>One directory of append-only files, as used by a host. It belongs to the operating system or to the simulation.</summary>
/// <remarks>
/// All members except <see cref="Append"/>, <see cref="Sync"/>, <see cref="Read"/> and <see cref="Delete"/> are only for the start,
/// before the first turn. Write requests are carried out in order in the background. The answer to <see cref="Sync"/> comes back to
/// the host as an input. If the disk cannot write, because it is full or faulty, it keeps the data, repeats the attempt, and reports
/// the reason in <see cref="Error"/>. The answer may be late, but it is never wrong.
/// </remarks>
public interface IDisk
{
    /// <summary>Gets the names of the files, in ordinal order.</summary>
    IReadOnlyList<string> Files { get; }

    /// <summary>Gets why writing fails at the moment; null if it works.</summary>
    string? Error { get; }

    /// <summary>Gets the free space of the file system in bytes, less what waits to be written; may be negative.</summary>
    long FreeBytes { get; }

    /// <summary>Gets the size of the file system in bytes.</summary>
    long TotalBytes { get; }

    /// <summary>Gets the inodes of the file system.</summary>
    Inodes Inodes => default;

    /// <summary>Returns the length of a file in bytes; 0 if it does not exist.</summary>
    long LengthOf(string file);

    /// <summary>Reads from a file and returns the number of bytes read. Only durable data may be read.</summary>
    int Read(string file, long offset, Span<byte> destination);

    /// <summary>
    /// Appends to a file, and creates it if it does not exist. The bytes must not change afterwards. A file is created only after
    /// everything appended before is durable. So after a crash only the newest file of a log can be incomplete.
    /// </summary>
    void Append(string file, ReadOnlyMemory<byte> bytes);

    /// <summary>Requests that everything appended so far becomes durable. The host then receives the ticket.</summary>
    void Sync(long ticket);

    /// <summary>
    /// Deletes a file after everything appended before is durable, because that data may replace the file. No error if the file does
    /// not exist.
    /// </summary>
    void Delete(string file);

    /// <summary>Shortens a file at the start, to remove an incomplete end.</summary>
    void Truncate(string file, long length);

    /// <summary>Replaces a small file completely, atomically and durably, before it returns.</summary>
    void Replace(string file, ReadOnlySpan<byte> bytes);
}
