using Massif.Archive;
using Massif.Archive.Copies;

namespace Massif.Mis.Core.Healing;

/// <summary>Verifies an archive against its checksums and the seals, one block at a time. Not thread-safe.</summary>
/// <param name="archive">The archive.</param>
/// <param name="seals">Verifies against the ledger.</param>
/// <param name="onDamaged">Called with the location of each damaged block, and the reason.</param>
internal sealed class ArchiveScrubber(EventArchive archive, SealCheck seals, Action<string, string> onDamaged)
{
    private Queue<StoredSpan> _waiting = [];

    /// <summary>Gets whether a pass is under way.</summary>
    public bool IsBusy => _waiting.Count > 0;

    /// <summary>Begins a pass. It starts at a random block, so that a core that often restarts still reaches all of them.</summary>
    public void Begin()
    {
        var spans = archive.Repair.ListStored();
        var start = System.Security.Cryptography.RandomNumberGenerator.GetInt32(spans.Count + 1);
        _waiting = new(spans.Skip(start).Concat(spans.Take(start)));
    }

    /// <summary>Verifies the next block, and marks it if it is damaged.</summary>
    /// <exception cref="Ledger.LedgerGapException">The ledger is not available.</exception>
    public void Step(CancellationToken cancel)
    {
        if (!_waiting.TryDequeue(out var stored) || stored.IsRemoved) return;
        try
        {
            seals.Verify(stored.Span, stored.Read(), allowsOthers: true, cancel);
            stored.Report(isIntact: true);
        }
        catch (IOException failure) when (stored.IsRemoved || !stored.IsPermanent(failure))
        {
            // It has expired, or its member is out of reach.
        }
        catch (Exception damage) when (damage is not (OperationCanceledException or Ledger.LedgerGapException))
        {
            // With a matching checksum, altered bytes can make any decoder fail.
            stored.Report(isIntact: false);
            onDamaged(stored.Name, damage.Message);
        }
    }
}
