using System.Globalization;
using Massif.Contracts;
using Massif.Storage;

namespace Massif.Admin.Imports;

/// <summary>Recognizes the records of one file anywhere in another, by a sample of the hashes of consecutive records (MinHash).</summary>
/// <remarks>Only runs that end with a time are sampled, because unrelated logs have the same comments and stack traces.</remarks>
/// <param name="wanted">The samples of other files.</param>
internal sealed class RecordRuns(IEnumerable<long> wanted)
{
    private const int RunRecords = 4, HashBytes = sizeof(long), EpochDigits = 10;
    private const long Multiplier = 0x2545F4914F6CDD1D; // Any large odd number. It is part of the stored format.

    private readonly HashSet<long> _wanted = [.. wanted], _found = [];
    private readonly SortedSet<long> _lowest = [];
    private readonly uint[] _run = new uint[RunRecords];
    private long _count;

    /// <summary>Gets the <see cref="ImportedFile.Sample"/> of the records so far; null if there is none.</summary>
    public string? Sample => _lowest.Count == 0 ? null : string.Concat(_lowest.Select(hash => $"{hash:x16}"));

    /// <summary>Returns the hashes in the sample of an import.</summary>
    public static IEnumerable<long> HashesOf(ImportedFile file) => (file.Sample ?? "").Chunk(2 * HashBytes)
        .Select(digits => long.Parse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture));

    /// <summary>Takes the next record.</summary>
    public void Add(ReadOnlySpan<byte> record)
    {
        _run[_count++ % RunRecords] = Crc32C.Of(record);
        if (_count < RunRecords) return;
        var hash = 0L;
        for (var i = _count - RunRecords; i < _count; i++) hash = unchecked((hash + _run[i % RunRecords]) * Multiplier);
        if (_wanted.Contains(hash)) _found.Add(hash);
        if ((_lowest.Count == ImportedFile.MaxSamples && hash >= _lowest.Max) || !HasTime(record)) return;
        if (_lowest.Add(hash) && _lowest.Count > ImportedFile.MaxSamples) _lowest.Remove(_lowest.Max);
    }

    /// <summary>Returns whether the records so far include at least half of the sample of an import.</summary>
    public bool Include(ImportedFile other) =>
        HashesOf(other).ToList() is [_, ..] hashes && 2 * hashes.Count(_found.Contains) >= hashes.Count;

    private static bool HasTime(ReadOnlySpan<byte> record)
    {
        for (var (at, digits) = (0, 0); at < record.Length; at++)
        {
            if (digits >= 2 && record[at..] is [(byte)':', >= (byte)'0' and <= (byte)'5', _, (byte)':', ..]) return true;
            digits = char.IsAsciiDigit((char)record[at]) ? digits + 1 : 0;
            if (digits == EpochDigits) return true;
        }

        return false;
    }
}
