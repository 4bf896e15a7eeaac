using System.Collections.Concurrent;
using Massif.Hosting;
using Massif.Ledger;
using Massif.Mis.Core.Healing;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Ledgers;

/// <summary>Verifies the copy of a core against its own tree, and fetches what is missing or corrupt from the other cores.</summary>
/// <param name="files">The copy.</param>
/// <param name="peers">The sources to repair from.</param>
/// <param name="keyFile">The key of the stored mark, outside the copy.</param>
/// <param name="logger">The log of the node.</param>
internal sealed partial class LedgerScrubber(LedgerFiles files, IReadOnlyList<ILedgerSource> peers, string keyFile, ILogger logger)
{
    private const int MaxSuspects = 64;

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(250), RetryPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan GrowthPause = TimeSpan.FromSeconds(30), PassPause = TimeSpan.FromMinutes(10);

    // A round also waits for peers, and the first one can take hours. Neither may postpone the next repair by a multiple of that.
    private static readonly TimeSpan MaxRoundPause = TimeSpan.FromSeconds(30);

    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<long, bool> _suspects = new();
    private readonly long _created = TimeProvider.System.GetTimestamp();
    private LedgerRepair? _repair;
    private IncrementalCheck? _check;
    private TileTree? _tree;
    private Action? _abortPass;
    private volatile SealRetention _retention = SealRetention.All;
    private volatile LedgerBytes _bytes = new(0, 0);
    private volatile bool _isChecked, _mayKeepErased;
    private long _corrupt, _restored, _incomplete, _bytesPerDay, _rewritten = long.MaxValue;
    private TimeSpan _growthDue, _retryDue, _stepDue;

    /// <summary>Gets the function that returns which seals are needed. It is called before each round.</summary>
    public Func<SealRetention> Retention { get; init; } = static () => SealRetention.All;

    /// <summary>Gets the copy of the core's old instance, which is asked before the peers.</summary>
    public PreviousLedger? Previous { get; init; }

    /// <summary>Gets the callback for the time of the tree's last leaf.</summary>
    public Action<DateTimeOffset> OnNewest { get; init; } = static _ => { };

    /// <summary>Gets or sets the check of seals with a cold tier, before the first <see cref="Reset"/>.</summary>
    public SealsCheck? CheckSeals { get; set; }

    /// <summary>Gets the current tree, if any.</summary>
    public TileTree? Tree => Volatile.Read(ref _tree);

    /// <summary>Gets the last result of <see cref="Retention"/>.</summary>
    public SealRetention Needed => _retention;

    /// <summary>Gets the size of the seals that only the legal holds of tenants keep.</summary>
    public HeldSeals Held { get; } = new(files);

    /// <summary>Gets the sources to repair from.</summary>
    public IReadOnlyList<ILedgerSource> Peers => peers;

    /// <summary>Gets the size of the copy, which lags by about half a minute.</summary>
    public LedgerBytes Bytes => _bytes;

    /// <inheritdoc cref="IncrementalCheck.BytesPerDayAsync"/>
    public long BytesPerDay => Interlocked.Read(ref _bytesPerDay);

    /// <summary>Gets the copy.</summary>
    public LedgerFiles Files => files;

    /// <summary>Gets the number of corrupt files found since the start.</summary>
    public long Corrupt => Interlocked.Read(ref _corrupt);

    /// <summary>Gets the number of files completed or replaced since the start.</summary>
    public long Restored => Interlocked.Read(ref _restored);

    /// <summary>Gets the number of bundles that their last check could not complete.</summary>
    public long Incomplete => Interlocked.Read(ref _incomplete);

    /// <summary>Gets whether everything beyond the mark has been checked since the start or the last jump.</summary>
    public bool IsChecked => _isChecked;

    /// <summary>Gets whether the copy may have bodies that are erased, because it has skipped leaves. None is served then.</summary>
    public bool MayKeepErased => _mayKeepErased;

    /// <summary>Forgets the tree, at the start or after a jump. A pass under way changes nothing after this.</summary>
    /// <param name="hasSkipped">Whether the log continues after leaves that this core has not seen.</param>
    /// <param name="rewritten">The leaf from which the keeper writes the files again.</param>
    public void Reset(bool hasSkipped, long rewritten)
    {
        lock (_gate)
        {
            _abortPass?.Invoke();
            (_tree, _isChecked, _mayKeepErased) = (null, false, _mayKeepErased || hasSkipped);
            _repair = new(files, new(peers) { Local = Previous, OnFalseData = OnFalseData }, Report)
            {
                Keeps = leaf => _retention.Keeps(leaf),
                FetchesSeal = seal => _retention.Needs(seal),
                IsOnlyHeld = seal => _retention.IsOnlyHeld(seal),
                CheckSeals = CheckSeals,
            };
            _check = new(files, _repair, keyFile) { OnChecked = bundle => new SubjectIndex(files).Summarize(bundle) };
            _rewritten = Math.Min(_rewritten, rewritten);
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
        lock (_gate) return new(files, _tree ?? throw new LedgerGapException("the ledger is still empty on this core"), _repair!);
    }

    /// <summary>Requests the check of a bundle and of the tiles above it, because a reader has found damage.</summary>
    public void RequestCheck(long bundle)
    {
        if (_suspects.Count < MaxSuspects) _suspects[bundle] = true;
    }

    /// <summary>Returns a tile of the copy if it is valid. It asks no peer, who could be asking this core for the same tile.</summary>
    public Task<byte[]?> ReadOwnAsync(Tile tile, Func<byte[], bool> isValid, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        var bytes = files.Read(LedgerFiles.NameOf(tile)) is { } own && isValid(own) ? own : null;
        if (bytes is null) RequestCheck(tile.Index << (Tile.Height * Math.Max(0, tile.Level)));
        return Task.FromResult(bytes);
    }

    /// <summary>Removes bodies from the copy. If a tile is missing, a later check does it.</summary>
    public async Task EraseAsync(TileTree tree, Leaf erasure, CancellationToken cancel)
    {
        try
        {
            var indexes = await new LedgerReader(tree, new([])).ReadTargetsAsync(erasure, cancel);
            await _repair!.EraseAsync(tree, indexes, cancel);
        }
        catch (LedgerGapException)
        {
            Reset(hasSkipped: true, tree.Head.Size - 1);
        }
    }

    /// <summary>Runs until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        using var timer = Beat.Every(Beat.Second);
        while (true)
        {
            var rests = _isChecked && _suspects.IsEmpty && TimeProvider.System.GetElapsedTime(_created) + Beat.Second < _stepDue;
            if (rests) await timer.WaitForNextTickAsync(cancel);
            else await Task.Delay(Tick, cancel);
            await RunRoundAsync(() => TimeProvider.System.GetElapsedTime(_created), cancel);
        }
    }

    /// <summary>Does what is due. Short rounds of new leaves and repairs take 10 % of the time each, and the rolling pass 1 %.</summary>
    public async Task RunRoundAsync(Func<TimeSpan> now, CancellationToken cancel)
    {
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        TileTree tree;
        IncrementalCheck check;
        LedgerRepair repair;
        lock (_gate)
        {
            if (_tree is null) return;
            (tree, check, repair, _abortPass) = (_tree, _check!, _repair!, () => _ = abort.CancelAsync());
        }

        try
        {
            var began = now();
            var grows = !_isChecked || began >= _growthDue;
            var retries = began >= _retryDue && (repair.Incomplete.Count > 0 || !_suspects.IsEmpty);
            if (!grows && !retries && began < _stepDue) return;
            if (tree.PartialTiles.FirstOrDefault(one => one.Key.Level == Tile.Entries).Value is { } last)
                OnNewest(Leaf.Parse(Tile.LeavesOf(last)![^1]).When);
            _retention = Retention();
            if (grows || retries)
            {
                await CheckNewAsync(tree, check, repair, abort.Token);
                var pause = Shorter((now() - began) * 10, MaxRoundPause);
                (_growthDue, _retryDue) = (now() + GrowthPause + pause, now() + RetryPause + pause);
                return;
            }

            var hasEnded = await check.StepAsync(tree, abort.Token);
            Publish(check, repair);
            _stepDue = now() + Shorter((now() - began) * 100, PassPause) + (hasEnded ? PassPause : TimeSpan.Zero);
        }
        catch (OperationCanceledException) when (abort.IsCancellationRequested && !cancel.IsCancellationRequested)
        {
            // The next round has the new tree.
        }
        finally
        {
            lock (_gate) _abortPass = null;
        }
    }

    private static TimeSpan Shorter(TimeSpan one, TimeSpan other) => one < other ? one : other;

    private async Task CheckNewAsync(TileTree tree, IncrementalCheck check, LedgerRepair repair, CancellationToken cancel)
    {
        var isFirst = !_isChecked;
        var isResumed = isFirst && await check.ResumeAsync(tree, cancel);
        await check.CheckNewAsync(tree, Interlocked.Read(ref _rewritten), cancel);
        if (isResumed || !isFirst) await check.RetryAsync(tree, [.. _suspects.Keys.Where(key => _suspects.TryRemove(key, out _))], cancel);
        Publish(check, repair);
        lock (_gate)
        {
            cancel.ThrowIfCancellationRequested();
            (_isChecked, _mayKeepErased, _rewritten) = (true, false, long.MaxValue);
        }

        try
        {
            await check.ExpireAsync(tree, cancel);
            await Held.MeasureIfDueAsync(tree, _retention, cancel);
            Interlocked.Exchange(ref _bytesPerDay, await check.BytesPerDayAsync(tree, cancel));
        }
        catch (LedgerGapException)
        {
            // The tile is repaired first.
        }

        _bytes = check.Bytes;
        check.Save();
    }

    private void Publish(IncrementalCheck check, LedgerRepair repair)
    {
        var incomplete = repair.Incomplete.Count;
        if (Interlocked.Exchange(ref _incomplete, incomplete) == 0 && incomplete > 0) LogIncomplete(logger, incomplete);
        _bytes = check.Bytes;
    }

    private void OnFalseData(string source, string what)
    {
        if (source == Previous?.Name) Previous.Reject(what);
        else LogFalseData(logger, source, what);
    }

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
