using System.Text;
using System.Text.RegularExpressions;
using Massif.Analysis.Inventory;
using static Massif.Admin.ScanText;

namespace Massif.Admin;

/// <summary>Reads the KEV catalog as JSON or CSV, and the EPSS table as CSV. An invalid row rejects the file.</summary>
internal static class RatingFile
{
    private const int EntriesMax = 2_000_000;

    private static readonly Regex Header = new(
        @"(?<![^\r\n])(?!#)(?=[^\r\n]*\bcve(ID)?\b)[^\r\n]*?\b(cveID|epss)""? *(?=[,;\t|\r\n])", RegexOptions.IgnoreCase);

    private static readonly Regex ScoreDate = new(@"score_date:(\d{4}-\d\d-\d\d)"), NameDate = new(@"\d{4}-\d\d-\d\d");

    /// <summary>Returns which list a file looks like; null if neither.</summary>
    public static string? Detect(ScanInput input) => input.Head[0] switch
    {
        '{' => input.Head.Mentions("\"cveID\"") ? RatingList.Kev : null,
        '<' or '[' => null,
        _ => Header.Match(input.Head) is not { Success: true } found ? null
            : found.Value.Mentions("epss") ? RatingList.Epss : RatingList.Kev,
    };

    /// <summary>Reads the list with this name.</summary>
    /// <exception cref="FormatException">The file is damaged, or something else.</exception>
    public static RatingList Read(string path, string name, Encoding? encoding = null) => ScanInput.Read(path, input =>
    {
        if (Detect(input) is var found && found != name)
        {
            throw new FormatException(found is not null ? $"it belongs after --{found}, not --{name}"
                : name == RatingList.Kev ? "it is not the KEV catalog: expected JSON or CSV with cveID"
                : "it is not an EPSS table: expected CSV with the columns cve and epss");
        }

        var values = new Dictionary<long, int>();
        var time = (input.Head[0] == '{' ? ReadJson(input, values) : ReadCsv(input, name == RatingList.Kev, values))
            ?? TimeOf(ScoreDate.Match(input.Head).Groups[1].Value) ?? TimeOf(NameDate.Match(Path.GetFileName(path)).Value)
            ?? input.Modified;
        if (time > TimeProvider.System.GetUtcNow() + Contracts.ScanEdit.ClockTolerance)
            throw new FormatException($"it is dated in the future ({time:u})");
        return values.Count > 0 ? new RatingList(name, time.UtcDateTime.Date, values) : throw new FormatException("it lists no CVE");
    }, encoding);

    private static DateTimeOffset? ReadJson(ScanInput input, Dictionary<long, int> values)
    {
        var catalog = input.ReadJson<Catalog>();
        foreach (var entry in catalog.Vulnerabilities ?? [])
            values[RatingList.NumberOf(Clean(entry.CveId)) ?? throw new FormatException($"'{Clean(entry.CveId)}' is not a CVE ID")] = 0;
        return TimeOf(catalog.DateReleased) ?? catalog.Vulnerabilities?.Max(entry => TimeOf(entry.DateAdded));
    }

    /// <summary>Returns the latest date on which an entry was added, if the file has that column.</summary>
    private static DateTimeOffset? ReadCsv(ScanInput input, bool isKev, Dictionary<long, int> values)
    {
        var (id, value, latest) = (-1, -1, (DateTimeOffset?)null);
        foreach (var (line, cells) in input.ReadCsv(Header.Match(input.Head).Index))
        {
            if (id < 0 || (!isKev && value < 0))
            {
                var names = cells.Select(cell => cell.Trim().ToLowerInvariant()).ToList();
                (id, value) = (names.IndexOf(isKev ? "cveid" : "cve"), names.IndexOf(isKev ? "dateadded" : "epss"));
                continue;
            }

            var cve = RatingList.NumberOf(cells[id].Trim()) ?? throw Invalid($"'{Clean(cells[id], 40)}' is not a CVE ID");
            var chance = isKev ? 0 : NumberOf(cells[value].Trim().Replace(',', '.'));
            if (chance is not (>= 0 and <= 1)) throw Invalid($"'{Clean(cells[value], 40)}' is not a probability between 0 and 1");
            values[cve] = (int)Math.Round(chance.Value * RatingList.Scale);
            if (values.Count > EntriesMax) throw Invalid($"there are more than {EntriesMax:N0} entries");
            if (!isKev || value < 0 || string.IsNullOrWhiteSpace(cells[value])) continue;
            var added = TimeOf(cells[value].Trim()) ?? throw Invalid($"'{Clean(cells[value], 40)}' is not a date of the form 2026-01-31");
            if (latest is null || added > latest) latest = added;

            FormatException Invalid(string cause) => new($"line {line}: {cause}");
        }

        return latest;
    }

    private sealed record Catalog(string? DateReleased, LimitedArray<Entry>? Vulnerabilities);

    private sealed record Entry(string? CveId, string? DateAdded);
}
