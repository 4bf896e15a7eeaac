using System.Collections.Concurrent;
using System.Text;
using Massif.Domain;
using Massif.Storage;
using Massif.Telemetry;
using NSec.Cryptography;
using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>Keeps a verified copy of the ledger outside the cores, and endorses each checkpoint that extends it.</summary>
/// <remarks>Only <see cref="ReadAsync"/>, <see cref="Metrics"/> and the properties are thread-safe.</remarks>
public sealed class Holder
{
    private const int SuspectsMax = 64;

    private readonly LedgerFiles _files;
    private readonly HolderEvidence _evidence;
    private readonly Endorser _endorser;
    private readonly string _id, _keyFile;
    private readonly Key _secret;
    private readonly Action<string> _log;
    private readonly List<ILedgerSource> _cores = [];
    private readonly LedgerSources _sources;
    private readonly ConcurrentDictionary<Tile, bool> _suspects = new();
    private readonly Lazy<ExpiryClockFile> _expiry;
    private DomainDescription _domain;
    private IReadOnlyList<string> _channels = [];
    private HolderCopy _copy;
    private volatile Published? _published;
    private long _corrupt, _restored, _incomplete, _synced = TimeProvider.System.GetTimestamp();

    /// <summary>Loads the state of a holder. Call <see cref="Connect"/> next.</summary>
    /// <param name="copy">The directory of the copy.</param>
    /// <param name="state">A directory beside the key, for the last endorsed checkpoint.</param>
    /// <param name="domain">The domain.</param>
    /// <param name="secret">The private key of one of its holders.</param>
    /// <param name="log">Receives messages for the holder's operator.</param>
    /// <exception cref="InvalidDataException">The directories have a checkpoint, but none that this key has signed.</exception>
    public Holder(string copy, string state, DomainDescription domain, Key secret, Action<string> log)
    {
        (_files, _domain, _secret, _log) = (new(Path.GetFullPath(copy)), domain, secret, log);
        _id = DomainPolicy.HoldersOf(domain).First(holder => holder.Key.Equals(secret.PublicKey)).Id;
        _expiry = new(() => new(Path.Combine(state, ExpiryClockFile.Name), Clock));
        _keyFile = Path.Combine(Path.GetFullPath(state), IncrementalCheck.KeyName);
        _sources = new(_cores) { OnFalseData = (who, what) => log($"WARNING: {who} returned false data, which was ignored: {what}.") };
        (_evidence, _endorser, _copy) = (new(_files), new(domain, _id, secret, new(Path.GetFullPath(state))), NewCopy());
        _endorser.Load(_files);
    }

    /// <summary>Gets the clock by which the bodies of seals expire.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Gets the last endorsed checkpoint; null if there is none.</summary>
    public Checkpoint? Checkpoint => _endorser.Checkpoint;

    /// <summary>Gets the reason of the newest fork for which it has evidence; null if there is none.</summary>
    public string? Fork => _evidence.Fork;

    /// <summary>Gets the number of files that it could not restore.</summary>
    public long Incomplete => Interlocked.Read(ref _incomplete);

    /// <summary>Gets whether a rolling pass has begun and not ended.</summary>
    public bool IsInPass => _copy.Check.Next > 0;

    /// <summary>Gets the key that witnesses need to know; null before the first checkpoint.</summary>
    public NoteKey? LogKey => Checkpoint is { } own ? _endorser.LogKeyOf(own.Head.Origin) : null;

    /// <summary>Sets the current epoch and its cores.</summary>
    public void Connect(DomainDescription domain, IReadOnlyList<ILedgerSource> cores)
    {
        _domain = domain;
        _channels = DomainPolicy.HoldersOf(domain).FirstOrDefault(holder => holder.Id == _id)?.Channels ?? _channels;
        _cores.Clear();
        _cores.AddRange(cores);
    }

    /// <summary>Checks and repairs the whole copy. It needs the cores only for what is damaged.</summary>
    /// <exception cref="LedgerGapException">The partial tiles are damaged, and no core has them.</exception>
    public Task CheckAsync(CancellationToken cancel) => OpenAsync(isWhole: true, cancel);

    /// <summary>Checks the checkpoint, its partial tiles, the tiles that failed a read, and optionally a part of the rest.</summary>
    /// <remarks>The first call checks what is beyond the stored mark, or the whole copy if there is none.</remarks>
    /// <param name="continuePass">Whether to continue the rolling pass, or begin the next one.</param>
    /// <param name="cancel">Ends the check.</param>
    /// <exception cref="LedgerGapException">A damaged tile cannot be restored.</exception>
    public async Task ScrubAsync(bool continuePass, CancellationToken cancel)
    {
        if (_published is not var (checkpoint, tree))
        {
            await OpenAsync(isWhole: false, cancel);
            return;
        }

        await _copy.CheckEdgeAsync(tree, checkpoint, cancel);
        if (continuePass)
        {
            await _copy.Check.CheckNewAsync(tree, long.MaxValue, cancel);
            await SaveAsync(tree, sweeps: await _copy.Check.StepAsync(tree, cancel), cancel);
        }

        foreach (var tile in _suspects.Keys)
            if (_suspects.TryRemove(tile, out _)) await _copy.CheckAsync(tree, tile, cancel);
    }

    /// <summary>Fetches what a checkpoint adds, and endorses it. Returns false if it adds nothing.</summary>
    /// <exception cref="LedgerForkException">It contradicts the endorsed checkpoint. Both have been kept.</exception>
    /// <exception cref="LedgerGapException">It lacks signatures, or the cores do not provide its tiles.</exception>
    public async Task<bool> FollowAsync(Checkpoint offered, CancellationToken cancel)
    {
        var (own, policy) = (Checkpoint, DomainPolicy.TextOf(_domain, offered.Head.Origin));
        if (Policy.Parse(policy).Check(offered) is { } error) throw new LedgerGapException(error);
        if (own?.Head == offered.Head) return Synced(false);
        var (first, isNewOrigin) = (0L, own is not null && own.Head.Origin != offered.Head.Origin);
        if (isNewOrigin && _evidence.HasEnded(offered.Head.Origin))
            throw new LedgerGapException($"some cores still sign the log {offered.Head.Origin}, which a recovery has ended");
        var (tree, earlier) = (await _sources.OpenAsync(offered.Head, cancel), _published?.Tree);
        if (own is not null)
        {
            (first, var fork) = await Succession.OfAsync(own.Head, earlier, tree, cancel);
            if (fork is not null)
            {
                var folder = _evidence.KeepFork(own, offered, policy, fork);
                throw new LedgerForkException($"FORK: {fork.Split('\n')[0]}. Both checkpoints are in {folder}");
            }

            if (!isNewOrigin && first < own.Head.Size)
                throw new LedgerGapException(Invariant($"the cores have only {first} of the {own.Head.Size} endorsed entries"));
            if (isNewOrigin) EndOrigin(own, first, offered.Head.Origin);
        }

        if (isNewOrigin) earlier = null;
        await _copy.GrowAsync(earlier, tree, cancel);
        var local = tree.With(ReadOwnAsync);
        _endorser.Endorse(offered, await SealsAsync(local, first, cancel), policy);
        _published = new(Checkpoint!, local);
        WriteCheckpoint();
        if (earlier is null) await SaveAsync(tree, sweeps: true, cancel);
        else _copy.DeletePartials(earlier, tree);
        Interlocked.Exchange(ref _incomplete, _copy.Incomplete);
        return Synced(true);
    }

    /// <summary>Submits the endorsed checkpoint to the witnesses that have not cosigned it. Returns the errors by witness.</summary>
    public async Task<IReadOnlyDictionary<Witness, string>> AskAsync(
        HttpClient http, IEnumerable<Witness> witnesses, CancellationToken cancel)
    {
        var errors = new ConcurrentDictionary<Witness, string>();
        if (_published is not var (checkpoint, tree)) return errors;
        var (key, open) = (LogKey!, witnesses.Where(witness => !checkpoint.Signatures.Any(witness.Key.IsNamedBy)));
        List<NoteSignature> cosignatures = [.. (await Task.WhenAll(open.Select(AskOneAsync))).OfType<NoteSignature>()];
        if (cosignatures.Count == 0) return errors;
        _endorser.Add(cosignatures);
        _published = new(Checkpoint!, tree);
        WriteCheckpoint();
        return errors;

        async Task<NoteSignature?> AskOneAsync(Witness witness)
        {
            try
            {
                return await witness.CosignAsync(http, tree, key, checkpoint.Signatures.First(key.IsNamedBy), cancel);
            }
            catch (Exception error) when (error is HttpRequestException or IOException or OperationCanceledException
                && !cancel.IsCancellationRequested)
            {
                errors[witness] = error is OperationCanceledException ? "it did not respond in time" : error.Message;
                return null;
            }
        }
    }

    /// <summary>Returns the signed <see cref="HolderReport"/> for the cores.</summary>
    public string SignReport(IEnumerable<Witness> witnesses) => new HolderReport(
        _id, TimeProvider.System.GetUtcNow(), _corrupt, _restored, Incomplete, Fork,
        [.. witnesses.Select(witness => $"{witness.Key}")], [.. _endorser.Recent.Select(one => $"{one}")]).Sign(_domain, _secret);

    /// <summary>Returns a verified resource of the log, such as <c>checkpoint</c> or <c>tile/0/000</c>; null if it has none.</summary>
    /// <exception cref="LedgerGapException">The copy is not checked yet, or the file is damaged. The next scrub repairs it.</exception>
    public async Task<byte[]?> ReadAsync(string path, CancellationToken cancel)
    {
        var tile = Tile.Parse(path);
        if (tile is null && path != "checkpoint") return null;
        var (checkpoint, tree) = _published ?? throw new LedgerGapException("the copy is not checked yet");
        return tile is { } one ? await tree.ReadAsync(one, cancel) : Encoding.UTF8.GetBytes($"{checkpoint}");
    }

    /// <summary>Returns the metrics.</summary>
    public IReadOnlyList<Metric> Metrics() =>
    [
        Metric.Of("massif_ledger_entries", Checkpoint?.Head.Size ?? 0),
        Metric.Of("massif_ledger_bytes", _copy.Check.Bytes.Permanent + _copy.Check.Bytes.Seals),
        Metric.Of("massif_ledger_corrupt_files_total", Interlocked.Read(ref _corrupt)),
        Metric.Of("massif_ledger_restored_files_total", Interlocked.Read(ref _restored)),
        Metric.Of("massif_ledger_incomplete_files", Incomplete),
        Metric.Of("massif_ledger_forked", Fork is null ? 0 : 1),
        Metric.Of("massif_ledger_sync_age_seconds", TimeProvider.System.GetElapsedTime(Interlocked.Read(ref _synced)).TotalSeconds),
    ];

    /// <summary>Returns the heads at the newest seals from a leaf on, oldest first. Holders sign them all, so their sizes meet.</summary>
    private static async Task<List<TreeHead>> SealsAsync(TileTree tree, long first, CancellationToken cancel)
    {
        var heads = new List<TreeHead>();
        await foreach (var entry in new LedgerReader(tree, new([])).ReadBackwardAsync(_ => true, cancel))
        {
            if (entry.Index < first || heads.Count == HolderReport.CheckpointsMax) break;
            if (entry.Index + 1 is var size && entry.Leaf.Kind == LeafKind.Seal && size < tree.Head.Size)
                heads.Insert(0, tree.Head with { Size = size, Root = await tree.HashAsync(new(0, size), cancel) });
        }

        return heads;
    }

    private async Task OpenAsync(bool isWhole, CancellationToken cancel)
    {
        // Once the evidence of a recovery exists, the files belong to the new origin, even if a crash kept it from being endorsed.
        if (Checkpoint is not { } checkpoint || _evidence.HasEnded(checkpoint.Head)) return;
        var tree = _published?.Tree ?? await new LedgerSources([_files, .. _cores]).OpenAsync(checkpoint.Head, cancel);
        if (_published is null && _endorser.IsCopyBehind)
        {
            WriteCheckpoint();
            Report(RepairStep.Restored, HolderCopy.CheckpointName);
        }

        await _copy.CheckEdgeAsync(tree, checkpoint, cancel);
        var isResumed = !isWhole && await _copy.Check.ResumeAsync(tree, cancel);
        await _copy.Check.CheckNewAsync(tree, isResumed ? long.MaxValue : 0, cancel);
        if (isResumed) await _copy.Check.RetryAsync(tree, [], cancel);
        await SaveAsync(tree, sweeps: !isResumed, cancel);
        _published = new(checkpoint, tree.With(ReadOwnAsync));
    }

    private HolderCopy NewCopy() => new(_files, _sources, Keeps, Report, newest => _expiry.Value.Note(newest), _keyFile);

    private bool Keeps(Leaf leaf) => _channels.Count > 0
        ? leaf.Kind == LeafKind.Epoch || (leaf.Channel is { } channel && _channels.Contains(channel)) // Epochs have the keys of edges.
        : leaf.Kind != LeafKind.Seal || leaf.When > _expiry.Value.Cutoff(Clock.GetUtcNow(), TimeSpan.FromDays(LedgerFiles.SealDaysDefault));

    private void EndOrigin(Checkpoint own, long shared, string origin)
    {
        var folder = _evidence.KeepOrigin(own, shared, _endorser.Policy);
        _log(shared < own.Head.Size
            ? $"WARNING: a recovery started the origin {origin}, and dropped the endorsed entries "
                + Invariant($"{shared} to {own.Head.Size - 1}. They are kept in {folder}.")
            : $"A recovery started the origin {origin}, which has all endorsed entries. The last checkpoint is kept in {folder}.");
        (_published, _copy) = (null, NewCopy());
        _suspects.Clear();
        _copy.Truncate(shared, own.Head.Size / Tile.FullWidth);
    }

    private async Task SaveAsync(TileTree tree, bool sweeps, CancellationToken cancel)
    {
        Interlocked.Exchange(ref _incomplete, _copy.Incomplete);
        if (sweeps) await _copy.SweepAsync(tree, cancel);
        _copy.Check.Save();
    }

    private void WriteCheckpoint() => _files.Commit(HolderCopy.CheckpointName, Encoding.UTF8.GetBytes($"{Checkpoint}"));

    private Task<byte[]?> ReadOwnAsync(Tile tile, Func<byte[], bool> isValid, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        var bytes = _files.Read(LedgerFiles.NameOf(tile)) is { } own && isValid(own) ? own : null;
        if (bytes is null && _suspects.Count < SuspectsMax) _suspects[tile] = true;
        return Task.FromResult(bytes);
    }

    private bool Synced(bool hasGrown)
    {
        Interlocked.Exchange(ref _synced, TimeProvider.System.GetTimestamp());
        return hasGrown;
    }

    private void Report(RepairStep step, string name)
    {
        _log(step == RepairStep.Corrupt ? $"WARNING: {name} is corrupt, and was moved aside." : $"Restored {name}.");
        Interlocked.Increment(ref step == RepairStep.Corrupt ? ref _corrupt : ref _restored);
    }

    private sealed record Published(Checkpoint Checkpoint, TileTree Tree);
}
