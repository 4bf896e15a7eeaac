using System.Buffers;
using Massif.Archive;
using Massif.Archive.Copies;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>Replaces the parts of a backup whose events have been erased since they were copied.</summary>
/// <param name="run">The backup.</param>
/// <param name="erased">The erased events.</param>
/// <param name="copy">Copies a span from the cores into new parts, and returns whether it has got all of it.</param>
internal sealed class EventEraser(BackupRun run, ErasedSet erased, Func<ArchiveSpan, bool> copy)
{
    /// <summary>Returns the <see cref="Part.Redacted"/> of a part that is written now.</summary>
    public static int? CountIn(ErasedSet erased, Part part) =>
        erased.Between((ulong)part.First, (ulong)part.Last).Count is > 0 and var count ? count : null;

    /// <summary>Replaces the parts. One that has to stay becomes a shortfall.</summary>
    public void Run()
    {
        var kept = new List<Part>();
        foreach (var old in run.PartsOf(Part.Events).Where(part => part.Redacted != CountIn(erased, part)).ToList())
        {
            if (!run.Parts.Contains(old) || old.Count is null) continue; // An expired range has no count, and no events.
            RemoveReplacementsOf(old); // An interrupted run may have left some.
            if (TryRewrite(old) || copy(old.ToSpan()))
            {
                run.Remove(part => ReferenceEquals(part, old));
                continue;
            }

            RemoveReplacementsOf(old);
            kept.Add(old);
        }

        if (kept.Count == 0) return;
        var positions = Invariant($"{kept.Min(part => part.First)} to {kept.Max(part => part.Last)}");
        run.AddShortfall($"Erased events at positions {positions} are still in the backup, because the cores lack the others "
            + "of their files. A restore leaves them out. To remove them, repeat massif erase with --backup and --identity.");
    }

    private void RemoveReplacementsOf(Part old) => run.Remove(part => !ReferenceEquals(part, old)
        && part.Kind == Part.Events && part.Only == old.Only && part.First >= old.First && part.Last <= old.Last);

    // This needs no core, so it also works for events that have expired there.
    private bool TryRewrite(Part old)
    {
        if (run.TryRead(old) is not { } stored || ArchiveCopy.Read(stored, old.ToSpan()) is not { } events) return false;
        var remaining = erased.RemoveFrom(events.Batches);
        var content = new ArrayBufferWriter<byte>(stored.Length);
        (events with { Batches = remaining }).Write(content);
        var part = old with { Count = remaining.Sum(batch => (long)batch.Batch.Count), Redacted = CountIn(erased, old) };
        run.Add(part, content.WrittenSpan);
        return true;
    }
}
