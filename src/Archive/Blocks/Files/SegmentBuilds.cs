namespace Massif.Archive.Blocks;

/// <summary>Has workers build the segments of the next files while the archive packs the oldest. Not thread-safe.</summary>
/// <remarks>The archive never depends on a worker: it packs a file itself if the worker has failed or has not begun.</remarks>
/// <param name="actors">The functions that send work to each worker.</param>
/// <param name="channels">The channels that are kept apart.</param>
internal sealed class SegmentBuilds(IReadOnlyList<Action<Action>> actors, IReadOnlyList<string> channels)
{
    private readonly Worker[] _workers = [.. actors.Select(send => new Worker(send, channels))];

    /// <summary>Gives each idle worker the first of these closed files that no other has.</summary>
    public void Start(IEnumerable<BlockFile> files)
    {
        foreach (var file in files.Where(file => Find(file) is null))
        {
            if (Array.Find(_workers, worker => worker.IsIdle) is not { } idle) return;
            idle.Start(file);
        }
    }

    /// <summary>Returns the packed blocks of a file, after waiting for a worker that has begun; null if there are none.</summary>
    public List<(string Channel, byte[] Block)>? Take(BlockFile file) => Find(file)?.Take();

    /// <summary>Ends all builds and drops their results, so that the files may change.</summary>
    public void Abandon()
    {
        foreach (var worker in _workers) _ = worker.Take();
    }

    private Worker? Find(BlockFile file) => Array.Find(_workers, worker => worker.File == file);

    /// <summary>One actor, with at most one file or result. This bounds the memory.</summary>
    private sealed class Worker(Action<Action> send, IReadOnlyList<string> channels)
    {
        private readonly Lock _building = new(); // The actor holds it for a whole build.
        private (ChannelSplitter Splitter, SegmentPacker Packer)? _tools;
        private List<(string Channel, byte[] Block)>? _blocks;
        private volatile bool _hasMail;

        public BlockFile? File { get; private set; }

        // An actor that does not run gets no more messages.
        public bool IsIdle => File is null && !_hasMail;

        public void Start(BlockFile file)
        {
            File = file;
            _hasMail = true;
            send(Build);
        }

        public List<(string Channel, byte[] Block)>? Take()
        {
            using var scope = _building.EnterScope();
            var blocks = _blocks;
            (File, _blocks) = (null, null);
            return blocks;
        }

        private void Build()
        {
            using var scope = _building.EnterScope();
            var file = File;
            _hasMail = false;
            if (file is null) return;
            try
            {
                var (splitter, packer) = _tools ??= (new(channels), new());
                _blocks = [.. Compaction.Pack(file, splitter, packer)];
            }
            catch (Exception failure) when (failure is not OutOfMemoryException)
            {
                _tools = null; // They still hold a part of the file. The archive meets the same error, and reports it.
            }
        }
    }
}
