namespace Massif.Hosting;

/// <summary>A host as seen by its actor: an object that one thread changes, one input after another.</summary>
/// <typeparam name="TInput">The type of its inputs; usually a struct.</typeparam>
/// <remarks>
/// An exception from any member means that an invariant of the host is broken. Its actor is then stopped and not restarted, because
/// the group tolerates a silent node but not a wrong answer.
/// </remarks>
public interface ISynchronousHost<TInput>
{
    /// <summary>Processes one input. Must not block; the result of a slow operation comes back as an input.</summary>
    void Step(in TInput input);

    /// <summary>
    /// Ends a turn of at most <see cref="TurnEnd.InputsMax"/> inputs, with one flush and one sync for all of them.
    /// </summary>
    void EndTurn();

    /// <summary>Gets whether a turn also ends after 2 ms, because urgent work must not wait behind a whole turn of bulk work.</summary>
    bool KeepsTurnsShort => false;

    /// <summary>Gets whether bulk work waits for urgent work. The host must have a deadline at which that ends.</summary>
    bool PausesBulk => false;

    /// <summary>Gets whether the last input was bulk work. Its sender then waits for as long as <see cref="PausesBulk"/> holds.</summary>
    bool WasBulk => false;

    /// <summary>Gets whether the last input had urgent work. Its sender is then not paused for ten seconds.</summary>
    bool WasUrgent => false;

    /// <summary>
    /// Gets when <see cref="OnDeadline"/> is due, in nanoseconds of the actor's clock; null if there is no deadline. It is read after
    /// each turn. If it stays in the past, the thread is always busy.
    /// </summary>
    long? NextDeadlineNanoseconds { get; }

    /// <summary>
    /// Processes expired deadlines; <see cref="EndTurn"/> follows. It may be late under load, so it must check the state first.
    /// </summary>
    void OnDeadline();

    /// <summary>Called after the last input when the node stops; <see cref="EndTurn"/> follows.</summary>
    void Stop()
    {
    }
}
