using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>Prints records.</summary>
internal static class RecordView
{
    public static object JsonOf(EvidenceRecord record) => new
    {
        record.Id,
        record.Label,
        record.State,
        record.Owner,
        record.Tenant,
        record.Requested,
        record.Until,
        record.Bytes,
        record.Holders,
        record.LedgerIndex,
        Manifest = record.Header?.ReadManifest(),
    };

    public static string Contents(EvidenceManifest manifest) => Invariant(
        $"{manifest.Alarms:N0} alarm{(manifest.Alarms == 1 ? "" : "s")} and {manifest.Events:N0} event{(manifest.Events == 1 ? "" : "s")}");

    public static void WarnOfGaps(ParseResult parse, EvidenceManifest manifest, long shortfall = 0)
    {
        foreach (var gap in EvidenceClient.GapsOf(manifest, shortfall)) EvidenceAction.Say(parse, $"WARNING: {gap}");
    }

    public static IEnumerable<string> Lines(EvidenceRecord record)
    {
        yield return $"record     {record.Id}";
        yield return $"incident   {record.Label}";
        yield return $"state      {YamlMap.Word(record.State)}";
        yield return Invariant($"requested  {record.Requested:u} by {OwnerOf(record)}");
        yield return Invariant($"until      {record.Until:u}");
        if (record.Header?.ReadManifest() is not { } manifest) yield break;
        yield return $"contents   {Contents(manifest)}, {Size(record.Bytes)}";
        if (manifest.First is not null) yield return $"events     {manifest.First} to {manifest.Last}";
        yield return $"pieces on  {string.Join(", ", record.Holders)}";
        yield return Invariant($"ledger     entry {record.LedgerIndex}");
        foreach (var gap in EvidenceClient.GapsOf(manifest)) yield return gap;
        var lacking = manifest.Unlisted - (record.UnlistedEvents ?? 0);
        if (!record.Owner.StartsWith("rule/", StringComparison.Ordinal) || lacking <= 0) yield break;
        yield return Invariant($"Events that the alarm counts, and that this record cannot keep: {lacking:N0}.");
        yield return $"To keep them: massif incident keep {record.Label}";
    }

    public static void PrintTable(ParseResult parse, IEnumerable<EvidenceRecord> records)
    {
        var table = new TextTable("RECORD", "INCIDENT", "STATE", "EVENTS", "SIZE", "KEPT", "UNTIL", "BY");
        foreach (var record in records)
        {
            table.Row(
                record.Id, record.Label, YamlMap.Word(record.State), Invariant($"{record.Header?.ReadManifest()?.Events}"),
                Size(record.Bytes), Invariant($"{record.Requested:yyyy-MM-dd}"), Invariant($"{record.Until:yyyy-MM-dd}"),
                OwnerOf(record));
        }

        table.Print(parse);
    }

    private static string Size(long bytes) =>
        bytes is >= 1 << 10 and < 1 << 20 ? Invariant($"{bytes / 1024.0:0.0} KiB") : MemberDrain.Size(bytes);

    private static string OwnerOf(EvidenceRecord record) =>
        (record.Owner.Split('/') is ["operator", var id] ? id : record.Owner)
        + (record.IsInherited is true ? $" of the removed tenant {record.Tenant}" : "");
}
