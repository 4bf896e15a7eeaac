using System.Diagnostics.CodeAnalysis;
using Massif.Archive;
using Massif.Archive.Members;
using Massif.Archive.Search;
using Massif.Hosting.Members;

namespace Massif.Mis.Core.Search;

/// <summary>The archive blocks of a core's member, in <c>archive</c> under its data directory.</summary>
[SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "It has no wait handle.")]
public sealed class MemberArchive : IMemberStore
{
    private const int ReadsAtOnce = 34; // The searches of the core, a drain and an inventory.

    private readonly BlockStore _store;
    private readonly SemaphoreSlim _writes = new(Environment.ProcessorCount);
    private readonly SearchScheduler _reads = new(new(ReadsAtOnce, ReadsAtOnce, ReadsAtOnce));

    /// <summary>Opens the blocks, or creates their directory.</summary>
    /// <exception cref="IOException">The directory cannot be used.</exception>
    public MemberArchive(string dataDirectory)
    {
        var directory = Path.GetFullPath(Path.Combine(dataDirectory, "archive"));
        _store = new(directory, () => ArchiveSpace.Of(directory).Room);
    }

    /// <inheritdoc />
    public string? Error => _store.Error;

    /// <inheritdoc />
    public bool IsFull => _store.IsFull;

    /// <inheritdoc />
    public async Task<ReadOnlyMemory<byte>> HandleAsync(ReadOnlyMemory<byte> request, CancellationToken cancel)
    {
        if (!BlockStore.IsWrite(request.Span)) return await _reads.RunAsync("", null, turn => _store.Handle(request, turn, cancel), cancel);
        await _writes.WaitAsync(cancel);
        try
        {
            // On a thread of its own: it blocks, and the heartbeats of the cluster need the pool.
            return await Task.Factory.StartNew(
                () => _store.Handle(request, cancel), cancel, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
        finally
        {
            _writes.Release();
        }
    }
}
