using Massif.Events;
using Massif.Ledger;
using Massif.Mis.Core.Ledgers;

namespace Massif.Mis.Core.Evidence;

/// <summary>Finds a tenant's batches in its archive, at the positions that the seals give. It serves one record.</summary>
internal sealed class ArchivedBatches(CoreLedger ledger, string tenant)
{
    private readonly Dictionary<ulong, SealedBatch> _sealed = [];
    private List<(long Bundle, ulong Low, ulong High)> _bundles = [];
    private EventId _stream;
    private long _loaded;

    /// <summary>Gets why a batch that was not found may still turn up.</summary>
    public ArchiveDelay Delay { get; private set; }

    public FoundBatch? Find(EventId batch, CancellationToken cancel)
    {
        var wasCatchingUp = IsCatchingUp();
        try
        {
            if (ledger.ArchiveOf(tenant) is null) throw new IOException("the archive is not open");
            if (FindSealed(batch, cancel) is { } item && EventLookup.ReadArchived(ledger, item) is [_, ..] parts)
                return new(parts, item.Channels.Sum(one => one.Events));
        }
        catch (Exception error) when (error is IOException or LedgerGapException or FormatException)
        {
            if (Delay == ArchiveDelay.None) Delay = ArchiveDelay.Error;
        }

        if (wasCatchingUp || IsCatchingUp()) Delay = ArchiveDelay.CatchingUp;
        return null;
    }

    private bool IsCatchingUp() => ledger.Archives is not { IsOpen: true } archives || !ledger.Scrubber.IsChecked
        || archives.Find(tenant)?.Healing is { IsBackfilling: true };

    private SealedBatch? FindSealed(EventId batch, CancellationToken cancel)
    {
        var files = ledger.Scrubber.Files;
        if (_stream != batch with { Seq = 0 })
        {
            _bundles = [.. new SubjectIndex(files).FindBundles(batch, ledger.Current.Reader.Tree.Head.Size, cancel)];
            (_stream, _loaded) = (batch with { Seq = 0 }, -1);
            _sealed.Clear();
        }

        foreach (var (bundle, low, high) in _bundles)
        {
            if (batch.Seq < low || batch.Seq > high || bundle == _loaded || _sealed.ContainsKey(batch.Seq)) continue;
            var seals = files.ReadSealsAsync(bundle, null, cancel).GetAwaiter().GetResult();
            _sealed.Clear();
            _loaded = bundle;
            foreach (var item in seals.SelectMany(body => Seal.BatchesOf(body.Data.Span)))
                if (item.Batch with { Seq = 0 } == _stream && item.Tenant == tenant) _sealed[item.Batch.Seq] = item;
        }

        return _sealed.GetValueOrDefault(batch.Seq);
    }
}
