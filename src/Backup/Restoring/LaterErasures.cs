using Massif.Admin;
using Massif.Archive;
using Massif.Mis.Core.Cold;

namespace Massif.Backup;

/// <summary>The erasures after a backup, as far as they can be known before its restore.</summary>
/// <param name="Notes">The erasures.</param>
/// <param name="Replacements">The cold objects that they have put in place of those that the backup lists.</param>
/// <param name="Lines">What the user must know about them.</param>
internal sealed record LaterErasures(
    IReadOnlyList<ErasureNote> Notes, IReadOnlyList<ColdObject> Replacements, IReadOnlyList<string> Lines)
{
    /// <summary>Looks in the domain directory, and in the cold store unless there is no timeline.</summary>
    /// <exception cref="IOException">The domain directory has a damaged record.</exception>
    public static async Task<LaterErasures> FindAsync(
        DomainSession session, OpenBackup backup, RestoreOptions options, ColdTimeline? timeline, CancellationToken cancel)
    {
        var saved = new SavedErasures(session.Home).Read(backup.Manifest.Attestation.Time);
        var stored = default(List<ErasureNote>);
        var replacements = new List<ColdObject>();
        var lines = new List<string>();
        try
        {
            if (timeline is not null) stored = await new StoredErasures(session, backup, options, timeline).RunAsync(cancel);
            if (stored is not null) replacements = await FindReplacementsAsync([.. saved, .. stored]);
        }
        catch (IOException failure)
        {
            lines.Add($"WARNING: the cold store cannot be searched for erasures ({failure.Message}).");
        }

        List<ErasureNote> notes = [.. saved.Concat(stored ?? []).Where(IsLater).DistinctBy(note => (note.Origin, note.Leaf))];
        var events = notes.SelectMany(note => note.Redactions).Sum(one => one.Indexes.Length);
        if (events > 0) lines.Add($"The restore repeats the later erasure of {BackupSummary.Count(events, "event", "events")}.");
        if (stored is null)
            lines.Add("Erasures after the backup are known only if this domain directory has recorded them. Repeat any others.");
        return new(notes, replacements, lines);

        bool IsLater(ErasureNote note) =>
            note.Origin != backup.Manifest.Point.Origin || note.Leaf >= backup.Manifest.Point.LedgerSize;

        // The objects that the backup lists have been deleted, unless they are locked.
        async Task<List<ColdObject>> FindReplacementsAsync(List<ErasureNote> all)
        {
            var erased = ErasedSet.Of(all.Where(IsLater).SelectMany(note => note.Redactions).Select(one => (one.Position, 0)));
            if (erased.IsEmpty) return [];
            var listed = backup.ReadColdObjects().Where(entry => erased.Overlaps(entry.First, entry.Last)).ToList();
            if (listed.Count == 0) return [];
            var since = Part.TimeOf(listed.Min(entry => entry.Ordered));
            var found = await new StoreSearch(session, backup, options, timeline!) { Since = since }.RunAsync(cancel);
            var vouched = found.Where(one => one.Entry is not null).Select(timeline!.Judge)
                .Where(one => one.Standing == ColdStanding.Vouched).Select(one => one.Entry).ToLookup(PlaceOf);
            return [.. listed.Select(old => vouched[PlaceOf(old)].Where(one => one.Events < old.Events).MinBy(one => one.Events))
                .OfType<ColdObject>()];
        }
    }

    /// <summary>Returns what an object shares with its replacements.</summary>
    public static (string Channel, ulong First, ulong Last, string Except) PlaceOf(ColdObject entry) =>
        (entry.Channel, entry.First, entry.Last, entry.Except);
}
