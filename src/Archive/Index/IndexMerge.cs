using System.Numerics;
using System.Runtime.CompilerServices;

namespace Massif.Archive;

/// <summary>Chooses index files to merge, and merges their postings.</summary>
internal static class IndexMerge
{
    /// <summary>Gets the blocks of a merged file on the disk, by level. Merging larger ones would need much space.</summary>
    public static IReadOnlyList<int> LocalLevels { get; } = [16, 256];

    /// <summary>Gets the same for the cold store, where each file costs requests. A billion events take about 15 files.</summary>
    public static IReadOnlyList<int> StoredLevels { get; } = [256, 4_096];

    /// <summary>Returns neighboring files of one channel that together reach the next level; empty if there are none.</summary>
    /// <param name="files">Files by their first position.</param>
    /// <param name="levels">The blocks of a merged file, by level.</param>
    public static List<IndexFile> Choose(IEnumerable<IndexFile> files, IReadOnlyList<int> levels)
    {
        var channels = files.ToLookup(file => file.Channel);
        foreach (var target in levels)
        {
            foreach (var channel in channels)
            {
                var run = new List<IndexFile>();
                foreach (var file in channel)
                {
                    if (file.Blocks.Length >= target) run.Clear();
                    else run.Add(file);
                    if (run.Sum(one => one.Blocks.Length) >= target) return run;
                }
            }
        }

        return [];
    }

    /// <summary>Returns the blocks of the merged file, which are those that have not expired.</summary>
    public static IndexedBlock[] BlocksOf(IEnumerable<IndexFile> files) =>
        [.. files.SelectMany(file => file.Blocks.Where(block => !file.Expired.Contains(block.Key)))];

    /// <summary>Writes the postings of those blocks.</summary>
    /// <exception cref="IOException">One of the files is damaged, or the disk or the store does not work.</exception>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Write(
        IReadOnlyList<IndexFile> files, IndexStore? store, IndexedBlock[] merged, PostingWriter writer, CancellationToken cancel)
    {
        var inputs = files.Select(file => new MergedInput(file, FetchOf(file), merged)).ToList();
        try
        {
            // A tournament tree, in which each node has the least of its two children. The low bits name the input.
            var leaves = (int)BitOperations.RoundUpToPowerOf2((uint)inputs.Count);
            var (tree, inputBits) = (new long[2 * leaves], BitOperations.Log2((uint)leaves));
            Array.Fill(tree, long.MaxValue);
            for (var input = 0; input < inputs.Count; input++) Advance(tree, inputs, input, inputBits);
            while (tree[1] != long.MaxValue)
            {
                cancel.ThrowIfCancellationRequested();
                writer.Add(tree[1] >> inputBits);
                Advance(tree, inputs, (int)tree[1] & (leaves - 1), inputBits);
            }
        }
        finally
        {
            inputs.ForEach(input => input.Dispose());
        }

        PageFetch? FetchOf(IndexFile file) => file.Stored is { } pages ? store!.ReadInOrder(pages, cancel) : null;
    }

    /// <summary>Puts the next posting of an input into the tree. It has no branch on the order, which is unpredictable.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Advance(long[] tree, List<MergedInput> inputs, int input, int inputBits)
    {
        var node = (1 << inputBits) + input;
        var least = tree[node] = inputs[input].TryRead(out var posting) ? (posting << inputBits) + input : long.MaxValue;
        for (; node > 1; node /= 2)
        {
            var difference = tree[node ^ 1] - least;
            tree[node / 2] = least += difference & (difference >> 63);
        }
    }

    /// <summary>Reads the postings of a file as those of the merged one.</summary>
    private sealed class MergedInput(IndexFile file, PageFetch? fetch, IndexedBlock[] merged) : IDisposable
    {
        private readonly PostingReader _reader = new(file, fetch);
        private readonly int[] _numbers = Array.ConvertAll(file.Blocks, block => Array.IndexOf(merged, block));
        private readonly ulong _reciprocal = ((1UL << 63) / (ulong)file.Blocks.Length) + 1; // A division takes longer than all the rest.

        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        public bool TryRead(out long posting)
        {
            while (_reader.TryRead(out posting))
            {
                var term = (long)Math.BigMul(2 * (ulong)posting, _reciprocal, out _);
                var number = _numbers[posting - (term * _numbers.Length)];
                if (number < 0) continue;
                posting = (term * merged.Length) + number;
                return true;
            }

            return false;
        }

        public void Dispose() => _reader.Dispose();
    }
}
