using System.Globalization;

namespace Massif.Analysis.Inventory;

/// <summary>The whole KEV catalog or EPSS table, so that it also rates findings that are imported later.</summary>
/// <param name="Name"><see cref="Kev"/> or <see cref="Epss"/>.</param>
/// <param name="Date">The day of its publication.</param>
/// <param name="Values">By <see cref="NumberOf"/>: the probability times <see cref="Scale"/>, or 0 in the KEV catalog.</param>
public sealed record RatingList(string Name, DateTimeOffset Date, IReadOnlyDictionary<long, int> Values)
{
    /// <summary>The name of a list.</summary>
    public const string Kev = "kev", Epss = "epss";

    /// <summary>EPSS is published with five decimals.</summary>
    public const int Scale = 100_000;

    private const long PerYear = 1L << 32;
    private const int PerPart = 8_192;

    /// <summary>Returns a CVE ID as a number; null if it is none.</summary>
    public static long? NumberOf(ReadOnlySpan<char> id) =>
        id.Length >= "CVE-2000-0000".Length && id.StartsWith("CVE-", StringComparison.OrdinalIgnoreCase) && id[8] == '-'
        && uint.TryParse(id[4..8], NumberStyles.None, CultureInfo.InvariantCulture, out var year)
        && uint.TryParse(id[9..], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? (year * PerYear) + number
            : null;

    internal static void ReadScores(FieldReader fields, Dictionary<long, int>? values)
    {
        for (var (left, cve) = (fields.Number(PerPart), 0L); left > 0; left--)
        {
            cve += fields.Number(10_000 * PerYear);
            var value = (int)fields.Number(Scale);
            values?.TryAdd(cve, value);
        }
    }

    /// <summary>Writes scores in as few parts as possible.</summary>
    internal static IEnumerable<ScanRecord> WriteRuns(IReadOnlyDictionary<long, int> values) =>
        values.Keys.Order().Chunk(PerPart).Select(run => WriteRun(run, values));

    /// <summary>Splits the list by year, so that a new CVE leaves the parts of other years unchanged.</summary>
    internal IEnumerable<ScanRecord> WriteScores() =>
        Values.Keys.Order().GroupBy(cve => cve / PerYear).SelectMany(year => year.Chunk(PerPart)).Select(run => WriteRun(run, Values));

    private static ScanRecord WriteRun(long[] run, IReadOnlyDictionary<long, int> values)
    {
        var fields = new FieldWriter().Number(run.Length);
        for (var i = 0; i < run.Length; i++) fields.Number(run[i] - (i == 0 ? 0 : run[i - 1])).Number(values[run[i]]);
        return fields.ToRecord(ScanKind.Scores);
    }
}
