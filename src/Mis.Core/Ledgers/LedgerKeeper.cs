using System.Text;
using Massif.Ledger;
using Massif.Storage;

namespace Massif.Mis.Core.Ledgers;

/// <summary>The ledger as a core can serve and sign it.</summary>
/// <param name="Reader">Reads the core's own copy, and verifies what it reads.</param>
/// <param name="SealedSize">The size at the last seal; 0 if this origin has none.</param>
internal sealed record PublishedLedger(LedgerReader Reader, long SealedSize);

/// <summary>Writes the staged leaves of a core into tiles and body files, off the consensus thread.</summary>
/// <remarks>After a crash it reads the staging log again from its oldest file, so every step can be repeated.</remarks>
/// <param name="staging">The source of the leaves.</param>
/// <param name="scrubber">Verifies and repairs the copy.</param>
internal sealed class LedgerKeeper(LedgerStaging staging, LedgerScrubber scrubber)
{
    private const int PendingBytesMax = 1024 * 1024;

    private static readonly TimeSpan DiskPause = TimeSpan.FromMilliseconds(10);

    private readonly List<Body> _pending = []; // All of one bundle.
    private volatile PublishedLedger? _published;
    private TaskCompletionSource _nextPublication = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private RecordAddress _end;
    private TreeEdge _edge = new();
    private string? _origin;
    private long _sealedSize, _pendingBytes, _bundle, _publishedFile;

    /// <summary>Gets the ledger as of its last seal or later; null if this core has none yet, or has withdrawn it.</summary>
    public PublishedLedger? Published => Volatile.Read(ref _publishedFile) >= staging.WithdrawnFile ? _published : null;

    private LedgerFiles Files => scrubber.Files;

    /// <summary>Runs until it is cancelled. It can be called again after it has failed.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        var (reader, file) = (new StagingReader(staging), 0L);
        _origin = null;
        _pending.Clear();
        while (true)
        {
            if (reader.Next >= _end) _end = await staging.Ends.ReadAsync(cancel);
            while (reader.Read(_end) is { } record)
            {
                cancel.ThrowIfCancellationRequested();
                if (record.Kind == StagedKind.Edge) Begin(record);
                else if (_origin is not null && record.Number == _edge.Size) await AddAsync(record, cancel);
            }

            if (reader.Next < _end)
            {
                await Task.Delay(DiskPause, cancel);
                if (staging.Ends.TryRead(out var later)) _end = later;
                continue;
            }

            Flush();
            if (string.IsNullOrEmpty(_origin)) continue; // It is empty while the replica repairs its state.
            var tree = CurrentTree();
            _published = new(new(tree, new([Files])), _sealedSize);
            Volatile.Write(ref _publishedFile, reader.Next.FileIndex);
            scrubber.Follow(tree);
            Interlocked.Exchange(ref _nextPublication, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
            if (reader.Next.FileIndex == file) continue;
            Files.Sync();
            staging.ReleaseBefore(file = reader.Next.FileIndex);
        }
    }

    /// <summary>Waits until this core can sign a checkpoint of at least a size. Thread-safe.</summary>
    public async Task WaitForSealAsync(long size, CancellationToken cancel)
    {
        while (true)
        {
            var next = Volatile.Read(ref _nextPublication).Task; // First, so that none is missed.
            if (Published?.SealedSize >= size) return;
            await next.WaitAsync(cancel);
        }
    }

    private void Begin(StagedRecord record)
    {
        var (origin, edge) = (Encoding.ASCII.GetString(record.Text.Span), TreeEdge.Read(record.Rest.Span));
        if (origin == _origin && edge.Size <= _edge.Size) return; // The replica repeats what it did before a crash.
        Flush();
        scrubber.Reset(hasSkipped: _origin is not null && edge.Size > _edge.Size, rewritten: edge.Size);
        if (origin != _origin) _published = null;
        (_origin, _edge, _sealedSize, _bundle) = (origin, edge, record.Number, -1);
    }

    private async Task AddAsync(StagedRecord record, CancellationToken cancel)
    {
        var (index, leaf) = (record.Number, record.Text.ToArray());
        if (index / Tile.FullWidth != _bundle) BeginBundle(index);
        if (Leaf.IsOf(leaf, LeafKind.Seal))
        {
            Files.AppendBodies(_bundle, ofSeals: true, [new(index, record.Rest)]);
            _sealedSize = index + 1;
        }
        else if (!record.Rest.IsEmpty)
        {
            _pending.Add(new(index, record.Rest));
            if ((_pendingBytes += record.Rest.Length) >= PendingBytesMax) Flush();
        }

        _edge.Add(leaf, (tile, bytes) => Files.Write(LedgerFiles.NameOf(tile), bytes));
        if (!Leaf.IsOf(leaf, LeafKind.Erase)) return;
        Flush();
        await scrubber.EraseAsync(CurrentTree(), Leaf.Parse(leaf), cancel);
    }

    /// <summary>Removes what a crash or an earlier origin has left in the files of a bundle.</summary>
    private void BeginBundle(long index)
    {
        Flush();
        _bundle = index / Tile.FullWidth;
        Files.KeepBodies(_bundle, ofSeals: false, body => body.Index < index);
        Files.KeepBodies(_bundle, ofSeals: true, body => body.Index < index);
    }

    private void Flush()
    {
        if (_pending.Count > 0) Files.AppendBodies(_bundle, ofSeals: false, _pending);
        _pending.Clear();
        _pendingBytes = 0;
    }

    private TileTree CurrentTree() => new(_origin!, _edge, scrubber.ReadOwnAsync);
}
