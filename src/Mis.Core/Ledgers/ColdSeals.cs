using System.Security.Cryptography;
using Massif.Archive;
using Massif.Contracts;
using Massif.Hosting;
using Massif.Ledger;

namespace Massif.Mis.Core.Ledgers;

/// <summary>Moves the seals' lists of full bundles to the cold store, and maintains them there (docs/internals/cold-tier.md).</summary>
/// <param name="scrubber">Has the copy, its tree and its retention.</param>
/// <param name="shelf">The store.</param>
/// <param name="peers">The other cores.</param>
/// <param name="localBytes">The size of the newest lists that stay local.</param>
internal sealed class ColdSeals(LedgerScrubber scrubber, ColdShelf shelf, ColdSealPeers peers, long localBytes)
{
    /// <summary>The archive's size limit, divided by that of the local lists.</summary>
    public const int LimitShares = 16;

    private const int OutageMilliseconds = 30_000, MaxSkipped = 4_096;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15), SweepInterval = TimeSpan.FromHours(6);
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(250), ComparisonInterval = TimeSpan.FromHours(1);

    private readonly Dictionary<long, long> _partial = []; // The lengths of local files that lack a list.
    private TaskCompletionSource<string?>? _requested;
    private volatile string? _error;
    private volatile bool _areLocked;
    private long _scrubbed = RandomNumberGenerator.GetInt32(int.MaxValue), _downUntil;

    public ColdSealReader Reader => LazyInitializer.EnsureInitialized(ref field, () => new(shelf, Lost));

    /// <summary>Gets the bundles whose objects are lost or altered.</summary>
    public LostSeals Lost { get; init; } = new(null);

    /// <summary>Gets or sets the function that returns the write-offs of the domain.</summary>
    public Func<WriteOffsResponse> WriteOffs { get; set; } = static () => new([], 0);

    /// <summary>Gets what does not work; null if nothing is known.</summary>
    public string? Error => _error ?? (Lost.Open(WriteOffs()) is [var bundle, ..]
        ? FormattableString.Invariant($"the cold seals of the ledger's bundle {bundle} are lost or altered")
        : null);

    /// <summary>Gets whether the last comparison found a lasting lock on each readable object that needs one.</summary>
    public bool AreLocked => _areLocked;

    /// <summary>Gets the counters of the sweeps.</summary>
    public SweepCounts Swept => shelf.Swept;

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    private LedgerFiles Files => scrubber.Files;

    /// <summary>Connects it to the readers and the repair of the copy.</summary>
    public void Attach() => (Files.FetchMoved, scrubber.CheckSeals) = (Reader.ReadAsync, CheckAsync);

    /// <summary>Handles <see cref="ColdApi.Seals"/>.</summary>
    public async Task<ColdSealsResponse> ListAsync(long first, CancellationToken cancel)
    {
        var moved = Enumerable.Range(0, ColdApi.SealsPageSize).Select(step => MovedSeals.Read(Files, first + step)?.ToLine());
        return await FindNeedsAsync(listsHeld: first == 0, cancel) with { Objects = [.. moved.OfType<string>()] };
    }

    /// <summary>Returns whether this core is known to have the seals at some indexes of the ledger.</summary>
    public bool IsReadable(ulong first, ulong last) =>
        scrubber is { IsChecked: true, Incomplete: 0 } && !Lost.Overlaps(first, last);

    /// <summary>Returns the number of lost and altered objects that are not written off.</summary>
    public int CountLost() => Lost.Open(WriteOffs()).Count;

    /// <summary>Returns the newest of those objects as ranges of the ledger, with their periods, and whether there are more.</summary>
    /// <exception cref="IOException">The ledger is not available.</exception>
    public async Task<(List<HistoryLoss> Losses, bool HasMore)> ListLossesAsync(CancellationToken cancel)
    {
        var bundles = Lost.Open(WriteOffs());
        if (bundles.Count == 0) return ([], false);
        var ledger = new LedgerReader(scrubber.Tree ?? throw new IOException("the ledger is not checked yet"), new([]));
        var losses = new List<HistoryLoss>();
        var spans = LostSpan.Condense(bundles.Select(LostSeals.EntriesOf), LostSeals.MaxRanges);
        foreach (var span in spans)
        {
            var first = (await ledger.ReadLeafAsync((long)span.First, cancel)).When;
            var last = (await ledger.ReadLeafAsync((long)span.Last, cancel)).When;
            losses.Add(new(HistoryLoss.Seals, span.First, span.Last, first < last ? first : last, last));
        }

        return (losses, spans.HasMore);
    }

    /// <summary>Requests a comparison with the store that begins after this call. Its result is the error, or null.</summary>
    public Task<string?> RequestComparison()
    {
        var created = new TaskCompletionSource<string?>(TaskCreationOptions.RunContinuationsAsynchronously);
        return (Interlocked.CompareExchange(ref _requested, created, null) ?? created).Task;
    }

    /// <summary>Runs until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        using var timer = Beat.Every(Tick);
        var time = TimeProvider.System;
        var stepsPerSweep = (long)(SweepInterval / Interval);
        var step = stepsPerSweep - 40;
        var stepped = time.GetTimestamp();
        var compared = stepped;
        var pause = TimeSpan.Zero;
        while (await timer.WaitForNextTickAsync(cancel))
        {
            if (scrubber.Tree is not null && (Volatile.Read(ref _requested) is not null || time.GetElapsedTime(compared) >= pause))
            {
                var requested = Interlocked.Exchange(ref _requested, null);
                compared = time.GetTimestamp();
                var error = await CompareAsync(cancel);
                requested?.SetResult(error);
                pause = error is null ? ComparisonInterval : Interval;
            }

            Lost.Save();
            if (time.GetElapsedTime(stepped) < Interval) continue;
            stepped = time.GetTimestamp();
            await StepAsync(step++ % stepsPerSweep == 0, cancel);
        }
    }

    /// <summary>Compares every object with a listing of the store. Returns why that has failed, or null.</summary>
    public async Task<string?> CompareAsync(CancellationToken cancel)
    {
        try
        {
            var listing = default(StoreListing);
            var count = 0L;
            var areLocked = true;
            for (var bundle = 0L; bundle < scrubber.Tree?.Bundles; bundle++)
            {
                cancel.ThrowIfCancellationRequested();
                if (MovedSeals.Read(Files, bundle) is not { } moved)
                {
                    Lost.Remove(bundle);
                    continue;
                }

                listing ??= await shelf.ListAsync(cancel);
                var file = ColdSealReader.FileOf(moved);
                count++;
                await CompareAsync(bundle, file, listing, cancel);
                areLocked &= Lost.Contains(bundle) || await shelf.TryLockAsync(file, Now, cancel);
            }

            _areLocked = areLocked;
            shelf.SaveVerified(count, ListNames());
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return _error = $"the ledger's seals: {failure.Message}";
        }
    }

    /// <summary>Moves what exceeds the local share, checks one object and repairs lost ones.</summary>
    public async Task StepAsync(bool sweeps, CancellationToken cancel)
    {
        if (scrubber.Tree is not { Bundles: > 0 } tree) return;
        try
        {
            var tooLarge = await MoveOldestAsync(tree, cancel);
            await ScrubAsync(tree, cancel);
            if (sweeps) await SweepAsync(cancel);
            _error = tooLarge is null ? null : $"{tooLarge} exceeds 32 MiB, so it stays on this core";
        }
        catch (LedgerGapException gap) when (!gap.IsOutage)
        {
            // The tile is repaired first.
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _error = $"the ledger's seals: {failure.Message}";
        }
    }

    private async Task CompareAsync(long bundle, ShelvedFile file, StoreListing listing, CancellationToken cancel)
    {
        if (!shelf.HasKey(file))
        {
            Lost.Add(bundle);
        }
        else if (Lost.Contains(bundle))
        {
            var isBack = listing.Has(file.Name, file.Length) && await shelf.ReadAsync(file, cancel) is not null;
            if (isBack && await shelf.IsUnalteredAsync(file, cancel)) Lost.Remove(bundle);
        }
        else if (!listing.HasVerified(file.Name, file.Length) && !await shelf.IsUnalteredAsync(file, cancel))
        {
            Lost.Add(bundle);
        }
    }

    private IEnumerable<string> ListNames()
    {
        for (var bundle = 0L; bundle < scrubber.Tree?.Bundles; bundle++)
            if (MovedSeals.Read(Files, bundle) is { } moved) yield return moved.Name;
    }

    /// <inheritdoc cref="SealsCheck"/>
    private async Task CheckAsync(TileTree tree, long bundle, Func<bool> lacks, Func<Task<int>> fetch, CancellationToken cancel)
    {
        var seals = await BundleSeals.ReadAsync(tree, bundle, cancel);
        if (MovedSeals.Read(Files, bundle) is { } own && own.Id != seals.Id.Hash && IsCurrent(tree, bundle))
            Recall(seals, await Files.ReadSealsAsync(bundle, null, cancel)); // A disaster recovery has dropped some of its leaves.
        if (!lacks() || MovedSeals.Read(Files, bundle) is not null) return;
        if (bundle >= tree.Head.Size / Tile.FullWidth)
        {
            await fetch();
            return;
        }

        var listed = await peers.FindAsync(seals, cancel);
        try
        {
            if (Environment.TickCount64 >= _downUntil)
            {
                if (await TryAdoptAsync(seals, listed, cancel) || await fetch() == 0 || listed is null) return;
                listed.Write(Files); // So that it counts as lost, and not as expired.
                Lost.Add(listed.Bundle);
                return;
            }
        }
        catch (IOException failure)
        {
            (_downUntil, _error) = (Environment.TickCount64 + OutageMilliseconds, $"the ledger's seals: {failure.Message}");
        }

        if (listed is not null || await fetch() > 0) throw new LedgerGapException("the cold store is unavailable");
    }

    // The last bundle of a long check can become full, and move, meanwhile.
    private bool IsCurrent(TileTree tree, long bundle) =>
        bundle < tree.Head.Size / Tile.FullWidth || bundle >= scrubber.Tree?.Head.Size / Tile.FullWidth;

    private async Task<bool> TryAdoptAsync(BundleSeals seals, MovedSeals? listed, CancellationToken cancel)
    {
        var isThere = listed is not null && !IsWrittenOffAndKeyless(listed)
            && await shelf.HasAsync(ColdSealReader.FileOf(listed), Now, cancel);
        var moved = isThere ? listed : await ShelveAsync(seals, null, cancel);
        moved?.Write(Files);
        return moved is not null;
    }

    private bool HasKey(MovedSeals moved) => shelf.HasKey(ColdSealReader.FileOf(moved));

    private bool IsWrittenOffAndKeyless(MovedSeals moved)
    {
        var entries = LostSeals.EntriesOf(moved.Bundle);
        return !HasKey(moved) && WriteOffs().Covers(HistoryLoss.Seals, entries.First, entries.Last);
    }

    /// <summary>Returns an object that has been verified against the leaves. Without content, it only looks for one.</summary>
    private async Task<MovedSeals?> ShelveAsync(BundleSeals seals, byte[]? content, CancellationToken cancel)
    {
        var subjects = "";
        var file = content is null
            ? await shelf.FindAsync(seals.Id, IsValid, Now, cancel)
            : await shelf.PutAsync(seals.Id, content, IsValid, Now, cancel);
        return file is null ? null : new(seals.Bundle, seals.Id.Hash, subjects, file.Name, file.Version, file.Length, file.Hash);

        bool IsValid(byte[] bytes)
        {
            if (!seals.Matches(bytes)) return false;
            subjects = SubjectIndex.SummarizeSeals(BundleSeals.Unpack(bytes));
            return true;
        }
    }

    /// <summary>Returns the path of a file that is too large, if any.</summary>
    private async Task<string?> MoveOldestAsync(TileTree tree, CancellationToken cancel)
    {
        var local = Files.NamesIn("seals").Select(name => Tile.Parse($"tile/0{name["seals".Length..]}")?.Index).OfType<long>()
            .ToDictionary(bundle => bundle, LengthOf);
        foreach (var gone in _partial.Keys.Except(local.Keys).ToList()) _partial.Remove(gone);
        var (excess, tooLarge) = (local.Values.Sum() - localBytes, default(string));
        foreach (var (bundle, length) in local.Where(one => one.Key < tree.Head.Size / Tile.FullWidth).OrderBy(one => one.Key))
        {
            if (excess <= 0) break;
            if (length > ColdShelf.MaxBytes) tooLarge = Files.PathOf(LedgerFiles.NameOf(bundle, ofSeals: true));
            else if (_partial.GetValueOrDefault(bundle) != length && await TryMoveAsync(tree, bundle, cancel)) excess -= length;
            else _partial[bundle] = length;
        }

        return tooLarge;
    }

    private long LengthOf(long bundle) =>
        new FileInfo(Files.PathOf(LedgerFiles.NameOf(bundle, ofSeals: true))) is { Exists: true } file ? file.Length : 0;

    private async Task<bool> TryMoveAsync(TileTree tree, long bundle, CancellationToken cancel)
    {
        var seals = await BundleSeals.ReadAsync(tree, bundle, cancel);
        if (seals.Pack(await Files.ReadSealsAsync(bundle, null, cancel)) is not { Length: > 0 and <= ColdShelf.MaxBytes } content)
            return false;
        (await ShelveAsync(seals, content, cancel))!.Write(Files);
        Files.Sync();
        lock (Files.Gate)
        {
            // The keeper may have rewritten the bundle under a new origin meanwhile.
            if (MovedSeals.Read(Files, bundle) is not null) Files.KeepBodies(bundle, ofSeals: true, body => !seals.ValidOf([body]).Any());
        }

        Lost.Remove(bundle);
        scrubber.RequestCheck(bundle - (bundle % Tile.FullWidth)); // It measures the files of that group again.
        return true;
    }

    private async Task ScrubAsync(TileTree tree, CancellationToken cancel)
    {
        var next = default(MovedSeals);
        for (var i = 0; next is null && i < Math.Min(MaxSkipped, tree.Bundles); i++)
            next = MovedSeals.Read(Files, _scrubbed = (_scrubbed + 1) % tree.Bundles);
        if (next is not null && HasKey(next) && !await shelf.HasAsync(ColdSealReader.FileOf(next), Now, cancel)) Lost.Add(next.Bundle);
        foreach (var bundle in Lost.All.Shuffle())
        {
            if (MovedSeals.Read(Files, bundle) is { } moved && !HasKey(moved)) continue;
            if (!await TryRepairAsync(tree, bundle, cancel)) return;
            Lost.Remove(bundle);
        }
    }

    private async Task<bool> TryRepairAsync(TileTree tree, long bundle, CancellationToken cancel)
    {
        if (MovedSeals.Read(Files, bundle) is not { } moved || await shelf.ReadAsync(ColdSealReader.FileOf(moved), cancel) is not null)
            return true;
        var seals = await BundleSeals.ReadAsync(tree, bundle, cancel);
        var bodies = await new LedgerSources(scrubber.Peers).FetchBodiesAsync(seals.Leaves, cancel);
        if (bodies.Count < seals.Leaves.Count) return await TryAdoptAsync(seals, null, cancel);
        Recall(seals, bodies.Values);
        return true;
    }

    private void Recall(BundleSeals seals, IEnumerable<Body> bodies)
    {
        Files.AppendBodies(seals.Bundle, ofSeals: true, [.. seals.ValidOf(bodies)]);
        Files.Sync();
        Files.Delete(MovedSeals.NameOf(seals.Bundle));
    }

    private async Task SweepAsync(CancellationToken cancel)
    {
        var own = await FindNeedsAsync(listsHeld: true, cancel);
        await shelf.SweepAsync(await peers.GetNeedsAsync(own, cancel), Now, cancel);
    }

    private async Task<ColdSealsResponse> FindNeedsAsync(bool listsHeld, CancellationToken cancel)
    {
        if (scrubber is not { Tree: { } tree, Needed: { FirstArchived: { } first, OldestInJournal: { } oldest } needed })
            return new([], DateTimeOffset.MinValue);
        try
        {
            var reader = new LedgerReader(tree, new([]));
            var index = await reader.FindFirstAsync(leaf => leaf.Position >= first, cancel);
            var archived = index < tree.Head.Size ? (await reader.ReadLeafAsync(index, cancel)).When : oldest;
            var since = needed.Cutoffs.Select(cutoff => cutoff.Time).Concat([oldest, archived, needed.HeldSince ?? oldest]).Min();
            var held = listsHeld && needed.Held.Count > 0 ? await HeldSeals.FindPeriodsAsync(tree, needed.Held, cancel) : null;
            return new([], since) { Held = held };
        }
        catch (LedgerGapException)
        {
            return new([], DateTimeOffset.MinValue);
        }
    }
}
