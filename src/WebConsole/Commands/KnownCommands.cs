using Massif.Client;

namespace Massif.WebConsole;

/// <summary>
/// The commands to edges, for all browsers. The replicas are asked only while a page shows commands, and only for what is new.
/// </summary>
internal sealed class KnownCommands(VotingClient client, WatchOptions options, TimeProvider time) : IDisposable
{
    private readonly SemaphoreSlim _gate = new(1);
    private volatile CommandList? _now;
    private DateTimeOffset _answered;

    /// <summary>Gets what is known; null before the first answer. Pages get it from <see cref="UserCommands"/>.</summary>
    public CommandList? Now => _now;

    /// <summary>Asks the replicas, unless another page has just done so.</summary>
    /// <param name="isUrgent">Whether to ask in any case, because something was ordered.</param>
    public async Task AskAsync(bool isUrgent)
    {
        await _gate.WaitAsync();
        try
        {
            // All pages ask after each answer about the domain, which comes once in a pause.
            if (!isUrgent && time.GetUtcNow() - _answered < options.PollPause / 2) return;
            var next = await client.GetCommandsAsync(_now, default);
            if (next.Answered) _now = next;
            _answered = time.GetUtcNow();
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <inheritdoc />
    public void Dispose() => _gate.Dispose();
}
