using System.Buffers;
using Massif.Contracts;

namespace Massif.Analysis.Inventory;

/// <summary>What an import does with a host scan or a rating list.</summary>
public enum ScanOutcome
{
    /// <summary>There was none before.</summary>
    Added,

    /// <summary>It replaces an earlier one.</summary>
    Replaced,

    /// <summary>The inventory already has it.</summary>
    Unchanged,

    /// <summary>It is ignored, because the inventory has a newer one.</summary>
    Outdated,
}

/// <summary>Works out the decisions that change an inventory. Only what the cores lack is sent.</summary>
public sealed class ScanPlan(ScanTable table)
{
    // Each refresh repeats the references to all parts, at 8 bytes each.
    private const int ChangedPartsMax = 256;

    private readonly Dictionary<(Vulnerability, string), ulong> _definitions = [];
    private readonly Dictionary<ulong, ScanRecord> _unsent = [];
    private readonly List<ScanRecord> _records = [];
    private readonly List<(string, string)> _removed = [];

    /// <summary>Gets whether the cores accept a <see cref="Vulnerability.Login"/>. Otherwise it is left out.</summary>
    public bool StoresLogins { get; init; }

    /// <summary>Gets the stored findings that the added scans remove.</summary>
    public IReadOnlyList<(string Host, string Id)> Removed => _removed;

    /// <summary>Gets the number of stored findings that stay because the added scans did not check them.</summary>
    public int Kept { get; private set; }

    /// <summary>Adds or replaces the scan of a host.</summary>
    /// <param name="scan">The scan.</param>
    /// <param name="covers">Tells whether a protocol and port were probed; earlier results for others are kept. Null for all.</param>
    /// <param name="rechecks">With <paramref name="covers"/>: tells which earlier findings go; null for those on closed ports.</param>
    /// <exception cref="FormatException">The scan does not fit into a decision.</exception>
    public ScanOutcome Add(HostScan scan, Func<string, int, bool>? covers = null, Func<HostScan, Finding, bool>? rechecks = null)
    {
        var earlier = table.Previous(scan with { IsAssessed = true })?.Findings ?? [];
        var merged = covers is null ? scan : KeepUncovered(scan, covers, rechecks);
        var entry = HostCodec.Write(merged, Define);
        if (!table.IsOutdated(entry))
        {
            Kept += scan.IsAssessed ? merged.Findings.Count - scan.Findings.Count : earlier.Count;
            var remaining = (scan.IsAssessed ? merged.Findings : earlier).Select(KeyOf).ToHashSet();
            _removed.AddRange(earlier.Where(old => !remaining.Contains(KeyOf(old))).Select(old => (scan.Host, old.Vulnerability.Id)));
        }

        return entry.Bytes.Length <= ScanEdit.RecordBytesMax
            ? Add(entry)
            : throw new FormatException(
                $"the scan of {scan.Host} is too large (findings: {scan.Findings.Count:N0}, open ports: {scan.Ports.Count:N0})");
    }

    /// <summary>Adds or replaces a rating list.</summary>
    public ScanOutcome Add(RatingList list) => Add(list, [.. list.WriteScores().Select(Offer)]);

    /// <summary>Like <see cref="Add(RatingList)"/>, but sends only the <see cref="ScoreChanges"/> of an EPSS table.</summary>
    /// <remarks>They precede the stored parts, and readers take the first value of a CVE. Once they pile up, all are replaced.</remarks>
    public ScanOutcome AddChanges(RatingList list)
    {
        if (list.Name != RatingList.Epss || table.ReadRatings(list.Name) is not { } stored) return Add(list);
        var found = table.ReadScans().SelectMany(scan => scan.Findings, (_, finding) => finding.Vulnerability)
            .Concat(_definitions.Keys.Select(definition => definition.Item1));
        var changes = RatingList.WriteRuns(ScoreChanges.Between(stored, list, found.Distinct())).ToList();
        var earlier = table.Find(list.Name)!.Parts;
        var bytes = table.Records.Concat(changes).Where(record => record.Kind == ScanKind.Scores).Sum(part => part.Bytes.Length);
        var whole = list.WriteScores().ToList();
        var hasPiledUp = changes.Count + earlier.Length > whole.Count + ChangedPartsMax || bytes > 2 * whole.Sum(part => part.Bytes.Length);
        return changes.Count > 0 && hasPiledUp ? Add(list) : Add(list, [.. changes.Select(Offer).Union(earlier)]);
    }

    /// <summary>Removes a scan.</summary>
    public void Remove(HostScan scan) => Remove(HostCodec.KeyOf(scan));

    /// <summary>Removes a rating list.</summary>
    public void Remove(string name) => _records.Add(new FieldWriter().Text(name).ToRecord(ScanKind.Removal));

    /// <summary>Returns the decisions; none if nothing changes.</summary>
    /// <exception cref="FormatException">The inventory would become too large.</exception>
    public IReadOnlyList<ScanEdit> ToEdits()
    {
        var (edits, bytes) = (new List<ScanEdit>(), new ArrayBufferWriter<byte>());
        foreach (var record in _records)
        {
            if (bytes.WrittenCount + record.Bytes.Length > ScanEdit.RecordBytesMax)
            {
                edits.Add(new(bytes.WrittenSpan.ToArray(), More: true));
                bytes.ResetWrittenCount();
            }

            bytes.Write(record.Bytes.Span);
        }

        if (bytes.WrittenCount > 0) edits.Add(new(bytes.WrittenSpan.ToArray()));
        return table.With(_records, keepsUnused: edits.Count > 1)?.CheckSize() is { } full ? throw new FormatException(full) : edits;
    }

    private static (string, string, int) KeyOf(Finding finding) => (finding.Vulnerability.Id, finding.Protocol, finding.Port);

    private ScanOutcome Add(RatingList list, ulong[] parts) => Add(new FieldWriter().Text(list.Name).Number(list.Date.ToUnixTimeSeconds())
        .List(parts, (fields, part) => fields.Reference(part)).ToRecord(ScanKind.Ratings));

    private ScanOutcome Add(ScanRecord entry)
    {
        var before = table.Find(entry.Key!);
        if (table.IsOutdated(entry)) return ScanOutcome.Outdated;
        if (before is not null && before.Bytes.Span.SequenceEqual(entry.Bytes.Span)) return ScanOutcome.Unchanged;
        foreach (var hash in entry.Parts)
            if (_unsent.Remove(hash, out var part)) _records.Add(part);
        _records.Add(entry);
        return before is null ? ScanOutcome.Added : ScanOutcome.Replaced;
    }

    private HostScan KeepUncovered(HostScan scan, Func<string, int, bool> covers, Func<HostScan, Finding, bool>? rechecks)
    {
        var (same, other) = (table.Previous(scan), table.Previous(scan with { IsAssessed = !scan.IsAssessed }));
        var latest = new[] { same, other }.Where(one => one?.Time <= scan.Time).MaxBy(one => one!.Time);
        var ports = latest?.Ports.Where(port => !covers(port.Protocol, port.Number)) ?? [];
        var findings = same?.Findings.Where(finding => !(rechecks?.Invoke(scan, finding) ?? IsClosed(finding))) ?? [];
        return scan with
        {
            Ports = [.. scan.Ports.UnionBy(ports, port => (port.Protocol, port.Number))],
            Findings = [.. scan.Findings.Union(findings)],
        };

        bool IsClosed(Finding old) => old.Port != 0 && covers(old.Protocol, old.Port)
            && !scan.Ports.Any(port => (port.Protocol, port.Number) == (old.Protocol, old.Port));
    }

    private ulong Define(Finding finding)
    {
        var key = (Vulnerability: StoresLogins ? finding.Vulnerability : finding.Vulnerability with { Login = null }, finding.Fix);
        if (!_definitions.TryGetValue(key, out var hash))
            _definitions[key] = hash = Offer(HostCodec.WriteDefinition(key.Vulnerability, key.Fix));
        return hash;
    }

    private ulong Offer(ScanRecord part)
    {
        if (!table.HasPart(part.Hash)) _unsent[part.Hash] = part;
        return part.Hash;
    }
}
