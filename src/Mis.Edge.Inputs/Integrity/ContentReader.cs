using System.Security.Cryptography;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Adds digests and link targets to the entries of one scan.</summary>
/// <param name="fileBytesMax">The size of the largest file that gets a digest.</param>
/// <param name="now">The start of the scan, nanoseconds since 1970 UTC.</param>
/// <param name="cancel">Ends the reading of a large file.</param>
internal sealed class ContentReader(long fileBytesMax, long now, CancellationToken cancel)
{
    // Large files get their digests over several scans, so that other paths have their turns. Small ones never wait.
    private const long ScanBytesMax = 256L * 1024 * 1024;
    private const int SmallBytes = 64 * 1024;
    private const int TargetBytesMax = 1024;
    private const long CoarsestClockNanoseconds = 2_000_000_000; // That of FAT.

    private readonly byte[] _buffer = new byte[16 * 1024];
    private long _bytesRead;

    /// <summary>Gets whether a file has to wait for its digest.</summary>
    public bool HasMore { get; private set; }

    /// <summary>Returns the completed entry.</summary>
    /// <param name="open">The handle.</param>
    /// <param name="entry">Its status.</param>
    /// <param name="known">Its entry in the baseline, unless it is known to be outdated.</param>
    public FileEntry Complete(OpenEntry open, FileEntry entry, FileEntry? known)
    {
        if (entry.IsLink) return WithTarget(entry, open.LinkTarget());
        if (!entry.IsFile || entry.Stamp.Bytes > fileBytesMax) return entry;
        if (known is { IsFresh: false, Digest.Length: > 0 } && known.Stamp == entry.Stamp) return entry with { Digest = known.Digest };
        if (entry.Stamp.Bytes > SmallBytes && _bytesRead >= ScanBytesMax)
        {
            HasMore = true;
            return entry;
        }

        var isFresh = now - entry.Stamp.Changed < CoarsestClockNanoseconds;
        return entry with { Digest = DigestOf(open, entry.Stamp.Bytes), IsFresh = isFresh };
    }

    private static FileEntry WithTarget(FileEntry link, ReadOnlySpan<byte> target) => link with
    {
        Digest = Convert.ToHexStringLower(SHA256.HashData(target)),
        Target = RawText.Decode(target[..Math.Min(target.Length, TargetBytesMax)]),
    };

    /// <summary>Reads no further than the size at the start, because a file can grow faster than it is read.</summary>
    private string DigestOf(OpenEntry open, long bytes)
    {
        using var file = open.OpenContents();
        if (file is null) return "";
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        try
        {
            for (long at = 0; at < bytes;)
            {
                cancel.ThrowIfCancellationRequested();
                var count = RandomAccess.Read(file, _buffer.AsSpan(0, (int)Math.Min(_buffer.Length, bytes - at)), at);
                if (count == 0) break;
                hash.AppendData(_buffer, 0, count);
                at += count;
                _bytesRead += count;
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            return "";
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
