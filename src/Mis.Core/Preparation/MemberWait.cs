namespace Massif.Mis.Core.Preparation;

/// <summary>Lets the host postpone a batch for its member, so that it is not computed twice. Thread-safe.</summary>
/// <remarks>The host's thread does not block. It goes on voting and receiving, and gets a turn when the wait ends.</remarks>
/// <param name="time">The clock.</param>
/// <param name="wakeHost">Causes a turn of the host.</param>
internal sealed class MemberWait(TimeProvider time, Action wakeHost)
{
    // Long enough for members to work off a burst. It counts from the request, so the delays of batches do not add up.
    private static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(500);

    private readonly Lock _lock = new();
    private BatchJob? _awaited;

    /// <summary>Returns the current timestamp.</summary>
    public long Now() => time.GetTimestamp();

    /// <summary>Returns whether the host has stopped waiting for a request that was sent at a timestamp.</summary>
    public bool IsOverdue(long sent) => time.GetElapsedTime(sent) >= MaxWait;

    /// <summary>Returns whether the host should postpone a job's batch. If so, it is woken when that changes.</summary>
    public bool ShouldWaitFor(BatchJob job)
    {
        using var scope = _lock.EnterScope();
        if (job.AwaitedSince is not { } sent) return false;
        var left = MaxWait - time.GetElapsedTime(sent);
        if (left <= TimeSpan.Zero) return false;
        if (_awaited == job) return true;
        _awaited = job;
        _ = EndAfterAsync(job, left);
        return true;
    }

    /// <summary>Notes that a job has its result, or will get none from its member.</summary>
    public void End(BatchJob job)
    {
        lock (_lock)
        {
            job.AwaitedSince = null;
            if (_awaited != job) return;
            _awaited = null;
        }

        wakeHost();
    }

    private async Task EndAfterAsync(BatchJob job, TimeSpan delay)
    {
        await Task.Delay(delay, time).ConfigureAwait(false);
        End(job);
    }
}
