using Massif.Ledger;
using Massif.Storage;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Ledgers;

/// <summary>Verifies the copy of a core against its own tree, and fetches what is missing or corrupt from the other cores.</summary>
/// <param name="files">The copy.</param>
/// <param name="peers">The sources to repair from.</param>
/// <param name="sealLifetime">How long the lists of batches under the seals are kept.</param>
/// <param name="logger">The log of the node.</param>
internal sealed partial class LedgerScrubber(LedgerFiles files, IReadOnlyList<ILedgerSource> peers, TimeSpan sealLifetime, ILogger logger)
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(250), ShortPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LongPause = TimeSpan.FromMinutes(10);

    private readonly Lock _gate = new();
    private readonly ExpiryClockFile _expiry = new(files.PathOf(ExpiryClockFile.Name), TimeProvider.System);
    private LedgerRepair? _repair;
    private TileTree? _tree;
    private Action? _abortPass;
    private volatile bool _isNeeded, _isChecked, _mayKeepErased;
    private long _corrupt, _restored, _incomplete;

    /// <summary>Gets the copy.</summary>
    public LedgerFiles Files => files;

    /// <summary>Gets the number of corrupt files found since the start.</summary>
    public long Corrupt => Interlocked.Read(ref _corrupt);

    /// <summary>Gets the number of files completed or replaced since the start.</summary>
    public long Restored => Interlocked.Read(ref _restored);

    /// <summary>Gets the number of files that the last pass could not complete.</summary>
    public long Incomplete => Interlocked.Read(ref _incomplete);

    /// <summary>Gets whether a pass has ended since the start or the last jump. Before, nothing is known about the copy.</summary>
    public bool IsChecked => _isChecked;

    /// <summary>Gets whether the copy may have bodies that are erased, because it has skipped leaves. None is served then.</summary>
    public bool MayKeepErased => _mayKeepErased;

    /// <summary>Forgets the tree, at the start or after a jump. A pass under way changes nothing after this.</summary>
    /// <param name="hasSkipped">Whether the log continues after leaves that this core has not seen.</param>
    public void Reset(bool hasSkipped)
    {
        lock (_gate)
        {
            _abortPass?.Invoke();
            (_tree, _isChecked, _mayKeepErased) = (null, false, _mayKeepErased || hasSkipped);
            _repair = new(files, new(peers) { OnFalseData = (peer, what) => LogFalseData(logger, peer, what) }, Report)
            {
                Keeps = Keeps,
                OnNewest = _expiry.Note,
            };
        }
    }

    /// <summary>Takes the current tree. All its bodies must have been written.</summary>
    public void Follow(TileTree tree)
    {
        lock (_gate) _tree = tree;
    }

    /// <summary>Returns what adds uploaded parts to the copy.</summary>
    /// <exception cref="LedgerGapException">This core has no tree yet.</exception>
    public LedgerImport BeginImport()
    {
        RequestPass();
        lock (_gate) return new(files, _tree ?? throw new LedgerGapException("the ledger is still empty on this core"), _repair!);
    }

    /// <summary>Requests a pass, because a reader has found something missing or corrupt.</summary>
    public void RequestPass() => _isNeeded = true;

    /// <summary>Returns a tile of the copy if it is valid. It asks no peer, who could be asking this core for the same tile.</summary>
    public Task<byte[]?> ReadOwnAsync(Tile tile, Func<byte[], bool> isValid, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        var bytes = files.Read(LedgerFiles.NameOf(tile)) is { } own && isValid(own) ? own : null;
        if (bytes is null) RequestPass();
        return Task.FromResult(bytes);
    }

    /// <summary>Removes bodies from the copy. If a tile is missing, the next pass does it.</summary>
    public async Task EraseAsync(TileTree tree, IEnumerable<long> indexes, CancellationToken cancel)
    {
        try
        {
            await _repair!.EraseAsync(tree, indexes, cancel);
        }
        catch (LedgerGapException)
        {
            Reset(hasSkipped: true);
        }
    }

    /// <summary>Runs passes until it is cancelled. They take at most 1 % of the time, or 10 % while something is missing.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        var clock = TimeProvider.System;
        var (ended, shortPause, longPause) = (clock.GetTimestamp(), TimeSpan.Zero, TimeSpan.Zero);
        while (true)
        {
            await Task.Delay(Tick, cancel);
            if (_isChecked && clock.GetElapsedTime(ended) < (_isNeeded || Incomplete > 0 ? shortPause : longPause)) continue;
            var began = clock.GetTimestamp();
            if (!await TryPassAsync(cancel)) continue;
            var took = clock.GetElapsedTime(began);
            (ended, shortPause, longPause) = (clock.GetTimestamp(), ShortPause + (took * 10), LongPause + (took * 100));
        }
    }

    private async Task<bool> TryPassAsync(CancellationToken cancel)
    {
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        TileTree tree;
        LedgerRepair repair;
        lock (_gate)
        {
            if (_tree is null) return false;
            (tree, repair, _isNeeded, _abortPass) = (_tree, _repair!, false, () => _ = abort.CancelAsync());
        }

        try
        {
            var incomplete = await repair.CheckAsync(tree, 0, abort.Token);
            if (Interlocked.Exchange(ref _incomplete, incomplete) == 0 && incomplete > 0) LogIncomplete(logger, incomplete);
            lock (_gate)
            {
                abort.Token.ThrowIfCancellationRequested();
                (_isChecked, _mayKeepErased) = (true, false);
            }

            var index = new SubjectIndex(files);
            for (var bundle = 0L; bundle < tree.Head.Size / Tile.FullWidth && !abort.IsCancellationRequested; bundle++)
                index.Summarize(bundle);
            files.Sync();
            return true;
        }
        catch (OperationCanceledException) when (abort.IsCancellationRequested && !cancel.IsCancellationRequested)
        {
            return false;
        }
        finally
        {
            lock (_gate) _abortPass = null;
        }
    }

    private bool Keeps(Leaf leaf) =>
        leaf.Kind != LeafKind.Seal || leaf.When > _expiry.Cutoff(TimeProvider.System.GetUtcNow(), sealLifetime);

    private void Report(RepairStep step, string file)
    {
        if (step == RepairStep.Corrupt) LogCorrupt(logger, file);
        Interlocked.Increment(ref step == RepairStep.Corrupt ? ref _corrupt : ref _restored);
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "ledger: {File} is corrupt, and will be restored from another core")]
    private static partial void LogCorrupt(ILogger logger, string file);

    [LoggerMessage(Level = LogLevel.Error, Message = "ledger: {Peer} served false data: {What}")]
    private static partial void LogFalseData(ILogger logger, string peer, string what);

    [LoggerMessage(Level = LogLevel.Warning, Message = "ledger: {Count} files are incomplete, and no reachable core has the rest")]
    private static partial void LogIncomplete(ILogger logger, long count);
}
