namespace Massif.Ledger;

/// <summary>What happened to a file of a copy.</summary>
public enum RepairStep
{
    /// <summary>It was corrupt, and has been set aside.</summary>
    Corrupt,

    /// <summary>What it lacked has been fetched and verified.</summary>
    Restored,
}

/// <summary>Checks the seals of a bundle whose lists may be in a cold store.</summary>
/// <param name="tree">The tree.</param>
/// <param name="bundle">The bundle.</param>
/// <param name="lacks">Verifies the local file, and returns whether it lacks a list that is needed.</param>
/// <param name="fetch">Fetches those lists from the sources, and returns 0 if it got all.</param>
/// <param name="cancel">Ends the check.</param>
/// <exception cref="LedgerGapException">The check must be repeated.</exception>
public delegate Task SealsCheck(TileTree tree, long bundle, Func<bool> lacks, Func<Task<int>> fetch, CancellationToken cancel);

/// <summary>Verifies a copy against a trusted tree, fetches what it lacks, and applies erasures.</summary>
/// <param name="files">The copy.</param>
/// <param name="sources">Where to fetch from.</param>
/// <param name="report">Receives each step with the name of the file.</param>
public sealed class LedgerRepair(LedgerFiles files, LedgerSources sources, Action<RepairStep, string> report)
{
    private readonly HashSet<long> _erased = []; // Guarded by the lock of the files.
    private readonly SortedSet<long> _unread = []; // Bundles whose last check failed. Used by one pass at a time.
    private readonly SortedSet<long> _incomplete = [];
    private readonly HashSet<ResetLeaf> _resets = []; // Used by one pass at a time.

    /// <summary>Gets the bundles that their last check could not restore. For the caller of the checks.</summary>
    public IReadOnlyCollection<long> Incomplete => _incomplete;

    /// <summary>Gets the last bundle whose leaves could not be read; -1 if there is none. It may erase anything before it.</summary>
    public long LastUnread => _unread.Count == 0 ? -1 : _unread.Max;

    /// <summary>Gets the resets of agreed time that the checks have found.</summary>
    internal IReadOnlyCollection<ResetLeaf> Resets => _resets;

    /// <summary>Gets the function that says whether the copy keeps the body of a leaf. Other bodies are deleted.</summary>
    public Func<Leaf, bool> Keeps { get; init; } = static _ => true;

    /// <summary>Gets the function that says whether only a legal hold keeps a seal, so that later ones may expire.</summary>
    public Func<Leaf, bool> IsOnlyHeld { get; init; } = static _ => false;

    /// <summary>Gets the function that says whether the missing body of a seal that is kept is worth a request.</summary>
    public Func<Leaf, bool> FetchesSeal { get; init; } = static _ => true;

    /// <summary>Gets the check of seals for a copy with a cold tier.</summary>
    public SealsCheck? CheckSeals { get; init; }

    /// <summary>Returns whether a body is known to be erased. The caller must hold the lock of the files.</summary>
    internal bool IsErased(long index) => _erased.Contains(index);

    /// <summary>Gets the callback for the time of the tree's last leaf. It is called before any body is judged.</summary>
    public Action<DateTimeOffset> OnNewest { get; init; } = static _ => { };

    /// <summary>Returns a tile from the copy if it is valid, and otherwise repairs it.</summary>
    /// <inheritdoc cref="TileFetch"/>
    public Task<byte[]?> FetchAsync(Tile tile, Func<byte[], bool> isValid, CancellationToken cancel) =>
        CheckFileAsync(LedgerFiles.NameOf(tile), isValid, () => sources.FetchAsync(tile, isValid, cancel), cancel);

    /// <summary>Returns a file if it is valid, and otherwise replaces it with what a function returns; null if that is null.</summary>
    public async Task<byte[]?> CheckFileAsync(string name, Func<byte[], bool> isValid, Func<Task<byte[]?>> fetch, CancellationToken cancel)
    {
        lock (files.Gate)
        {
            cancel.ThrowIfCancellationRequested(); // Under the lock, so that a tree that is obsolete changes nothing.
            var own = files.Read(name);
            if (own is not null && isValid(own)) return own;
            if (own is not null)
            {
                SetAside(name);
                files.Tree.Delete(name);
            }
        }

        if (await fetch() is not { } bytes) return null;
        lock (files.Gate)
        {
            cancel.ThrowIfCancellationRequested();
            files.Write(name, bytes);
        }

        report(RepairStep.Restored, name);
        return bytes;
    }

    /// <summary>Records that some bodies are erased, so that they are not fetched again, and removes them.</summary>
    public async Task EraseAsync(TileTree tree, IEnumerable<long> indexes, CancellationToken cancel)
    {
        foreach (var alike in indexes.GroupBy(index => index / Tile.FullWidth))
        {
            var leaves = await tree.ReadBundleAsync(alike.Key, cancel);
            var erasable = alike.Where(index => Leaf.Parse(leaves[(int)(index % Tile.FullWidth)]).IsErasable);
            lock (files.Gate)
            {
                cancel.ThrowIfCancellationRequested();
                var erased = erasable.ToHashSet();
                if (!erased.IsSubsetOf(_erased)) files.Erase(alike.Key, erased);
                _erased.UnionWith(erased);
            }
        }
    }

    /// <summary>Checks all full tiles and all bodies from a leaf on. Returns how many files are still incomplete.</summary>
    /// <param name="trusted">The tree.</param>
    /// <param name="first">The leaf. The first pass must start at 0 or at a mark, to find all erasures.</param>
    /// <param name="cancel">Ends the pass. It changes nothing after that.</param>
    public Task<long> CheckAsync(TileTree trusted, long first, CancellationToken cancel) =>
        CheckAsync(trusted, new LeafRange(first, long.MaxValue), cancel);

    /// <summary>Checks the bundles that contain some leaves. Returns how many of their files are still incomplete.</summary>
    /// <remarks>All later leaves of the tree must have been checked before, because they may be erasures.</remarks>
    public async Task<long> CheckAsync(TileTree trusted, LeafRange range, CancellationToken cancel)
    {
        var (tree, incomplete) = (trusted.With(FetchAsync), 0L);
        var (first, last) = (range.First / Tile.FullWidth, Math.Min(tree.Bundles - 1, (range.End - 1) / Tile.FullWidth));
        // All leaves come first, because an erasure follows what it erases.
        for (var bundle = first; bundle <= last; bundle++)
            incomplete += await CountGapsAsync(CheckLeavesAsync(tree, bundle, cancel));
        // New bodies are needed sooner than old ones.
        for (var bundle = last; bundle >= first; bundle--)
        {
            var gaps = await CountGapsAsync(CheckBodiesAsync(tree, bundle, cancel));
            if (gaps > 0 || _unread.Contains(bundle)) _incomplete.Add(bundle);
            else _incomplete.Remove(bundle);
            incomplete += gaps;
        }

        return incomplete;
    }

    /// <summary>Takes over what an earlier run has found. An incomplete bundle counts as unread until it is checked again.</summary>
    internal void Resume(long[] erased, long[] incomplete, ResetLeaf[] resets)
    {
        _resets.UnionWith(resets);
        lock (files.Gate) _erased.UnionWith(erased);
        _incomplete.UnionWith(incomplete);
        _unread.UnionWith(incomplete);
    }

    /// <summary>Returns the leaves whose bodies are known to be erased.</summary>
    internal long[] ListErased()
    {
        lock (files.Gate) return [.. _erased];
    }

    /// <summary>Deletes the seals of a full bundle. Returns false if the later bundles must wait, because one is kept.</summary>
    /// <exception cref="LedgerGapException">The bundle is not available.</exception>
    internal async Task<bool> TryExpireAsync(TileTree tree, long bundle, CancellationToken cancel)
    {
        var leaves = await ReadLeavesAsync(tree.With(FetchAsync), bundle, cancel);
        if (leaves.Values.Where(leaf => leaf.Kind == LeafKind.Seal && Keeps(leaf)).ToList() is [_, ..] kept)
            return kept.All(IsOnlyHeld);
        lock (files.Gate)
        {
            cancel.ThrowIfCancellationRequested();
            files.Delete(LedgerFiles.NameOf(bundle, ofSeals: true));
            files.Delete(MovedSeals.NameOf(bundle));
            files.Delete(LedgerFiles.SubjectsOf(bundle));
        }

        return true;
    }

    private static async Task<int> CountGapsAsync(Task<int> check)
    {
        try
        {
            return await check;
        }
        catch (LedgerGapException)
        {
            return 1;
        }
    }

    private async Task<int> CheckLeavesAsync(TileTree tree, long bundle, CancellationToken cancel)
    {
        _unread.Add(bundle);
        var leaves = await tree.ReadBundleAsync(bundle, cancel);
        if (bundle == tree.Bundles - 1) OnNewest(Leaf.Parse(leaves[^1]).When);
        if (leaves.Count == Tile.FullWidth)
        {
            var hashes = Tile.Write([.. leaves.Select(leaf => Merkle.Leaf(leaf))]);
            var name = LedgerFiles.NameOf(new Tile(0, bundle));
            await CheckFileAsync(name, own => own.SequenceEqual(hashes), () => Task.FromResult<byte[]?>(hashes), cancel);
        }

        var erases = new List<long>();
        foreach (var leaf in leaves.Where(leaf => Leaf.IsOf(leaf, LeafKind.Erase)))
            erases.AddRange(await new LedgerReader(tree, new([])).ReadTargetsAsync(Leaf.Parse(leaf), cancel));
        await EraseAsync(tree, erases, cancel);
        _unread.Remove(bundle);
        for (var slot = bundle == 0 ? 1 : 0; slot < leaves.Count; slot++)
        {
            if (!Leaf.IsOf(leaves[slot], LeafKind.Epoch)) continue;
            var before = slot > 0 ? leaves[slot - 1] : (await tree.ReadBundleAsync(bundle - 1, cancel))[^1];
            var time = Leaf.Parse(leaves[slot]).Time;
            if (time < Leaf.Parse(before).Time) _resets.Add(new((bundle * Tile.FullWidth) + slot, time));
        }

        return 0;
    }

    /// <summary>Reads a bundle by index. Leaves from a wrong time get the time of the reset after them, and age from then on.</summary>
    private async Task<Dictionary<long, Leaf>> ReadLeavesAsync(TileTree tree, long bundle, CancellationToken cancel)
    {
        var leaves = new Dictionary<long, Leaf>();
        foreach (var bytes in await tree.ReadBundleAsync(bundle, cancel))
        {
            var (index, leaf) = ((bundle * Tile.FullWidth) + leaves.Count, Leaf.Parse(bytes));
            foreach (var reset in _resets)
                if (index < reset.Index && leaf.Time > reset.Time) leaf = leaf with { Time = reset.Time };
            leaves.Add(index, leaf);
        }

        return leaves;
    }

    private async Task<int> CheckBodiesAsync(TileTree tree, long bundle, CancellationToken cancel)
    {
        var leaves = await ReadLeavesAsync(tree, bundle, cancel);
        var incomplete = await CheckBodiesAsync(bundle, ofSeals: false, leaves, tree.Head.Size, cancel);
        // Other cores may keep the batches of seals for a shorter time, so nothing waits for those.
        if (CheckSeals is not null) await CheckSeals(tree, bundle, Lacks, FetchSealsAsync, cancel);
        else if (MovedSeals.Read(files, bundle) is null) await FetchSealsAsync();
        if (MovedSeals.Read(files, bundle) is not null) await TryExpireAsync(tree, bundle, cancel);
        return incomplete;

        bool Lacks() => RemoveInvalid(bundle, ofSeals: true, leaves, tree.Head.Size, cancel).Values.Any(FetchesSeal);

        Task<int> FetchSealsAsync() => CheckBodiesAsync(bundle, ofSeals: true, leaves, tree.Head.Size, cancel);
    }

    private async Task<int> CheckBodiesAsync(long bundle, bool ofSeals, Dictionary<long, Leaf> leaves, long size, CancellationToken cancel)
    {
        var lacking = RemoveInvalid(bundle, ofSeals, leaves, size, cancel);
        if (ofSeals) lacking = lacking.Where(one => FetchesSeal(one.Value)).ToDictionary();
        if (lacking.Count == 0) return 0;
        // A source may still have a body whose erasure is in a bundle that this copy cannot read.
        var wanted = bundle > LastUnread ? lacking : lacking.Where(one => !one.Value.IsErasable).ToDictionary();
        var fetched = await sources.FetchBodiesAsync(wanted, cancel);
        if (fetched.Count == 0) return 1;
        lock (files.Gate)
        {
            cancel.ThrowIfCancellationRequested();
            files.AppendBodies(bundle, ofSeals, fetched.Values.Where(body => !_erased.Contains(body.Index)));
        }

        report(RepairStep.Restored, LedgerFiles.NameOf(bundle, ofSeals));
        return fetched.Count < lacking.Count ? 1 : 0;
    }

    /// <summary>Removes the bodies that are corrupt or not kept, and returns the leaves whose bodies are missing.</summary>
    private Dictionary<long, Leaf> RemoveInvalid(
        long bundle, bool ofSeals, Dictionary<long, Leaf> leaves, long size, CancellationToken cancel)
    {
        lock (files.Gate)
        {
            cancel.ThrowIfCancellationRequested();
            var lacking = leaves.Where(one => one.Value.Commitment is not null && one.Value.Kind == LeafKind.Seal == ofSeals
                && !_erased.Contains(one.Key) && Keeps(one.Value)).ToDictionary();
            var (isCorrupt, hasSurplus) = (false, false);
            if (ofSeals && leaves.Values.Any(leaf => leaf.Kind == LeafKind.Seal && !Keeps(leaf)))
                files.DeleteDamaged(LedgerFiles.NameOf(bundle, ofSeals));
            foreach (var body in files.ReadBodies(bundle, ofSeals, () => isCorrupt = true).Where(body => !IsNewer(body)))
            {
                if (!IsValid(body)) isCorrupt = true;
                else if (!lacking.Remove(body.Index)) hasSurplus = true;
            }

            if (!isCorrupt && !hasSurplus) return lacking;
            if (isCorrupt) SetAside(LedgerFiles.NameOf(bundle, ofSeals));
            var seen = new HashSet<long>();
            files.KeepBodies(bundle, ofSeals, body => IsNewer(body)
                || (IsValid(body) && !_erased.Contains(body.Index) && Keeps(leaves[body.Index]) && seen.Add(body.Index)));
            return lacking;
        }

        bool IsNewer(Body body) => body.Index >= size && body.Bundle == bundle;

        bool IsValid(Body body) =>
            leaves.TryGetValue(body.Index, out var leaf) && leaf.Kind == LeafKind.Seal == ofSeals && body.Matches(leaf);
    }

    /// <summary>Reports a corrupt file, and keeps a copy of it unless that would preserve an erased body.</summary>
    private void SetAside(string name)
    {
        if (!files.HasAnyBody(name, _erased)) files.SetAside(name);
        report(RepairStep.Corrupt, name);
    }
}
