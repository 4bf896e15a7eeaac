using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>Keeps one idle packer with its buffers, for archives of the same format. Thread-safe.</summary>
internal sealed class SparePacker
{
    private IBlockPacker? _idle;

    /// <summary>Returns the packer; null if it is in use, or if there is none yet.</summary>
    public IBlockPacker? Take() => Interlocked.Exchange(ref _idle, null);

    /// <summary>Takes a packer back. One that has failed still has batches, and must be dropped instead.</summary>
    public void Return(IBlockPacker packer) => Volatile.Write(ref _idle, packer);
}
