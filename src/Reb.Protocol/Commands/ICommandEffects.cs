namespace Massif.Reb.Protocol;

/// <summary>What became of a command at an edge.</summary>
public enum CommandOutcome : byte
{
    /// <summary>It is in force.</summary>
    Active,

    /// <summary>It is not in force everywhere. The edge tries again.</summary>
    Failed,

    /// <summary>The edge's own limits forbid it. It never takes effect here.</summary>
    Refused,

    /// <summary>Its time is over.</summary>
    Expired,

    /// <summary>The replicas did not confirm it in time, so it may have cut this edge off (K6).</summary>
    Reverted,

    /// <summary>The replicas do not want it any more.</summary>
    Withdrawn,

    /// <summary>It was a collection, and its output is stored.</summary>
    Completed,
}

/// <summary>What became of the lists that the enforcers got.</summary>
/// <param name="Number">The number of the last list that all of them have tried.</param>
/// <param name="Failures">Why some commands are not in force everywhere, or not lifted, by their ids.</param>
/// <param name="Error">Why an enforcer could do nothing at all; null if none had this.</param>
public sealed record EnforcedList(long Number, IReadOnlyDictionary<ulong, string> Failures, string? Error = null)
{
    /// <summary>Gets which enforcers still work on some commands of these lists, by the ids of the commands.</summary>
    public IReadOnlyDictionary<ulong, string> Unfinished { get; init; } = new Dictionary<ulong, string>();

    /// <summary>
    /// Gets the number of the newest list whose time is over. A command of a later list is not late, even if it is not in force yet.
    /// </summary>
    public long LateNumber { get; init; }

    /// <summary>Gets which enforcers have not tried the late lists; empty if all have.</summary>
    public string Late { get; init; } = "";
}

/// <summary>What <see cref="CommandFollower"/> wants its host to do.</summary>
public interface ICommandEffects
{
    /// <summary>
    /// Stores a newer state. When it is durable, the host calls <see cref="CommandFollower.OnDurable"/> with its epoch and index.
    /// </summary>
    void Store(CommandState state, CommandChange change);

    /// <summary>Stores that a command has ended although it is still in the state.</summary>
    void StoreEnd(ulong command, CommandOutcome outcome);

    /// <summary>
    /// Makes exactly <see cref="CommandFollower.InForce"/> take effect, then calls <see cref="CommandFollower.OnSettings"/> and, when the
    /// enforcers have answered, <see cref="CommandFollower.OnEnforced"/>.
    /// </summary>
    void Enforce();

    /// <summary>Tells the replicas what became of a command.</summary>
    void Report(EdgeCommand command, CommandOutcome outcome, string detail);

    /// <summary>Asks all replicas for their newest state and their time.</summary>
    /// <param name="question">
    /// A number that is in the answers, too; 0 if no answer is needed, because the edge only says what it has.
    /// </param>
    void Ask(ulong question);

    /// <summary>Returns why the edge's own limits forbid a command; null if they allow it (K7).</summary>
    string? Refusal(EdgeCommand command);
}
