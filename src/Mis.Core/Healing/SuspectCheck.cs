using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Mis.Core.Cold;

namespace Massif.Mis.Core.Healing;

/// <summary>Verifies the suspect blocks of an archive, newest first, and marks the wrong ones for replacement. Not thread-safe.</summary>
/// <remarks>A position stays suspect until the block that has it passes, because a crash or compaction loses the marks.</remarks>
/// <param name="archive">The archive.</param>
/// <param name="suspects">The positions.</param>
/// <param name="seals">Verifies against the ledger.</param>
/// <param name="peers">Gets the copies of other cores, which decide where no seal does.</param>
/// <param name="onDamaged">Called with the location of each wrong block, and the reason.</param>
internal sealed class SuspectCheck(
    EventArchive archive, SuspectPositions suspects, SealCheck seals, CopyFetcher peers, Action<string, string> onDamaged)
{
    private const int StepsPerSave = 256;

    private readonly List<StoredSpan> _again = [];
    private Queue<StoredSpan> _waiting = [];
    private SuspectPositions.Listing? _listing; // Of the pass under way.

    /// <summary>Gets the cold tier. An object that other cores list too passes without a download.</summary>
    public ColdService? Cold { get; init; }

    /// <summary>Verifies the next block. Returns false at the end of a pass; the next one takes what is still suspect.</summary>
    /// <exception cref="Ledger.LedgerGapException">The ledger is not available.</exception>
    /// <exception cref="IOException">The list cannot be written.</exception>
    public bool Step(CancellationToken cancel)
    {
        var listing = suspects.Current;
        if (!ReferenceEquals(listing, _listing))
        {
            _again.Clear();
            var local = archive.Repair.ListStored(); // First, because blocks move to the cold tier meanwhile.
            var cold = Cold?.FindUnconfirmed(archive, entry => IsSuspect(entry.First, entry.Last), cancel) ?? [];
            _waiting = new(local.Concat(archive.Repair.ListStored(cold, cancel))
                .Where(stored => IsSuspect(stored.Span.First, stored.Span.Last))
                .OrderByDescending(stored => stored.Span.Last));
            _listing = listing;
        }

        if (_waiting.TryDequeue(out var next))
        {
            _again.Add(next);
            if (Passes(next, cancel)) _again.RemoveAt(_again.Count - 1);
        }

        if (_waiting.Count % StepsPerSave != 0) return true;
        var remaining = _waiting.Concat(_again).Select(stored => new SuspectPositions.Run(stored.Span.First, stored.Span.Last));
        var narrowed = suspects.Narrow(listing, remaining);
        _listing = _waiting.Count > 0 ? narrowed : null;
        return _waiting.Count > 0;

        bool IsSuspect(ulong first, ulong last) => listing.Runs.Any(run => run.First <= last && first <= run.Last);
    }

    private bool Passes(StoredSpan stored, CancellationToken cancel)
    {
        if (stored.IsRemoved || stored.IsDamaged) return false;
        try
        {
            // A wrong state can have used positions that the domain has not reached.
            var (span, own) = (stored.Span, stored.Read());
            var isReached = seals.Locate(span.Last, cancel) is not (false, false);
            var confirmed = seals.Verify(span, own, allowsOthers: true, cancel);
            return isReached && AgreesWithPeers(span with { Last = confirmed - 1 }, own, cancel);
        }
        catch (IOException failure) when (stored.IsRemoved || !stored.IsPermanent(failure))
        {
            return false;
        }
        catch (Exception wrong) when (wrong is not (OperationCanceledException or Ledger.LedgerGapException))
        {
            cancel.ThrowIfCancellationRequested(); // The client for the other cores ends with its epoch.
            stored.Report(isIntact: false);
            onDamaged(stored.Name, wrong.Message);
            return false;
        }
    }

    private bool AgreesWithPeers(ArchiveSpan span, ArchiveCopy own, CancellationToken cancel)
    {
        var isDisputed = false;
        while (span.First <= span.Last)
        {
            peers.MayComeLater = false;
            if (peers.Fetch(span, other => isDisputed |= !IsOwn(other), cancel) is not { } copy) return !peers.MayComeLater && !isDisputed;
            if (!IsOwn(copy)) throw new InvalidDataException("its events are not those that the other cores have");
            span = span with { Last = copy.First - 1 };
        }

        return true;

        bool IsOwn(ArchiveCopy copy)
        {
            var part = own with { Batches = [.. own.Batches.Where(batch => batch.Position >= copy.First && batch.Position <= span.Last)] };
            return seals.Describe(span, part, ignoresOthers: true).SequenceEqual(seals.Describe(span, copy));
        }
    }
}
