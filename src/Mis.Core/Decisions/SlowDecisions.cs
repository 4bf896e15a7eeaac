using Massif.Domain;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

/// <summary>Compiles a large rule set before its admission, on a thread of its own, so that the host keeps ordering events.</summary>
internal sealed class SlowDecisions(ICoreReadModel model)
{
    // Below the API's timeout, so that the client is told to submit the decision again.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(3);

    private readonly Lock _gate = new();
    private Task _running = Task.CompletedTask;

    /// <summary>Returns whether the host can check a decision without delay. If not, the work on it or on another one continues.</summary>
    public async Task<bool> TryPrepareAsync(ReadOnlyMemory<byte> body, CancellationToken cancel)
    {
        if (!SignedText.TryParse(body.Span, out var decision) || !DecisionKind.HasRules(decision.Kind)) return true;
        if (await FindWorkAsync(decision, cancel) is not { } work) return true;
        Task running;
        bool isOwn;
        lock (_gate)
        {
            isOwn = _running.IsCompleted;
            if (isOwn)
                _running = Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            running = _running;
        }

        try
        {
            await running.WaitAsync(MaxWait, cancel);
        }
        catch (TimeoutException)
        {
            return false;
        }

        return isOwn || await FindWorkAsync(decision, cancel) is null;
    }

    private async Task<Action?> FindWorkAsync(SignedText decision, CancellationToken cancel)
    {
        var time = (TimeProvider.System.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100;
        try
        {
            return await model.QueryAsync(state => state.Of(decision).Decisions.FindSlowWork(decision, time), cancel);
        }
        catch (StateMissingException)
        {
            return null; // Admission responds in this case too.
        }
    }
}
