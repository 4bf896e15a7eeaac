using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Ledger;
using Massif.Mis.Core.Healing;

namespace Massif.Mis.Core.Cold;

/// <summary>The positions after the end of a legal hold that neither the retention nor another hold covers.</summary>
/// <remarks>
/// The store no longer has their objects. If no core remembers that, their gap would pass for a loss, and hide the held events.
/// </remarks>
internal sealed class ExpiredPositions
{
    private readonly List<(string Channel, ulong First, ulong Last)> _runs = [];

    /// <summary>Gets the number of its runs.</summary>
    public int Count => _runs.Count;

    /// <summary>Gets a source that calls them expired.</summary>
    public CopySource Expired => new("the retention", (wanted, _) => RunAtEndOf(wanted) is { } run
        ? new(new ArchiveCopy(Math.Max(wanted.First, run.First), []) { IsExpired = true })
        : new(null, IsAbsent: true))
    {
        IsTrusted = true,
    };

    /// <summary>Gets a source that claims that the other positions have no events. Only the seals can confirm that.</summary>
    public CopySource Eventless => new("the ledger", (wanted, _) => RunAtEndOf(wanted) is null
        ? new(new ArchiveCopy(RunsIn(wanted).Select(run => run.Last + 1).Append(wanted.First).Max(), []))
        : new(null, IsAbsent: true))
    {
        NeedsSeal = static () => true,
    };

    /// <summary>Finds them by the times in the ledger.</summary>
    /// <param name="archive">The archive.</param>
    /// <param name="ledger">Returns the ledger.</param>
    /// <param name="after">The position after which all objects have been offered. An earlier one may be held.</param>
    /// <param name="now">The time.</param>
    /// <param name="cancel">Cancels the reading.</param>
    /// <exception cref="LedgerGapException">The ledger is not available.</exception>
    public static async Task<ExpiredPositions> FindAsync(
        EventArchive archive, Func<LedgerReader> ledger, ulong after, DateTimeOffset now, CancellationToken cancel)
    {
        var found = new ExpiredPositions();
        var channels = archive.Options.Channels.Select(one => (one.Name, one.Days)).Append(("", archive.Options.Days));
        foreach (var (channel, days) in channels)
        {
            foreach (var period in archive.Held.ListExpired(channel, archive.Cutoff(now, days)))
            {
                var first = Math.Max(after, await FindLastBeforeAsync(ledger(), period.Since, cancel)) + 1;
                var last = await FindLastBeforeAsync(ledger(), period.Until, cancel);
                if (first <= last) found._runs.Add((channel, first, last));
            }
        }

        return found;
    }

    private static async Task<ulong> FindLastBeforeAsync(LedgerReader reader, DateTimeOffset time, CancellationToken cancel) =>
        await reader.FindSinceAsync(time, cancel) is > 0 and var next
            ? (await reader.ReadLeafAsync(next - 1, cancel)).Position
            : 0;

    private IEnumerable<(string Channel, ulong First, ulong Last)> RunsIn(ArchiveSpan span) =>
        _runs.Where(run => run.Channel == (span.Channels.Only ?? "") && run.First <= span.Last);

    private (ulong First, ulong Last)? RunAtEndOf(ArchiveSpan span) =>
        RunsIn(span).Where(run => run.Last >= span.Last).Select(run => ((ulong, ulong)?)(run.First, run.Last)).FirstOrDefault();
}
