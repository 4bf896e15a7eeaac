namespace Massif.Mis.Edge.Inputs;

/// <summary>Makes a trickle of lines share the wake-ups of an edge's threads, while its batch waits for a round anyway (H12).</summary>
/// <param name="time">The clock.</param>
internal sealed class ReadRest(TimeProvider time)
{
    /// <summary>The length of a rest. The time of arrival of a line is at most that much later.</summary>
    public const int Milliseconds = 25;

    private const int TrickleBytes = 16 * 1024; // More in one turn could be the beginning of a burst.

    private volatile Task _end = Task.CompletedTask;
    private long _turnBytes;

    /// <summary>Gets a task that completes when the current rest ends. Thread-safe.</summary>
    public Task End => _end;

    /// <summary>The host has taken bytes of a sender.</summary>
    public void OnRead(int bytes) => _turnBytes += bytes;

    /// <summary>Begins a rest after a turn with few bytes.</summary>
    /// <param name="slackNanoseconds">For how long new events would only wait in their batch.</param>
    public void EndTurn(long slackNanoseconds)
    {
        // Twice as long, so that the lines that wait still reach the round.
        var mayRest = _turnBytes is > 0 and < TrickleBytes && slackNanoseconds >= 2L * Milliseconds * 1_000_000;
        _turnBytes = 0;
        if (mayRest && _end.IsCompleted) _end = Task.Delay(TimeSpan.FromMilliseconds(Milliseconds), time);
    }
}
