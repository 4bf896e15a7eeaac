using Massif.Mis.Core.Api;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core;

/// <summary>Confirms on request that this core's state is recent, so that it cannot have missed a legal hold.</summary>
/// <remarks>It needs no votes, because cores whose disks are all full must still be able to delete.</remarks>
/// <param name="quorums">The numbers of the domain.</param>
/// <param name="readOwn">Returns the last position of this core. It throws while the core lacks the state.</param>
/// <param name="readOthers">Returns those of the other cores that respond.</param>
/// <param name="time">The clock.</param>
internal sealed class StateConfirmation(
    Quorums quorums, Func<CancellationToken, Task<ulong>> readOwn,
    Func<CancellationToken, Task<IReadOnlyList<ulong>>> readOthers, TimeProvider time)
{
    // A core that is cut off can delete for this long. It exceeds the pause between two runs of the retention.
    private static readonly TimeSpan Validity = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(500);

    private readonly Lock _gate = new();
    private readonly Queue<(ulong Position, long Time)> _targets = [];
    private TaskCompletionSource _requested = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long? _confirmed; // When the other cores were asked.

    /// <summary>Returns whether the state is recent. It requests the next confirmation before this one ends.</summary>
    public bool Confirm()
    {
        lock (_gate)
        {
            var age = _confirmed is { } asked ? time.GetElapsedTime(asked) : TimeSpan.MaxValue;
            if (age > Validity / 2) _requested.TrySetResult();
            return age <= Validity;
        }
    }

    /// <summary>Runs until it is cancelled, which ends the confirmation: the next epoch has another state.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        try
        {
            while (true)
            {
                await _requested.Task.WaitAsync(cancel);
                await RenewAsync(cancel);
                lock (_gate) _requested = new(TaskCreationOptions.RunContinuationsAsynchronously);
                await Task.Delay(RetryPause, time, cancel);
            }
        }
        finally
        {
            lock (_gate) _confirmed = null;
        }
    }

    /// <summary>Asks the other cores once. A busy core is always a little behind, so it may reach their position later.</summary>
    public async Task RenewAsync(CancellationToken cancel)
    {
        try
        {
            var asked = time.GetTimestamp();
            var others = quorums.Replicas == 1 ? [] : await readOthers(cancel);
            var own = await readOwn(cancel);

            // Of n - f - k cores, a correct one has every hold that a quorum has, and f faulty ones cannot raise this position.
            if (others.Count + 1 >= quorums.Available)
                _targets.Enqueue((others.Append(own).Order().ElementAt(quorums.Available - 1), asked));
            while (_targets.TryPeek(out var oldest) && time.GetElapsedTime(oldest.Time) > Validity) _targets.Dequeue();
            var reached = _targets.Where(target => target.Position <= own).Max(target => (long?)target.Time);
            lock (_gate) _confirmed = reached ?? _confirmed;
        }
        catch (StateMissingException)
        {
            // Whoever waits for the confirmation requests it again.
        }
    }
}
