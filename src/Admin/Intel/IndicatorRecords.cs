using Massif.Configuration;
using Massif.Query.Intel;

namespace Massif.Admin;

/// <summary>A CSV row or a JSON object. Its place is a line number or a text.</summary>
internal sealed record IndicatorRecord(object Place, List<(IndicatorColumn Column, string Value)> Cells)
{
    /// <summary>Gets the name of the JSON array that has it.</summary>
    public string Group { get; init; } = "";

    public string this[params string[] names] => Cells.Find(cell => names.Contains(cell.Column.Name)).Value ?? "";
}

/// <summary>Reads indicators from records. It chooses the columns by their content and names, and reports those left out.</summary>
internal static class IndicatorRecords
{
    // These values look like domains, URLs or hashes, but describe something else.
    private static readonly string[] OtherTypes =
    [
        "filename", "filepath", "mutex", "cve", "yara", "link", "uri", "imphash", "pehash", "ja3", "bitcoinaddress", "fingerprint",
        "osquery", "ssdeep", "sha3384hash",
    ];

    private static readonly HashSet<string> Blanks = new(StringComparer.OrdinalIgnoreCase) { "", "never", "null", "none", "n/a", "-" };

    /// <summary>Reads the records twice. <paramref name="wanted"/> names the columns, separated by commas; null detects them.</summary>
    /// <exception cref="FormatException">The columns are missing or ambiguous.</exception>
    public static void Read(string format, IEnumerable<IndicatorRecord> records, string? wanted, IndicatorImport import)
    {
        var seen = new HashSet<(IndicatorColumn Column, string Group)>();
        var filled = 0; // The records with an indicator in a known column.
        foreach (var record in records)
        {
            seen.UnionWith(record.Cells.Select(cell => (cell.Column, record.Group)));
            foreach (var (column, value) in record.Cells.Where(cell => !Blanks.Contains(cell.Value))) column.Count(value);
            if (record.Cells.Exists(cell => cell.Column.IsKnown && IndicatorImport.IsIndicator(cell.Value))) filled++;
        }

        var all = seen.Select(one => one.Column).Distinct().ToList();
        if (all.Count == 0) throw new FormatException(IndicatorFile.Empty);
        var chosen = (wanted?.Split(',', StringSplitOptions.TrimEntries).Select(Find) ?? Detect(all, filled)).ToHashSet();
        import.Format = $"{format} {Listed(chosen)}";
        var ignored = all.Except(chosen).Where(one => one.IsFull || one is { IsKnown: true, Indicators: > 0 }).ToList();
        if (wanted is null && ignored.Count > 0)
            import.Warn($"possible indicators ignored in column {Listed(ignored)} (choose with --column)", ignored.Sum(c => c.Indicators));
        var groups = seen.Where(one => chosen.Contains(one.Column)).Select(one => one.Group).ToHashSet();
        foreach (var record in records.Where(record => groups.Contains(record.Group))) Add(record, chosen, import);

        IndicatorColumn Find(string name) => all.Find(one => one.IsCalled(name)) ?? throw new FormatException($"it has no column '{name}'");
    }

    private static void Add(IndicatorRecord record, HashSet<IndicatorColumn> chosen, IndicatorImport import)
    {
        var values = record.Cells.FindAll(cell => chosen.Contains(cell.Column) && !Blanks.Contains(cell.Value)).ConvertAll(c => c.Value);
        if (record["prefix", "prefixlength", "prefixlen", "cidr", "mask", "netmask"].TrimStart('/') is { Length: > 0 and <= 3 } bits
            && bits.All(char.IsAsciiDigit))
            values = values.ConvertAll(value => Events.IpAddress.TryParse(value, out _) ? $"{value}/{bits}" : value);
        var until = record.Cells.Find(cell => cell.Column.Name is ['e', 'x', 'p', 'i', 'r', ..] and not "expired").Value
            ?? record["validuntil", "validto"];
        var expires = until.Length >= "2030-01-31".Length && until[..4].All(char.IsAsciiDigit) ? UserTime.Parse(until, import.Now) : null;
        var (place, type) = (record.Place, record["type", "indicatortype", "ioctype"]);
        var isInactive = record["isactive"].ToUpperInvariant() is "0" or "FALSE" or "NO";
        if (expires is null && !Blanks.Contains(until)) import.Reject(place, until, "an expiry such as 2030-01-31 or 2030-01-31T12:00:00Z");
        else if (isInactive || MispAttributes.IsTrue(record["deleted", "revoked"])) import.Skip("revoked");
        else if (IndicatorColumn.NameOf(record["status", "verdict"]) is "falsepositive" or "benign" or "whitelisted") import.Skip("benign");
        else if (record["toids"] != "" && type != "") MispAttributes.Add(place, type, values.FirstOrDefault(""), record["toids"], import);
        else if (type != "" && OtherTypes.Any(IndicatorColumn.NameOf(type).EndsWith)) import.Skip("unsupported type");
        else if (values.Count == 0 && place is string) import.Skip("without an indicator");
        else foreach (var value in values.DefaultIfEmpty("")) import.Add(place, value, expires);
    }

    private static List<IndicatorColumn> Detect(List<IndicatorColumn> all, int filled)
    {
        Predicate<IndicatorColumn>[] preferences =
        [
            one => one.IsValue && one.IsFull, one => one.IsKnown && one.IsFull, one => one.IsKnown && one.Indicators > 0,
            one => !one.IsReference && one.IsFull, one => one.IsKnown,
        ];
        var found = preferences.Select(all.FindAll).FirstOrDefault(some => some.Count > 0)
            ?? throw new FormatException($"none of its columns ({Listed(all)}) has indicators; choose one with --column");
        var first = found[0];
        // Links to the feed's own pages all have one host, which no other column names.
        var hosts = all.ToLookup(one => one.Type == IndicatorType.Url ? null : one.FirstHost);
        found.RemoveAll(one => one != first && one is { Type: IndicatorType.Url, HasSeveralHosts: false }
            && !hosts.Contains(one.FirstHost) && (!first.IsKnown || (first.HasSeveralHosts && IsDense(one))));
        var most = found.Max(one => one.Indicators);
        if (!first.IsKnown) found.RemoveAll(one => 2 * one.Indicators < most);
        // The address or domain beside each URL may be that of a shared host, and a host name beside each address is its reverse name.
        if (InEveryRecord(IndicatorType.Url)) found.RemoveAll(one => one.Type is IndicatorType.Address or IndicatorType.Domain);
        if (InEveryRecord(IndicatorType.Address) && first.Type == IndicatorType.Address)
            found.RemoveAll(one => one is { Name: "hostname" or "hostnames", Type: IndicatorType.Domain });
        // Of a source and a destination, one is the victim.
        var hasBothEnds = found.Count(one => one.Type == IndicatorType.Address && !one.Name.Mentions("6") && IsDense(one)) > 1;
        return found.Count == 1 || (first.IsKnown && !hasBothEnds)
            ? found
            : throw new FormatException($"several columns could hold the indicators ({Listed(found)}); choose with --column");

        bool InEveryRecord(IndicatorType type) => first.IsKnown && found.Exists(one => one.Type == type && IsDense(one));

        bool IsDense(IndicatorColumn one) => one.Values >= 0.9 * filled;
    }

    private static string Listed(IEnumerable<IndicatorColumn> columns) => string.Join(", ", columns.Take(20));
}
