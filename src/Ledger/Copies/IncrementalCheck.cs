namespace Massif.Ledger;

/// <summary>Checks a copy in steps whose cost does not depend on its size, and continues after a restart. One caller at a time.</summary>
/// <param name="files">The copy.</param>
/// <param name="repair">Verifies and repairs it.</param>
/// <param name="keyFile">A file outside the copy, whose key authenticates the stored mark. It is created if necessary.</param>
public sealed class IncrementalCheck(LedgerFiles files, LedgerRepair repair, string keyFile)
{
    /// <summary>The number of bundles in one step of the rolling pass.</summary>
    public const int StepBundles = 32;

    /// <summary>The usual name of the key file.</summary>
    public const string KeyName = "verified-ledger.key";

    private const int GroupBundles = 256;

    private readonly List<LedgerBytes> _sizes = [];
    private TreeHead? _verified;
    private long _expired;

    /// <summary>Gets the bundle at which the rolling pass continues; 0 between two passes.</summary>
    public long Next { get; private set; }

    /// <summary>Gets the size of the copy, as of the last check of each part. Thread-safe.</summary>
    public LedgerBytes Bytes { get; private set; } = new(0, 0);

    /// <summary>Gets the callback for each bundle that has been checked.</summary>
    public Action<long> OnChecked { get; init; } = static _ => { };

    /// <summary>Loads the stored mark. Returns false if there is none that belongs to this copy and to this tree.</summary>
    public async Task<bool> ResumeAsync(TileTree tree, CancellationToken cancel)
    {
        if (LedgerMark.Read(files, keyFile) is not { } mark || TreeHead.Parse(mark.Head) is not { } head) return false;
        if (head.Origin != tree.Head.Origin || head.Size > tree.Head.Size) return false;
        try
        {
            if (await tree.With(repair.FetchAsync).HashAsync(new(0, head.Size), cancel) != head.Root) return false;
        }
        catch (LedgerGapException)
        {
            return false;
        }

        (_verified, Next, _expired) = (head, mark.Next, mark.Expired);
        _sizes.Clear();
        _sizes.AddRange(mark.Sizes);
        repair.Resume(mark.Erased, mark.Incomplete, mark.Resets);
        return true;
    }

    /// <summary>Checks what a tree adds to the mark, or all of it if there is none, and moves the mark to its end.</summary>
    /// <param name="tree">The tree.</param>
    /// <param name="rewritten">The first leaf whose files may have been written again since they were checked.</param>
    /// <param name="cancel">Ends the check.</param>
    public async Task CheckNewAsync(TileTree tree, long rewritten, CancellationToken cancel)
    {
        var first = Math.Min(Math.Min(_verified?.Size ?? 0, rewritten) / Tile.FullWidth, Math.Max(0, tree.Bundles - 1));
        await CheckAsync(tree, first, tree.Bundles, cancel);
        _verified = tree.Head;
    }

    /// <summary>Checks the incomplete bundles before the last one, and some others.</summary>
    public async Task RetryAsync(TileTree tree, IEnumerable<long> suspects, CancellationToken cancel)
    {
        // Newest first, because an erasure follows what it erases.
        List<long> bundles = [.. repair.Incomplete.Where(bundle => bundle < tree.Bundles - 1).Union(suspects).OrderDescending()];
        foreach (var bundle in bundles) await repair.CheckAsync(tree, RangeOf(bundle, bundle + 1), cancel);
        Measure(tree, bundles);
    }

    /// <summary>Continues the rolling pass over the whole copy. Returns whether this step has ended it.</summary>
    public async Task<bool> StepAsync(TileTree tree, CancellationToken cancel)
    {
        var end = Math.Min(Next + StepBundles, tree.Bundles);
        await CheckAsync(tree, Next, end, cancel);
        Next = end < tree.Bundles ? end : 0;
        return Next == 0;
    }

    /// <summary>Deletes the oldest files of seals that are no longer kept, without waiting for the rolling pass.</summary>
    /// <exception cref="LedgerGapException">A bundle is not available.</exception>
    public async Task ExpireAsync(TileTree tree, CancellationToken cancel)
    {
        var (first, end) = (_expired, Math.Min(_expired + GroupBundles, tree.Bundles - 1));
        while (_expired < end && await repair.TryExpireAsync(tree, _expired, cancel)) _expired++;
        Measure(tree, Bundles(first, _expired));
    }

    /// <summary>Returns the permanent bytes that the last week has added per day. A younger ledger counts as one day old.</summary>
    /// <exception cref="LedgerGapException">A tile is not available.</exception>
    public async Task<long> BytesPerDayAsync(TileTree tree, CancellationToken cancel)
    {
        if (tree.Bundles == 0) return 0;
        var reader = new LedgerReader(tree, new([]));
        var newest = (await reader.ReadLeafAsync(tree.Head.Size - 1, cancel)).When;
        var group = await reader.FindSinceAsync(newest.AddDays(-7), cancel) / Tile.FullWidth / GroupBundles;
        var span = newest - (await reader.ReadLeafAsync(group * GroupBundles * Tile.FullWidth, cancel)).When;
        return (long)(_sizes.Skip((int)group).Sum(size => size.Permanent) / Math.Max(1, span.TotalDays));
    }

    /// <summary>Makes the copy durable, and stores the mark if there is one.</summary>
    public void Save()
    {
        if (_verified is null) return;
        new LedgerMark(_verified.Text, Next, _expired, repair.ListErased(), [.. repair.Incomplete], [.. _sizes])
        {
            Resets = [.. repair.Resets],
        }.Write(files, keyFile);
    }

    private static LeafRange RangeOf(long first, long end) => new(first * Tile.FullWidth, end * Tile.FullWidth);

    private static IEnumerable<long> Bundles(long first, long end)
    {
        for (var bundle = first; bundle < end; bundle++) yield return bundle;
    }

    private async Task CheckAsync(TileTree tree, long first, long end, CancellationToken cancel)
    {
        await repair.CheckAsync(tree, RangeOf(first, end), cancel);
        foreach (var bundle in Bundles(first, Math.Min(end, tree.Head.Size / Tile.FullWidth)))
        {
            cancel.ThrowIfCancellationRequested();
            OnChecked(bundle);
        }

        Measure(tree, Bundles(first, end));
    }

    private void Measure(TileTree tree, IEnumerable<long> changed)
    {
        foreach (var group in changed.Where(bundle => bundle < tree.Bundles).Select(bundle => (int)(bundle / GroupBundles)).Distinct())
        {
            var bundles = Bundles((long)group * GroupBundles, Math.Min(tree.Bundles, (group + 1L) * GroupBundles)).ToList();
            while (_sizes.Count <= group) _sizes.Add(new(0, 0));
            _sizes[group] = new(bundles.Sum(PermanentBytesOf), bundles.Sum(bundle => LengthOf(LedgerFiles.NameOf(bundle, ofSeals: true))));
        }

        Bytes = new(_sizes.Sum(size => size.Permanent), _sizes.Sum(size => size.Seals));
    }

    private long PermanentBytesOf(long bundle) =>
        LengthOf(LedgerFiles.NameOf(new Tile(Tile.Entries, bundle))) + LengthOf(LedgerFiles.NameOf(new Tile(0, bundle)))
        + LengthOf(LedgerFiles.NameOf(bundle, ofSeals: false)) + LengthOf(LedgerFiles.SubjectsOf(bundle))
        + LengthOf(MovedSeals.NameOf(bundle));

    private long LengthOf(string name) => files.Tree.Describe(name)?.Length ?? 0;
}
