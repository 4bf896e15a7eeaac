using static System.FormattableString;

namespace Massif.Backup;

/// <summary>What a backup has. The commands print it as JSON.</summary>
/// <param name="Domain">The name of the domain.</param>
/// <param name="Time">The agreed time of its state.</param>
/// <param name="Epoch">The epoch of its state.</param>
/// <param name="Events">The number of its events.</param>
/// <param name="LedgerEntries">The size of its ledger.</param>
/// <param name="Records">The number of its records of kept evidence.</param>
/// <param name="Bytes">The size of its parts.</param>
/// <param name="Encrypted">Whether they are encrypted.</param>
/// <param name="Gaps">What it lacks, one sentence each.</param>
internal sealed record BackupSummary(
    string Domain, DateTimeOffset Time, uint Epoch, long Events, long LedgerEntries, int Records, long Bytes, bool Encrypted,
    IReadOnlyList<string> Gaps)
{
    /// <summary>Gets whether it lacks nothing.</summary>
    public bool Complete => Gaps.Count == 0;

    /// <summary>Gets the number of events that a run has added; null if nothing was written.</summary>
    public long? Copied { get; init; }

    /// <summary>Gets the number of events in the cold objects that it only refers to; null if there are none.</summary>
    public long? ColdEvents { get; init; }

    /// <summary>Gets the number of the cold tier's keys in it; null without a cold tier.</summary>
    public int? ColdKeys { get; init; }

    /// <summary>Gets the number of tenants besides the default one whose events it has; null in a domain without tenants.</summary>
    public int? Tenants { get; init; }

    /// <summary>Gets the directory with the tenants' keys that a run has written; null if it has written none.</summary>
    public string? TenantKeys { get; init; }

    /// <summary>Summarizes a manifest.</summary>
    public static BackupSummary Of(Manifest manifest) => new(
        manifest.Domain, manifest.Attestation.Time, manifest.Point.Epoch,
        manifest.AllParts().Where(part => part.Kind == Part.Events).Sum(part => part.Count ?? 0),
        manifest.Point.LedgerSize, manifest.PartsOf(Part.Record).Count(), manifest.AllParts().Sum(part => part.Bytes),
        manifest.Recipients.Count > 0, manifest.Gaps())
    {
        Tenants = manifest.Tenants?.Count,
        ColdEvents = Coverage.CountReferred(manifest.Parts) is > 0 and var cold ? cold : null,
        ColdKeys = manifest.ColdStore is not null || manifest.Parts.Any(part => part.Kind is Part.Cold or Part.ColdKey)
            ? manifest.PartsOf(Part.ColdKey).DistinctBy(part => part.Id).Count()
            : null,
    };

    /// <summary>Returns the contents as a phrase.</summary>
    public string Contents() => Invariant($"the state of {Time:u} (epoch {Epoch}), {Count(Events, "event", "events")}, ")
        + $"{Count(LedgerEntries, "ledger entry", "ledger entries")} and {Count(Records, "kept record", "kept records")}"
        + Invariant($" in {Bytes / 1048576.0:N1} MiB{(Encrypted ? ", encrypted" : "")}")
        + (Tenants is > 0 and var tenants ? $", including {Count(tenants, "tenant", "tenants")}" : "")
        + (ColdKeys is { } keys ? $", {(keys == 0 ? "without" : "with")} the keys of the cold tier" : "")
        + (ColdEvents is { } cold ? $", and refers to {Count(cold, "event", "events")} in the cold tier" : "");

    /// <summary>Returns a number with its noun.</summary>
    public static string Count(long number, string one, string several) => Invariant($"{number:N0} {(number == 1 ? one : several)}");
}
