using Massif.Contracts;

namespace Massif.Admin;

/// <summary>Compares the numbers in a record's alarms with its events.</summary>
internal static class RecordShortfall
{
    /// <summary>Returns how many events of its alarms a record provably lacks, beyond those that its manifest counts as missing.</summary>
    /// <param name="manifest">The manifest.</param>
    /// <param name="alarmsFile">The contents of <c>alarms.jsonl</c>.</param>
    public static long Of(EvidenceManifest manifest, ReadOnlySpan<byte> alarmsFile)
    {
        if (manifest.Unlisted == 0) return 0;
        var revisions = new List<AlarmRecord>();
        foreach (var line in alarmsFile.Split((byte)'\n'))
            if (!alarmsFile[line].IsEmpty && ApiJson.TryRead<AlarmRecord>(alarmsFile[line]) is { } revision) revisions.Add(revision);
        var requested = (long)manifest.Events + manifest.Missing;
        if (manifest.Alarms == 1 && requested == Listed(revisions)) return manifest.Unlisted;

        // A process counts aggregated events several times, and so does a rule that counts alarms, which lists more than it counts.
        return revisions.GroupBy(one => one.Id)
            .Where(alarm => alarm.First() is { Process: null } first && first.Count >= first.Events.Count)
            .Select(alarm => Listed(alarm) + alarm.Sum(one => (long)one.EventsOmitted) - requested).Append(0).Max();
    }

    private static int Listed(IEnumerable<AlarmRecord> revisions) => revisions.SelectMany(one => one.Events).Distinct().Count();
}
