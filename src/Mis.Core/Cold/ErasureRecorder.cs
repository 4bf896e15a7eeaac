using System.Text;
using Massif.Archive;
using Massif.Ledger;

namespace Massif.Mis.Core.Cold;

/// <summary>Stores a core's signed notes of the recent redactions in its cold store. Not thread-safe.</summary>
/// <param name="redactions">Returns the redactions that the core has read.</param>
/// <param name="ledger">Returns its checked copy of the ledger.</param>
/// <param name="sign">Signs a note.</param>
internal sealed class ErasureRecorder(Func<Redactions> redactions, Func<LedgerReader> ledger, Func<ErasureNote, string> sign)
{
    // A start goes back this far, which bridges an outage of the store. Going back further would add a file for every renewal.
    private static readonly TimeSpan Recent = TimeSpan.FromDays(7);

    private long? _recorded;

    /// <summary>Stores the notes that are due.</summary>
    /// <exception cref="IOException">The store does not work.</exception>
    public void Record(ArchiveOptions archive, DateTimeOffset now, CancellationToken cancel)
    {
        var all = redactions();
        if (archive.Cold is null || all.Last is null || all.Last == _recorded) return;
        try
        {
            RecordAsync(archive, all, now, cancel).GetAwaiter().GetResult();
            _recorded = all.Last;
        }
        catch (LedgerGapException)
        {
            // The ledger is checked or repaired first.
        }
    }

    private async Task RecordAsync(ArchiveOptions archive, Redactions all, DateTimeOffset now, CancellationToken cancel)
    {
        var reader = ledger();
        var files = new ErasureFiles(archive.Cold!);
        var days = archive.Channels.Select(channel => channel.Days).Append(archive.Days).Max();
        var later = all.All.Where(one => one.Leaf > (_recorded ?? -1));
        foreach (var leaf in later.GroupBy(one => one.Leaf).OrderByDescending(leaf => leaf.Key))
        {
            var note = await ErasureNote.ReadAsync(reader, leaf, cancel);
            if (_recorded is null && note.Time < now - Recent) return;

            // Nobody can shorten a lock, so neither a wrong agreed time nor a wrong clock alone may lengthen it.
            var lockUntil = (note.Time < now ? note.Time : now).Add(Recent).AddDays(days);
            await files.WriteAsync(note.Time, Encoding.UTF8.GetBytes(sign(note)), lockUntil, cancel);
        }
    }
}
