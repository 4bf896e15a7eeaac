using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text.Json;
using Massif.Reb.Protocol;
using Massif.Storage;

[assembly: InternalsVisibleTo("Massif.Benchmarks")]

namespace Massif.Ledger;

/// <summary>The size of the files of some bundles.</summary>
/// <param name="Permanent">The bytes of tiles, bodies and subjects.</param>
/// <param name="Seals">The bytes of the seals' lists of batches, which expire.</param>
public sealed record LedgerBytes(long Permanent, long Seals);

/// <summary>The first leaf after a reset of agreed time, with its time in nanoseconds since 1970 UTC.</summary>
internal sealed record ResetLeaf(long Index, long Time);

/// <summary>What has been verified of a copy, and what a check of the rest must know about it.</summary>
/// <param name="Head">The <see cref="TreeHead.Text"/> of the verified tree.</param>
/// <param name="Next">The bundle at which the rolling pass continues.</param>
/// <param name="Expired">The bundle before which all seals have been deleted.</param>
/// <param name="Erased">The leaves whose bodies are erased.</param>
/// <param name="Incomplete">The bundles that could not be restored.</param>
/// <param name="Sizes">The size of each group of 256 bundles.</param>
internal sealed record LedgerMark(string Head, long Next, long Expired, long[] Erased, long[] Incomplete, LedgerBytes[] Sizes)
{
    private const string Name = "verified";

    /// <summary>Gets the leaves at which agreed time went back.</summary>
    public ResetLeaf[] Resets { get; init; } = [];

    /// <summary>Reads the mark of a copy; null unless it is intact and was written with this key.</summary>
    /// <remarks>The key is outside the copy, so a copy that is moved to another node has no valid mark.</remarks>
    public static LedgerMark? Read(LedgerFiles files, string keyFile) =>
        File.Exists(keyFile) && files.Read(Name) is { Length: > Digest.Length } bytes
        && HMACSHA256.HashData(File.ReadAllBytes(keyFile), bytes.AsSpan(Digest.Length)).SequenceEqual(bytes.AsSpan(0, Digest.Length))
            ? JsonSerializer.Deserialize<LedgerMark>(bytes.AsSpan(Digest.Length))
            : null;

    /// <summary>Stores it, after everything else in the copy is durable.</summary>
    public void Write(LedgerFiles files, string keyFile)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(keyFile)!);
        if (!File.Exists(keyFile)) AtomicFile.Write(keyFile, RandomNumberGenerator.GetBytes(Digest.Length));
        var json = JsonSerializer.SerializeToUtf8Bytes(this);
        files.Commit(Name, (byte[])[.. HMACSHA256.HashData(File.ReadAllBytes(keyFile), json), .. json]);
    }
}
