using System.Globalization;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.WebConsole;

/// <summary>Says what is wrong in a domain, and what helps. Pure functions.</summary>
internal static class DomainFindings
{
    /// <summary>Returns what is wrong, the worst first.</summary>
    public static IReadOnlyList<Finding> Of(DomainStatus status, AlarmList? alarms, DateTimeOffset now)
    {
        var found = new List<Finding>();
        if (!status.Agreed && status.Error is { } error)
            found.Add(new("bad", "No consensus on new events", error, "Repair the replicas listed below.", "/topology"));
        else if (status.Error is { } stuck)
            found.Add(Stalled(status, stuck));
        if (status.LossError is { } loss) found.Add(new("bad", "History is lost", Sentence(loss), Sentence(LossApi.Remedy), "/topology"));
        var tolerated = status.Agreed ? "The others outvote it; nothing else is affected." : "Too many replicas are faulty.";
        foreach (var replica in status.Replicas) found.AddRange(Of(replica, alarms, tolerated, now));
        found.AddRange(status.Warnings.Select(warning => new Finding("warn", warning, "", "", "/topology")));
        found.AddRange(status.Members.SelectMany(member => member.Warnings().Select(warning => new Finding(
            "warn", $"A member of {member.Node} needs attention", Sentence(warning), "Check its machine and its log.", "/topology"))));
        found.AddRange(status.RetentionWarnings.Select(warning => new Finding(
            "warn", $"Check the storage of {string.Join(", ", warning.Cores)}", Sentence(warning.Detail), Sentence(warning.Remedy),
            "/topology")));
        found.AddRange(Unlinked(status));
        return [.. found.OrderBy(one => one.Kind == "bad" ? 0 : 1)];
    }

    /// <summary>Returns what to say when fewer than f + 1 replicas answer.</summary>
    public static IReadOnlyList<Finding> Unreached(DomainStatus status) =>
    [
        new(
            "bad",
            "Replicas are not responding",
            string.Join("; ", status.Replicas.Where(one => one.Note is not null).Select(one => $"{one.Id}: {one.Note}")),
            "Check that they are running: systemctl status massif-core on their machines, or massif check on this one.",
            "/topology"),
    ];

    private static IEnumerable<Finding> Of(ReplicaStatus replica, AlarmList? alarms, string tolerated, DateTimeOffset now)
    {
        var id = replica.Id;
        var page = $"/topology?node={Uri.EscapeDataString(id)}";
        var aboutAlarms = alarms?.Replicas.FirstOrDefault(one => one.Id == id && one.State == ReplicaState.Differs);
        if (replica.Note == "has other rules")
        {
            yield return new(
                "warn", $"{id} has different rules", "It raises different alarms.", "Apply the rules: massif rules apply FILE", page);
        }
        else if (replica.State == ReplicaState.Differs || aboutAlarms is not null)
        {
            yield return new(
                "bad", $"{id} contradicts the others", $"It {replica.Note ?? aboutAlarms!.Note}. {tolerated}",
                $"Treat its machine as compromised and replace it: massif domain replace {id}", page);
        }
        else if (replica.State == ReplicaState.Silent)
            yield return new("bad", $"{id} is unresponsive", $"{Sentence(replica.Note)} {tolerated}", "Start it or check its log.", page);
        else if (replica.State == ReplicaState.Behind)
            yield return new("warn", $"{id} is behind", $"It is {replica.Note}.", "It will catch up automatically.", page);

        if (replica.Report is not { } report) yield break;
        if (report.DiskTrouble is { } disk)
            yield return new("bad", $"{id} cannot write to its disk", disk, "Free up space or replace the disk.", page);
        if (report.ArchiveTrouble is { } search)
        {
            yield return new(
                "warn", $"{id} is not archiving new events", Sentence(search), "Free up space for its archive or replace the disk.", page);
        }

        if (report.VoteLog == "lost")
        {
            yield return new(
                "warn", $"{id} has lost its vote log", "It still delivers events and serves requests, but no longer votes.",
                $"Give it a new identity: massif domain replace {id}", page);
        }

        if (report.Measured is not { } measured || measured.CertificateEnds == default) yield break;
        var days = OperatorCertificate.DaysLeft(measured.CertificateEnds.UtcDateTime, now);
        if (days < OperatorCertificate.WarningDays)
        {
            yield return new(
                "warn", string.Create(CultureInfo.InvariantCulture, $"The certificate of {id} expires in {days} days"),
                $"{id} should have renewed it.", $"Check the log of {id}.", page);
        }
    }

    private static Finding Stalled(DomainStatus status, string reason) => status.Outputs.Where(one => one.IsStuck).ToList() is [var only]
        ? new("bad", $"Output {only.Name} is stalled", reason, "Check its destination and its gateway.", OutputHealth.LinkTo(only.Name))
        : new("bad", "Outputs are stalled", reason, "Check their destinations and gateways.", "/outputs");

    private static string Sentence(string? note) => string.IsNullOrEmpty(note) ? "" : $"{char.ToUpperInvariant(note[0])}{note[1..]}.";

    /// <summary>Names nodes that f + 1 replicas have no link to. A replica alone could lie about it.</summary>
    private static IEnumerable<Finding> Unlinked(DomainStatus status) =>
        from same in new Votes(status.Faults).GroupItems(
            status.Replicas.Select(core => core.Report?.Peers.DistinctBy(one => one.Id).Where(one => !one.Up)), one => (one.Id, one.Role))
        where same.Key.Role != "core"
        select new Finding(
            "warn",
            $"{same.Key.Id} has no link to {Text.Count(same.Count(), "replica", "replicas")}",
            same.Key.Role == "edge" ? "It spools its events until it reconnects." : "It is not carrying any traffic.",
            "Check that it is running and that no firewall blocks the port in domain.yaml.",
            $"/topology?node={Uri.EscapeDataString(same.Key.Id)}");
}
