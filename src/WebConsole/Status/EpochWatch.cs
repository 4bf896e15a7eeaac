using Massif.Client;

namespace Massif.WebConsole;

/// <summary>Notices when the domain has other members or keys than those with which the console was started.</summary>
internal sealed class EpochWatch : IDisposable
{
    private readonly DomainWatch _watch;
    private readonly WatchOptions _options;
    private readonly uint? _epoch;
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Begins to watch.</summary>
    /// <param name="watch">The state of the domain.</param>
    /// <param name="options">How many replicas must say it.</param>
    /// <param name="epoch">The epoch that the console knows; null to notice nothing.</param>
    public EpochWatch(DomainWatch watch, WatchOptions options, uint? epoch)
    {
        (_watch, _options, _epoch) = (watch, options, epoch);
        watch.Changed += Look;
    }

    /// <summary>Gets the task that ends when f + 1 replicas are in a later epoch.</summary>
    public Task Ended => _ended.Task;

    /// <summary>Returns whether f + 1 replicas are in a later epoch than one; false for null.</summary>
    public static bool HasEnded(uint? epoch, IEnumerable<ReplicaStatus> replicas, int oneCorrect) =>
        replicas.Count(replica => replica.Report?.Epoch > epoch) >= oneCorrect;

    /// <inheritdoc />
    public void Dispose() => _watch.Changed -= Look;

    private void Look()
    {
        if (HasEnded(_epoch, _watch.Now.Replicas, _options.OneCorrect)) _ended.TrySetResult();
    }
}
