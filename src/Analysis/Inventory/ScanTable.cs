using System.Collections.Immutable;
using Massif.Events;

namespace Massif.Analysis.Inventory;

/// <summary>The inventory in its stored form. Immutable.</summary>
public sealed class ScanTable
{
    /// <summary>A limit of the inventory.</summary>
    public const int BytesMax = 24 * 1024 * 1024, RecordsMax = 250_000;

    private readonly ImmutableSortedDictionary<string, ScanRecord> _entries;
    private readonly ImmutableSortedDictionary<ulong, ScanRecord> _parts;

    private ScanTable(ImmutableSortedDictionary<string, ScanRecord> entries, ImmutableSortedDictionary<ulong, ScanRecord> parts)
    {
        (_entries, _parts, Records) = (entries, parts, [.. parts.Values, .. entries.Values]);
        Bytes = Records.Sum(record => record.Bytes.Length);
    }

    /// <summary>Gets the table without records.</summary>
    public static ScanTable Empty { get; } = new(
        ImmutableSortedDictionary.Create<string, ScanRecord>(StringComparer.Ordinal), ImmutableSortedDictionary<ulong, ScanRecord>.Empty);

    /// <summary>Gets all records in their canonical order, shared parts first.</summary>
    public IReadOnlyList<ScanRecord> Records { get; }

    /// <summary>Gets the size of all records.</summary>
    public int Bytes { get; }

    /// <summary>Gets the dates of the KEV and EPSS lists.</summary>
    public RatingDates RatingDates => new(Find(RatingList.Kev)?.Time, Find(RatingList.Epss)?.Time);

    /// <summary>Returns the limit that the table exceeds; null if it fits.</summary>
    public string? CheckSize() => Bytes > BytesMax || Records.Count > RecordsMax
        ? $"the inventory would exceed {BytesMax >> 20} MiB or {RecordsMax} records; remove old scans with: massif scan remove"
        : null;

    /// <summary>Applies records, and ignores outdated entries. Returns null if an entry refers to a missing part.</summary>
    /// <param name="records">The records; parts precede the entries that use them.</param>
    /// <param name="keepsUnused">Whether unused parts stay, for entries that follow later.</param>
    public ScanTable? With(IEnumerable<ScanRecord> records, bool keepsUnused)
    {
        var (entries, parts) = (_entries.ToBuilder(), _parts.ToBuilder());
        foreach (var record in records)
        {
            if (record.Key is not { } key)
            {
                parts.TryAdd(record.Hash, record);
            }
            else if (record.Kind == ScanKind.Removal)
            {
                entries.Remove(key);
            }
            else if (!IsOutdated(record, entries))
            {
                var kind = record.Kind == ScanKind.Host ? ScanKind.Definition : ScanKind.Scores;
                if (record.Parts.Any(hash => parts.GetValueOrDefault(hash)?.Kind != kind)) return null;
                entries[key] = record;
                if (record is { IsAssessed: true, Counterpart: { } ports } && entries.GetValueOrDefault(ports)?.Time < record.Time)
                    entries.Remove(ports);
            }
        }

        if (!keepsUnused) parts.RemoveRange([.. parts.Keys.Except(entries.Values.SelectMany(entry => entry.Parts))]);
        return new(entries.ToImmutable(), parts.ToImmutable());
    }

    /// <summary>Decodes the KEV or EPSS list; null if there is none.</summary>
    public RatingList? ReadRatings(string name)
    {
        if (Find(name) is not { } entry) return null;
        var values = new Dictionary<long, int>();
        foreach (var hash in entry.Parts) RatingList.ReadScores(_parts[hash].Open(), values);
        return new(name, entry.Time, values);
    }

    /// <summary>Decodes all scans, with KEV and EPSS filled in.</summary>
    public IReadOnlyList<HostScan> ReadScans()
    {
        var (kev, epss) = (ReadRatings(RatingList.Kev), ReadRatings(RatingList.Epss));
        var definitions = _parts.Values.Where(part => part.Kind == ScanKind.Definition).ToDictionary(part => part.Hash, Define);
        return [.. _entries.Values.Where(entry => entry.Kind == ScanKind.Host).Select(entry => Read(entry, hash => definitions[hash]))];

        // One check can cover many CVEs with one vector. They are not independent chances, so the most exploited one represents all.
        (Vulnerability, string) Define(ScanRecord part)
        {
            var (flaw, fix) = HostCodec.ReadDefinition(part.Open());
            var ids = flaw.OtherCves.Split(' ', StringSplitOptions.RemoveEmptyEntries).Prepend(flaw.Id).ToList();
            var id = ids.MaxBy(one => (ValueOf(kev, one) is not null, ValueOf(epss, one) ?? -1))!;
            ids.Remove(id);
            flaw = flaw with { Id = id, OtherCves = string.Join(' ', ids), IsKnownExploited = ValueOf(kev, id) is not null };
            return (flaw with { Epss = ValueOf(epss, id) / (double)RatingList.Scale, Login = null }, fix);
        }

        static int? ValueOf(RatingList? list, string id) =>
            list is not null && RatingList.NumberOf(id) is { } cve && list.Values.TryGetValue(cve, out var value) ? value : null;
    }

    /// <summary>Returns each scanned address with the first name in its latest scan that has one.</summary>
    public IEnumerable<(IpAddress Address, string Name)> ReadNames() => _entries.Values.Where(entry => entry.Kind == ScanKind.Host)
        .OrderByDescending(entry => entry.Time).Select(entry => HostCodec.Read(entry.Open(), (_, _, _) => { }))
        .Where(scan => scan is { Address: not null, Names.Count: > 0 }).DistinctBy(scan => scan.Address)
        .Select(scan => (scan.Address!.Value, scan.Names[0]));

    internal ScanRecord? Find(string key) => _entries.GetValueOrDefault(key);

    /// <summary>Returns the stored scan that this one would replace, without ratings.</summary>
    internal HostScan? Previous(HostScan scan) =>
        Find(HostCodec.KeyOf(scan)) is { } entry ? Read(entry, hash => HostCodec.ReadDefinition(_parts[hash].Open())) : null;

    internal bool HasPart(ulong hash) => _parts.ContainsKey(hash);

    internal bool IsOutdated(ScanRecord entry) => IsOutdated(entry, _entries);

    private static bool IsOutdated(ScanRecord entry, IReadOnlyDictionary<string, ScanRecord> entries) =>
        entries.GetValueOrDefault(entry.Key!)?.Time > entry.Time
        || (entry is { IsAssessed: false, Counterpart: { } assessed } && entries.GetValueOrDefault(assessed)?.Time > entry.Time);

    private static HostScan Read(ScanRecord entry, Func<ulong, (Vulnerability Flaw, string Fix)> define)
    {
        var findings = new List<Finding>(entry.Parts.Length);
        var scan = HostCodec.Read(entry.Open(), (hash, protocol, port) =>
        {
            var (flaw, fix) = define(hash);
            findings.Add(new(flaw, protocol, port, fix));
        });
        return scan with { Findings = findings };
    }
}
